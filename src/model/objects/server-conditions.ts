import { namedTexts } from './peer-names';
import type { SetView } from './set-view';
import { SOFTWARE, serverOf } from '../../software';
import type { Condition, SoftwareFacts } from '../../software/software';
import { CLASS_ANNOTATION } from '../identity/labels';
import { text } from '../values/json';

const read = new WeakMap<SetView, readonly string[]>();

/** What a set gives to its containers, each as `name=value`; read once, since several rules ask. */
function assignments(set: SetView): readonly string[] {
  const found = read.get(set) ?? namedTexts(set).map(({ called = '', literal }) => `${called}=${literal}`);
  read.set(set, found);
  return found;
}

/** Whether a set is configured in the way that a fact about its server depends on. */
export function meets(set: SetView, { matches, unless, listed }: Condition): boolean {
  const has = (pattern: RegExp) => assignments(set).some((each) => pattern.test(each));
  if (matches && !has(matches)) return false;
  if (unless && has(unless)) return false;
  if (!listed) return true;
  return namesSeveralPods(set, listed === true ? assignments(set) : valuesOf(set, listed));
}

/** What follows the name of a setting: the rest of its line, and the entries of a YAML list below it. */
export function valuesOf(set: SetView, called: RegExp): string[] {
  const setting = new RegExp(`(?:${called.source})["']?\\s*[:=](?<value>.*(?:\\n[ \\t]*- .*)*)`, called.flags);
  return assignments(set).flatMap((each) => setting.exec(each)?.groups?.value ?? []);
}

/** `web-0` and the range `web-{0...3}`, whatever follows: the Service is often a variable. */
const POD = /(?<![\w.-])([a-z0-9-]+)-(\d+(?![\w-])|\{\d+\.\.)/g;

function namesSeveralPods(set: SetView, texts: readonly string[]): boolean {
  const ordinals = texts
    .flatMap((each) => [...each.matchAll(POD)])
    .filter(([, owner]) => owner === set.name)
    .map(([, , ordinal]) => ordinal);
  return new Set(ordinals).size > 1 || ordinals.some((ordinal) => ordinal.startsWith('{'));
}

/** The server of a set whose image and settings show that its pods vote. */
export function votingServer(set: SetView): SoftwareFacts | undefined {
  return serversOf(set).find(({ voters }) => voters?.when.some((condition) => meets(set, condition)));
}

/** The known servers among the images of a set, without those of init containers. */
export function serversOf(set: SetView): SoftwareFacts[] {
  const images = set.containers.filter(({ init }) => !init).map(({ container }) => text(container.image) ?? '');
  return images.flatMap((image) => serverOf(image)?.software ?? []);
}

/** How many of the pods vote: all, unless the settings name some of them, such as three controllers among nine Kafka brokers. */
export function voterCount(set: SetView, pods = set.replicas): number {
  const setting = pods > 3 ? listOfVoters(set) : undefined;
  if (!setting) return pods;
  const listed = valuesOf(set, setting).at(0)?.split(',') ?? [];
  // No budget suits fewer than three voters.
  return listed.length >= 3 && listed.every((entry) => entry.includes(`${set.name}-`))
    ? Math.min(pods, listed.length)
    : pods;
}

function listOfVoters(set: SetView): RegExp | undefined {
  // The annotation names a server class whatever its image is called. Earlier releases wrote none.
  const annotated = SOFTWARE.find(
    ({ serverClass }) => serverClass && serverClass.name === set.annotations[CLASS_ANNOTATION],
  );
  const ofClass = (annotated ?? serversOf(set).at(0))?.serverClass?.voters;
  if (set.quorum && ofClass && valuesOf(set, ofClass).length > 0) return ofClass;
  const some = votingServer(set)?.voters?.some;
  return some && meets(set, some) ? some.list : undefined;
}

/** Whether a set needs a majority of its pods: it is declared so, or its server is known for it. */
export function needsMajority(set: SetView): boolean {
  return set.quorum || votingServer(set) !== undefined;
}
