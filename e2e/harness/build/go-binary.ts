import { spawnSync } from 'child_process';
import { createHash } from 'crypto';
import { existsSync, readFileSync, readdirSync, renameSync } from 'fs';
import { homedir } from 'os';
import { basename, join, resolve } from 'path';
import { skippedBuild } from './skipped-builds';
import { unfinished } from './unfinished';
import { stillWorking } from '../process/still-working';

/** A program of a Go module that is pinned by a go.mod and go.sum of this repository. */
export interface GoProgram {
  /** Folder of go.mod, from the root of the repository: `e2e/harness/go/etcd`. */
  readonly module: string;
  /** The import path of the main package, or `.` for the module's root package. */
  readonly package: string;
  /**
   * Values that the linker sets, by variable.
   *
   * @default - none
   */
  readonly variables?: Readonly<Record<string, string>>;
  /**
   * Go build tags.
   *
   * @default - none
   */
  readonly tags?: readonly string[];
  /**
   * Name of the binary.
   *
   * @default - the last part of the package
   */
  readonly name?: string;
  /**
   * `false` turns off optimization and inlining, which makes the build faster. Use it for a large program whose speed
   * is not measured.
   *
   * @default true
   */
  readonly optimized?: boolean;
}

type GoModule = Pick<GoProgram, 'module'>;

/** Timeout in seconds. The largest build takes a tenth of this on two CPUs, but may have to download modules first. */
const LIMIT = 3600;
const ROOT = resolve(__dirname, '../../..');
/** The linker drops debugging information (-w), so the compiler need not make it. */
const BUILD = ['build', '-p', '2', '-trimpath', '-buildvcs=false', '-gcflags=all=-dwarf=false'];
/** A high GOGC makes the compiler collect garbage less often, which trades memory for build time. */
const ENVIRONMENT = { CGO_ENABLED: '0', GOGC: '400' };

/** The cache folder for everything that is slow to build. It is outside the checkout. */
export function cacheFolder(): string {
  return join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'cdk8s-stateful');
}

/** Builds a Go program and returns its path. The binary is cached by sources, flags and compiler version. */
export function goBinary(program: GoProgram): string {
  if (skippedBuild()) return skippedBuild()!;
  const { variables = {}, tags = [] } = program;
  const flags = [
    '-ldflags',
    ['-s', '-w', ...Object.entries(variables).map(([name, value]) => `-X ${name}=${value}`)].join(' '),
  ];
  if (tags.length > 0) flags.push('-tags', tags.join());
  if (program.optimized === false) flags.push('-gcflags=all=-N -l -dwarf=false');
  const name = program.name ?? basename(program.package === '.' ? program.module : program.package);
  const binary = join(cacheFolder(), 'bin', key(program, [program.package, ...flags]), name);
  if (existsSync(binary)) return binary;
  console.error(`building ${name} (${program.module}), once for this machine; minutes for a large one`);
  const place = unfinished(binary);
  const work = stillWorking(`building ${name}`);
  try {
    go([...BUILD, ...flags, '-o', place, program.package], program);
  } finally {
    work.stop();
  }
  renameSync(place, binary);
  return binary;
}

/**
 * Downloads a Go dependency if needed and returns its source folder, so that its manifests can be read.
 *
 * @param path the module path, such as `github.com/argoproj/argo-cd/v2`
 */
export function goSources(module: GoModule, path: string): string {
  return skippedBuild() ?? JSON.parse(go(['mod', 'download', '-json', path], module)).Dir;
}

function key(program: GoProgram, flags: readonly string[]): string {
  const folder = join(ROOT, program.module);
  const hash = createHash('sha256')
    .update(go(['version'], program))
    .update(JSON.stringify(flags));
  for (const file of readdirSync(folder).sort()) {
    if (/^go\.(mod|sum)$|\.go$/.test(file)) hash.update(file).update(readFileSync(join(folder, file)));
  }
  return hash.digest('hex').slice(0, 20);
}

function go(args: readonly string[], { module }: GoModule): string {
  const cwd = join(ROOT, module);
  const { status, stdout, stderr, error } = spawnSync('go', args, {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, ...ENVIRONMENT },
    maxBuffer: 1 << 28,
    timeout: LIMIT * 1000,
  });
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ETIMEDOUT') {
    throw new Error(`go ${args.join(' ')} in ${cwd} has not ended after ${LIMIT} s`);
  }
  if (error) throw new Error(`Go is needed here and cannot be started: ${error.message}; install Go 1.27 or later`);
  if (status !== 0) throw new Error(`go ${args.join(' ')} in ${cwd} failed:\n${stderr}`);
  return stdout;
}
