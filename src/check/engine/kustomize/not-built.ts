import { expandsTooFar } from './documents';
import { type Kustomization, type Obstacle, reachedFrom, yamlFilesOf } from './kustomization';
import { shellPath } from '../../../model/identity/shell-word';
import { textsIn } from '../../../model/values/json';
import { CHECK_STDIN } from '../input/input-rules';
import type { Source } from '../input/source';

/** The rule id of the notice that the input has Kustomize sources that were not built. */
export const KUSTOMIZED = 'input-kustomization';
/** The rule id of the error for a kustomization that Kustomize rejects. */
export const BUILD_FAILED = 'input-build-failed';

export type Cause =
  | Exclude<Obstacle['cause'], 'several-files'>
  | 'component'
  | 'turned-off'
  | 'no-program'
  | 'old-program'
  | 'interrupted'
  | 'failed'
  | 'failed-before'
  | 'encrypted'
  | 'too-slow'
  | 'too-large';

/** What Kustomize has rejected. It is a part of the ids that users store, so its values must not change. */
export interface Fault {
  /** It is `empty` only for the outermost kustomization. */
  readonly kind: string;
  /** The entries that lead to nothing, as far as they can be printed. */
  readonly missing: readonly string[];
}

/** Why a kustomization was not built. It never quotes a value. */
export interface NotBuiltReason {
  readonly cause: Cause;
  readonly reason: string;
  /** What the user can do, if that is not the usual way out for the cause. */
  readonly fix?: string;
  /** Set if Kustomize has rejected the files themselves. Reports do not show it. */
  readonly fault?: Fault;
}

/** A kustomization that was not built, as reports show it. */
export interface NotBuilt extends Omit<NotBuiltReason, 'fault'> {
  readonly directory: string;
  readonly fix: string;
}

export const TURNED_OFF: NotBuiltReason = { cause: 'turned-off', reason: 'building is turned off' };
export const COMPONENT: NotBuiltReason = {
  cause: 'component',
  reason: 'a component is never built alone, and no kustomization in the input includes it',
};

/** The obstacles that `--allow-external` removes. */
const EXTERNAL: ReadonlyArray<Obstacle['cause']> = ['address', 'outside', 'unknown-files'];
/** With that option, only a path through `.git` is still `outside`. */
const TRUSTED: typeof EXTERNAL = EXTERNAL.filter((cause) => cause !== 'outside');

/** The reason not to run Kustomize for a kustomization; undefined if there is none. */
export function reasonNotToBuild(top: Kustomization, allowsExternal: boolean): NotBuiltReason | undefined {
  const obstacles = obstaclesIn(top, allowsExternal);
  // An obstacle that the option cannot remove comes first, so that nobody sets the option in vain.
  const obstacle = obstacles.find(({ cause }) => !EXTERNAL.includes(cause)) ?? obstacles.at(0);
  if (obstacle === undefined) return hugeAliasesIn(top);
  const reason = reasonFor(obstacle);
  if (obstacle.cause !== 'several-files') return { cause: obstacle.cause, reason };
  return { cause: 'failed', reason, fault: { kind: obstacle.cause, missing: [] } };
}

/** Many overlays may share a file, which is parsed only once. */
const hasHugeAliases = new WeakMap<Source, boolean>();

export function hugeAliasesIn(top: Kustomization): NotBuiltReason | undefined {
  const files = yamlFilesOf(top);
  for (const file of files) if (!hasHugeAliases.has(file)) hasHugeAliases.set(file, expandsTooFar(file.text));
  const withInlinePatch = reachedFrom(top).find(({ value, plugins }) => textsIn([value, plugins]).some(expandsTooFar));
  const source = files.find((file) => hasHugeAliases.get(file)) ?? withInlinePatch?.source;
  return source && { cause: 'too-large', reason: `aliases expand ${source.file} to many times its size` };
}

/** The causes of all obstacles in a kustomization. A report names only one of them. */
export function obstacleCausesIn(top: Kustomization, allowsExternal: boolean): Array<Obstacle['cause']> {
  return obstaclesIn(top, allowsExternal).map(({ cause }) => cause);
}

function obstaclesIn(top: Kustomization, allowsExternal: boolean): Obstacle[] {
  const all = reachedFrom(top).flatMap(({ obstacles }) => obstacles);
  return allowsExternal ? all.filter(({ cause }) => !TRUSTED.includes(cause)) : all;
}

function reasonFor({ cause, file, written }: Obstacle): string {
  switch (cause) {
    case 'address':
      return `${file} refers to ${hostIn(written!) ?? 'a remote address'}, and nothing is downloaded without your consent`;
    case 'outside':
      return `${file} leads to a path outside the repository or inside .git`;
    case 'unknown-files':
      return `it is not certain which files or addresses Kustomize would load for ${file}`;
    case 'several-files':
      return `the build fails, because the directory ${file} has several kustomization files`;
    case 'submodule':
      return `${file} refers to a Git submodule whose commit is not available`;
    case 'plugin':
      return `${file} needs a plugin, and plugins are never run`;
    case 'helm':
      return `${file} needs Helm, and charts are never rendered`;
  }
}

/** The rest of an address may contain a token. */
function hostIn(address: string): string | undefined {
  const authority = address.replace(/^(?:git::)?(?:[a-z][a-z0-9+.-]*:\/\/)?/i, '').replace(/^.*@/s, '');
  return /^[a-z0-9-]+(?:\.[a-z0-9-]+)+(?=[/:]|$)/i.exec(authority)?.[0];
}

/** What the user can do about kustomizations that were not built for one cause. */
export function wayOut(cause: Cause, directory: string): string {
  const build = `kustomize build ${shellPath(directory)}`;
  switch (cause) {
    case 'outside':
      return 'if you trust these files, pass --allow-external, which allows all paths except those inside .git';
    case 'address':
    case 'unknown-files':
      return 'if you trust these files, pass --allow-external';
    case 'plugin':
      return `if you trust these files, build them yourself: ${build} --enable-alpha-plugins --enable-exec | ${CHECK_STDIN}`;
    case 'helm':
      return `if you trust these files, build them yourself: ${build} --enable-helm | ${CHECK_STDIN}`;
    case 'component':
      return 'also pass the directory of a kustomization that includes it';
    case 'no-program':
      return 'install kustomize or kubectl';
    case 'old-program':
      return 'install kustomize 5 or later';
    case 'submodule':
      return 'run git submodule update --init --recursive, and if the submodule is a shallow clone, fetch its history';
    case 'interrupted':
      return 'check that this machine has enough memory and temporary space, and that the program runs';
    case 'failed':
      return `correct the files; ${build} prints the whole message, which may quote secrets`;
    case 'failed-before':
      return 'if the old files were broken, stage the repair with git add and review it by hand; if they are generated and not committed, render that revision too and run diff OLD NEW';
    case 'encrypted':
      return `decrypt the files, and build them yourself: ${build} | ${CHECK_STDIN}`;
    case 'too-slow':
      return 'allow more time with --build-timeout';
    case 'turned-off':
    case 'too-large':
      return `build the files yourself: ${build} | ${CHECK_STDIN}`;
  }
}

export function notBuilt(directory: string, { cause, reason, fix }: NotBuiltReason): NotBuilt {
  return { directory, cause, reason, fix: fix ?? wayOut(cause, directory) };
}
