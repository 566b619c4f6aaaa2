import { deepStrictEqual, match, strictEqual } from 'assert';
import { App } from 'cdk8s';
import { parseAllDocuments } from 'yaml';
import { declareProgram } from '../../../scripts/declare-program';
import { StatefulWorkload } from '../../../src';
import { codeBlocksOf, declareContainerGuide } from '../../harness/build/container-guide';
import { readmeProgram, readmeProgramWithOwnAddress } from '../../harness/build/readme-program';
import { Image } from '../../harness/images/image';
import { busybox, staticBusybox } from '../../harness/images/library';
import { Context } from '../runner/context';
import { Scenario } from '../runner/scenario';
import { loseDisk } from '../support/disk';
import { startRendered } from '../support/example';
import { LiveSet } from '../support/live-set';

const ALERTMANAGER = '/usr/bin/prometheus-alertmanager';
const AMTOOL = '/usr/bin/amtool';
export const PACKAGES = new Map([ALERTMANAGER, AMTOOL].map((program) => [program, 'prometheus-alertmanager']));
const PODS = ['alerts-0', 'alerts-1', 'alerts-2'];
const SILENCE = {
  matchers: [{ name: 'team', value: 'shop', isRegex: false }],
  startsAt: '2020-01-01T00:00:00Z',
  endsAt: '2099-01-01T00:00:00Z',
  createdBy: 'test',
  comment: 'kept',
};

export const readmeApp: Scenario = {
  name: 'readme-app',
  description: 'The Alertmanagers of the README find each other, and keep a silence when one of them loses its volume',
  system: 'Alertmanager',
  images: () => [alertmanagerImage()],
  packages: PACKAGES,
  slow: true,
  run: async (context) => {
    const set = await startAlertmanagers(context, readmeProgram());
    context.runs('alertmanager', (await ask(context, PODS[0], 'status')).versionInfo.version);

    const post = ['--header=Content-Type: application/json', `--post-data=${JSON.stringify(SILENCE)}`];
    await ask(context, PODS[0], 'silences', post);
    await whenAllHaveSilence(context);
    await loseDisk(context, set, await set.pod(0));
    await whenAllHaveSilence(context);
  },
};

export const firstWorkloadGuide: Scenario = {
  name: 'first-workload-guide',
  description: 'The Alertmanagers of the guide to StatefulWorkload find each other, and each knows its own address',
  system: 'Alertmanager',
  images: () => [alertmanagerImage()],
  packages: PACKAGES,
  slow: true,
  run: async (context) => {
    await startAlertmanagers(context, readmeProgramWithOwnAddress());
    await context.eventually('three peers', async () => {
      strictEqual((await ask(context, PODS[0], 'status')).cluster.peers.length, 3);
    });
    const commandLine = await context.exec(PODS[1], ['cat', '/proc/1/cmdline']);
    match(
      commandLine,
      new RegExp(`--web.external-url=http://alerts-1.alerts.${context.namespace}.svc.cluster.local:9093`),
    );
  },
};

export const containerGuide: Scenario = {
  name: 'container-guide',
  description:
    'The pods of the guide to containers get their variables and files, and run their init container and sidecar',
  system: 'Alertmanager',
  images: () => [alertmanagerImage(), staticBusybox()],
  packages: PACKAGES,
  slow: true,
  run: async (context) => {
    const named = (kind: string, name: string) => ({
      apiVersion: 'v1',
      kind,
      metadata: { name, namespace: context.namespace },
    });
    const objects = [
      { ...named('Secret', 'proxy'), stringData: { url: 'http://localhost:3128' } },
      { ...named('Secret', 'alerts-tls'), stringData: { 'tls.key': 'key' } },
      { ...named('ConfigMap', 'trust'), data: { 'ca.crt': 'authority' } },
    ];
    await context.apply({ objects });
    const hasSidecars = (await context.minorVersion()) >= 29;
    const blocks = codeBlocksOf('containers.md').map((code) => (hasSidecars ? code : withPlainSidecar(code)));
    await startRendered(
      context,
      context.synth((chart) => declareContainerGuide(chart, blocks)),
    );

    const inServer = (script: string) => context.exec(PODS[0], ['sh', '-c', script]);
    strictEqual((await inServer('echo "$TZ $HTTPS_PROXY"')).trim(), 'UTC http://localhost:3128');
    strictEqual((await inServer('cd /etc/certificates && cat tls.key ca.crt')).trim(), 'keyauthority');
    deepStrictEqual(await ask(context, PODS[0], 'receivers'), [{ name: 'team' }]);

    const logOf = (container: string) =>
      context.kubectl.run(['logs', `--namespace=${context.namespace}`, PODS[0], `--container=${container}`]);
    match(await logOf('check-config'), /SUCCESS/);
    match(await logOf('disk-usage'), /\/data$/m);
  },
};

/** What the guide says to write for Kubernetes 1.28. */
function withPlainSidecar(code: string): string {
  const restartPolicy = /^ *restartPolicy: .*\n/m;
  return restartPolicy.test(code) ? code.replace('addInitContainer', 'addContainer').replace(restartPolicy, '') : code;
}

/** Runs a program of the documentation, and starts its workload `alerts`. */
function startAlertmanagers(context: Context, program: string): Promise<LiveSet> {
  const app = new App();
  const declared = declareProgram(app, program, context.namespace).node.findChild('alerts');
  const objects = parseAllDocuments(app.synthYaml()).map((document) => document.toJS());
  return startRendered(context, {
    declared: declared as StatefulWorkload,
    objects,
  });
}

/** Debian's build, at the paths of the published image. */
export function alertmanagerImage(): Image {
  const { programs, links } = busybox();
  return {
    name: /image: '(\S+alertmanager:\S+)'/.exec(readmeProgram())![1],
    programs: { ...programs, '/bin/alertmanager': ALERTMANAGER, '/bin/amtool': AMTOOL },
    links,
    // Debian's build reads the default templates from this directory.
    folders: { '/usr/share/prometheus/alertmanager': '/usr/share/prometheus/alertmanager' },
    texts: { '/etc/alertmanager/alertmanager.yml': 'route: { receiver: none }\nreceivers: [{ name: none }]\n' },
    entrypoint: ['/bin/alertmanager'],
  };
}

async function ask(context: Context, pod: string, path: string, options: readonly string[] = []): Promise<any> {
  return JSON.parse(await context.exec(pod, ['wget', '-qO-', ...options, `http://localhost:9093/api/v2/${path}`]));
}

async function whenAllHaveSilence(context: Context): Promise<void> {
  for (const pod of PODS) {
    await context.eventually(`the silence on ${pod}`, async () => {
      const silences: Array<typeof SILENCE> = await ask(context, pod, 'silences');
      deepStrictEqual(
        silences.map(({ comment }) => comment),
        ['kept'],
      );
    });
  }
}
