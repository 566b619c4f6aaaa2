import { chmodSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'fs';
import { delimiter, dirname, join } from 'path';
import { git } from './commands';
import { kustomizeBinary } from '../../harness/build/renderers';
import type { Run } from '../../harness/process/run';

export type Files = Readonly<Record<string, string>>;

/** The sources, with the baseline and the settings that release 0.8.0 has written for them. */
export const STORED = join(__dirname, '../../../test/fixtures/kustomize-0.8.0');
/** A Postgres with its Service, and without an error. */
export const BASE = readFileSync(join(STORED, 'base/db.yaml'), 'utf8').replace('  revisionHistoryLimit: 0\n', '');
export const WRONG_MOUNT = BASE.replace('{ name: data, mountPath', '{ name: dta, mountPath');

export function overlay(fields = ''): string {
  return `resources: [../base]\n${fields}\n`;
}

/** The field of a kustomization that sets one value in the objects of a kind. */
export function jsonPatch(path: string, value: unknown, kind = 'StatefulSet'): string {
  return `patches: ${JSON.stringify([{ target: { kind }, patch: JSON.stringify([{ op: 'add', path, value }]) }])}`;
}

export function appliedByFlux(path: string, fields = ''): string {
  return `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: a}, spec: {path: ${path}, ${fields}}}`;
}

export function appliedByArgo(path: string, fields = ''): string {
  return `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source: {path: ${path}, ${fields}}}}`;
}

/** A Git repository with the directories `base` and `prod`. */
export class App {
  public readonly folder: string;
  private readonly outside: string;

  public constructor(run: Run, files: Files = {}) {
    this.outside = run.folder.path;
    this.folder = join(this.outside, 'repository');
    this.write({
      'base/kustomization.yaml': 'resources: [db.yaml]',
      'base/db.yaml': BASE,
      'prod/kustomization.yaml': overlay(),
      ...files,
    });
    git(this.folder, 'init', '--quiet');
  }

  public write(files: Files): this {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(this.path(name)), { recursive: true });
      writeFileSync(this.path(name), text);
    }
    return this;
  }

  public link(name: string, target: string): this {
    symlinkSync(target, this.path(name));
    return this;
  }

  public commit(): this {
    git(this.folder, 'add', '--all');
    git(this.folder, 'commit', '--quiet', '--message', 'old');
    return this;
  }

  public path(name: string): string {
    return join(this.folder, name);
  }

  /** Runs `work` with Kustomize behind a script that counts its runs, and returns that count. */
  public async countBuilds(work: () => Promise<unknown>): Promise<number> {
    const [script, log] = ['bin/kustomize', 'builds.log'].map((name) => join(this.outside, name));
    mkdirSync(dirname(script), { recursive: true });
    writeFileSync(log, '');
    writeFileSync(script, `#!/bin/sh\nprintf x >> '${log}'\nexec '${kustomizeBinary()}' "$@"\n`);
    chmodSync(script, 0o755);
    await withPath(`${dirname(script)}${delimiter}${process.env.PATH}`, work);
    return readFileSync(log).length;
  }
}

export async function withPath<T>(path: string, work: () => Promise<T>): Promise<T> {
  const before = process.env.PATH;
  process.env.PATH = path;
  try {
    return await work();
  } finally {
    process.env.PATH = before;
  }
}
