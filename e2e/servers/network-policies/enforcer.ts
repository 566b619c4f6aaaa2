import { doesNotMatch } from 'assert';
import { symlinkSync } from 'fs';
import { delimiter } from 'path';
import { goBinary } from '../../harness/build/go-binary';
import { KUBE_ROUTER } from '../../harness/build/programs';
import { PrivateFolder } from '../../harness/process/private-folder';
import { Processes, RunningProcess } from '../../harness/process/processes';
import { waitFor } from '../../harness/process/wait';

/** The controller rewrites the whole filter table, so it gets the legacy tables, which nothing else in a test uses. */
const LEGACY_IPTABLES = '/usr/sbin/xtables-legacy-multi';
/** Seconds for a start or a stop on a busy machine. */
const PATIENCE = 120;

export const ENFORCER_PACKAGES: ReadonlyMap<string, string> = new Map([
  ['ipset', 'ipset'],
  [LEGACY_IPTABLES, 'iptables'],
]);

/** A JSON file with Namespaces, Pods and NetworkPolicies, or one namespace of a cluster. */
type Source = { readonly objects: string } | { readonly kubeconfig: string; readonly namespace: string };

/** kube-router's NetworkPolicy controller. Start it only in a network namespace that a test has created. */
export class Enforcer {
  private readonly folder = new PrivateFolder();
  private readonly processes = new Processes(this.folder.path);
  private readonly controller: RunningProcess;

  public constructor(source: Source) {
    for (const name of ['iptables', 'iptables-save', 'iptables-restore']) {
      symlinkSync(LEGACY_IPTABLES, this.folder.file(name));
    }
    const env = {
      PATH: [this.folder.path, process.env.PATH].join(delimiter),
      XTABLES_LOCKFILE: this.folder.file('lock'),
    };
    const flags = Object.entries(source).map(([name, value]) => `-${name}=${value}`);
    this.controller = this.processes.start('kube-router', goBinary(KUBE_ROUTER), flags, {
      env,
      graceSeconds: PATIENCE,
    });
  }

  public async whenEnforcing(): Promise<void> {
    await waitFor('kube-router to install its rules', PATIENCE, () => {
      this.controller.check();
      return this.controller.log.includes('The first sync has ended.');
    });
    this.check();
  }

  /** @throws if the controller has ended, or has failed to install a change, which it only logs */
  public check(): void {
    this.controller.check();
    doesNotMatch(this.controller.log, /Aborting sync/);
  }

  /** The controller removes its rules before it ends. */
  public async stop(): Promise<void> {
    await this.processes.stop();
    this.folder.remove();
  }
}
