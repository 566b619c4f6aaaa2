import { join } from 'path';
import { Program, ask, textsIn } from './program';
import type { KnownSetting, SettingKind } from '../../../src/facts/settings/setting';
import { condaPackages } from '../../harness/build/conda-packages';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

/** Redis does not list the types of its settings, but its error for an invalid value reveals the type. */
const KINDS: ReadonlyArray<readonly [complaint: RegExp, kind: SettingKind]> = [
  [/must be 'yes' or 'no'/, 'switch'],
  [/must be one of the following/, 'choice'],
  [/parsed into an integer|parsed as an unsigned number/, 'integer'],
  [/parsed as an octal number/, 'octal'],
  [/must be a memory value/, 'size'],
  [/must be a memory or percent value/, 'size-or-percent'],
];
/** For any range, at least one of these values is outside it. */
const EXTREMES = ['0', '-9223372036854775807', '9223372036854775807', '18446744073709551615', '7777777'];
/** The server reads its arguments in order, so it exits at this invalid one before it starts. */
const STOP = ['--appendonly', 'stop'];

/** These arguments override the setting under test, so that the server never opens a port. */
const LISTENS_NOWHERE = ['--port', '0', '--tls-port', '0', '--unixsocket', ''];

export class RedisProgram implements Program {
  private readonly bin: string;

  public constructor(
    public readonly id: 'redis' | 'valkey',
    public readonly version: string,
    private readonly run: Run,
  ) {
    this.bin = join(condaPackages(`${id}-server=${version}`), 'bin');
  }

  private get server(): string {
    return join(this.bin, `${this.id}-server`);
  }

  public async settings(): Promise<KnownSetting[]> {
    const listed = await this.listedNames();
    const candidates = textsIn(this.server, /^([a-z]+(-[a-z0-9]+)+|loadmodule)$/);
    const unlisted = candidates.filter((name) => !listed.includes(name) && this.knows(name));
    return [...listed, ...unlisted].map((name) => this.settingOf(name));
  }

  /**
   * Redis leaves an unknown name to its modules, so the server has to start. Without a port, it exits after loading
   * them.
   */
  public knows(name: string): boolean {
    const { output } = ask([this.server, '--dir', this.run.folder.path, `--${name}`, '1', ...LISTENS_NOWHERE]);
    return !/Bad directive|Module Configuration detected/.test(output);
  }

  public complaint(name: string, value: string): string | undefined {
    const { output } = ask([this.server, '--dir', this.run.folder.path, `--${name}`, value, ...STOP]);
    const [, line, complaint] = /^>>> '(.*)'\n(.*)/m.exec(output) ?? [];
    if (line === undefined) throw new Error(`${this.id} ${this.version} did not stop at an argument:\n${output}`);
    return line === 'appendonly "stop"' ? undefined : complaint;
  }

  private async listedNames(): Promise<string[]> {
    const socket = this.run.folder.file(`${this.id}-${this.version}.sock`);
    const args = ['--port', '0', '--unixsocket', socket, '--save', '', '--dir', this.run.folder.path];
    const server = this.run.processes.start(`${this.id}-${this.version}`, this.server, args);
    const settings = await waitFor(`${this.id} to answer`, 60, () => {
      server.check();
      const { ok, output } = ask([join(this.bin, `${this.id}-cli`), '-s', socket, '--json', 'config', 'get', '*']);
      return ok && JSON.parse(output);
    });
    await server.stop();
    return Object.keys(settings);
  }

  private settingOf(name: string): KnownSetting {
    const complaint = this.complaint(name, 'nonsense') ?? '';
    const kind = KINDS.find(([pattern]) => pattern.test(complaint))?.[1] ?? 'text';
    if (kind === 'text' || kind === 'switch') return { name, kind };
    if (kind === 'choice') {
      const words = complaint.split(': ')[1].split(', ');
      const takesSeveral = this.complaint(name, `${words[0]} ${words[0]}`) === undefined;
      return { name, kind: takesSeveral ? 'choices' : 'choice', words };
    }
    const complaints = EXTREMES.map((value) => this.complaint(name, value)).join();
    const [, min, max] = /between (\S+) and (\S+) inclusive/.exec(complaints) ?? [];
    return { name, kind, min, max };
  }
}
