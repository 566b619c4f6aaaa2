import type { Command } from 'commander';
import { corefileExplain } from './corefile-explain';
import { corefilePatch } from './corefile-patch';
import { ALL_FORMATS, formatsOf } from '../../dns/advice/deliver';
import type { Delivery } from '../../dns/advice/platform';
import { PLATFORMS } from '../../dns/advice/platforms';
import { SCOPES } from '../../dns/advice/service-name';
import { Exit, Terminal } from '../process/output';

const FILE = 'a Corefile, or its ConfigMap from `kubectl -n kube-system get configmap coredns -o yaml`, or - for stdin';

function collected(value: string, before: readonly string[]): string[] {
  return [...before, value];
}

/** Adds the options that `corefile explain` and `corefile patch` share. */
function withCluster(command: Command): Command {
  return command
    .option('--platform <name>', 'where your cluster runs: a name from the list below')
    .option(
      '--kubernetes-version <version>',
      'Kubernetes version of your cluster, such as 1.31; on some platforms it also determines the CoreDNS version',
    )
    .option('--coredns-version <version>', 'CoreDNS version, such as 1.11.3: the image tag of your CoreDNS pods')
    .option(
      '--cluster-domain <domain>',
      'cluster domain, such as cluster.local (default: the domain of the kubernetes plugin in the Corefile; ' +
        'if there are several, cluster.local if it is among them, or else the first)',
    )
    .option(
      '--for <service.namespace>',
      'a headless Service whose pods must find each other; repeatable',
      collected,
      [],
    )
    .option('--for-file <file>', 'a file that lists such Services, one per line; repeatable', collected, [])
    .option('--node-local-dns <file>', 'the Corefile or ConfigMap of your NodeLocal DNSCache, which adds its own delay')
    .option('--no-node-local-dns', 'your cluster has no NodeLocal DNSCache, although the platform runs one by default')
    .option(
      '--node-local-coredns-version <version>',
      'the CoreDNS version in NodeLocal DNSCache, or the tag of its image, such as 1.22.13',
    )
    .option('--gardener-version <version>', 'Gardener version, such as 1.145: see status.gardener.version of the Shoot')
    .addOption(
      command
        .createOption(
          '--scope <scope>',
          'what CoreDNS should stop caching: the names of each Service, its namespace, or the whole cluster domain ' +
            '(default: service, but all Services in the default key of coredns-custom)',
        )
        .choices(SCOPES),
    )
    .option(
      '--denial-only',
      'keep caching addresses, and only stop caching negative answers ("this name does not exist")',
      false,
    )
    .option('--about-to-upgrade', 'prepare for an upgrade with kubeadm or kubespray', false)
    .option(
      '--key <name>',
      'your own key in the ConfigMap coredns-custom, without .server (default: cdk8s-stateful, which covers all Services)',
    );
}

function formatList(delivery: Delivery): string {
  if (delivery === 'no-corefile') return 'none: nothing needs to be changed there';
  return formatsOf(delivery).join(', ') || 'none: nothing can be changed there';
}

function platformList(): string {
  const rows = PLATFORMS.map(
    ({ id, title, delivery }) => `  ${id.padEnd(16)}${title.padEnd(32)}${formatList(delivery)}`,
  );
  return `\nPlatforms and their formats (the first one is the default):\n${rows.join('\n')}\n`;
}

const EXITS =
  '\nExit code: 0 on success or if there is nothing to do, 1 if the change is refused (nothing is written), 2 for invalid input.\n';

/** Adds the subcommands `corefile explain` and `corefile patch`. */
export function addCorefile(command: Command, terminal: Terminal, ended: (exit: Exit) => void): void {
  const explain = withCluster(command.command('explain'))
    .description('show how long DNS caching makes pods wait for each other, and what would help')
    .argument('[file]', `${FILE}; optional on platforms that do not need it`)
    .option('--json', 'print JSON', false)
    .addHelpText(
      'after',
      `${platformList()}
Examples:
  kubectl -n kube-system get configmap coredns -o yaml | cdk8s-stateful corefile explain -
  cdk8s-stateful corefile explain --platform kubeadm --kubernetes-version 1.31 --for redis.prod Corefile
${EXITS}`,
    );
  explain.action(async (file, options) => ended(await corefileExplain(terminal, file, options)));
  const patch = withCluster(command.command('patch'))
    .description('write the Corefile change in the format that your platform accepts')
    .argument('[file]', `${FILE}; optional on platforms that do not need it`)
    .addOption(
      command
        .createOption('--format <format>', 'format of the change (default: the first one listed for your platform)')
        .choices(ALL_FORMATS),
    )
    .option('--out <directory>', 'write files to this directory instead of stdout')
    .addHelpText(
      'after',
      `${platformList()}
Examples:
  kubectl -n kube-system get configmap coredns -o yaml > coredns.yaml
  cdk8s-stateful corefile patch --platform kubeadm --kubernetes-version 1.31 --for redis.prod coredns.yaml > patch.json
  kubectl -n kube-system patch configmap coredns --type json --patch-file patch.json

  cdk8s-stateful corefile patch --platform k3s --for redis.prod --format kustomize --out dns
${EXITS}`,
    );
  patch.action(async (file, options) => ended(await corefilePatch(terminal, file, options)));
}
