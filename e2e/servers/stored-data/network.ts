import { mkdirSync, renameSync, writeFileSync } from 'fs';
import { runTool } from '../../harness/build/cached-folder';
import { goBinary } from '../../harness/build/go-binary';
import { coreDns } from '../../harness/build/programs';
import type { Run } from '../../harness/process/run';
import { assertLoopbackAlone } from '../../workload/gitops/loopback-alone';

export const DNS_PROGRAM = coreDns('1.15.0');
/** The address of this process, at which the pods find DNS and the bucket. */
export const GATEWAY = '10.244.0.1';
export const NAMESPACE = 'prod';
const NAMESPACES_FOLDER = '/run/netns';

/** What decides the DNS records of a pod. */
export interface Host {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly isReady: boolean;
}

/** A bridge with a network namespace for each pod, and CoreDNS with the names of the Services. It needs its own network and mounts. */
export class Network {
  private readonly addresses = new Map<string, string>();
  private readonly zoneFile: string;
  private serial = 0;

  public constructor(run: Run) {
    assertLoopbackAlone();
    mkdirSync(NAMESPACES_FOLDER, { recursive: true });
    runTool('mount', '-t', 'tmpfs', 'tmpfs', NAMESPACES_FOLDER);
    ip('link add pods up type bridge', `address add ${GATEWAY}/24 dev pods`);
    this.zoneFile = run.folder.file('zone');
    this.publish([], []);
    const corefile = run.folder.file('Corefile');
    writeFileSync(corefile, `cluster.local {\n bind ${GATEWAY}\n file ${this.zoneFile} {\n reload 200ms\n }\n}\n`);
    run.processes.start('coredns', goBinary(DNS_PROGRAM), ['-conf', corefile]);
  }

  public namespaceOf(pod: string): string {
    this.addressOf(pod);
    return `${NAMESPACES_FOLDER}/${pod}`;
  }

  /** Connects the pod at its first use. A later pod with the same name gets the same address. */
  public addressOf(pod: string): string {
    if (!this.addresses.has(pod)) {
      const number = this.addresses.size + 2;
      const address = GATEWAY.replace(/1$/, `${number}`);
      ip(`netns add ${pod}`, `link add pod${number} up master pods type veth peer name eth0 netns ${pod}`);
      ip(
        ...['link set lo up', 'link set eth0 up', `address add ${address}/24 dev eth0`].map(
          (line) => `-n ${pod} ${line}`,
        ),
      );
      this.addresses.set(pod, address);
    }
    return this.addresses.get(pod)!;
  }

  /** Replaces all records. */
  public publish(services: readonly any[], hosts: readonly Host[]): void {
    const head = [`$ORIGIN ${NAMESPACE}.svc.cluster.local.`, `cluster.local. 1 SOA ns admin ${++this.serial} 1 1 1 1`];
    const records = services.flatMap((service) => this.recordsOf(service, hosts));
    writeFileSync(`${this.zoneFile}.new`, [...head, ...records, ''].join('\n'));
    renameSync(`${this.zoneFile}.new`, this.zoneFile);
  }

  /** There is no kube-proxy, so the name of a Service with a cluster IP leads to its first pod. */
  private recordsOf({ metadata, spec }: any, hosts: readonly Host[]): string[] {
    const selector = Object.entries(spec.selector ?? {});
    const selected = hosts.filter(({ labels }) => selector.every(([key, value]) => labels[key] === value));
    const record = (name: string, host: Host) => `${name} 1 A ${this.addressOf(host.name)}`;
    if (spec.clusterIP !== 'None') return selected.slice(0, 1).map((host) => record(metadata.name, host));
    return selected
      .filter(({ isReady }) => isReady || spec.publishNotReadyAddresses)
      .flatMap((host) => [record(metadata.name, host), record(`${host.name}.${metadata.name}`, host)]);
  }
}

function ip(...commands: string[]): void {
  for (const command of commands) runTool('ip', ...command.split(' '));
}
