import { lstatSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { Program, ask, textsIn } from './program';
import type { KnownSetting, SettingKind } from '../../../src/facts/settings/setting';
import { runTool } from '../../harness/build/cached-folder';
import { condaPackages } from '../../harness/build/conda-packages';
import type { Run } from '../../harness/process/run';

const KINDS: Readonly<Record<string, SettingKind>> = {
  bool: 'switch',
  enum: 'choice',
  integer: 'integer',
  real: 'real',
  string: 'text',
};
/**
 * Values that some enum settings accept although `pg_settings` does not list them. They are spellings of booleans,
 * message levels, and old names of `replica`.
 */
const UNLISTED_WORDS = 'on off true false yes no 1 0 debug info fatal panic archive hot_standby'.split(' ');
/** conda-forge builds against an old C library, so its build lacks some values that a Debian build accepts. */
const WORDS_OF_OTHER_BUILDS: Readonly<Record<string, readonly string[]>> = { file_copy_method: ['clone'] };
/** Postgres does not run as root. In a user namespace it has another id, and can still read root's cache. */
export const NOT_ROOT = process.getuid!() === 0 ? ['unshare', '--map-user=1', '--map-group=1'] : [];

interface Row {
  readonly name: string;
  readonly vartype: string;
  readonly context: string;
  readonly min_val: string | null;
  readonly max_val: string | null;
  readonly unit: string | null;
  readonly enumvals: string[] | null;
}

export class PostgresProgram implements Program {
  public readonly id = 'postgres';
  private readonly bin: string;
  private readonly folder: string;

  public constructor(
    public readonly version: string,
    run: Run,
  ) {
    const installed = condaPackages(`postgresql=${version}`);
    this.bin = join(installed, 'bin');
    linkFirstPlace(installed);
    this.folder = run.folder.file(`postgres-${version}`);
    mkdirSync(this.folder);
    writeFileSync(join(this.folder, 'postgresql.conf'), '');
  }

  public async settings(): Promise<KnownSetting[]> {
    const data = join(this.folder, 'data');
    runTool('env', ...NOT_ROOT, join(this.bin, 'initdb'), '--no-sync', '--no-locale', '--username=postgres', data);
    const listed = this.query<Row>(data, 'SELECT * FROM pg_settings').map((row) => this.settingOf(row));
    const candidates = textsIn(join(this.bin, 'postgres'), /^[a-z]+(_[a-z]+)*$/).flatMap(withEndings);
    const unlisted = this.query<{ name: string }>(
      data,
      `SELECT DISTINCT name FROM unnest('{${candidates.join()}}'::text[]) name
       WHERE current_setting(name, true) IS NOT NULL AND name NOT IN (SELECT lower(name) FROM pg_settings)`,
    );
    return [...listed, ...unlisted.map(({ name }): KnownSetting => ({ name, kind: 'text' }))];
  }

  public knows(name: string): boolean {
    return !this.complaint(name, '1')?.includes('unrecognized configuration parameter');
  }

  /** With `-C`, the server reads its arguments as at a start, prints one setting and ends. */
  public complaint(name: string, value: string): string | undefined {
    const { ok, output } = ask([join(this.bin, 'postgres'), '-C', 'port', '-D', this.folder, `--${name}=${value}`]);
    return ok ? undefined : output.trim();
  }

  private settingOf({ name, vartype, context, min_val: min, max_val: max, unit, enumvals }: Row): KnownSetting {
    if (context === 'internal') return { name: name.toLowerCase(), kind: 'read-only' };
    const isUnlisted = (word: string) => !enumvals!.includes(word) && this.complaint(name, word) === undefined;
    return {
      name: name.toLowerCase(),
      kind: KINDS[vartype],
      min: min ?? undefined,
      max: max ?? undefined,
      unit: unit ?? undefined,
      words: enumvals ? [...new Set([...enumvals, ...(WORDS_OF_OTHER_BUILDS[name] ?? [])])] : undefined,
      unlisted: enumvals ? UNLISTED_WORDS.filter(isUnlisted) : undefined,
    };
  }

  /** Runs in single-user mode, which opens no socket. */
  private query<T>(data: string, sql: string): T[] {
    const statement = `SELECT jsonb_agg(found) AS rows FROM (${sql.replace(/\n/g, ' ')}) found\n`;
    const { output } = ask([...NOT_ROOT, join(this.bin, 'postgres'), '--single', '-D', data, 'postgres'], statement);
    const rows = /rows = "(.*)"\t/.exec(output)?.[1];
    if (rows === undefined) throw new Error(`Postgres ${this.version} gave no rows:\n${output.slice(0, 2000)}`);
    return JSON.parse(rows);
  }
}

/** The programs look for their files in the temporary folder in which they were installed, before it was renamed. */
export function linkFirstPlace(installed: string): void {
  const place = dirname(runTool(join(installed, 'bin', 'pg_config'), '--sharedir').trim());
  if (lstatSync(place, { throwIfNoEntry: false })) return;
  symlinkSync(installed, place);
  process.once('exit', () => rmSync(place, { force: true }));
}

/**
 * Returns every suffix of a string, because the linker does not store a string separately if another one ends with it.
 */
function withEndings(text: string): string[] {
  return Array.from(text, (_, start) => text.slice(start)).filter((ending) => ending.length > 3 && ending !== 'null');
}
