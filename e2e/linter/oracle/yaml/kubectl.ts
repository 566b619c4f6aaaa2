import { spawnSync } from 'child_process';
import { goBinary } from '../../../harness/build/go-binary';
import { KUBECTL_YAML } from '../../../harness/build/programs';

/** The documents that a YAML parser has read from a text, and its error if it failed. */
export interface Reading {
  readonly documents: readonly unknown[];
  readonly error?: string;
}

/** Parses files as kubectl does. A string is encoded as UTF-8. */
export function kubectl(files: readonly (string | Buffer)[]): Reading[] {
  const input = JSON.stringify(files.map((file) => Buffer.from(file as string).toString('base64')));
  const { status, stdout, stderr } = spawnSync(goBinary(KUBECTL_YAML), { input, encoding: 'utf8', maxBuffer: 1 << 30 });
  if (status !== 0) throw new Error(`the reader of kubectl ended with ${status}: ${stderr}`);
  return JSON.parse(stdout);
}
