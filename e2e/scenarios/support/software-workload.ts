import type { Chart } from 'cdk8s';
import type { StatefulWorkload } from '../../../src';
import { libraryWithoutCorrections } from '../../package/release/released-sources';

/** The last release with the `software` prop. The server classes must open the volumes that its pods have written. */
export const SOFTWARE_RELEASE = '0.14.0';

export interface SoftwareOptions {
  readonly replicas: number;
  /** The number of founders of a quorum. */
  readonly bootstrapSize?: number;
  /** The prop `server` of that release. */
  readonly server?: object;
}

/** Declares a workload with the `software` prop, from the sources of that release. */
export function softwareWorkload(
  chart: Chart,
  name: string,
  software: string,
  { replicas, bootstrapSize, server }: SoftwareOptions,
): StatefulWorkload {
  const released = libraryWithoutCorrections(SOFTWARE_RELEASE);
  const members = bootstrapSize === undefined ? undefined : released.Members.quorum({ bootstrapSize });
  const disruption = replicas === 1 ? released.Disruption.allowOutage('a test') : undefined;
  const props = { software, server, replicas, members, disruption };
  return new released.StatefulWorkload(chart, name, props);
}
