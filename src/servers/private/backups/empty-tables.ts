// Fails the Job of a backup in which a migration may have falsified tables. See empty-tables.sh.
import { Lazy } from 'cdk8s';
import { acknowledged } from '../../../model/objects/acknowledged';
import { BACKUP_EMPTY_TABLES } from '../../../rules/rule';
import type * as kube from '../../../workload/values/kubernetes';
import { environment } from '../containers';
import type { HelperStep } from '../helper-pod';
import type { ServerSet } from '../server-set';

/** This is EX_DATAERR of sysexits.h. No other failure of the last step has this code. */
const EXIT_CODE = 65;

/** Lets the last step of a backup fail if the backup is marked, unless the user has acknowledged that. */
export function failingOnEmptyTables(set: ServerSet, lastStep: HelperStep): HelperStep {
  set.addScripts('sql/empty-tables.sh');
  // Lazy, because the user can call acknowledge() later.
  const exitCode = Lazy.any({
    produce: () => {
      const metadata = set.workload.statefulSet.metadata.toJson();
      return acknowledged({ metadata }, BACKUP_EMPTY_TABLES) === undefined ? `${EXIT_CODE}` : '0';
    },
  });
  const envVariables = { ...lastStep.envVariables, ...environment({ EMPTY_TABLES_EXIT_CODE: exitCode }) };
  return { ...lastStep, envVariables };
}

/** The backup is stored by then, so each further attempt would only push out an older backup. */
export function noRetryForEmptyTables(containerName: string): kube.JobSpec['podFailurePolicy'] {
  const rule = { action: 'FailJob', onExitCodes: { containerName, operator: 'In', values: [EXIT_CODE] } };
  // The types of Kubernetes 1.28 also demand onPodConditions, although a rule may have only one of the two fields.
  return { rules: [rule] } as unknown as kube.JobSpec['podFailurePolicy'];
}
