import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload, StatefulWorkloadProps } from '../../../src';
import { BUSYBOX } from '../../harness/images/library';

/** The HTTP port on which each member serves its pod name. */
export const PORT = 8080;
/** The mount path of a member's volume. */
export const DATA = '/data';
export const SET = 'member';

/** Writes the pod name to the volume at the first start, and serves the name over HTTP until SIGTERM. */
const MEMBER = `trap 'exit 0' TERM
[ -e ${DATA}/born ] || echo "$POD_NAME" > ${DATA}/born
cd /tmp && echo "$POD_NAME" > index.html
httpd -p ${PORT}
while :; do sleep 1 & wait $!; done`;

export interface MemberOptions extends StatefulWorkloadProps {
  /**
   * The shell script that each member runs.
   *
   * @default - a script that serves the pod name on `PORT`
   */
  readonly script?: string;
  /**
   * Whether each member has a PVC, named `data`.
   *
   * @default true
   */
  readonly claim?: boolean;
}

/** Declares a `StatefulWorkload` of small BusyBox pods, with the library's defaults. */
export function memberSet(
  chart: Chart,
  { script = MEMBER, claim = true, ...props }: MemberOptions = {},
): StatefulWorkload {
  const workload = new StatefulWorkload(chart, SET, { replicas: 3, runAs: 1000, ...props });
  const container = workload.addContainer({
    name: 'member',
    image: BUSYBOX,
    command: ['sh', '-c', claim ? script : script.replace(/^\[ -e .*\n/m, '')],
    ports: [{ name: 'http', number: PORT }],
    readiness: kplus.Probe.fromTcpSocket({ port: PORT, periodSeconds: Duration.seconds(1) }),
    resources: { cpu: { request: kplus.Cpu.millis(10) }, memory: { request: Size.mebibytes(16) } },
  });
  if (claim) container.mount(DATA, workload.claim('data', { storage: Size.gibibytes(1) }));
  return workload;
}
