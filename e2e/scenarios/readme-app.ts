import { deepStrictEqual } from 'assert';
import { App } from 'cdk8s';
import { parseAllDocuments } from 'yaml';
import { Context } from './context';
import { loseDisk } from './disk';
import { startRendered } from './example';
import { Scenario } from './scenario';
import { StatefulWorkload } from '../../src';
import { declareProgram, readmeProgram } from '../build/readme-program';
import { Image } from '../images/image';
import { busybox } from '../images/library';

const ALERTMANAGER = '/usr/bin/prometheus-alertmanager';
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
  packages: new Map([[ALERTMANAGER, 'prometheus-alertmanager']]),
  slow: true,
  run: async (context) => {
    const app = new App();
    const declared = declareProgram(app, readmeProgram(), context.namespace).node.findChild('alerts');
    const objects = parseAllDocuments(app.synthYaml()).map((document) => document.toJS());
    const set = await startRendered(context, {
      declared: declared as StatefulWorkload,
      objects: objects.filter(({ metadata }) => metadata.name === 'alerts'),
    });
    context.runs('alertmanager', (await ask(context, PODS[0], 'status')).versionInfo.version);

    const post = ['--header=Content-Type: application/json', `--post-data=${JSON.stringify(SILENCE)}`];
    await ask(context, PODS[0], 'silences', post);
    await whenAllHaveSilence(context);
    await loseDisk(context, set, await set.pod(0));
    await whenAllHaveSilence(context);
  },
};

/** Debian's build, at the paths of the published image. */
function alertmanagerImage(): Image {
  const { programs, links } = busybox();
  return {
    name: /image: '(\S+alertmanager:\S+)'/.exec(readmeProgram())![1],
    programs: { ...programs, '/bin/alertmanager': ALERTMANAGER },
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
