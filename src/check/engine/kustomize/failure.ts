// Kustomize's messages quote literals, patches and the lines of env files. So no part of a message is passed on: it only
// chooses one of our own sentences.
import { type Kustomization, isEmpty, missingEntriesIn, reachedFrom, resourceFilesOf } from './kustomization';
import type { Fault, NotBuiltReason } from './not-built';
import { type Reference, acceptsDirectory, isData } from './references';
import { decryptionOf } from '../input/unrendered-files';

/** What an old program says about the kustomization that we put around each build. It reads that one first. */
const TOO_OLD =
  /^error: (?:invalid Kustomization: )?(?:error unmarshaling JSON: while decoding JSON: )?json: unknown field "(?:buildMetadata|sortOptions)"/i;

/** The first pattern that matches counts. A message also has the failed attempts that came before its real cause. */
const KNOWN_FAILURES: ReadonlyArray<readonly [kind: string, RegExp, reason: string]> = [
  ['cycle', /cycle detected/, 'a kustomization includes itself, or a directory above its own'],
  [
    'duplicate',
    /already registered id|ID conflict|behavior must be merge or replace/,
    'two objects have the same kind and name',
  ],
  ['outside-file', /security; file/, 'a kustomization refers to a file outside its own directory'],
  ['empty-base', /kustomization\.yaml is empty/, 'a kustomization is empty'],
  [
    'invalid-field',
    /invalid Kustomization|Failed to read kustomization file/,
    'a kustomization has an unknown field or a wrong value',
  ],
  [
    'wrong-list',
    /expected kind (?:!= )?'Component'/,
    'a component is listed under resources, or a kustomization under components',
  ],
  ['plugin', /external plugins disabled|must specify --enable-helm/, 'it needs a plugin or Helm'],
  [
    'patch-target',
    /no (?:resource )?matches (?:for Id|strategic merge patch)|failed to find unique target/,
    'a patch has no single target',
  ],
  [
    'json-patch',
    /operation does not apply|Unable to remove nonexistent|testing value/,
    'a JSON patch does not fit its target',
  ],
  ['unreadable-patch', /unable to parse SM or JSON patch|builtin Patch\w*Transformer/, 'a patch cannot be read'],
  [
    'merge',
    /does not exist; cannot merge or replace/,
    'a generator merges with or replaces an object that does not exist',
  ],
  ['generator', /loading KV pairs|illegally repeats the key/, 'a generator has an invalid or repeated entry'],
  [
    'replacement',
    /nothing selected by|multiple matches for selector|replacement (?:source|target)/,
    'a replacement does not fit the objects',
  ],
  ['replicas', /does not match a config with the following GVK/, 'an entry of replicas names no workload'],
  ['syntax', /already defined|MalformedYAMLError|yaml: /, 'a file is not valid YAML'],
  ['no-name', /missing (?:kind|metadata\.name|Resource metadata)/, 'a resource has no kind or no name'],
  ['download', /git fetch|git init|HTTP Error|dial tcp/, 'a remote resource cannot be downloaded'],
];
/** These failures say nothing against the files. */
const OF_OUR_LIMITS = ['plugin', 'download'];
/** A version manager or a sandbox around the program may fail too, and so may the machine. */
const OF_KUSTOMIZE = /^error: /im;
const OF_THE_MACHINE = /^error: must build at directory|too many open files|permission denied|out of memory/im;
/** Kustomize 5.7.1 looks for images in every list at `spec.volumes`, and fails for objects that 5.4.3 builds. */
const OF_THE_VERSION = /considering field 'spec\/volumes\[\]\/image\/reference'/;

/** Some builds of kubectl log their error as a quoted string. */
const LOGGED_ERROR = /^E\d{4} [^\]\n]*\] "command failed" err=(?:"(.*)"$|<\s*)/m;

/** Returns a message in the form that Kustomize itself prints. */
export function withoutLogFormat(message: string): string {
  return message.replace(LOGGED_ERROR, (_, quoted: string = '') => `error: ${quoted.replace(/\\(["\\])/g, '$1')}`);
}

/** Says why Kustomize has failed, without quoting it. */
export function failureOf(top: Kustomization, message: string): NotBuiltReason {
  if (TOO_OLD.test(message)) return { cause: 'old-program', reason: 'the kustomize or kubectl on the PATH is too old' };
  const encrypted = resourceFilesOf(top).find(({ text }) => decryptionOf(text) !== undefined);
  if (encrypted !== undefined) return { cause: 'encrypted', reason: `${encrypted.file} is encrypted` };
  const known = missingEntryIn(top) ?? emptyStartIn(top) ?? knownFailureIn(message)?.[2];
  return { cause: 'failed', reason: known === undefined ? 'the build fails' : `the build fails, because ${known}` };
}

/** Undefined unless the message shows that Kustomize has rejected the files. */
export function faultOf(top: Kustomization, message: string): Fault | undefined {
  const [kind = 'other'] = knownFailureIn(message) ?? [];
  if (!OF_KUSTOMIZE.test(message) || OF_OUR_LIMITS.includes(kind)) return undefined;
  if (OF_THE_MACHINE.test(message) || OF_THE_VERSION.test(message)) return undefined;
  if (kind === 'empty-base' && (top.startsEmpty || isEmpty(top))) return { kind: 'empty', missing: [] };
  const missing = missingEntriesIn(top);
  // The message about a missing entry depends on its field and on the version of Kustomize.
  return {
    kind: missing.length > 0 ? 'missing' : kind,
    missing: missing.filter(isPrintable).map(({ written }) => written),
  };
}

function knownFailureIn(message: string): (typeof KNOWN_FAILURES)[number] | undefined {
  return KNOWN_FAILURES.find(([, pattern]) => pattern.test(message));
}

function missingEntryIn(top: Kustomization): string | undefined {
  const [missing] = missingEntriesIn(top);
  if (missing === undefined) return undefined;
  const what = acceptsDirectory(missing.role) ? 'is neither a file nor a kustomization' : 'does not exist';
  return `${missing.owner.source.file} lists ${isPrintable(missing) ? missing.written : 'a file'}, which ${what}`;
}

function emptyStartIn(top: Kustomization): string | undefined {
  const found = reachedFrom(top).find((each) => each.startsEmpty && !isEmpty(each));
  return found && `the first document in ${found.source.file} is empty, and Kustomize reads no other`;
}

function isPrintable({ role, written }: Reference): boolean {
  return !isData(role) && /^[\w./-]+$/.test(written);
}
