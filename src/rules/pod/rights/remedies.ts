// The fixes for users and capabilities. A synth spells the same remedies as props.
import { ImageSteps } from './image-steps';
import { FOR_ENTRY_POINTS } from '../../../facts/privileges';
import {
  LOW_PORTS_SYSCTL,
  addedCapabilities,
  droppedCapabilities,
  lacksCapability,
  lowPortIndex,
} from '../../../model/objects/containers/rights';
import type { ContainerView, SetView } from '../../../model/objects/set-view';
import { type Remedy, type Rights, type SecurityEdit, spelled } from '../../../model/values/remedy';
import type { Problem, Target } from '../../rule';
import { policyOf } from '../security/enforced';

const ROOTLESS_IMAGE = 'use an image that is built to run without root';

export function fixedBy(remedy: Remedy): Pick<Problem, 'fix' | 'subjects'> {
  return { fix: spelled(remedy, inManifest), subjects: { remedy } };
}

export function forbidsRoot(set: SetView, { minor }: Target): boolean {
  return policyOf(set, minor)?.level === 'restricted';
}

/** Gives a container those of these capabilities that it lacks. */
export function withCapabilities({ container }: ContainerView, wanted: readonly string[]): Rights {
  const missing = [...new Set(wanted)].filter((name) => lacksCapability(container, name));
  if (missing.length === 0) return { kind: 'rights' };
  const stopDropping = droppedCapabilities(container).filter((name) => missing.includes(name));
  return { kind: 'rights', add: [...addedCapabilities(container), ...missing].sort(), stopDropping };
}

/** What the image of a container needs as root. A restart and a stop need more than the first step that fails. */
export function forEntryPoint(set: SetView, holder: ContainerView): Rights {
  const steps = ImageSteps.of(set, holder);
  const ofImage = steps ? [...steps.ofRoot, ...steps.ofFile, ...(steps.facts.later ?? [])] : [];
  return withCapabilities(holder, [...FOR_ENTRY_POINTS, ...ofImage]);
}

/** The clauses for what these containers need besides a user other than root. */
export function besidesUser(set: SetView, holders: readonly ContainerView[]): Remedy {
  const settings = new Set(holders.flatMap((holder) => andSetting(ImageSteps.of(set, holder))));
  if (!holders.some((holder) => lowPortIndex(set, holder) !== undefined)) return [...settings];
  // A pod in the network of its node cannot have network sysctls.
  if (set.pod.hostNetwork === true) return [...settings, ', and use only ports from 1024'];
  return [...settings, ', and for the port below 1024 ', { kind: 'low ports' }];
}

export function andSetting(steps: ImageSteps | undefined): string[] {
  const setting = steps?.facts.setting;
  return setting === undefined ? [] : [`, and make sure that the configuration of the server has ${setting}`];
}

export function setVariables(names: readonly string[]): string {
  const settings = names.map((name) => `${name}: "true"`).join(' and ');
  return `set the environment ${names.length > 1 ? 'variables' : 'variable'} ${settings}`;
}

/** The choice for an image of which we do not know whether it runs as a user other than root. */
export function userOrOwn(set: SetView, holders: readonly ContainerView[], isOfPod: boolean, target: Target): Remedy {
  return [
    'if the image supports a user other than root, ',
    { kind: 'user', isOfPod, isOfInit: holders[0]?.init },
    ...besidesUser(set, holders),
    '; otherwise ',
    forbidsRoot(set, target) ? ROOTLESS_IMAGE : { kind: 'user of image' },
  ];
}

/** The way to run an image that needs root as another user, or else its replacement. */
export function withoutRoot(set: SetView, holder: ContainerView, { facts }: ImageSteps, user: Remedy): Remedy {
  if (facts.emptyDirs === undefined) return [ROOTLESS_IMAGE];
  return [
    ...user,
    `, and mount an emptyDir at ${facts.emptyDirs.join(' and another at ')}`,
    ...besidesUser(set, [holder]),
  ];
}

function inManifest(edit: SecurityEdit): string {
  switch (edit.kind) {
    case 'user':
      return edit.id === undefined ? 'write runAsUser with the ID of that user' : `write runAsUser: ${edit.id}`;
    case 'user of image':
      return "write runAsNonRoot: false in the container's securityContext, and drop none of its capabilities";
    case 'low ports':
      return `write sysctls: [{ name: ${LOW_PORTS_SYSCTL}, value: "0" }] in the pod's securityContext`;
    case 'rights':
      return rightsInManifest(edit);
  }
}

function rightsInManifest({ isRoot, isPrivileged, add, stopDropping }: Rights): string {
  const fields = [
    ...(isRoot ? ['runAsUser: 0', 'runAsNonRoot: false'] : []),
    ...(isPrivileged ? ['privileged: true', 'allowPrivilegeEscalation: true'] : []),
    ...(add ? [`capabilities.add: [${add.join(', ')}]`] : []),
  ];
  return inContainer(fields, stopDropping);
}

export function inContainer(fields: readonly string[], stopDropping: readonly string[] = []): string {
  const removal = stopDropping.length > 0 ? `, and remove ${stopDropping.join(', ')} from capabilities.drop` : '';
  return `write ${fields.join(', ')} in the container's securityContext${removal}`;
}
