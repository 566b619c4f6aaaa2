import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { waitFor } from '../../harness/process/wait';

const V1 = '/sys/fs/cgroup/memory';

/** A cgroup with a memory limit and no swap, as a container gets. */
export class MemoryLimit {
  private readonly isV1 = existsSync(V1);
  private readonly folder: string;

  public constructor(bytes: number) {
    const own = join(V1, /:memory:(.*)/.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1] ?? '');
    const parent = [own, V1, '/sys/fs/cgroup'].find(existsSync)!;
    this.folder = join(parent, `cdk8s-stateful-startup-${process.pid}`);
    mkdirSync(this.folder);
    const limits = this.isV1
      ? { 'memory.limit_in_bytes': bytes, 'memory.swappiness': 0 }
      : { 'memory.max': bytes, 'memory.swap.max': 0 };
    for (const [file, value] of Object.entries(limits)) writeFileSync(join(this.folder, file), `${value}`);
  }

  /** The file to which a process writes its PID to join the cgroup. */
  public get members(): string {
    return join(this.folder, 'cgroup.procs');
  }

  public get hasKilled(): boolean {
    return /^oom_kill [1-9]/m.test(
      readFileSync(join(this.folder, this.isV1 ? 'memory.oom_control' : 'memory.events'), 'utf8'),
    );
  }

  public async remove(): Promise<void> {
    await waitFor('the cgroup to be empty', 30, () => {
      rmdirSync(this.folder);
      return true;
    });
  }
}
