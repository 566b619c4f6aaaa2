// Reads the files in the folder repositories. README.md describes their format.
import { readFileSync, readdirSync } from 'fs';
import { join } from 'path';
import { parse } from 'yaml';

export const SAMPLES = ['first', 'second', 'third', 'set-aside'] as const;
export type Sample = (typeof SAMPLES)[number];

export const VERDICTS = ['useful', 'unwanted', 'wrong'] as const;
export type Verdict = (typeof VERDICTS)[number];

/** Infos are not labelled. */
export const SEVERITIES = ['error', 'warning'] as const;
export type Severity = (typeof SEVERITIES)[number];

export interface HelmSource {
  readonly helm: string;
  readonly values?: readonly string[];
  readonly set?: Readonly<Record<string, unknown>>;
  /** @default - the name of the app */
  readonly release?: string;
  /** @default - the name of the release */
  readonly namespace?: string;
}

/** All paths start at the root of the repository. */
type Source =
  HelmSource | { readonly kustomize: string } | { readonly files: readonly string[] } | { readonly template: string };

/** Objects that are applied together. */
export type App = Source & { readonly name: string };

/** What a label and its findings have in common. */
export interface Subject {
  readonly app: string;
  readonly rule: string;
  /** `kind/name` */
  readonly object: string;
}

export interface Label extends Subject {
  /** How many findings it stands for, if there is more than one. */
  readonly count?: number;
  /** The field of the finding. It is needed only if findings with the same subject have different labels or causes. */
  readonly path?: string;
  /** The severity in 0.7.0, if that release reported an error or a warning. */
  readonly was?: Severity;
  readonly label: Verdict;
  /** The findings of one rule in one repository count once if they have the same cause. */
  readonly cause: string;
  /** Whether the fix, as it was written when the finding was labelled, would harm the running app. */
  readonly harmfulFix?: boolean;
  readonly why: string;
}

export interface Repository {
  /** As GitHub spells it. */
  readonly name: string;
  readonly commit: string;
  readonly sample: Sample;
  readonly owner: 'organization' | 'individual';
  readonly apps: readonly App[];
  readonly labels: readonly Label[];
}

const FOLDER = join(__dirname, 'repositories');

export function readRepository(file: string): Repository {
  return parse(readFileSync(file, 'utf8'));
}

export function repositoriesOf(samples: readonly Sample[]): Repository[] {
  const all = readdirSync(FOLDER).map((file) => readRepository(join(FOLDER, file)));
  const stray = all.find(({ sample }) => !SAMPLES.includes(sample));
  if (stray) throw new Error(`the sample "${stray.sample}" of ${stray.name} is not one of ${SAMPLES.join(', ')}`);
  return all.filter(({ sample }) => samples.includes(sample));
}

/** It includes the owner, because many repositories are called homelab. */
export function folderNameOf({ name }: Repository): string {
  return name.replace('/', '+');
}
