// Declarations with peer lists without the pod itself, and a server that stays reachable while it is busy.
import { Chart, Size } from 'cdk8s';
import { Declaration, declaration } from './servers';
import type { StatefulWorkload, StatefulWorkloadProps } from '../../../../src';
import type { Library } from '../released-sources';

/** The ways to call `otherPeers()`. Each returns the command of the server. */
const USES: Readonly<Record<string, (workload: StatefulWorkload) => string[]>> = {
  'in a script': (workload) => ['sh', '-c', `exec ledger ${workload.otherPeers('--join={fqdn}', { separator: ' ' })}`],
  'with quotes in its entries': (workload) => ['sh', '-c', `exec ledger "[${workload.otherPeers("'{fqdn}:7000'")}]"`],
  'in the command of later pods': (workload) =>
    workload.byOrdinal({
      first: ['ledger'],
      others: ['sh', '-c', `exec ledger --join=${workload.otherPeers('{fqdn}')}`],
    }),
  'in a file': (workload) => {
    workload.addPodFile('/etc/ledger.hcl', `retry_join = [${workload.otherPeers('"{fqdn}"')}]\n`);
    return ['ledger', '--config=/etc/ledger.hcl'];
  },
};

function addServer(workload: StatefulWorkload, command: string[]): void {
  const ports = [{ name: 'api', number: 7000 }];
  const server = workload.addContainer({ image: 'example.com/ledger:4.2', command, ports });
  workload.claim('data', { storage: Size.gibibytes(5) }).mount(server, '/data');
}

function addBusyServer(lib: Library, chart: Chart): void {
  new lib.Postgres(chart, 'db', {
    version: '17.6',
    replicas: 1,
    storage: Size.gibibytes(10),
    credentials: lib.Credentials.fromSecretName('db'),
    publishNotReadyAddresses: true,
  });
}

export function peerDeclarations(lib: Library): Declaration[] {
  const variants: Record<string, StatefulWorkloadProps> = {
    'the defaults': { replicas: 3 },
    'five pods': { replicas: 5 },
  };
  const withOtherPeers = Object.entries(variants).flatMap(([variant, props]) =>
    Object.entries(USES).map(([use, commandOf]) =>
      declaration(`otherPeers() ${use}, ${variant}`, (chart) => {
        const workload = new lib.StatefulWorkload(chart, 'ledger', { runAs: 1000, ...props });
        addServer(workload, commandOf(workload));
      }),
    ),
  );
  return [
    ...withOtherPeers,
    declaration('a server with publishNotReadyAddresses', (chart) => addBusyServer(lib, chart)),
  ];
}
