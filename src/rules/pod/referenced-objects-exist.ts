import { isDnsSubdomain } from '../../model/identity/dns-names';
import { isCreatedElsewhere } from '../../model/objects/completion/made-objects';
import { mayBeDeclared } from '../../model/objects/declared';
import { namespaceOf } from '../../model/objects/object-set';
import { type RequiredObject, referencesOf } from '../../model/objects/references';
import type { SetView } from '../../model/objects/set-view';
import { type Json, map, shown } from '../../model/values/json';
import { upToThree } from '../../model/values/up-to-three';
import { explained } from '../../text/message';
import { CONTAINER } from '../constraints/rows';
import { intendedName } from '../readers/misspelt-names';
import type { Rule, Target } from '../rule';

export const referencedObjectsExist: Rule = {
  id: 'referenced-objects-exist',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'the objects, classes and keys that the pods refer to exist',
  source:
    'kubernetes v1.28.15 pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables), pkg/volume/configmap/configmap.go (MakePayload); ' +
    'plugin/pkg/admission/serviceaccount/admission.go, plugin/pkg/admission/priority/admission.go',
  dependsOn: [`${CONTAINER}.env[].valueFrom`],
  set: (set, report, target) => {
    const reported = new Set<string>();
    for (const reference of referencesOf(set)) {
      const fault = faultOf(reference, set, target);
      const once = `${reference.kind} ${reference.name} ${fault?.what}`;
      if (!fault || reported.has(once)) continue;
      reported.add(once);
      const title = `${reference.kind} ${shown(reference.name)}`;
      // Secrets and classes are often created elsewhere, so without `closedWorld` merge these into one info finding.
      if (fault.outside && fault.meant === undefined && target.closedWorld !== true) {
        report({
          object: set.object,
          path: reference.path,
          severity: 'info',
          oneOf: title,
          message: explained(`${title} ${fault.what}`, `unless it is in the cluster already, ${outcome(reference)}`),
          fix: 'create the missing objects in the cluster, or correct the name; with --closed-world, each of them is an error',
        });
        continue;
      }
      report({
        object: set.object,
        path: reference.path,
        outside: fault.outside,
        message: explained(`${title} ${fault.what}`, fault.outcome ?? outcome(reference)),
        fix:
          fault.meant !== undefined
            ? `write ${fault.meant}, if that is what you meant`
            : `add the ${reference.kind} ${reference.kind.endsWith('Class') ? 'to the manifests' : 'with the required contents to the namespace of the StatefulSet'}, or correct the name${reference.keys.length > 0 ? ' or key' : ''}`,
      });
    }
  },
};

interface ReferenceFault {
  readonly what: string;
  readonly outside?: boolean;
  /** The name of the object that was most likely meant. */
  readonly meant?: string;
  /** The effect on the pods, if it differs from the effect of a missing object. */
  readonly outcome?: string;
}

function faultOf(reference: RequiredObject, set: SetView, { closedWorld }: Target): ReferenceFault | undefined {
  const { kind, name, keys } = reference;
  // Other rules report an invalid name.
  if (!isDnsSubdomain(name)) return undefined;
  const object = set.all.find(kind, set.namespace, name);
  if (object) {
    if (kind !== 'ConfigMap' && kind !== 'Secret') return undefined;
    const missing = upToThree(keys, (key) => !has(object, key), shown);
    if (missing !== undefined) return { what: `has no key ${missing}` };
    // A reference to the whole object names no keys, so look for any key whose value is undefined.
    const unset = keys.length > 0 ? undefined : upToThree(unsetIn(object), () => true, shown);
    return unset === undefined
      ? undefined
      : { what: `was given no value for ${unset}`, outcome: 'the pods start without it' };
  }
  if (isCreatedElsewhere(set.all, set.namespace, reference)) return undefined;
  const others = set.all.findAnywhere(kind, name);
  if (others.length === 0) {
    // A construct only refers to an external object on purpose.
    if (closedWorld !== true && mayBeDeclared(set)) return undefined;
    const meant = intendedName(reference, set);
    return {
      what: `is not in the manifests${meant === undefined ? '' : `, but ${shown(meant)} is, and no StatefulSet refers to that`}`,
      outside: true,
      meant,
    };
  }
  // An omitted namespace is chosen at apply time, so the two objects may still end up in the same one.
  if (set.namespace === '' || others.some((other) => namespaceOf(other) === '')) return undefined;
  const elsewhere = upToThree(
    others,
    () => true,
    (other) => shown(namespaceOf(other)),
  );
  return {
    what: `is in namespace ${elsewhere}, not in ${shown(set.namespace)}`,
    outcome: closedWorld ? undefined : `unless something else creates it there, ${outcome(reference)}`,
  };
}

function outcome({ kind }: RequiredObject): string {
  switch (kind) {
    case 'StorageClass':
      return 'the PVCs stay Pending, and so do the pods';
    case 'ServiceAccount':
    case 'PriorityClass':
    case 'RuntimeClass':
      return 'no pod can be created';
    default:
      return 'the pods cannot start';
  }
}

function dataOf(object: Json): Array<Record<string, unknown>> {
  return ['data', 'binaryData', 'stringData'].map((field) => map(object[field]));
}

/** The keys of a ConfigMap or Secret whose value is undefined. That can happen at synth, but not in parsed YAML. */
function unsetIn(object: Json): string[] {
  return dataOf(object).flatMap((part) => Object.keys(part).filter((key) => part[key] === undefined));
}

function has(object: Json, key: string): boolean {
  const data = dataOf(object);
  // Assume that a generator or an operator fills an empty ConfigMap or Secret later.
  return data.every((part) => Object.keys(part).length === 0) || data.some((part) => part[key] !== undefined);
}
