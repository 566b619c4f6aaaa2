import { fileMode } from './values';
import { Json, formatPath, isMap } from '../../model/values/json';
import type { Finding } from '../../rules/finding';
import { Code, call, code, comment, joined, source } from '../code/code';
import { PatchOperation, pointer } from '../patches';

/**
 * The JSON patches and the findings to acknowledge for each object, as collected by the earlier passes of `adopt()`.
 */
export interface Amendments {
  readonly patches: ReadonlyMap<Json, readonly PatchOperation[]>;
  readonly findings: ReadonlyMap<Json, readonly Finding[]>;
  /** The Namespaces and PVCs that need the annotations of `Keep`. */
  readonly kept: ReadonlySet<Json>;
}

/** Explanations of why a field needs a JSON patch although it has a prop, matched against the path of the patch. */
const REASONS: ReadonlyArray<readonly [path: RegExp, reason: string]> = [
  [/^\/spec\/replicas$/, 'Without replicas, applying the manifest keeps the current number of pods.'],
  [/^\/spec\/serviceName$/, 'The StatefulSet was created without a serviceName, which cannot be added later.'],
  [
    /^\/spec\/template\/metadata\/(namespace|generateName)$/,
    'Kubernetes ignores this field, but removing it would restart the pods.',
  ],
  [/\/(minAvailable|maxUnavailable)$/, 'Keeps the percentage, because the props would render a number of pods.'],
  [/\/items$/, 'cdk8s-plus would sort these items, and a different order restarts the pods.'],
  [
    /\/env\/\d+$/,
    'envVariables cannot express this variable: its name is repeated or is a number, or cdk8s-plus does not support its source.',
  ],
  [/\/containers\/\d+\/ports\/\d+$/, 'cdk8s-plus rejects a second port with the same number.'],
  [/\/volumeMounts(\/\d+)?$/, 'Mounts of volumes that no prop declares.'],
  [/\/capabilities\b/, 'kplus.Capability does not have this spelling.'],
  [/\/tolerations\/\d+\/operator$/, 'cdk8s-plus would add an operator that the running pods do not have.'],
  [/\/(httpGet|tcpSocket)\/port$/, 'probePortNames applies to all probes of a container, and this one differs.'],
  [/Probe$|\/lifecycle(\/\w+)?$/, 'cdk8s-plus cannot express this action.'],
];

/** Generates an `addJsonPatch()` call, with comments that explain why the patches are needed. */
export function declarePatches(target: Code, patches: readonly PatchOperation[] = []): Code[] {
  if (patches.length === 0) return [];
  const lines = patches.flatMap((patch, i) => {
    const operation = code`${call(source(`JsonPatch.${patch.op}`), pointer(patch.path), withOctalModes(patch.value))},`;
    return i > 0 && reasonFor(patches[i - 1]) === reasonFor(patch)
      ? [operation]
      : [comment(reasonFor(patch)), operation];
  });
  return [code`${target}.addJsonPatch(\n${joined(lines, '\n')}\n);`];
}

/** The first finding of each rule. */
export function onePerRule(findings: readonly Finding[] = []): Finding[] {
  return findings.filter((finding) => finding === findings.find(({ ruleId }) => ruleId === finding.ruleId));
}

export function todo({ message }: Finding): Code {
  return comment(`TODO: ${message}.`);
}

function reasonFor({ op, path, value }: PatchOperation): string {
  if (path.includes('volumes') && path.length <= 5) return volumeReason([value].flat()[0]);
  const field = formatPath(path.slice(typeof path.at(-1) === 'number' ? -2 : -1));
  if (isMap(value) && Object.keys(value).length === 0 && path[1] === 'template') {
    return `This is empty, but removing ${field} would restart the pods.`;
  }
  const known = REASONS.find(([pattern]) => pattern.test(pointer(path)));
  if (known) return known[1];
  if (op === 'remove') return `The props add ${field}, which the adopted object does not have.`;
  return `No prop can express this value of ${field}.`;
}

function volumeReason(volume: Json): string {
  return `No prop declares this ${Object.keys(volume ?? {}).find((key) => key !== 'name')} volume.`;
}

function withOctalModes(value: Json, key = ''): Json {
  if (Array.isArray(value)) return value.map((item) => withOctalModes(item));
  if (isMap(value)) {
    return Object.fromEntries(Object.entries(value).map(([name, held]) => [name, withOctalModes(held, name)]));
  }
  return key === 'mode' || key === 'defaultMode' ? (fileMode(value) ?? value) : value;
}
