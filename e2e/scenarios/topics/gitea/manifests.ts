import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { GITEA_FILES, GITEA_IMAGE, GITEA_USER } from './image';
import { MAJOR_VERSIONS } from '../../servers/postgres/images';
import { addHandWrittenServer } from '../../support/hand-written-server';

export const GITEA_PORT = 3000;
export const OLD_SERVER = 'old-postgresql';
export const OLD_VERSION = MAJOR_VERSIONS[15];
export const OLD_PASSWORD_SECRET = 'old-password';

/** The application, with a PVC of its own for its files. */
export function addGitea(chart: Chart, replicas: number): kplus.Deployment {
  const files = new kplus.PersistentVolumeClaim(chart, 'files', {
    metadata: { name: 'gitea-files' },
    accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE],
    storage: Size.gibibytes(1),
  });
  const gitea = new kplus.Deployment(chart, 'gitea', {
    metadata: { name: 'gitea' },
    replicas,
    strategy: kplus.DeploymentStrategy.recreate(),
    terminationGracePeriod: Duration.seconds(10),
    securityContext: { user: GITEA_USER, group: GITEA_USER, fsGroup: GITEA_USER },
  });
  const container = gitea.addContainer({
    image: GITEA_IMAGE,
    imagePullPolicy: kplus.ImagePullPolicy.IF_NOT_PRESENT,
    resources: { cpu: { request: kplus.Cpu.millis(200) } },
    securityContext: { readOnlyRootFilesystem: false },
    readiness: kplus.Probe.fromHttpGet('/api/healthz', { port: GITEA_PORT, periodSeconds: Duration.seconds(2) }),
  });
  container.mount(GITEA_FILES, kplus.Volume.fromPersistentVolumeClaim(chart, 'volume', files, { name: 'files' }));
  return gitea;
}

/** Connects Gitea to the old server with hand-written environment variables. */
export function connectToOldServer(gitea: kplus.Deployment): void {
  const { env } = gitea.containers[0];
  const plain = { PGHOST: OLD_SERVER, PGPORT: '5432', PGDATABASE: 'gitea', PGUSER: 'gitea' };
  for (const [name, value] of Object.entries(plain)) env.addVariable(name, kplus.EnvValue.fromValue(value));
  const secret = kplus.Secret.fromSecretName(gitea, 'password', OLD_PASSWORD_SECRET);
  env.addVariable('PGPASSWORD', kplus.EnvValue.fromSecretValue({ secret, key: 'password' }));
}

/** A Postgres as tutorials declare it: the application's user is its superuser. */
export function addOldServer(chart: Chart): void {
  const container = {
    name: 'postgres',
    image: `postgres:${OLD_VERSION}`,
    args: ['docker-entrypoint.sh', 'postgres'],
    env: [
      { name: 'PGDATA', value: '/var/lib/postgresql/data/pgdata' },
      { name: 'POSTGRES_USER', value: 'gitea' },
      { name: 'POSTGRES_PASSWORD', valueFrom: { secretKeyRef: { name: OLD_PASSWORD_SECRET, key: 'password' } } },
    ],
  };
  addHandWrittenServer(chart, { name: OLD_SERVER, port: 5432, dataPath: '/var/lib/postgresql/data', container });
}
