// The Jobs that let the volume servers shrink by merges. docs/guides/jobs.md says when a Job runs.
import { readFileSync } from 'fs';
import { join } from 'path';
import { Chart, Duration } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload } from 'cdk8s-stateful';

const KUBECTL = 'registry.k8s.io/kubectl:v1.35.0';
const SCRIPT = readFileSync(join(__dirname, 'shrink.sh'), 'utf8');

/** Runs a function of shrink.sh. Flux would replace `${NAME}` in it, so the script has no braces around variables. */
const run = (step: string) => ['sh', '-c', SCRIPT, 'shrink', step];

/** The addresses of the volume servers with the ordinals from `start` up to, but not including, `end`. */
function addresses(servers: StatefulWorkload, start: number, end?: number): kplus.EnvValue {
  const pods = servers.identity.pods.slice(start, end);
  return kplus.EnvValue.fromValue(pods.map(({ fqdn }) => `${fqdn}:8080`).join(' '));
}

/** Moves all data to the first pods. The others stay ready, and get no new data. */
export function addDrain(servers: StatefulWorkload, masters: StatefulWorkload, staying: number): void {
  if (staying >= servers.replicas) return;
  servers.addJob('drain', {
    command: run('drain'),
    envVariables: {
      MASTERS: kplus.EnvValue.fromValue(masters.peers('{fqdn}:9333')),
      STAYING: addresses(servers, 0, staying),
      LEAVING: addresses(servers, staying),
    },
    deadline: Duration.hours(12),
  });
}

/** Deletes the PVC of each removed pod, if that pod is gone, its disk is empty, and the others have all copies. */
export function addClaimDeletion(servers: StatefulWorkload, formerReplicas: number): void {
  for (let ordinal = servers.replicas; ordinal < formerReplicas; ordinal++) {
    const scope = Chart.of(servers);
    const pod = `${servers.name}-${ordinal}`;
    const claim = `data-${pod}`;
    const metadata = { name: `delete-${claim}` };

    const serviceAccount = new kplus.ServiceAccount(scope, `Account-${pod}`, { metadata });
    const role = new kplus.Role(scope, `Role-${pod}`, { metadata });
    role.allowRead({ apiGroup: '', resourceType: 'pods', resourceName: pod } as kplus.IApiResource);
    role.allowDelete({
      apiGroup: '',
      resourceType: 'persistentvolumeclaims',
      resourceName: claim,
    } as kplus.IApiResource);
    new kplus.RoleBinding(scope, `Binding-${pod}`, { metadata, role }).addSubjects(serviceAccount);

    const existing = kplus.PersistentVolumeClaim.fromClaimName(scope, `Claim-${pod}`, claim);
    const volume = kplus.Volume.fromPersistentVolumeClaim(scope, `Disk-${pod}`, existing, { name: 'data' });
    // The disks are in different zones, so each needs its own Job.
    servers.addJob(`delete-${ordinal}`, {
      serviceAccount,
      automountServiceAccountToken: true,
      initContainers: [
        { image: KUBECTL, args: ['wait', '--for=delete', `pod/${pod}`, '--timeout=10m'] },
        {
          command: run('check_disk'),
          envVariables: { STAYING: addresses(servers, 0), REMOVED: kplus.EnvValue.fromValue(pod) },
          volumeMounts: [{ path: '/data', volume, readOnly: true }],
        },
      ],
      image: KUBECTL,
      args: ['delete', `persistentvolumeclaim/${claim}`, '--wait=false'],
    });
  }
}
