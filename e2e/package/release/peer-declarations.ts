// A program as users of 0.10.0 could write it: peer lists without the pod itself, and a server that stays reachable while it is busy.
// Do not change what it declares, and use nothing that a later release added, since `compat` also runs it with the released sources.
import { Chart, Size } from 'cdk8s';
import { Declaration, Library, declaration } from './server-declarations';
import type { StatefulWorkload, StatefulWorkloadProps } from '../../../src';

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
    corrections: lib.Corrections.V2,
    publishNotReadyAddresses: true,
  });
}

export function peerDeclarations(lib: Library): Declaration[] {
  const variants: Record<string, StatefulWorkloadProps> = {
    'no corrections': { replicas: 3 },
    'corrections and five pods': { replicas: 5, corrections: lib.Corrections.V2 },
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
