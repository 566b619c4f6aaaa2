// What init containers and `fsGroup` may do to the owners and modes of a volume.
import { strictEqual } from 'assert';
import * as kplus from 'cdk8s-plus-28';
import { NAMED_USER, namedUserImage } from './images';
import { type Server, Subject, advisedIn, enforceBaseline } from './subject';
import { PodDefaults } from '../../../../src';
import { BUSYBOX } from '../../../harness/images/library';
import type { Scenario } from '../../runner/scenario';

const DENIED = 'warning init-command-permitted';
const WORDS = '/data/private/words';
const OPENED = /the file is not private/;

/** A server that refuses to start if others can read its file, as RabbitMQ does with its cookie. */
function privateServer(image: string, ...firstSteps: string[]): Server {
  const script = [
    `umask 077; mkdir -p /data/private; touch ${WORDS}`,
    ...firstSteps,
    `[ "\`stat -c %a ${WORDS}\`" = 600 ] || { echo the file is not private; exit 1; }`,
    'trap "exit 0" TERM; httpd -p 8080; while :; do sleep 1 & wait $!; done',
  ];
  const container = { image, portNumber: 8080, command: ['sh', '-ec', script.join('\n')] };
  return { container, directory: '/data', write: `echo "$1" >> ${WORDS}`, read: `cat ${WORDS}` };
}

function withInit(runAs: number, command: string, securityContext?: kplus.ContainerSecurityContextProps) {
  // A fixed group keeps the kubelet from changing any mode when the user changes.
  const props = { runAs, securityContext: { fsGroup: 1000 } };
  return { props, init: { image: BUSYBOX, command: command.split(' '), securityContext } };
}

async function changesOwner(subject: Subject): Promise<void> {
  const chown = 'chown -R 1000 /data';
  await subject.fails(withInit(1000, chown), /not permitted/, DENIED);
  await subject.fails(withInit(1000, 'chmod 770 /data'), /not permitted/, DENIED);
  const fix = await subject.fails(withInit(1000, chown, { user: 0, ensureNonRoot: false }), /not permitted/, DENIED);
  await subject.works(withInit(1000, chown, advisedIn(fix)));
  // This is also the advice of `diff-data-owner` for a server that has data.
  await subject.works(withInit(2000, 'chown -R 2000 /data', advisedIn(fix)));
}

/** The parameter belongs to the network namespace of the pod, so the machine stays as it is. */
async function setsParameter(subject: Subject): Promise<void> {
  const sysctl = 'sysctl -w net.core.somaxconn=777';
  await subject.fails(withInit(1000, sysctl, { user: 0, ensureNonRoot: false }), /Read-only file system/, DENIED);
  const fix = await subject.fails(withInit(1000, sysctl, { privileged: true }), /Permission denied/i, DENIED);
  await subject.works(withInit(1000, sysctl, advisedIn(fix)));
  strictEqual((await subject.shell('cat /proc/sys/net/core/somaxconn')).trim(), '777');
}

export const imageInitContainers: Scenario = {
  name: 'image-init-containers',
  description:
    'an init container fails to run `chown`, `chmod` or `sysctl` without the rights, and with the fix it also hands private files over to a new user',
  slow: true,
  privileged: true,
  run: async (context) => {
    await Promise.all([
      changesOwner(new Subject(context, 'owner', privateServer(BUSYBOX))),
      setsParameter(new Subject(context, 'parameter', privateServer(BUSYBOX))),
    ]);
  },
};

export const imageFsGroup: Scenario = {
  name: 'image-fs-group',
  description:
    'with the baseline defaults, any user can write to its PVC and private files stay private, unless the image changes the group or the mode of the mount point, which a `subPath` cures',
  slow: true,
  ours: true,
  images: () => [namedUserImage()],
  run: async (context) => {
    await enforceBaseline(context);
    const props = { podDefaults: PodDefaults.baseline() };
    const asUser = (name: string) => new Subject(context, name, privateServer(NAMED_USER));
    const asRoot = (name: string, step: string) => new Subject(context, name, privateServer(BUSYBOX, step));
    const withoutGroup = { podDefaults: PodDefaults.none(), securityContext: { user: 4711 } };
    const always = { ...props, securityContext: { fsGroupChangePolicy: kplus.FsGroupChangePolicy.ALWAYS } };
    await Promise.all([
      asUser('named-user').works({ props }),
      asUser('no-group').fails({ props: withoutGroup }, /Permission denied/, 'warning fs-group-set'),
      asUser('always').startsOnce({ props: always }, OPENED),
      asRoot('new-owner', 'chown -R 999 /data').works({ props }),
    ]);
    const regroup = 'chown -R 999:999 /data';
    await Promise.all([
      asRoot('new-group', regroup).startsOnce({ props }, OPENED),
      asRoot('same-group', regroup).works({ props: { ...props, securityContext: { fsGroup: 999 } } }),
      asRoot('sub-path', `${regroup}; chmod 700 /data`).works({ props, subPath: 'data' }),
    ]);
  },
};
