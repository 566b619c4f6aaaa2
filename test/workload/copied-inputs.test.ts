import { Chart, Cron, Lazy, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import { CHOICES, type Choice, combinations, declare, outcomeOf } from './arbitraries/combination';
import {
  Bucket,
  BucketCredentials,
  Credentials,
  ManifestChecker,
  Metrics,
  PodDisruptionBudget,
  Postgres,
  ProjectedSource,
  ProjectedVolume,
  RestoreSource,
  Spread,
  StatefulWorkload,
  Tls,
  WhenEmpty,
} from '../../src';
import { sampleSize, sampledTest } from '../sample';
import { SERVER_NAMES, declaredServer } from '../servers/every-class';
import { chart, db, pod, refusal, rendered, set, yaml } from '../support';

/** Replaces every value in the lists and plain objects of an input, and adds an entry to each of them. */
function scramble(input: any): void {
  if (!Array.isArray(input) && input?.constructor !== Object) return;
  for (const key of Object.keys(input)) {
    scramble(input[key]);
    input[key] = 'changed';
  }
  input[Array.isArray(input) ? input.length : 'added'] = 'added';
}

/** Marks a value as an input of the library. */
type Given = <T>(input: T) => T;

/** Turns options into an instance of a class whose getters read a private field. Maps of names and labels stay. */
function withGetters(input: any): any {
  class Options {
    readonly #values = input;
    static {
      for (const key of Object.keys(input)) {
        const get = function (this: Options) {
          return NESTED_OPTIONS.includes(key) ? withGetters(this.#values[key]) : this.#values[key];
        };
        Object.defineProperty(Options.prototype, key, { get });
      }
    }
  }
  return input.constructor === Object ? new Options() : input;
}

const NESTED_OPTIONS = [
  'workload',
  'backup',
  'verifyPod',
  'restorePod',
  'metadata',
  'podMetadata',
  'resources',
  'memory',
  'securityContext',
  'capabilities',
];

function expectCopies(program: (scope: Chart, given: Given) => void): void {
  const manifestsOf = (afterwards: (inputs: unknown[]) => void): string => {
    const scope = chart();
    const inputs: unknown[] = [];
    program(scope, (input) => (inputs.push(input), input));
    afterwards(inputs);
    return yaml(scope);
  };
  const expected = manifestsOf(() => undefined);
  expect(manifestsOf(scramble)).toBe(expected);
  const ofGetters = chart();
  program(ofGetters, withGetters);
  expect(yaml(ofGetters)).toBe(expected);
}

describe('the manifests stay as they are if every input changes after its call, or has getters', () => {
  const expectSameOutcome = (choices: readonly Choice[]): void => {
    const declared = declare(choices);
    scramble(declared.given);
    expect(outcomeOf(declared)).toEqual(outcomeOf(declare(choices)));
  };

  sampledTest.each(CHOICES)('for $group: $option ($value)', (choice) => expectSameOutcome([choice]));

  test('for any combination of the options of a workload', async () => {
    await fc.assert(fc.property(combinations(30), expectSameOutcome), { numRuns: sampleSize(40) });
  });

  test('for containers, volumes and spread constraints', () => {
    expectCopies((scope, given) => {
      const container = (name: string, more: object = {}): kplus.ContainerProps =>
        given({
          ...more,
          name,
          image: 'example/db:1',
          command: ['serve'],
          args: ['--fast'],
          ports: [{ name, number: 1000 + name.length }],
          envVariables: { A: kplus.EnvValue.fromValue('b') },
          envFrom: [kplus.Env.fromConfigMap(kplus.ConfigMap.fromConfigMapName(scope, name, name))],
          resources: { memory: { limit: Size.gibibytes(1) } },
          securityContext: { user: 999, capabilities: { add: [kplus.Capability.CHOWN] } },
          volumeMounts: [{ path: '/keys', volume }],
        });
      const secret = kplus.Secret.fromSecretName(scope, 'Secret', 'keys');
      const sources = [ProjectedSource.fromSecret(secret, given({ items: [{ key: 'a', path: 'b' }] }))];
      const volume = ProjectedVolume.fromSources(scope, 'Keys', 'keys', given({ sources }));
      const spread = Spread.of(given({ topologyKey: 'rack', selector: { tier: 'db' } }));
      const podMetadata = { labels: { tier: 'db' } };
      const props = given({ replicas: 3, spread, podMetadata, containers: [container('main')] });
      const workload = new StatefulWorkload(scope, 'db', props);
      workload.addContainer(container('proxy'));
      workload.addInitContainer(container('prepare'));
      workload.addJob('setup', container('job', { initContainers: [container('before-job')] }));
    });
  });

  test('for a PodDisruptionBudget that stands alone', () => {
    expectCopies((scope, given) => {
      const props = { selector: { app: 'web' }, replicas: 3, metadata: { labels: { a: 'b' } } };
      new PodDisruptionBudget(scope, 'web', given(props));
    });
  });

  sampledTest.each(SERVER_NAMES)('for the props and the methods that %s shares with all servers', (name) => {
    expectCopies((scope, given) => {
      const props = {
        resources: given({ memory: { limit: Size.gibibytes(4) } }),
        metrics: Metrics.podMonitor(given({ labels: { team: 'a' } })),
        workload: given({ nodeSelector: { disk: 'ssd' }, podMetadata: { annotations: { a: 'b' } } }),
      };
      const server = declaredServer(scope, name, props);
      const client = new kplus.Deployment(scope, 'App', { containers: [{ image: 'app:1' }] });
      server.connect(client, given({ containers: [client.containers[0]] }));
    });
  });

  test('for the backups, the restore, the databases and the network of a server', () => {
    expectCopies((scope, given) => {
      const helper = () => ({
        priorityClassName: 'low',
        podMetadata: { labels: { a: 'b' }, annotations: { a: 'b' } },
        resources: { memory: { limit: Size.gibibytes(1) } },
      });
      const credentials = BucketCredentials.fromSecretName('keys');
      const bucket = (name: string) => Bucket.s3(given({ name, prefix: 'prod', region: 'eu-west-1', credentials }));
      const storage = Size.gibibytes(20);
      const props = {
        version: '17.11-trixie',
        replicas: 2,
        storage,
        credentials: Credentials.fromSecretName('db'),
        settings: { work_mem: '8MB' },
        tls: Tls.fromIssuer('ca', given({ dnsNames: ['db.example.com'] })),
        backup: {
          ...helper(),
          schedule: Cron.daily(),
          verify: Cron.weekly(),
          bucket: bucket('backups'),
          whenEmpty: WhenEmpty.waitForChoice(),
          scratchStorage: storage,
          verifyPod: helper(),
        },
        restoreFrom: RestoreSource.fromContainer(given({ image: 'tool:1', args: ['download'] })),
        restorePod: helper(),
      };
      const server = new Postgres(scope, 'db', given(props));
      const client = new kplus.Deployment(scope, 'App', { containers: [{ image: 'app:1' }] });
      const database = server.addDatabase('shop', given({ credentials: Credentials.fromSecretName('shop') }));
      database.connect(client, given({ containers: [client.containers[0]] }));
      const peer = kplus.Pods.select(scope, 'Tools', { labels: { app: 'tools' } });
      server.restrictNetwork(given({ clients: [peer], bucket: [peer], restoreSource: [peer] }));
    });
  });
});

test('a workload has the replicas and the protection that the getters of its props, and of their base class, return', () => {
  class Protected {
    public get preventDeletion(): boolean {
      return true;
    }
  }
  class Production extends Protected {
    readonly #zones = ['a', 'b', 'c'];
    public readonly runAs = 999;
    public readonly containers = [{ image: 'example/db:1' }];
    public get replicas(): number {
      return this.#zones.length;
    }
  }
  const scope = chart();
  new StatefulWorkload(scope, 'db', new Production());
  expect(set(scope).spec.replicas).toBe(3);
  expect(Object.values(rendered(scope)).map(({ kind }) => kind)).toContain('ValidatingAdmissionPolicy');
});

test('props that are reused for a larger workload leave the earlier one as it was', () => {
  const scope = chart();
  const props = { replicas: 3, runAs: 999, containers: [{ image: 'example/db:1' }] };
  new StatefulWorkload(scope, 'small', props);
  props.replicas = 5;
  new StatefulWorkload(scope, 'large', props);
  expect(['small', 'large'].map((name) => set(scope, name).spec.replicas)).toEqual([3, 5]);
});

test("two workloads that share an envVariables object do not get each other's password", () => {
  const scope = chart();
  const envVariables = {};
  for (const name of ['a', 'b']) {
    const workload = new StatefulWorkload(scope, name, { replicas: 3, runAs: 999 });
    const container = workload.addContainer({ image: 'example/db:1', envVariables });
    container.env.addVariable(`PASSWORD_${name}`, kplus.EnvValue.fromValue('secret'));
  }
  expect(pod(scope, 'a').containers[0].env.map(({ name }: any) => name)).toEqual([
    'POD_NAME',
    'POD_ORDINAL',
    'PASSWORD_a',
  ]);
  expect(envVariables).toEqual({});
});

test("two workloads whose container is one instance of a class do not get each other's password", () => {
  class Database implements kplus.ContainerProps {
    public readonly image = 'example/db:1';
    public readonly envVariables = {};
  }
  const scope = chart();
  const containers = [new Database()];
  for (const name of ['a', 'b']) {
    const workload = new StatefulWorkload(scope, name, { replicas: 3, runAs: 999, containers });
    workload.containers[0].env.addVariable(`PASSWORD_${name}`, kplus.EnvValue.fromValue('secret'));
  }
  expect(pod(scope, 'a').containers[0].env.at(-1).name).toBe('PASSWORD_a');
  expect(containers[0].envVariables).toEqual({});
});

test('a ManifestChecker still runs a rule that is added to its list of disabled rules afterwards', () => {
  const disable: string[] = [];
  const checker = new ManifestChecker({ disable });
  disable.push('pdb-present');
  const findings = checker.checkObjects([set(db().chart), db().workload.service.toJson()]);
  expect(findings.map(({ ruleId }) => ruleId)).toContain('pdb-present');
});

test('a claim is mounted in only one of two attached containers that were given the same list of mounts', () => {
  const scope = chart();
  const workload = new StatefulWorkload(scope, 'db', { replicas: 3, runAs: 999 });
  const volumeMounts: kplus.VolumeMount[] = [];
  const containers = ['main', 'proxy'].map((name) => new kplus.Container({ name, image: 'db:1', volumeMounts }));
  containers.forEach((container) => workload.attachContainer(container));
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(containers[0], '/data');
  expect(containers.map(({ mounts }) => mounts.length)).toEqual([1, 0]);
});

test('a lazy value is not read early', () => {
  const produce = jest.fn(() => 'late');
  const scope = db({ priorityClassName: Lazy.any({ produce }) }).chart;
  expect(produce).not.toHaveBeenCalled();
  expect(pod(scope).priorityClassName).toBe('late');
});

describe('a volume claim template whose mount is pushed into a list after the call', () => {
  const withLateMount = (): StatefulWorkload => {
    const workload = new StatefulWorkload(chart(), 'db', { replicas: 3, runAs: 999 });
    const volumeMounts: kplus.VolumeMount[] = [];
    workload.addContainer({ image: 'example/db:1', volumeMounts });
    volumeMounts.push({ path: '/data', volume: workload.claim('data', { storage: Size.gibibytes(1) }).asVolume() });
    return workload;
  };

  test('fails the synth, because the PVC would no longer be mounted', () => {
    expect(refusal(Chart.of(withLateMount()))).toContain('no container mounts volume claim template "data"');
  });

  test('is an error in check too', () => {
    const findings = new ManifestChecker().checkYaml(JSON.stringify(withLateMount().statefulSet.toJson()));
    expect(findings.find(({ ruleId }) => ruleId === 'vct-unmounted')?.severity).toBe('error');
  });

  test('can be acknowledged', () => {
    const workload = withLateMount();
    workload.acknowledge('vct-unmounted', 'an injected sidecar mounts it');
    expect(Object.keys(rendered(Chart.of(workload)))).toContain('StatefulSet/db');
  });
});
