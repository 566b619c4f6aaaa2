import { Cron, Duration, Lazy, Size } from 'cdk8s';
import { CHOICES, type Declared, declare, nameOf, outcomeOf } from './arbitraries/combination';
import { Credentials, Metrics, PodDisruptionBudget, Postgres, RestoreSource, StatefulWorkload } from '../../src';
import { Registry } from '../../src/workload/synth/registry';
import { largeTest, sampledTest } from '../sample';
import { chart, db, mistakes, set } from '../support';

type Path = readonly string[];

/** The paths of a value and of everything in its lists and plain objects. */
function pathsIn(value: any, path: Path): Path[] {
  const entries = Array.isArray(value) || value?.constructor === Object ? Object.entries(value) : [];
  return [path, ...entries.flatMap(([key, entry]) => pathsIn(entry, [...path, key]))];
}

/** Gives the value at a path another one, or removes it. */
function change(root: any, path: Path): void {
  const holder = path.slice(0, -1).reduce((object, key) => object[key], root);
  const key = path.at(-1)!;
  const value = holder[key];
  if (typeof value === 'number' || typeof value === 'string') holder[key] += 1;
  else if (value instanceof Size) holder[key] = Size.gibibytes(50);
  else if (Array.isArray(holder)) holder.splice(Number(key), 1);
  else if (Array.isArray(value)) holder[key] = [];
  else delete holder[key];
}

/** The changes that alter a manifest without a warning, or get a warning although they alter none. */
function misjudged(create: () => Omit<Declared, 'given'> & { given: any }, below: Path): string[] {
  const untouched = create();
  const manifests = JSON.stringify(outcomeOf(untouched).objects);
  return pathsIn(
    below.reduce((object, key) => object[key], untouched.given),
    below,
  ).flatMap((path) => {
    const declared = create();
    change(declared.given, path);
    const { objects, findings } = outcomeOf(declared);
    const isAltered = JSON.stringify(objects) !== manifests;
    const isWarned = findings.some(({ ruleId }) => ruleId === 'prop-changed');
    return isAltered === isWarned ? [] : `${path.join('.')} ${isWarned ? 'alters nothing' : 'gets no warning'}`;
  });
}

describe('a value that changes after the call gets a warning if and only if it alters a manifest', () => {
  /** cdk8s-plus keeps these and adds to them itself, so a change need not be the user's. */
  const OF_CDK8S_PLUS = ['addJob.envFrom', 'addJob.envVariables', 'addJob.volumeMounts'];
  const NEEDS: Record<string, string> = {
    'addNetworkPolicy.clientPorts': 'addNetworkPolicy.clients',
    'addNetworkPolicy.upstreams': 'addNetworkPolicy.restrictEgress',
  };

  sampledTest.each(CHOICES.filter((choice) => !OF_CDK8S_PLUS.includes(nameOf(choice))))(
    'in $group: $option ($value)',
    (choice) => {
      const needed = CHOICES.filter((other) => nameOf(other) === NEEDS[nameOf(choice)]);
      expect(misjudged(() => declare([choice, ...needed]), [choice.group, choice.option!])).toEqual([]);
    },
  );

  largeTest('in the props of a server', () => {
    const helper = () => ({
      priorityClassName: 'low',
      podMetadata: { labels: { a: 'b' }, annotations: { a: 'b' } },
      resources: { memory: { limit: Size.gibibytes(1) } },
    });
    const create = () => {
      const scope = chart();
      const storage = Size.gibibytes(20);
      const props = {
        version: '17.11-trixie',
        replicas: 2,
        storage,
        arbitraryUser: true,
        credentials: Credentials.fromSecretName('db'),
        settings: { work_mem: '8MB' },
        metrics: Metrics.podMonitor(),
        resources: { memory: { limit: Size.gibibytes(2) } },
        backup: {
          ...helper(),
          schedule: Cron.daily(),
          verify: Cron.weekly(),
          storage,
          scratchStorage: storage,
          storageClassName: 'slow',
          verifyPod: helper(),
        },
        restoreFrom: RestoreSource.fromClaim('old'),
        restorePod: helper(),
        workload: { nodeSelector: { disk: 'ssd' }, priorityClassName: 'high' },
      };
      return { chart: scope, workload: new Postgres(scope, 'db', props).workload, given: { props } };
    };
    expect(misjudged(create, ['props'])).toEqual([]);
  });
});

test('props that are reused for a larger workload give the earlier one a warning, and render as they did', () => {
  const scope = chart();
  const props = { replicas: 3, runAs: 999, containers: [{ image: 'example/db:1' }] };
  const small = new StatefulWorkload(scope, 'small', props);
  props.replicas = 5;
  const large = new StatefulWorkload(scope, 'large', props);
  expect([...small.findings, ...large.findings].filter(({ ruleId }) => ruleId === 'prop-changed')).toMatchObject([
    { name: 'small', severity: 'warning', path: 'replicas', message: expect.stringContaining('from 3 to 5') },
  ]);
  expect(set(scope, 'small').spec.replicas).toBe(5);
});

test('a changed namespace gets a warning once a later object has it', () => {
  const metadata = { namespace: 'one' };
  const { workload } = db({ metadata });
  metadata.namespace = 'two';
  expect(mistakes(workload)).toEqual([]);
  workload.addClientService();
  expect(mistakes(workload)[0]).toMatchObject({ ruleId: 'prop-changed', path: 'metadata.namespace' });
});

test('a standalone PodDisruptionBudget gets a warning for a changed selector', () => {
  const props = { selector: { app: 'web' }, replicas: 3 };
  const budget = new PodDisruptionBudget(chart(), 'web', props);
  props.selector.app = 'api';
  expect(Registry.of(budget).findings(budget)).toMatchObject([
    { ruleId: 'prop-changed', severity: 'warning', path: 'selector' },
  ]);
});

test('an equal value that is assigned again gets no warning', () => {
  const { workload, given } = declare(CHOICES.filter(({ option }) => option === 'minReady'));
  Object.assign(given.props!, { minReady: Duration.seconds(5) });
  expect(mistakes(workload)).toEqual([]);
});

test('tokens and getters are not read early, and get no warning for a late value', () => {
  const produce = jest.fn(() => 'late');
  const nodeSelector = Object.defineProperty({}, 'pool', { enumerable: true, get: produce });
  const { workload } = db({ priorityClassName: Lazy.any({ produce }), nodeSelector });
  expect(produce).not.toHaveBeenCalled();
  expect(mistakes(workload)).toEqual([]);
});
