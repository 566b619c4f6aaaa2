// Whether a workload of another kind runs the same software as a StatefulSet. That never counts for a construct, because
// all objects of an app are applied together.
import { isHelperImage } from '../../facts/helpers';
import { parseImage } from '../../facts/image';
import { isDeclared } from '../../model/objects/declared';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { keepsData } from '../../model/objects/storage/keeps-data';
import { type Workload, podTemplateOf } from '../../model/objects/workloads';
import { isScriptOption } from '../../model/values/command-line';
import { type Json, list, map, text } from '../../model/values/json';

/** Whether the first containers of both have the same image, as when a Job uses the tools of a server. */
export function hasSameImage(set: SetView, other: Workload): boolean {
  if (other.set !== undefined || isDeclared(set)) return false;
  const [own, others] = [set.pod, map(other.object.spec?.template?.spec)].map((pod) => list(pod.containers)[0]);
  return repositoryOf(own) !== '' && repositoryOf(own) === repositoryOf(others);
}

/** Whether the main containers of both run the same program, so that one workload is probably a leftover. */
export function isAlternative(set: SetView, other: Workload): boolean {
  if (other.set !== undefined || isDeclared(set)) return false;
  const [own, others] = [set, podTemplateOf(other, set.all)].map(mainContainerOf);
  const hasSameRepository = repositoryOf(own) !== '' && repositoryOf(own) === repositoryOf(others);
  return hasSameRepository && programOf(own) === programOf(others);
}

/** The order of the containers says little, because a sidecar may come first. */
function mainContainerOf(pod: SetView): Json {
  const running = pod.containers.filter(({ init }) => !init);
  const signs: ReadonlyArray<(holder: ContainerView) => boolean> = [
    ({ container }) => !isHelperImage(text(container.image) ?? ''),
    ({ container }) => list(container.ports).length > 0,
    (holder) => keepsData(pod, holder),
  ];
  const likeliest = signs.reduce((left, sign) => (left.some(sign) ? left.filter(sign) : left), running);
  return likeliest[0]?.container;
}

function repositoryOf(container: Json): string {
  return parseImage(text(container?.image) ?? '').repository;
}

/** The program and its subcommand, or a whole script. Two ways to run one server often differ in their options. */
function programOf(container: Json): string {
  const words = [...list(container?.command), ...list(container?.args)].map(String);
  const firstOption = words.findIndex((word) => word.startsWith('-') && !isScriptOption(word));
  return JSON.stringify(firstOption < 0 ? words : words.slice(0, firstOption));
}
