/** Byte order marks of UTF-16, which `>` writes in Windows PowerShell. */
const SIXTEEN = [
  { mark: [0xff, 0xfe], encoding: 'utf-16le' },
  { mark: [0xfe, 0xff], encoding: 'utf-16be' },
] as const;

/**
 * Decodes a file or standard input as kubectl does: a byte order mark selects the encoding and is removed, and invalid
 * bytes become U+FFFD.
 *
 * @see k8s.io/cli-runtime v0.36.3 pkg/resource/visitor.go (FileVisitor.Visit)
 */
export function letters(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

export function encodingOf(bytes: Uint8Array): string {
  return SIXTEEN.find(({ mark }) => mark.every((byte, i) => bytes[i] === byte))?.encoding ?? 'utf-8';
}
