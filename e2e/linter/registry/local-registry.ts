import { execFile } from 'child_process';
import { mkdirSync, mkdtempSync, readdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { promisify } from 'util';
import { runTool } from '../../harness/build/cached-folder';
import { condaPackages } from '../../harness/build/conda-packages';
import { imageArchive } from '../../harness/images/archive';
import { Image } from '../../harness/images/image';
import { RunningProcess } from '../../harness/process/processes';
import { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

const REGISTRY_PROGRAM = '/usr/bin/docker-registry';
export const REGISTRY_PACKAGES: ReadonlyMap<string, string> = new Map([[REGISTRY_PROGRAM, 'docker-registry']]);

const USER = 'tester';
export const PASSWORD = 'only-for-this-test';
/** The registry accepts only bcrypt, which Node cannot compute. */
const HASH_OF_PASSWORD = '$2b$04$NMBrN7nHBY/UYYvK0jiFIuoiK6.YyTGOi6OD.BDdrR2HvgZhSGP6O';

/** The folder that has the program crane. */
export function craneFolder(): string {
  return join(condaPackages('crane=0.21.6'), 'bin');
}

/** Debian's docker-registry on 127.0.0.1, which asks for a password. */
export class LocalRegistry {
  public static async start(run: Run, port: number): Promise<LocalRegistry> {
    const host = `127.0.0.1:${port}`;
    writeFileSync(run.folder.file('htpasswd'), `${USER}:${HASH_OF_PASSWORD}\n`);
    const settings = {
      version: '0.1',
      http: { addr: host },
      storage: { filesystem: { rootdirectory: run.folder.file('storage') } },
      auth: { htpasswd: { realm: 'test', path: run.folder.file('htpasswd') } },
    };
    writeFileSync(run.folder.file('registry.json'), JSON.stringify(settings));
    const server = run.processes.start('registry', REGISTRY_PROGRAM, ['serve', run.folder.file('registry.json')]);
    await waitFor('the registry to ask for a password', 60, async () => {
      server.check();
      return (await fetch(`http://${host}/v2/`)).status === 401;
    });
    return new LocalRegistry(host, server, run);
  }

  private constructor(
    public readonly host: string,
    public readonly server: RunningProcess,
    private readonly run: Run,
  ) {}

  /** The whole environment of a user who has crane and has logged in. It has no proxy, and no other login. */
  public environment(password = PASSWORD): Record<string, string> {
    const home = this.run.folder.file(`home-${password}`);
    const auth = Buffer.from(`${USER}:${password}`).toString('base64');
    mkdirSync(join(home, '.docker'), { recursive: true });
    writeFileSync(join(home, '.docker', 'config.json'), JSON.stringify({ auths: { [this.host]: { auth } } }));
    return { HOME: home, PATH: craneFolder() };
  }

  /** The full name of an image in this registry. */
  public name(path: string): string {
    return `${this.host}/${path}`;
  }

  /** Builds an image, and pushes it to a path in this registry, such as `team/app:1.0`. */
  public async push(image: Image, path: string): Promise<void> {
    const folder = mkdtempSync(this.run.folder.file('image-'));
    // crane does not find a file whose name begins with `./`, so the archive is packed again.
    runTool('tar', '-xf', imageArchive(image), '-C', folder);
    runTool('tar', '-cf', `${folder}.tar`, '-C', folder, ...readdirSync(folder));
    await this.crane('push', `${folder}.tar`, this.name(path));
  }

  public async crane(...args: readonly string[]): Promise<string> {
    const options = { env: this.environment(), timeout: 120_000 };
    return (await promisify(execFile)(join(craneFolder(), 'crane'), args, options)).stdout;
  }
}
