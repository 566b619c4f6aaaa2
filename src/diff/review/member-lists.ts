// A list that named every pod of a StatefulSet usually has to name the new pods too, whatever software reads it.
import { type Concern, listed } from './concern';
import { CLASS_ANNOTATION } from '../../model/identity/labels';
import { commandLine, mountedFiles, variablesOf } from '../../model/objects/containers/container-inputs';
import { needsMajority } from '../../model/objects/servers/server-conditions';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { append } from '../../model/values/collections';
import type { Json } from '../../model/values/json';
import type { ChangePlace } from '../engine/edit';
import { type Field, fieldIn, itemIn, objectField } from '../engine/field';
import type { Renderings } from '../engine/renderings';
import type { Results } from '../engine/results';

/** A name that ends in an ordinal, or in a range such as `{0..2}` or MinIO's `{0...3}`. */
const POD = /(?<![\w.-])([a-z0-9][a-z0-9-]{0,61})-(?:(\d{1,6})|\{(\d{1,4})\.{2,3}(\d{1,4})\})(?![\w-])/g;
/** What follows the name of a pod in `db-0.service.namespace`. */
const DOMAIN = /\.[a-z0-9-]{1,63}\.([a-z0-9-]{1,63})/y;
/** A single pod is mostly named because it is the primary, so it counts as a list only under such a name. */
const LIST_NAME = /peers|members|servers|nodes|hosts|endpoints|seeds|voters|cluster|quorum/i;

interface ScaleUp {
  readonly old: SetView;
  readonly next: SetView;
  readonly object: Json;
}

type ScaleUpFinder = (name: string, namespace?: string) => ScaleUp | undefined;

/** A variable, a command line or a file of a container. */
interface Text {
  /** Stays the same if the text changes. */
  readonly key: string;
  readonly name: string;
  readonly field: Field;
  readonly place: ChangePlace;
  readonly value: string;
}

/** Lists the texts that named every pod of a StatefulSet before its scale-up, and do not name the new pods. */
export function reviewMemberLists(renderings: Renderings, results: Results): void {
  const { before, after } = renderings;
  const workloads = renderings.paired.pairs
    .filter(({ old, next }) => [old, next].every((each) => ['StatefulSet', 'Deployment'].includes(each?.kind)))
    .map(({ old, next }) => ({ old: before.viewOf(old), next: after.viewOf(next), object: next }));
  const grown = workloads.filter(isScaleUp);
  const scaleUps = new Map(grown.map((each) => [`${each.next.namespace}/${each.next.name}`, each]));
  if (scaleUps.size === 0) return;

  for (const reader of workloads) {
    // A server class writes its own lists.
    if (reader.next.annotations[CLASS_ANNOTATION] !== undefined) continue;
    const oldTexts = new Map(textsOf(reader.old).map((text) => [text.key, text]));
    // What looks like a namespace may be part of an external name, such as db-0.example.com.
    const scaleUpOf: ScaleUpFinder = (name, namespace = reader.next.namespace) =>
      scaleUps.get(`${namespace}/${name}`) ?? scaleUps.get(`${reader.next.namespace}/${name}`);
    const reported = new Set<ScaleUp>();
    for (const text of textsOf(reader.next)) {
      const earlier = ordinalsIn(oldTexts.get(text.key)?.value ?? '', scaleUpOf);
      for (const [scaleUp, ordinals] of ordinalsIn(text.value, scaleUpOf)) {
        // The variables are read together last, because each of them may name one pod.
        if (text.name === '' && reported.has(scaleUp)) continue;
        const missing = podsMissingIn(ordinals, scaleUp.next);
        if (missing.length === 0 || !namedEveryPod(earlier.get(scaleUp), text, scaleUp.old)) continue;
        reported.add(scaleUp);
        if (namesFounders(ordinals, scaleUp.next)) continue;
        const field = reader === scaleUp ? text.field : { ...text.field, ...objectField(reader.object) };
        results.addConcerns(scaleUp.object, [
          concernOf(
            field,
            { ...text.place, object: after.original(text.place.object) ?? reader.object },
            missing,
            scaleUp.next,
          ),
        ]);
      }
    }
  }
}

