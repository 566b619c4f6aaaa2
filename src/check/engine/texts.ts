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

/** The sources that are checked together, with their objects and their input problems such as invalid YAML. */
export class Texts {
  readonly sources: Source[] = [];
  loaded: LoadedObject[] = [];
  private readonly problems: Located[] = [];

  /** Whether some source could not be read, so that its objects are unknown. */
  get unusable(): boolean {
    return this.problems.some(({ problem }) => inputRule(problem.id)!.unusable);
  }

  /** Adds a source. Returns whether it contained an object or had a problem. */
  add(source: Source): boolean {
    this.sources.push(source);
    const { objects, problems } = load(source);
    for (const object of objects) this.loaded.push(object);
    // Push one at a time, because spreading a hundred thousand problems would exceed the argument limit.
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

  /** The findings about the input itself, such as invalid YAML. */
  *findings(places: PositionFinder): Generator<Finding> {
    for (const located of oncePerChart(this.problems)) {
      const rule = inputRule(located.problem.id)!;
      if (rule.unusable || !acknowledged(located.object, rule.id)) yield findingOf(located, places);
    }
  }

  /** The findings which mean that an object in the input was not read, including acknowledged ones. */
  unreadObjects(places: PositionFinder): Finding[] {
    return this.problems.filter(({ problem }) => problem.hidesObject).map((located) => findingOf(located, places));
  }

  /** Drops Kustomize patches, which would otherwise be checked as complete objects, and adds Kustomize's labels. */
  private leavePatches(): void {
    const { patches, labels, notice } = kustomized(this.sources);
    if (notice === undefined) return;
    this.loaded = this.loaded.filter(({ source }) => !patches.has(source));
    // A base often omits its labels and selectors, and is only valid once Kustomize has added them.
    for (const { object, source } of this.loaded) {
      for (const added of labels.get(source) ?? []) addLabels(object, added);
    }
    this.problems.push({ ...notice, object: this.loaded.find(({ source }) => source === notice.source)?.object });
  }

  /** Reports input without any object, so that a wrong path does not pass unnoticed. */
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
