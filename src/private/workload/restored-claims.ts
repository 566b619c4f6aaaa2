import type { ApiObject } from 'cdk8s';
import type { MemberClaims } from './member-claims';
import type { RestoreClaimsOptions } from '../../claim-template';
import type { Json } from '../../manifests/json';
import { isDnsSubdomain } from '../../rules/values/label-syntax';
import type { Problem } from '../validation/problem';

/**
 * Adds the claims that the controller would make of a template, each with a snapshot as its source. After a mistake it adds none.
 *
 * @param templates all claim templates of the set
 */
export function restoreClaims(
  claims: MemberClaims,
  templates: readonly Json[],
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
  owner._report(...problems);
  if (problems.length > 0) return [];

  return ordinals.map((ordinal, i) => claims.restore(template, ordinal, snapshots[i]));
}

function* templateProblems(field: string, template: Json | undefined): Iterable<Problem> {
  if (!template) {
    yield {
      field,
      message: 'the set has no claim template of that name',
      fix: 'write the name that you give to claim(), and call that first',
    };
  } else if (template.spec.selector || template.spec.storageClassName === '') {
    yield {
      field,
      message: 'the template takes only volumes that exist, so no driver would make one from the snapshot',
      fix: 'name a storage class in claim(), without volumeLabels and volumeLabelExpressions',
    };
  }
}

function* ordinalProblems(
  field: string,
  claims: MemberClaims,
  claim: string,
  ordinals: readonly number[] | undefined,
): Iterable<Problem> {
  const { identity } = claims.owner;
  if (!Array.isArray(ordinals) || ordinals.length === 0) {
    yield {
      field,
      message: 'no pod is named, so nothing would be restored',
      fix: `list the pods that have a snapshot, such as [${identity._start}]`,
    };
    return;
  }
  const seen = new Set<number>();
  for (const ordinal of ordinals) {
    if (!identity._has(ordinal)) {
      const message = `the set has no pod of ordinal ${JSON.stringify(ordinal)}, so nobody would use its claim`;
      yield {
        ruleId: 'ordinal-unknown',
        field,
        message,
        fix: `write ordinals of the set, which begin at ${identity._start}`,
      };
    } else if (seen.has(ordinal) || claims.isRestored(claim, ordinal)) {
      yield { field, message: `ordinal ${ordinal} is named twice, and a claim has one source`, fix: 'name it once' };
    }
    seen.add(ordinal);
  }
}

function* snapshotProblems(field: string, snapshots: readonly string[]): Iterable<Problem> {
  const invalid = snapshots.find((name) => !isDnsSubdomain(name));
  if (invalid !== undefined) {
    yield {
      field,
      message: `no VolumeSnapshot can be called ${JSON.stringify(invalid)}, so the claim would stay Pending`,
      fix: 'write a DNS name in lower case',
    };
  } else if (new Set(snapshots).size < snapshots.length) {
    yield {
      field,
      message: `several pods would get the snapshot ${snapshots[0]}, and with it the identity that one member has stored`,
      fix: 'put {ordinal} or {name} into it; or, if they are to be copies, call restoreClaims() once for each',
    };
  }
}
