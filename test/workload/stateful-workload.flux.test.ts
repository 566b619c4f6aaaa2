import { execFileSync } from 'child_process';
import { Size, Testing, Yaml } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ManifestDiff, StatefulWorkload, StatefulWorkloadProps } from '../../src';
import { sampledTest } from '../sample';
import { rendered } from '../servers/support';

const FOR_FLUX = /\$[${]/;

type Container = (set: StatefulWorkload) => Partial<kplus.ContainerProps>;

const declared = (container: Container, props: StatefulWorkloadProps = {}) =>
  rendered((chart) => {
    const set = new StatefulWorkload(chart, 'my-db', { replicas: 13, runAs: 999, ...props });
    const server = set.addContainer({
      image: 'example.com/db:1',
      ports: [{ name: 'db', number: 1 }],
      ...container(set),
    });
    set.claim('data', { storage: Size.gibibytes(1) }).mount(server, '/data');
    return set;
  });

/** What the container's command prints in the pod of this ordinal. */
function output({ pod }: ReturnType<typeof declared>, ordinal: number): string {
  const [{ command, args = [], env }] = pod.containers;
  const hasOrdinal = env.some(({ name }: any) => name === 'POD_ORDINAL');
  return execFileSync(command[0], [...command.slice(1), ...args], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { PATH: process.env.PATH, POD_NAME: `my-db-${ordinal}`, ...(hasOrdinal && { POD_ORDINAL: `${ordinal}` }) },
  }).trim();
}

describe('byOrdinal()', () => {
  const container: Container = (set) => ({
    command: set.byOrdinal({
      first: ['echo', 'first'],
      ordinals: { 2: ['sh', '-c', set.selfShell('echo {name} {ordinal+1}')] },
      others: ['echo', 'other'],
    }),
    args: ['argument'],
  });

  test('renders nothing that Flux would substitute, and each pod still runs its own command', () => {
    const corrected = declared(container);
    expect(corrected.yaml).not.toMatch(FOR_FLUX);
    expect([0, 2, 10, 12].map((ordinal) => output(corrected, ordinal))).toEqual([
      'first argument',
      'my-db-2 3',
      'other argument',
      'other argument',
    ]);
  });

  test("leaves the user's own ${VARIABLE} for Flux to substitute", () => {
    const { pod } = declared((set) => ({ command: set.byOrdinal({ others: ['echo', '${DOMAIN}'] }) }));
    expect(pod.containers[0].command[2]).toBe(`case "$POD_NAME" in\n*) exec echo '\${DOMAIN}' "$@" ;;\nesac`);
  });
});

