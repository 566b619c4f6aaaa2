import { Size } from 'cdk8s';
import type { DriverOf, TrialProps } from './driver';
import { Credentials, Metrics, Tls } from '../../../../src';
import { LEAP_DAY } from '../../support/leap-day';

/** The props with which a server runs, unless a fault changes them. */
export function usualProps({
  name,
  hasBackups,
  replicas = 3,
}: Pick<DriverOf<unknown>, 'name' | 'hasBackups' | 'replicas'>): TrialProps {
  return {
    replicas,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName(`${name}-password`),
    tls: Tls.fromSecretName(`${name}-tls`),
    metrics: Metrics.annotations(),
    backup: hasBackups ? { schedule: LEAP_DAY, keep: 1, storage: Size.gibibytes(1) } : undefined,
  };
}
