// Kustomize's messages quote literals, patches and the lines of env files. So no part of a message is passed on: it only
// chooses one of our own sentences.
import { type Kustomization, reachedFrom, resourceFilesOf } from './kustomization';
import type { Hindrance } from './not-built';
import { acceptsDirectory } from './references';
import { decryptionOf } from '../input/unrendered-files';

/** What an old program says about the kustomization that we put around each build. It reads that one first. */
const TOO_OLD =
  /^error: (?:invalid Kustomization: )?(?:error unmarshaling JSON: while decoding JSON: )?json: unknown field "(?:buildMetadata|sortOptions)"/i;

/** The first pattern that matches counts. A message also has the failed attempts that came before its real cause. */
const KNOWN_FAILURES: ReadonlyArray<readonly [RegExp, string]> = [
  [/cycle detected/, 'a kustomization includes itself, or a directory above its own'],
  [/already registered id|ID conflict|behavior must be merge or replace/, 'two objects have the same kind and name'],
  [/security; file/, 'a kustomization refers to a file outside its own directory'],
  [/kustomization\.yaml is empty/, 'a kustomization is empty'],
  [/invalid Kustomization|Failed to read kustomization file/, 'a kustomization has an unknown field or a wrong value'],
  [/expected kind (?:!= )?'Component'/, 'a component is listed under resources, or a kustomization under components'],
  [/external plugins disabled|must specify --enable-helm/, 'it needs a plugin or Helm'],
  [
    /no (?:resource )?matches (?:for Id|strategic merge patch)|failed to find unique target/,
    'a patch has no single target',
  ],
  [/operation does not apply|Unable to remove nonexistent|testing value/, 'a JSON patch does not fit its target'],
  [/unable to parse SM or JSON patch|builtin Patch\w*Transformer/, 'a patch cannot be read'],
  [/does not exist; cannot merge or replace/, 'a generator merges with or replaces an object that does not exist'],
  [/loading KV pairs|illegally repeats the key/, 'a generator has an invalid or repeated entry'],
  [
    /nothing selected by|multiple matches for selector|replacement (?:source|target)/,
    'a replacement does not fit the objects',
  ],
  [/does not match a config with the following GVK/, 'an entry of replicas names no workload'],
  [/already defined|MalformedYAMLError|yaml: /, 'a file is not valid YAML'],
  [/missing (?:kind|metadata\.name|Resource metadata)/, 'a resource has no kind or no name'],
  [/git fetch|git init|HTTP Error|dial tcp/, 'a remote resource cannot be downloaded'],
];

/** Says why Kustomize has failed, without quoting it. */
export function failureOf(top: Kustomization, message: string): Hindrance {
  if (TOO_OLD.test(message)) return { cause: 'old-program', reason: 'the kustomize or kubectl on the PATH is too old' };
  const encrypted = resourceFilesOf(top).find(({ text }) => decryptionOf(text) !== undefined);
  if (encrypted !== undefined) return { cause: 'encrypted', reason: `${encrypted.file} is encrypted` };
  const known = missingEntryIn(top) ?? KNOWN_FAILURES.find(([pattern]) => pattern.test(message))?.[1];
  return { cause: 'failed', reason: known === undefined ? 'the build fails' : `the build fails, because ${known}` };
}

function missingEntryIn(top: Kustomization): string | undefined {
  for (const { source, links } of reachedFrom(top)) {
    // An entry with white space or braces may be an inline patch.
    const missing = links.find(({ path, written }) => path === undefined && /^[^\s{]+$/.test(written));
    if (missing === undefined) continue;
    const isPrintable = missing.role !== 'secret' && missing.role !== 'data' && /^[\w./-]+$/.test(missing.written);
    const what = acceptsDirectory(missing.role) ? 'is neither a file nor a kustomization' : 'does not exist';
    return `${source.file} lists ${isPrintable ? missing.written : 'a file'}, which ${what}`;
  }
  return undefined;
}
