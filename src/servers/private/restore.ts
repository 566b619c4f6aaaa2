import { BACKUP_FOLDER, claimVolume, withBackup } from './backup-volume';
import { withBucketDownload } from './bucket-steps';
import { BUSYBOX, environment, script } from './containers';
import { helperLabels, helperPeer, helperResources, helperTemplate } from './helper-pod';
import type { ServerSet } from './server-set';

const TRANSFER_PORT = 8080;

/** Where a server wants the backup that it starts with. */
export interface RestoreMethod {
  /** A path on the data claim. The file is complete or absent. */
  readonly file: string;
  /** A path that exists once a member has data; then nothing is fetched. */
  readonly unless: string;
  /** Whether all members need the file, and not only the first. */
  readonly everyMember?: boolean;
}

/**
 * Brings the backup of `restoreFrom` to the members, if the user has set it. One pod serves the file and an init container fetches it:
 * members that mounted the claim of the backups themselves would all have to run on one node, and get their own volumes there.
 */
export function addRestore(set: ServerSet, { file, unless, everyMember }: RestoreMethod): void {
  const source = withBucketDownload(set, set.props.restoreFrom?._source);
  if (!source) return;
  const name = `${set.name}-restore`;
  const transfer = {
    image: set.mirrored(BUSYBOX),
    envVariables: environment({ PASSWORD: set.password }),
    resources: helperResources(set.props.restorePod),
  };
  const member = everyMember ? '$(POD_NAME)' : set.workload.identity.pod(set.first).name;
  set.workload.addInitContainer({
    ...transfer,
    name: 'fetch-backup',
    command: script('restore-transfer.sh', 'fetch', `${set.serviceHost(name)}:${TRANSFER_PORT}`, file, unless, member),
    volumeMounts: [...set.mounts.data, ...set.mounts.scripts],
  });

  const volume = source.download
    ? set.emptyDir('backup', BACKUP_FOLDER).volume
    : claimVolume(set, 'RestoreVolume', source.claimName!);
  const path = `${BACKUP_FOLDER}/${set.literal(source.file)}`;
  const serve = {
    ...transfer,
    name: 'serve',
    command: script('restore-transfer.sh', 'serve', `${TRANSFER_PORT}`),
    volumeMounts: set.mounts.scripts,
  };
  const steps = [withBackup(serve, volume, path, true)];
  if (source.download) steps.unshift(withBackup({ name: 'download', ...source.download }, volume, path));
  const template = helperTemplate(set, {
    role: 'restore',
    steps,
    serviceAccount: source.serviceAccount,
    options: set.props.restorePod,
    field: 'restorePod',
    spec: { terminationGracePeriodSeconds: 1 },
  });
  const matchLabels = helperLabels(set, 'restore');
  const ports = [{ port: TRANSFER_PORT }];
  set.addObject(
    'RestorePolicy',
    'networking.k8s.io/v1',
    'NetworkPolicy',
    { name },
    {
      spec: {
        podSelector: { matchLabels },
        policyTypes: ['Ingress'],
        ingress: [{ from: [{ podSelector: { matchLabels: set.workload.matchLabels } }], ports }],
      },
    },
  );
  set.addObject(
    'RestoreService',
    'v1',
    'Service',
    { name },
    { spec: { selector: matchLabels, ports: [{ port: TRANSFER_PORT, appProtocol: 'tcp' }] } },
  );
  set.addObject(
    'Restore',
    'apps/v1',
    'Deployment',
    { name },
    { spec: { replicas: 1, strategy: { type: 'Recreate' }, selector: { matchLabels }, template } },
  );
  set.workload._allowUpstream(helperPeer(set, 'restore'));
}
