import { Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { renderedServer } from './every-class';
import { Credentials, Postgres, RestoreSource } from '../../src';

const HELPERS = {
  backup: { schedule: Cron.daily(), storage: Size.gibibytes(1), verify: Cron.weekly() },
  restoreFrom: RestoreSource.fromClaim('old'),
};
const ON_STORAGE_NODES = {
  requiredDuringSchedulingIgnoredDuringExecution: {
    nodeSelectorTerms: [{ matchExpressions: [{ key: 'role', operator: 'In', values: ['storage'] }] }],
  },
};

/** A server that is placed after its helpers are declared. */
function placed() {
  const { objects } = renderedServer('Postgres', HELPERS, (db, chart) => {
    (db as Postgres).addDatabase('shop', { credentials: Credentials.fromSecretName('shop') });
    const { scheduling } = db.workload;
    scheduling.attract(kplus.Node.labeled(kplus.NodeLabelQuery.is('role', 'storage')));
    scheduling.tolerate(kplus.Node.tainted(kplus.NodeTaintQuery.exists('storage')));
    scheduling.separate(kplus.Pods.select(chart, 'noisy', { labels: { app: 'noisy' } }));
  });
  const helpers = objects.filter(({ kind }) => ['CronJob', 'Job', 'Deployment'].includes(kind));
  return {
    pods: helpers.map(({ spec }) => (spec.jobTemplate?.spec ?? spec).template.spec),
  };
}

test("the backup, restore and Job pods get the server's node affinity and tolerations, but not its pod anti-affinity", () => {
  const { pods } = placed();
  expect(
    pods.map(({ affinity, tolerations }) => [affinity.nodeAffinity, affinity.podAntiAffinity, tolerations]),
  ).toEqual(Array(6).fill([ON_STORAGE_NODES, undefined, [{ key: 'storage', operator: 'Exists' }]]));
});

test("a backup pod gets the server's node affinity without losing its pod affinity to the trial restore", () => {
  expect(Object.keys(placed().pods[0].affinity)).toEqual(['nodeAffinity', 'podAffinity']);
});