function isScaleUp({ old, next }: ScaleUp): boolean {
  const areSets = [old, next].every(({ object }) => object.kind === 'StatefulSet');
  return areSets && old.name === next.name && old.replicas > 0 && next.replicas > old.replicas;
}

/** The list of the first start must stay as it is, because members with different lists can form two clusters. */
function namesFounders(ordinals: readonly number[], { start, bootstrapSize }: SetView): boolean {
  return (
    bootstrapSize !== undefined &&
    new Set(ordinals).size === bootstrapSize &&
    Math.max(...ordinals) < start + bootstrapSize
  );
}

function namedEveryPod(ordinals: readonly number[] = [], { name }: Text, set: SetView): boolean {
  return podsMissingIn(ordinals, set).length === 0 && (set.replicas > 1 || LIST_NAME.test(name));
}

function podsMissingIn(ordinals: readonly number[], set: SetView): string[] {
  const named = new Set(ordinals);
  return range(set.start, set.last)
    .filter((ordinal) => !named.has(ordinal))
    .map(set.podName);
}

/** The ordinals of the pods that a text names, for each StatefulSet that is scaled up. */
function ordinalsIn(value: string, scaleUpOf: ScaleUpFinder): Map<ScaleUp, number[]> {
  const found = new Map<ScaleUp, number[]>();
  for (const match of value.matchAll(POD)) {
    const [pod, name, ordinal, first = ordinal, last = ordinal] = match;
    DOMAIN.lastIndex = match.index + pod.length;
    const scaleUp = scaleUpOf(name, DOMAIN.exec(value)?.[1]);
    if (scaleUp === undefined) continue;
    for (const each of range(Number(first), Number(last))) append(found, scaleUp, each);
  }
  return found;
}

function range(first: number, last: number): number[] {
  return Array.from({ length: Math.max(last - first + 1, 0) }, (_, i) => first + i);
}

function textsOf(set: SetView): Text[] {
  return set.containers.flatMap((holder) => textsOfContainer(set, holder));
}

function textsOfContainer(set: SetView, holder: ContainerView): Text[] {
  const container: Field = { container: { name: String(holder.container.name), isInit: holder.init } };
  const text = (name: string, field: Field, { object, path }: ChangePlace, value = ''): Text => ({
    key: JSON.stringify(field),
    ...{ name, field, value },
    place: { object, path },
  });
  const variables = variablesOf(set, holder);
  const words = commandLine(holder).map(({ word }) => word);
  const inContainer = (key: string): ChangePlace => ({ object: set.object, path: [...holder.path, key] });
  const line = holder.container.args === undefined ? 'command' : 'args';
  const options = words.filter((word) => /^-[\w.-]+(=|$)/.test(word)).join(' ');
  return [
    ...variables.map((each) => text(each.name, itemIn(container, 'variable', each.name), each, each.value)),
    text(options || line, fieldIn(container, line), inContainer(line), words.join(' ')),
    ...mountedFiles(set, holder).map((file) =>
      text(file.name, fieldIn(container, `file ${file.name}`), file, file.value),
    ),
    text('', fieldIn(container, 'env'), inContainer('env'), variables.map(({ value }) => value).join(' ')),
  ];
}

function concernOf(field: Field, location: ChangePlace, missing: readonly string[], set: SetView): Concern {
  const advice =
    set.quorum || needsMajority(set)
      ? 'leave it as it is if it lists the members of the first start, because different lists can form two clusters; ' +
        'otherwise add the new pods one at a time'
      : 'if it lists the members, add the new pods, or they may run alone or get no clients';
  const message = `it named every pod before the scale-up, but does not name ${listed(missing, 3)}; ${advice}`;
  return { topic: 'settings', field, message, location };
}
