import type { ApiObject } from 'cdk8s';
import type { RestoreClaimsOptions } from './claim-template';
import type { MemberClaims } from './member-claims';
import { isDnsSubdomain } from '../../model/identity/dns-names';
import type { DeclarationProblem } from '../stages/problem';
import type * as kube from '../values/kubernetes';

/**
 * Adds PVCs like those of a volume claim template, each with a snapshot as its source. Adds none if an option is
 * invalid.
 *
 * @param templates all volume claim templates of the StatefulSet
 */
export function restoreClaims(
  claims: MemberClaims,
  templates: readonly kube.PersistentVolumeClaim[],
  claim: string,
  options: RestoreClaimsOptions,
): ApiObject[] {
  const { owner } = claims;
  const call = `restoreClaims(${JSON.stringify(claim)})`;
  const template = templates.find(({ metadata }) => metadata.name === claim);
  const problems = [
    ...templateProblems(call, template),
    ...ordinalProblems(`${call}.ordinals`, claims, claim, options?.ordinals),
  ];
  const ordinals = problems.length === 0 ? options.ordinals : [];
  const snapshots = ordinals.map((ordinal) =>
    owner.identity.pod(ordinal)._format(options.snapshot, `${call}.snapshot`),
  );
  problems.push(...snapshotProblems(`${call}.snapshot`, snapshots));
  owner._internals.report(...problems);
  if (!template || problems.length > 0) return [];

  if (options.startPods === false) claims.restoring.holdFrom(Math.min(...ordinals));
  return ordinals.map((ordinal, i) => claims.restore(template, ordinal, snapshots[i]));
}

function* templateProblems(
  field: string,
  template: kube.PersistentVolumeClaim | undefined,
): Iterable<DeclarationProblem> {
  if (!template) {
    yield {
      field,
      message: 'the StatefulSet has no volume claim template with that name',
      fix: 'call claim() first, and use the same name here',
    };
  } else if (template.spec.selector || template.spec.storageClassName === '') {
    yield {
      field,
      message:
        'the volume claim template binds only to existing volumes, so no volume would be provisioned from the snapshot',
      fix: 'set a StorageClass in claim(), and leave out volumeLabels and volumeLabelExpressions',
    };
  }
}

function* ordinalProblems(
  field: string,
  claims: MemberClaims,
  claim: string,
  ordinals: readonly number[] | undefined,
): Iterable<DeclarationProblem> {
  const { identity } = claims.owner;
  if (!Array.isArray(ordinals) || ordinals.length === 0) {
    yield {
      field,
      message: 'no ordinals are listed, so nothing would be restored',
      fix: `list the pods that have a snapshot, such as [${identity._start}]`,
    };
    return;
  }
  const seen = new Set<number>();
  for (const ordinal of ordinals) {
    if (!identity._has(ordinal)) {
      const message = `the StatefulSet has no pod with ordinal ${JSON.stringify(ordinal)}, so no pod would use that PVC`;
      yield {
        ruleId: 'ordinal-unknown',
        field,
        message,
        fix: `use the ordinals of existing pods, which start at ${identity._start}`,
      };
    } else if (seen.has(ordinal) || claims.isRestored(claim, ordinal)) {
      yield {
        field,
        message: `ordinal ${ordinal} is listed twice, but a PVC can have only one source`,
        fix: 'list it once',
      };
    }
    seen.add(ordinal);
  }
}

function* snapshotProblems(field: string, snapshots: readonly string[]): Iterable<DeclarationProblem> {
  const invalid = snapshots.find((name) => !isDnsSubdomain(name));
  if (invalid !== undefined) {
    yield {
      field,
      message: `${JSON.stringify(invalid)} is not a valid VolumeSnapshot name, so the PVC would stay Pending`,
      fix: 'write a lowercase DNS name',
    };
  } else if (new Set(snapshots).size < snapshots.length) {
    yield {
      field,
      message: `several pods would be restored from the snapshot ${snapshots[0]}, so they would all have the member identity that is stored in it`,
      fix: 'include {ordinal} or {name} in the name; or, if you want identical copies, call restoreClaims() once for each pod',
    };
  }
}
