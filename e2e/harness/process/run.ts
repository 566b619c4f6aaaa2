import { PrivateFolder } from './private-folder';
import { Processes } from './processes';

/** The temporary folder and the child processes of one test run. */
export class Run {
  public readonly folder = new PrivateFolder();
  public readonly processes = new Processes(this.folder.path);

  /** Ends every program and removes every file. */
  public async stop(): Promise<void> {
    await this.processes.stop();
    this.folder.remove();
  }
}
