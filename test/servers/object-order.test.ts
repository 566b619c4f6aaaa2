import { Cron } from 'cdk8s';
import { ServerName, renderedServer } from './every-class';
import { Bucket, BucketCredentials } from '../../src';

const bucket = Bucket.s3({ name: 'backups', credentials: BucketCredentials.fromSecretName('s3-keys') });
const WITH_BUCKET = { replicas: 1, backup: { schedule: Cron.daily(), bucket } };
const SQL = { ...WITH_BUCKET, initScripts: { 'tables.sql': 'SELECT 1;' } };

test.each<[ServerName, object, string[]]>([
  ['Postgres', SQL, ['db-scripts', 'db-init', 'db-recovery']],
  ['MySql', SQL, ['db-scripts', 'db-init', 'db-recovery']],
  ['MariaDb', SQL, ['db-scripts', 'db-init', 'db-recovery']],
  ['Redis', WITH_BUCKET, ['db-scripts', 'db-recovery']],
  ['Etcd', {}, ['db-scripts']],
  ['Kafka', {}, ['db-scripts']],
  ['ZooKeeper', {}, ['db-scripts']],
  ['Nats', {}, ['db-scripts']],
  ['Prometheus', {}, ['db-config']],
])(
  '%s writes its ConfigMaps before its StatefulSet, so that a new pod reads no older settings',
  (name, props, maps) => {
    const written = renderedServer(name, props).objects.filter(({ kind }) =>
      ['ConfigMap', 'StatefulSet'].includes(kind),
    );
    expect(written.map(({ metadata }) => metadata.name)).toEqual([...maps, 'db']);
  },
);
