import { Size } from 'cdk8s';
import type { DriverOf, TestBedProps } from './driver';
import * as thisCheckout from '../../../../src';
import { Credentials, Metrics, type StatefulServer, Tls } from '../../../../src';
import type { Library } from '../../../package/release/released-sources';
import { LEAP_DAY } from '../../support/leap-day';

/** The props with which a server runs, unless a fault changes them. */
export function usualProps({
  name,
  hasBackups,
  replicas = 3,
}: Pick<DriverOf<unknown>, 'name' | 'hasBackups' | 'replicas'>): TestBedProps {
  return {
    replicas,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName(`${name}-password`),
    tls: Tls.fromSecretName(`${name}-tls`),
    metrics: Metrics.annotations(),
    backup: hasBackups ? { schedule: LEAP_DAY, keep: 1, storage: Size.gibibytes(1) } : undefined,
  };
}

/** The usual backups have no trial restore, because the first releases and etcd have none. */
export function acceptUntestedBackups(
  { workload }: Pick<StatefulServer, 'workload'>,
  library: Library = thisCheckout,
): void {
  // Releases before 0.15.0 refuse this id. They either lack PlatformDefaults, or still have Corrections.
  if (!('PlatformDefaults' in library) || 'Corrections' in library) return;
  workload.acknowledge('server-backup-untested', 'the tests restore the backups themselves');
}
