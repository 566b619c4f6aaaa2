import { objectsAsWritten } from './as-written';
import type { Kustomizations } from './graph';
import { type Kustomization, isComponent, linksFrom } from './kustomization';
import { BUILD_FAILED, COMPONENT, type NotBuiltReason, TURNED_OFF, wayOut } from './not-built';
import { type BuildOutput, type BuildSources, readOutput } from './output';
import { type Role, isData } from './references';
import { markedAsFreeOfInput } from '../../../model/yaml/input-problem';
import { causing } from '../../../text/message';
import type { Group } from '../input/groups';
import { inputRule } from '../input/input-rules';
import { type LoadedObject, type LoadedSource, type Located, load } from '../input/load';
import type { Source } from '../input/source';

/** What has become of a kustomization that is to be built. */
export type Outcome = BuildOutput | NotBuiltReason | 'skipped';

export function isNotBuiltReason(outcome: Outcome | undefined): outcome is NotBuiltReason {
  return typeof outcome === 'object' && 'cause' in outcome;
}

interface Build {
  readonly outcome: Outcome;
  readonly groups: readonly Group[];
  /** The problems in the output. */
  readonly problems: readonly Located[];
}

/** The objects of the kustomizations in the input: the output of each build, or else its files as they are written. */
export class Builds implements BuildSources {
  /** The files that were parsed for a build, although they are not in the input. */
  readonly otherSources: Source[] = [];
  private readonly outcomes = new Map<Kustomization, Outcome>();
  private readonly builds = new Map<Kustomization, Build>();
  private readonly contents = new Map<string, readonly [Source, LoadedSource]>();
  private readonly rejections: Located[] = [];
  private readonly inInput: ReadonlySet<string>;

  /** @param isEncrypted whether a file is skipped, because it is encrypted */
  constructor(
    readonly kustomizations: Kustomizations,
    input: ReadonlyArray<readonly [Source, LoadedSource]>,
    private readonly isEncrypted: (file: string) => boolean,
  ) {
    for (const content of kustomizations.tops.length > 0 ? input : []) this.contents.set(content[0].file, content);
    this.inInput = new Set(this.contents.keys());
  }

  record(top: Kustomization, outcome: Outcome): void {
    this.outcomes.set(top, outcome);
  }

  /** Reports the failed build of a kustomization as an error. */
  reject({ source, folder }: Kustomization, { cause, reason }: NotBuiltReason): void {
    const message = causing(reason, 'Kustomize produces no manifests for this directory');
    const fix = `${wayOut(cause, folder)}; if it is never built as it is, list the directory in the setting allowUnbuilt`;
    const problem = markedAsFreeOfInput({ id: BUILD_FAILED, message, fix });
    this.rejections.push({ source, problem, object: this.objectsIn(source)[0]?.object });
  }

  outcomeOf(top: Kustomization): Outcome {
    return isComponent(top) ? COMPONENT : (this.outcomes.get(top) ?? TURNED_OFF);
  }

  groups(): Group[] {
    const { tops, builtBases } = this.kustomizations;
    return tops.flatMap((top) => {
      const { groups } = this.buildOf(top);
      return builtBases.has(top) ? groups.map((group) => ({ ...group, isBase: true })) : groups;
    });
  }

  /** The objects in the output for a kustomization that is not among the tops. */
  groupOf(included: Kustomization, output: BuildOutput): Group {
    return this.read(included, output).groups[0];
  }

  /** The problems in the files of the kustomizations, and in their output. */
  problems(): Located[] {
    const problems = new Set<Located>(this.rejections);
    for (const top of this.kustomizations.tops) {
      const { outcome, problems: ofOutput } = this.buildOf(top);
      const wasRead = outcome === 'skipped' || 'text' in outcome;
      for (const { role, file } of linksFrom(top)) {
        if (file === undefined || !this.isYaml(role, file)) continue;
        for (const each of this.contentOf(file).problems) if (matters(each, role, wasRead)) problems.add(each);
      }
      for (const each of ofOutput) if (inputRule(each.problem.id)!.unusable) problems.add(each);
    }
    return [...problems];
  }

  objectsIn(file: Source): readonly LoadedObject[] {
    return this.isEncrypted(file.file) ? [] : this.contentOf(file).objects;
  }

  private buildOf(top: Kustomization): Build {
    const outcome = this.outcomeOf(top);
    if (this.builds.get(top)?.outcome !== outcome) this.builds.set(top, this.read(top, outcome));
    return this.builds.get(top)!;
  }

  private read(top: Kustomization, outcome: Outcome): Build {
    if (outcome !== 'skipped' && 'text' in outcome) {
      const { objects, problems } = readOutput(top, outcome, this);
      return { outcome, problems, groups: [{ kind: 'built', objects, folder: top.folder, top }] };
    }
    const state =
      outcome === 'skipped' ? ({ kind: outcome } as const) : ({ kind: 'not-built', notBuiltReason: outcome } as const);
    const parts = objectsAsWritten(top, this);
    if (parts.size === 0) parts.set(top.folder, []);
    return {
      outcome,
      problems: [],
      groups: [...parts].map(([folder, objects]) => ({ ...state, objects, folder, top })),
    };
  }

  private isYaml(role: Role, { file }: Source): boolean {
    if (isData(role) || this.isEncrypted(file)) return false;
    return role === 'resource' || this.inInput.has(file);
  }

  private contentOf(file: Source): LoadedSource {
    const [source, content] = this.contents.get(file.file) ?? [];
    if (content !== undefined && (source === file || source!.text === file.text)) return content;
    this.contents.set(file.file, [file, load(file)]);
    this.otherSources.push(file);
    return this.contents.get(file.file)![1];
  }
}

/** @param wasRead whether Kustomize has accepted the file, so that it does not matter what kubectl would say */
function matters({ problem }: Located, role: Role, wasRead: boolean): boolean {
  if (wasRead) return inputRule(problem.id)!.severity !== 'error';
  // A patch is not a complete object, but it must be valid YAML.
  return role === 'resource' || problem.id !== 'input-kind';
}
