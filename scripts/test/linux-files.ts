import { type } from 'os';
import type { TestFile } from './batches';

/** This does not read `process.platform`, which the imitation of macOS must leave alone for native modules. */
export const IS_LINUX = type() === 'Linux';

/**
 * Whether a whole test file needs Linux. The tests of the servers start programs only to run the pods' scripts, and a
 * file that also has other tests marks those with test/on-linux.ts. The harness of e2e/ runs only on Linux.
 */
export function needsLinux({ path, text }: TestFile): boolean {
  const runsScripts = path.startsWith('test/servers/') && text.includes("child_process'");
  return path.startsWith('test/e2e/') || (runsScripts && !text.includes("/on-linux'"));
}