describe('selfShell()', () => {
  test('renders no ${...} that Flux would substitute, even if the script follows "bash -c -o pipefail"', () => {
    const set = declared((own) => ({ command: ['bash', '-c', '-o', 'pipefail', own.selfShell('echo {name}')] }));
    expect(set.pod.containers[0].command[4]).not.toMatch(FOR_FLUX);
    expect(output(set, 12)).toBe('my-db-12');
  });

  const SCRIPTS = [
    ['echo {fqdn}', 'my-db-12.my-db.prod.svc.cluster.local'],
    ['echo {name}_data {ordinal}th "{name}{ordinal}"', 'my-db-12_data 12th my-db-1212'],
    ['echo {ordinal+100} "{ordinal-1}"', '112 11'],
    [`# the pod's name\necho "it's {name}" '' {ordinal}`, "it's my-db-12  12"],
    ["cat <<END\nit's '{name}'\nEND\necho {ordinal}", "it's 'my-db-12'\n12"],
    ['POD_ORDINAL={ordinal+1}; echo $POD_ORDINAL {ordinal}', '13 12'],
    ['echo "$(echo {name})" $(echo {ordinal})', 'my-db-12 12'],
  ];

  describe.each(['sh', 'bash'])('with %s as the shell', (shell) => {
    sampledTest.each(SCRIPTS)(
      'the script %j prints its output, and avoids the ${...} that Flux would substitute',
      (script, expected) => {
        const container: Container = (set) => ({ command: [shell, '-ec'], args: [set.selfShell(script)] });
        const corrected = [{}, { kubernetesVersion: '1.27' }].map((props) => declared(container, props));
        for (const { yaml } of corrected) expect(yaml).not.toMatch(FOR_FLUX);
        expect(corrected.map((each) => output(each, 12))).toEqual([expected, expected]);
      },
    );
  });

  test('renders $POD_NAME without braces in probes and lifecycle hooks, so that Flux does not substitute it', () => {
    const container: Container = (set) => {
      const command = ['sh', '-c', set.selfShell('test -e {name}')];
      const [probe, hook] = [kplus.Probe.fromCommand(command), kplus.Handler.fromCommand(command)];
      return { startup: probe, readiness: probe, liveness: probe, lifecycle: { postStart: hook, preStop: hook } };
    };
    expect(declared(container).yaml.match(/test -e \$POD_NAME$/gm)).toHaveLength(5);
  });

  test.each([
    [['elasticsearch', '-Enode.name={name}']],
    [['sh', '-c', 'exec "$@"', 'sh', '-Enode.name={name}']],
    [['sh', '-c', "echo 'node.name: {name}' > config"]],
    [['sh', '-c', "cat <<'END' > config\nnode.name: {name}\nEND"]],
    [['sh', '-c', 'echo "node.name: \\{name}" \\{name} ${name} > config']],
  ])('keeps the braces in the command %j, because no shell expands its variables', (words) => {
    const container: Container = (set) => ({ command: words.map((word) => set.selfShell(word)) });
    const aside = new StatefulWorkload(Testing.chart(), 'my-db');
    aside.addContainer({ image: 'example.com/db:1', ...container(aside) });
    expect(aside._internals.pod.spec().containers[0].command).toEqual(
      words.map((word) => word.replaceAll('{name}', '${POD_NAME}')),
    );
  });

  test('keeps the braces of a ${POD_NAME} that the user wrote by hand instead of with selfShell()', () => {
    const { pod } = declared(() => ({ command: ['sh', '-c', 'echo ${POD_NAME}'] }));
    expect(pod.containers[0].command[2]).toBe('echo ${POD_NAME}');
  });
});

describe('a script whose variables have no braces', () => {
  const script = (image: string, template: string): Container => {
    return (set) => ({ image, command: ['sh', '-c', set.selfShell(template)] });
  };
  const redis = (args: string[]): Container => {
    return (set) => ({
      image: 'redis:8.2',
      command: set.byOrdinal({ first: ['redis-server'], others: ['redis-server', '--replicaof', set.fqdn(0), '1'] }),
      args,
    });
  };

  test.each<[string, Container, Container]>([
    [
      'a data directory that contains {name}',
      script('mariadb:11.8', 'exec mariadbd --datadir=/data/{name}'),
      script('mariadb:11.8', 'exec mariadbd --datadir=/data/{name}_db'),
    ],
    [
      'a data directory that contains {ordinal}',
      script('mariadb:11.8', 'exec mariadbd --datadir=/data/db'),
      script('mariadb:11.8', 'exec mariadbd --datadir=/data/{ordinal}'),
    ],
    ['a --dir argument after byOrdinal()', redis(['--dir', '/data']), redis(['--dir', '/data/other'])],
  ])('diff still reports moved data for a change to %s', (_, before, after) => {
    const { changes } = new ManifestDiff().compareYaml(yamlOf(before), yamlOf(after));
    expect(changes.map(({ ruleId }) => ruleId)).toContain('diff-data-moved');
  });

  test('peer Services are not reported as unused if a script refers to them with {peerFqdn}', () => {
    const { server } = declared((set) => {
      set.addPeerServices();
      return script('example.com/db:1', 'exec db --advertise={peerFqdn}:1')(set);
    });
    expect(server.findings.map(({ ruleId }) => ruleId)).not.toContain('peer-services-unused');
  });

  /** The container is put into a valid set afterwards, since the synth would refuse the mistakes that some of them have. */
  function yamlOf(container: Container): string {
    const aside = new StatefulWorkload(Testing.chart(), 'my-db', {
      replicas: 13,
      metadata: { namespace: 'prod' },
    });
    aside.addContainer({ image: 'none', ...container(aside) });
    const [{ image, command, args }] = aside._internals.pod.spec().containers;
    const { objects, pod } = declared(() => ({}));
    Object.assign(pod.containers[0], { image, command, args });
    return Yaml.stringify(...objects);
  }
});
