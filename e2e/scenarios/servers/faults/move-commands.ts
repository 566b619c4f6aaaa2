import { readFileSync } from 'fs';
import { basename, join } from 'path';
import { filledIn, markedBlocks } from './page-commands';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { extract } from '../../../package/release/released-sources';
import { SOFTWARE_RELEASE } from '../../support/software-workload';

const PAGE = 'docs/reference/software-prop.md';

/**
 * The commands that move a server from the `software` prop to its class, from the last manual that had them.
 *
 * @param serverPage the server's file in docs/software
 */
export function moveCommands(serverPage: string, namespace: string): string {
  const folder = new PrivateFolder();
  try {
    extract(SOFTWARE_RELEASE, folder.path, PAGE);
    const blocks = markedBlocks(readFileSync(join(folder.path, PAGE), 'utf8'));
    return filledIn(blocks.get(`${basename(serverPage, '.md')}-migrate`)!, namespace, {});
  } finally {
    folder.remove();
  }
}
