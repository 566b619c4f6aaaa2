// Declarations whose objects change in the upgrade, as the changelog announces.
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Declaration, declaration } from './servers';
import type { StatefulWorkload } from '../../../../src';
import type { Library } from '../released-sources';

function addPostgres(lib: Library, chart: Chart, name: string): StatefulWorkload {
  const credentials = lib.Credentials.fromSecretName('password');
  return new lib.Postgres(chart, name, { version: '17.10', replicas: 1, storage: Size.gibibytes(1), credentials })
    .workload;
}

export function upgradeDeclarations(lib: Library): Declaration[] {
  // The last release has neither `Keep` nor this option.
  const ranges = lib.Keep === undefined ? {} : { sourceRanges: ['203.0.113.0/24'] };
  return [
    declaration('Postgres with a load balancer', (chart) => {
      addPostgres(lib, chart, 'db').addClientService({
        name: 'db-outside',
        type: kplus.ServiceType.LOAD_BALANCER,
        ...ranges,
      });
    }),
    declaration('Postgres with a call of restoreClaims() that was left in', (chart) => {
      addPostgres(lib, chart, 'restored').restoreClaims('data', { snapshot: 'friday', ordinals: [0] });
    }),
  ];
}
