import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { condaPackages } from '../../../harness/build/conda-packages';
import { DEFAULT_TEXTS, Image, USUAL_PATH } from '../../../harness/images/image';

/** What the scripts of RabbitMQ and the example call. The published image is built on Ubuntu, which has them all. */
const TOOLS = 'sh basename cat df dirname env getconf grep id install ls readlink sed sleep uname'.split(' ');
/** The parts of Erlang that need shared libraries. */
const NATIVE = /(\/erts-[\d.]+\/bin\/(beam\.smp|epmd|erl_child_setup|erlexec|inet_gethost)|\/crypto\.so)$/;
const HOME = '/var/lib/rabbitmq';

/** conda-forge's build, with the paths, user and variables of docker-library/rabbitmq. Like that image, it has no curl or wget. */
export function rabbitMqImage(): Image {
  const conda = condaPackages('rabbitmq-server=4.2.5');
  const [erlang, rabbitMq] = [join(conda, 'lib/erlang'), join(conda, 'lib/rabbitmq')];
  const files = readdirSync(erlang, { recursive: true, encoding: 'utf8' }).map((file) => join(erlang, file));
  const defaults = readFileSync(join(rabbitMq, 'sbin/rabbitmq-defaults'), 'utf8');
  return {
    name: 'rabbitmq:4.2.5-management',
    programs: Object.fromEntries([
      ...TOOLS.map((tool) => [`/bin/${tool}`, `/usr/bin/${tool}`]),
      ...files.filter((file) => NATIVE.test(file)).map((file) => [file, file]),
    ]),
    // Erlang stays at its own path, because it finds its libraries relative to that.
    folders: { [erlang]: erlang, '/opt/rabbitmq': rabbitMq },
    texts: {
      '/etc/passwd': `${DEFAULT_TEXTS['/etc/passwd']}rabbitmq:x:999:999::${HOME}:/bin/sh\n`,
      '/opt/rabbitmq/sbin/rabbitmq-defaults': defaults.replace(/^SYS_PREFIX=.*$/m, 'SYS_PREFIX='),
      '/etc/rabbitmq/conf.d/10-defaults.conf': 'loopback_users.guest = false\nlog.console = true\n',
    },
    writable: [HOME, '/etc/rabbitmq', '/etc/rabbitmq/conf.d', '/var/log/rabbitmq'],
    volumes: [HOME],
    variables: { PATH: `/opt/rabbitmq/sbin:${erlang}/bin:${USUAL_PATH}`, HOME, LANG: 'C.UTF-8' },
    entrypoint: ['rabbitmq-server'],
  };
}
