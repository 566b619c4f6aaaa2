import { rejects } from 'assert';
import { stringify } from 'yaml';
import { BUSYBOX } from '../../harness/images/library';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { memberSet } from '../support/member-set';

export const podSecurity: Scenario = {
  name: 'pod-security',
  description:
    'a namespace with the level restricted accepts the default pods without a warning, and rejects privileged pods and pods that run as root',
  run: async (context) => {
    const rendered = context.synth((chart) => memberSet(chart));
    const yaml = rendered.objects.map((object) => stringify(object)).join('---\n');
    await context.kubectl.run(['apply', '--dry-run=server', '--warnings-as-errors', '--filename=-'], 30, yaml);
    await LiveSet.start(context, rendered);
    const open = { name: 'open', image: BUSYBOX, securityContext: { privileged: true } };
    await rejects(
      context.client.create({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'open', namespace: context.namespace },
        spec: { containers: [open] },
      }),
      /violates PodSecurity "restricted:latest": privileged/,
    );
    // A pod that runs as root would be rejected too. The StatefulSet itself is accepted with a warning, but never gets
    // a pod.
    const asRoot = stringify(
      context.synth((chart) => memberSet(chart, { runAs: 0 })).objects.find(({ kind }) => kind === 'StatefulSet'),
    );
    await rejects(
      context.kubectl.run(
        ['apply', '--dry-run=server', '--warnings-as-errors', '--filename=-'],
        30,
        asRoot.replace('name: member\n', 'name: other\n'),
      ),
      /would violate PodSecurity "restricted:latest": runAsNonRoot/,
    );
  },
};
