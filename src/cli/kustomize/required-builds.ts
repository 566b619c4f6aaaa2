// Decides whether the kustomizations that were not built make a command exit with 2.
import type { BuildArguments } from './options';
import type { Texts } from '../../check/engine';
import { type Kustomization, resourceFilesOf } from '../../check/engine/kustomize/kustomization';
import { type Cause, type NotBuilt, obstacleCausesIn } from '../../check/engine/kustomize/not-built';
import {
  type AllowUnbuilt,
  NONE_ALLOWED,
  type Unbuilt,
  allowedBy,
  lineThatAllows,
} from '../../check/engine/settings/allow-unbuilt';
import { listed } from '../../check/reports/report';
import { logged, oneLine } from '../../text/printable';
import { pathsForSettings } from '../options/settings-file';

const WITHOUT_PROGRAM: readonly Cause[] = ['no-program', 'old-program'];
/** These are cured on the machine, so a setting for everybody is the wrong way out. */
const OF_THE_MACHINE: readonly Cause[] = [...WITHOUT_PROGRAM, 'interrupted'];

export interface BuildRequirement extends BuildArguments {
  /** The settings file that was read, if any. */
  readonly file?: string;
  /** The value of `--config`. */
  readonly config?: string;
  readonly allowUnbuilt?: AllowUnbuilt;
}

/**
 * The message that goes with exit code 2; undefined if the settings allow all these kustomizations.
 *
 * @param notBuilt those that had to be built: all with `--require-build`, and otherwise those with data that `diff` compares
 * @param texts the manifests that have these kustomizations, in their new version
 * @param mustBeRepaired the directories for which no setting is suggested
 */
export function complaintAbout(
  notBuilt: readonly NotBuilt[],
  texts: Texts,
  requirement: BuildRequirement,
  mustBeRepaired: ReadonlySet<string> = new Set(),
): string | undefined {
  const { file, allowUnbuilt = NONE_ALLOWED } = requirement;
  const describe = describer(texts, requirement);
  const isAllowed = allowedBy(allowUnbuilt);
  const failing = notBuilt.filter((each) => each.cause !== 'component' && !isAllowed(describe(each)));
  if (failing.length === 0) return undefined;

  const count = failing.length === 1 ? '1 kustomization was' : `${failing.length} kustomizations were`;
  const need = requirement.requireBuild ? '--require-build is set' : 'the change may affect a StatefulSet or a PVC';
  const failure = `${need}, but ${count} not built: ${listed(failing.map(({ directory }) => directory))}`;
  const allowable = failing.filter(
    ({ cause, directory }) => !OF_THE_MACHINE.includes(cause) && !mustBeRepaired.has(directory),
  );
  if (allowable.length === 0) return logged(failure);
  const where = file ?? '.cdk8s-stateful.yaml';
  const action = allowUnbuilt === NONE_ALLOWED ? `add this line to ${where}` : `replace allowUnbuilt in ${where} with`;
  return [
    failure,
    oneLine(`to pass without the build, which leaves the result unchecked, ${action}:`),
    `  ${lineThatAllows(allowable.map(describe), allowUnbuilt)}`,
  ]
    .map(logged)
    .join('\n');
}

const WITHOUT_BUILD = {
  check: ['cannot check the StatefulSets and PVCs of', 'check'],
  diff: ['cannot tell what the change does to the StatefulSets and PVCs of', 'compare'],
};

/**
 * The message that goes with exit code 2, even without `--require-build`. A machine without Kustomize would otherwise
 * pass everything that an overlay does to a database.
 *
 * @param withData the kustomizations that were not built, and that have a StatefulSet or a PVC
 */
export function complaintAboutProgram(
  command: keyof typeof WITHOUT_BUILD,
  withData: readonly NotBuilt[],
  texts: Texts,
  requirement: BuildRequirement,
): string | undefined {
  const describe = describer(texts, requirement);
  const isAllowed = allowedBy(requirement.allowUnbuilt ?? NONE_ALLOWED);
  const failing = withData.filter((each) => WITHOUT_PROGRAM.includes(each.cause) && !isAllowed(describe(each)));
  if (failing.length === 0) return undefined;
  const [{ reason, fix }] = failing;
  const [failure, verb] = WITHOUT_BUILD[command];
  const directories = listed(failing.map(({ directory }) => directory));
  return logged(
    oneLine(
      `${failure} ${directories}, because ${reason}; ${fix}, or pass --no-build to ${verb} the files as they are written`,
    ),
  );
}

/** Whether a kustomization or one of its bases has a StatefulSet or a PVC. */
export function keepsData(top: Kustomization, texts: Texts): boolean {
  const objects = resourceFilesOf(top).flatMap((file) => texts.builds().objectsIn(file));
  return objects.some(({ object }) => ['StatefulSet', 'PersistentVolumeClaim'].includes(object?.kind));
}

export function notBuiltWithData(texts: Texts): NotBuilt[] {
  const tops = new Map(texts.groups.map(({ top }) => [top?.folder, top]));
  return texts.notBuilt.filter(({ directory }) => keepsData(tops.get(directory)!, texts));
}

function describer(texts: Texts, { file, config, allowExternal }: BuildRequirement): (each: NotBuilt) => Unbuilt {
  const pathsOf = pathsForSettings(file, config);
  const tops = new Map(texts.groups.map(({ top }) => [top?.folder, top]));
  return ({ directory, cause }) => {
    const top = tops.get(directory);
    const others = top === undefined ? [] : obstacleCausesIn(top, allowExternal === true);
    return { paths: pathsOf(directory), causes: [...new Set([cause, ...others])] };
  };
}
