import { createHash } from 'crypto';
import { ApiObject } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Variables } from './definition';
import { helperLabels } from './helper-pod';
import { handMadeVolumeCheck } from './placement-warnings';
import type { ServerSet } from './server-set';
import { RECEIPT_SUFFIX } from '../../model/identity/backups';
import { IGNORE_ANNOTATION, RESTORE_RECEIPT_COMPONENT, ignoreLines } from '../../model/identity/labels';
import { Corrections } from '../../workload/corrections';
import type * as kube from '../../workload/renderers/kubernetes';
import type { DeclarationProblem } from '../../workload/validation/problem';

const LOADS_OLD_DATA = 'a member that loses its disk while restoreFrom is set silently loads the old backup again';

/** What keeps `restoreFrom` from filling the disk of a server that has had data. See restore-once.sh. */
export interface Receipt {
  /** For the container that serves the file. */
  readonly mount: kplus.VolumeMount;
  readonly variables: Variables;
  /** Changes with the source and the attempt. In the members' template, it replaces a pod that fails to load the earlier file. */
  readonly sourceHash: string;
}

/** Adds the objects of the receipt, unless the server restores as earlier releases did. */
export function addReceipt(set: ServerSet): Receipt | undefined {
  const { restoreFrom, restoreAttempt, storageClassName } = set.props;
  set.report(...attemptProblems(set));
  if (set.definition.sourceScript === undefined) return undefined;
  const isAsReleased = restoreFrom!._source.isRepeatable && restoreAttempt === undefined;
  if (isAsReleased && !set.corrects(Corrections.V1, LOADS_OLD_DATA)) return undefined;

  const name = set.name + RECEIPT_SUFFIX;
  const { namespace } = set.workload.service.metadata;
  new ApiObject(set.scope, 'RestoreReceipt', {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    // Whoever deletes the PVCs of the members by a label must not get this one too.
    metadata: { name, namespace, labels: helperLabels(set, RESTORE_RECEIPT_COMPONENT) },
    // It holds one line, but cloud disks begin at this size.
    spec: {
      accessModes: ['ReadWriteOnce'],
      storageClassName,
      resources: { requests: { storage: '1Gi' } },
    } satisfies kube.PersistentVolumeClaimSpec,
  });
  set.workload._checkAtSynth(handMadeVolumeCheck(set.workload, { field: 'restoreFrom', name, storageClassName }));
  const claim = { name } as kplus.IPersistentVolumeClaim;
  const volume = kplus.Volume.fromPersistentVolumeClaim(set.scope, 'Volume-receipt', claim, { name: 'receipt' });
  // Unlike the set's own headless Service, it lists only the members that are ready.
  const ready = `${set.name}-has-data`;
  const spec: kube.ServiceSpec = { clusterIP: 'None', selector: set.workload.matchLabels };
  const reason = ignoreLines([['headless-service-unreferenced', 'its name tells the restore that a member is ready']]);
  const metadata = { name: ready, annotations: { [IGNORE_ANNOTATION]: reason } };
  set.addObject('RestoreReadyService', 'v1', 'Service', metadata, { spec });
  const sourceHash = hashOfSource(set);
  return {
    mount: { path: '/receipt', volume },
    variables: { ATTEMPT: `${restoreAttempt ?? 1}`, RESTORE_SOURCE: sourceHash, READY_MEMBERS: set.serviceHost(ready) },
    sourceHash,
  };
}

/** Of what decides the content of the file. The letter keeps YAML from reading it as a number. */
function hashOfSource({ props: { restoreFrom, restoreAttempt = 1 } }: ServerSet): string {
  const { file, claimName, download, inBucket, server } = restoreFrom!._source;
  const { bucket, options } = inBucket ?? {};
  const variables = Object.entries(download?.envVariables ?? {}).map(([name, { value }]) => [name, value]);
  const parts = [
    [restoreAttempt, file, claimName],
    [bucket?._options?.name, bucket?._options?.prefix, options?.namespace, options?.server, options?.file],
    [download?.command, download?.args, variables],
    [server?.host, server?.port, server?.user, server?.databases],
  ];
  return `s${createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 15)}`;
}

function* attemptProblems({ props: { restoreAttempt }, definition }: ServerSet): Iterable<DeclarationProblem> {
  if (restoreAttempt === undefined) return;
  const field = 'restoreAttempt';
  if (definition.sourceScript === undefined) {
    const message = `${definition.software.title} keeps no record of its restores, so this has no effect`;
    yield { field, message, fix: 'leave it out' };
  } else if (!(Number.isSafeInteger(restoreAttempt) && restoreAttempt >= 1)) {
    yield {
      field,
      message: `${restoreAttempt} is not a valid attempt number`,
      fix: 'write an integer of at least 1',
    };
  }
}
