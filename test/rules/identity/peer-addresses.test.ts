import { stringify } from 'yaml';
import { RULES } from '../../../src/rules/engine';
import { type Short, rendering } from '../../diff/short-set';
import { findings } from '../harness';

function found(id: string, short: Short, ...others: object[]): ReturnType<typeof findings> {
  return findings(
    RULES.find((rule) => rule.id === id)!,
    [...rendering(short), ...others],
  );
}

test.each([
  ['db-0..prod.svc', 1],
  ['db-0.db..svc.cluster.local:7000', 1],
  ['db-0...svc.cluster.local', 1],
  ['$(POD)..prod.svc', 1],
  ['db-{0...2}..prod.svc', 1],
  ['db-{0...2}.db.prod.svc', 0],
  ['db-0..db-2.db.prod.svc', 0],
  ['db-0..prod:80', 1],
  ['db-0..db-2:80', 0],
  ['db-0..2:80', 0],
  ['db-0...done', 0],
  ['db-0.db.prod.svc...done', 0],
  ['other-0..prod.svc', 0],
])('peer-name-levels finds in %s %d empty parts', (host, count) => {
  const messages = found('peer-name-levels', { args: [`--join=${host}`] }).map(({ message }) => message);
  expect(messages).toEqual(Array(count).fill(expect.stringContaining('has an empty part')));
});

test.each(['db', 'db-peers', 'members'])(
  'peer-list-complete counts the first name under the Service %s',
  (serviceName) => {
    const [first, second, third] = [0, 1, 2].map((ordinal) => `db-${ordinal}.${serviceName}`);
    const messagesOf = (script: string) =>
      found('peer-list-complete', { args: [script], spec: { serviceName } }).map(({ message }) => message);
    expect(messagesOf(`for host in ${first} ${second} ${third}; do ping $host; done`)).toEqual([]);
    expect(messagesOf(`--peers=${first},${second}`)).toEqual([expect.stringContaining('lacks db-2')]);
  },
);

test.each([
  ['db-{0...2}.db.other.svc.cluster.local', 'write db-{0...2}.db,'],
  ['db-{0..2}.db.prod.svc.example.org', 'write db-{0..2}.db,'],
  ['db-{0...2}.db.other.svc.cluster.local.', 'write db-{0...2}.db.prod.svc.cluster.local. with'],
])('the fix of peer-list-domain keeps the range of %s', (host, fix) => {
  expect(found('peer-list-domain', { args: [`http://${host}:9000/data`] })[0].fix).toContain(fix);
});

test.each([
  [['gossip.prod.svc.cluster.local:7946'], false, ['warning']],
  [['dnssrv+_gossip._tcp.gossip'], false, ['warning']],
  [['gossip'], true, []],
  [['gossip.other.svc'], false, []],
  [['gossip', 'loki.example.org'], false, []],
])('a Loki that joins %j with publishNotReadyAddresses %s gets %j', (hosts, publishes, severities) => {
  expect(foundForLoki(hosts, { publishes }).map(({ severity }) => severity)).toEqual(severities);
});

test.each([
  [false, 0],
  [true, 1],
])('two StatefulSets of Loki with abort_if_cluster_join_fails: %s get %d findings', (aborts, count) => {
  expect(foundForLoki(['gossip'], { aborts, hasSecond: true })).toHaveLength(count);
});

function foundForLoki(
  hosts: string[],
  { publishes = false, aborts = false, hasSecond = false },
): ReturnType<typeof found> {
  const loki = {
    image: 'grafana/loki:3.5.3',
    replicas: 1,
    args: ['-config.file=/etc/server/config.yaml'],
    container: { readinessProbe: { httpGet: { path: '/ready', port: 3100 } } },
    pod: { volumes: [{ name: 'config', configMap: { name: 'gossip' } }] },
  };
  const common = { apiVersion: 'v1', metadata: { name: 'gossip', namespace: 'prod' } };
  const config = stringify({ memberlist: { abort_if_cluster_join_fails: aborts, join_members: hosts } });
  const [second] = rendering({ ...loki, metadata: { name: 'second' } });
  const others = [
    { ...common, kind: 'ConfigMap', data: { 'config.yaml': config } },
    {
      ...common,
      kind: 'Service',
      spec: { clusterIP: 'None', selector: { app: 'db' }, publishNotReadyAddresses: publishes },
    },
  ];
  return found('publish-not-ready-addresses', loki, ...others, ...(hasSecond ? [second] : []));
}
