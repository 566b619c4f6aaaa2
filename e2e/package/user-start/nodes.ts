import * as fs from 'node:fs';
import * as path from 'node:path';
import { installTools } from './apps';

/** The path of a Node.js binary of this major version. npm has a package with each, unless it is the running one. */
export async function nodeOf(work: string, line: number): Promise<string> {
  const { platform, arch, execPath, versions } = process;
  if (versions.node.startsWith(`${line}.`)) return execPath;
  const folder = path.join(work, `node-${line}`);
  const binary = path.join(folder, 'node_modules/binary/bin/node');
  if (!fs.existsSync(binary)) {
    const prefix = platform === 'darwin' && arch === 'arm64' ? 'node-bin' : 'node';
    await installTools(folder, `binary@npm:${prefix}-${platform}-${arch}@${line}`);
  }
  return binary;
}
