// Images that need root or a capability fail with the defaults, and work with the fix that the synth names.
import { deepStrictEqual, match } from 'assert';
import { compileFunction } from 'vm';
import { type Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { CADDY, NGINX, PAGES, POSTGRES, caddyImage, rootNginxImage, rootPostgresImage } from './images';
import { type Server, Subject, advisedIn, declareServer, enforceBaseline } from './subject';
import { PlatformDefaults, PodDefaults, StatefulWorkload } from '../../../../src';
import { codeBlocksOf } from '../../../harness/build/container-guide';
import { NGINX_PACKAGES } from '../../core/web/nginx';
import type { Scenario } from '../../runner/scenario';
import { ALL_PASSED, Stage, resultsOf } from '../rehearse/stage';

const BASELINE = { podDefaults: PodDefaults.baseline() };
const LOW_PORTS = { sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value: '0' }] };

function webServer(image: string, directory: string): Server {
  const read = 'wget -q -O - http://127.0.0.1/';
  return { container: { image, portNumber: 80 }, directory, write: `echo "$1" >> ${directory}/index.html`, read };
}

const OF_NGINX = webServer(NGINX, PAGES);

function declareGuide(chart: Chart): StatefulWorkload {
  const program = codeBlocksOf('identities.md').find((block) => block.includes('PodDefaults.baseline()'));
  const scope = { chart, kplus, Size, PodDefaults, StatefulWorkload };
  return compileFunction(`${program}\nreturn web;`, Object.keys(scope))(...Object.values(scope));
}

export const imageNginx: Scenario = {
  name: 'image-nginx',
  description:
    "nginx on port 80 fails as user 101 and as root without capabilities, and restarts with its pages after each fix and as the guide's program",
  system: 'nginx',
  ours: true,
  images: () => [rootNginxImage()],
  packages: NGINX_PACKAGES,
  run: async (context) => {
    await enforceBaseline(context);
    const asUser = async (nginx: Subject): Promise<void> => {
      const fix = await nginx.fails(
        { props: { runAs: 101 } },
        /mkdir.*Permission denied/,
        'warning image-user-supported',
      );
      match(
        fix,
        /^write podDefaults: PodDefaults.baseline\(\).* emptyDir at \/var\/cache\/nginx and another at \/run,/,
      );
      const emptyDirs = ['/var/cache/nginx', '/run'];
      await nginx.fails({ props: { runAs: 101 }, emptyDirs }, /bind.*Permission denied/, 'info low-port-permitted');
      await nginx.works({ props: { runAs: 101, securityContext: LOW_PORTS }, emptyDirs });
      await nginx.works({ props: BASELINE });
    };
    const asRoot = async (nginx: Subject): Promise<void> => {
      const fix = await nginx.fails({ props: { runAs: 0 } }, /chown.*not permitted/, 'warning image-capabilities');
      await nginx.works({ props: { runAs: 0 }, rights: advisedIn(fix) });
    };
    await Promise.all([
      asUser(new Subject(context, 'as-user', OF_NGINX)),
      asRoot(new Subject(context, 'as-root', OF_NGINX)),
      new Subject(context, 'web', OF_NGINX).worksAs(context.synth(declareGuide)),
    ]);
  },
};

const PG_VOLUME = '/var/lib/postgresql/data';
const OF_POSTGRES: Server = {
  container: {
    image: POSTGRES,
    portNumber: 5432,
    envVariables: {
      POSTGRES_PASSWORD: kplus.EnvValue.fromValue('only-for-this-test'),
      PGDATA: kplus.EnvValue.fromValue(`${PG_VOLUME}/pgdata`),
    },
  },
  directory: PG_VOLUME,
  write: `until pg_isready -q; do sleep 1; done; psql -U postgres -c "CREATE TABLE IF NOT EXISTS words (word text); INSERT INTO words VALUES ('$1')"`,
  read: "until pg_isready -q; do sleep 1; done; psql -U postgres -At -c 'SELECT word FROM words ORDER BY 1'",
};

export const imageEntryPoint: Scenario = {
  name: 'image-entry-point',
  description:
    'an entry point that changes the owner and switches the user fails without capabilities, starts only once with three of them, and keeps its rows with the fix and with the baseline defaults',
  system: 'Postgres',
  slow: true,
  ours: true,
  images: () => [rootPostgresImage()],
  run: async (context) => {
    await enforceBaseline(context);
    const postgres = new Subject(context, 'as-root', OF_POSTGRES);
    const props = { runAs: 0 };
    const fix = await postgres.fails({ props }, /chown.*not permitted/, 'warning image-capabilities');
    const add = [kplus.Capability.CHOWN, kplus.Capability.SETGID, kplus.Capability.SETUID];
    await postgres.startsOnce({ props, rights: { capabilities: { add } } }, /find.*Permission denied/);
    await postgres.works({ props, rights: advisedIn(fix) });
    await postgres.works({ props: BASELINE });
    await new Subject(context, 'baseline', OF_POSTGRES).works({ props: BASELINE });
  },
};

export const imageFileCapability: Scenario = {
  name: 'image-file-capability',
  description:
    'Caddy, whose program has a file capability, cannot be executed by any user without it, and serves port 80 with the fix and with the baseline defaults',
  slow: true,
  ours: true,
  images: () => [caddyImage()],
  packages: new Map([
    ['/usr/bin/caddy', 'caddy'],
    ['/usr/sbin/setcap', 'libcap2-bin'],
  ]),
  run: async (context) => {
    await enforceBaseline(context);
    for (const runAs of [1000, 0]) {
      const caddy = new Subject(context, `user-${runAs}x`, webServer(CADDY, '/data'));
      const fix = await caddy.fails({ props: { runAs } }, /operation not permitted/i, 'warning image-capabilities');
      await caddy.works({ props: { runAs }, rights: advisedIn(fix) });
      await caddy.works({ props: BASELINE });
    }
  },
};

function declareWithHelpers(chart: Chart): void {
  PlatformDefaults.of(chart).add({ readOnlyRootFilesystem: true, podLabels: { team: 'web' } });
  const init = { image: NGINX, command: ['chown', '-R', 'nginx', PAGES] };
  const web = declareServer(chart, 'web', OF_NGINX, { props: BASELINE, init, emptyDirs: ['/var/cache/nginx', '/run'] });
  web.addPodFile('/etc/pod-name', '{name}', { literals: [] });
  web.addJob('setup', { command: ['sh', '-ec', 'touch /tmp/own; chown nginx /tmp/own'] });
}

export const rehearseRights: Scenario = {
  name: 'rehearse-rights',
  description:
    '`rehearse` passes the baseline defaults with an init container, a Job, a pod file and `PlatformDefaults`, and names the security context if nginx ends with a permission error',
  system: 'nginx',
  slow: true,
  ours: true,
  images: () => [rootNginxImage()],
  packages: NGINX_PACKAGES,
  run: async (context) => {
    await enforceBaseline(context);
    const stage = await Stage.of(context);
    const commands = [
      `--write=grep web-0 /etc/pod-name && echo $WORD >> ${PAGES}/index.html`,
      `--read=${OF_NGINX.read}`,
    ];
    const passed = await stage.report(0, [stage.synth('baseline.yaml', declareWithHelpers), ...commands]);
    deepStrictEqual(resultsOf(passed), ALL_PASSED);

    const asUser = stage.synth('user.yaml', (chart) =>
      declareServer(chart, 'web', OF_NGINX, { props: { runAs: 101 } }),
    );
    const { failure } = await stage.report(1, [asUser]);
    match(failure!.fix!, /permission error, possibly because .* run as user 101 and drops its capabilities/);
  },
};
