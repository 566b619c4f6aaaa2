import type * as Encoding from '@exodus/bytes/encoding-lite.js' with { 'resolution-mode': 'import' };

/**
 * Decodes a file or standard input as kubectl does: it is UTF-8, unless it has a byte order mark of UTF-16, which `>`
 * writes in Windows PowerShell. The mark is removed, and invalid bytes become U+FFFD.
 *
 * @see k8s.io/cli-runtime v0.36.3 pkg/resource/visitor.go (FileVisitor.Visit)
 */
export function letters(bytes: Uint8Array): string {
  // The build turns this package into a chunk, which an app that reads no file never loads.
  // eslint-disable-next-line @typescript-eslint/no-require-imports, no-restricted-globals, import/no-extraneous-dependencies
  const { legacyHookDecode }: typeof Encoding = require('@exodus/bytes/encoding-lite.js');
  return legacyHookDecode(bytes);
}
