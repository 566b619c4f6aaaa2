import { oncePerChart } from './chart-templates';
import { inputRule } from './input-rules';
import { KUSTOMIZED, kustomized } from './kustomization';
import { addLabels } from './kustomize-labels';
import { LoadedObject, Located, load } from './load';
import { made } from './made-finding';
import type { PositionFinder } from './place';
import type { Source } from './source';
import type { InputProblem } from '../../model/yaml/input-problem';
import { acknowledged } from '../../rules/engine';
import type { Finding } from '../../rules/finding';
import { causing } from '../../text/message';

/** Texts that belong together, the objects in them, and what is wrong with the texts themselves. */
export class Texts {
  readonly sources: Source[] = [];
  loaded: LoadedObject[] = [];
  private readonly problems: Located[] = [];

  /** Whether a text could not be read, so that its objects are not known. */
  get unusable(): boolean {
    return this.problems.some(({ problem }) => inputRule(problem.id)!.unusable);
  }

  /** Whether there was anything in it: an object, or a problem. */
  add(source: Source): boolean {
    this.sources.push(source);
    const { objects, problems } = load(source);
    for (const object of objects) this.loaded.push(object);
    // One by one: as arguments of one call, a hundred thousand are too many.
    for (const problem of problems) this.problems.push(problem);
    return objects.length + problems.length > 0;
  }

  /** Records a source that could not be read. */
  refuse(file: string, problem: InputProblem): void {
    const source = { file, text: '' };
    this.sources.push(source);
    this.problems.push({ source, problem });
  }

  /** Call once, after the last source: drops patches, and reports a run without objects. */
  settle(hasOthers = false): void {
    this.leavePatches();
    if (!hasOthers) this.requireObjects();
  }

  /** What is wrong with the texts. */
  *findings(places: PositionFinder): Generator<Finding> {
    for (const located of oncePerChart(this.problems)) {
      const rule = inputRule(located.problem.id)!;
      if (rule.unusable || !acknowledged(located.object, rule.id)) yield findingOf(located, places);
    }
  }

  /** The findings that say that an object of the texts was not read, also if they are acknowledged. */
  unreadObjects(places: PositionFinder): Finding[] {
    return this.problems.filter(({ problem }) => problem.hidesObject).map((located) => findingOf(located, places));
  }

  /** A patch is part of an object, and would be checked as a whole one. */
  private leavePatches(): void {
    const { patches, labels, notice } = kustomized(this.sources);
    if (notice === undefined) return;
    this.loaded = this.loaded.filter(({ source }) => !patches.has(source));
    // A base often leaves them out altogether, and no API server would take it as it is written.
    for (const { object, source } of this.loaded) {
      for (const added of labels.get(source) ?? []) addLabels(object, added);
    }
    this.problems.push({ ...notice, object: this.loaded.find(({ source }) => source === notice.source)?.object });
  }

  /** Otherwise a wrong path would pass unnoticed. */
  private requireObjects(): void {
    const [source] = this.sources;
    if (
      source === undefined ||
      this.problems.some(({ problem }) => problem.id !== KUSTOMIZED) ||
      this.loaded.length > 0
    ) {
      return;
    }
    const what =
      this.sources.length === 1
        ? 'the input contains no Kubernetes object'
        : `none of the ${this.sources.length} inputs contains a Kubernetes object`;
    this.problems.push({
      source,
      problem: {
        id: 'input-without-objects',
        message: causing(`${what} (with apiVersion and kind)`, 'nothing was checked'),
        fix: 'pass the manifests that are applied, or render them first',
      },
    });
  }
}

function findingOf({ source, problem, object }: Located, places: PositionFinder): Finding {
  const { id, severity, unusable } = inputRule(problem.id)!;
  const place = { file: source.file, ...places.ofOffset(source, problem.offset ?? 0) };
  return made(object, [], { ...problem, ruleId: id, severity, acknowledgeable: !unusable }, place);
}
