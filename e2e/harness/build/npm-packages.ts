import { cpSync, readFileSync } from 'fs';
import { join, resolve } from 'path';
import { cachedFolder, runTool } from './cached-folder';

/**
 * Installs the packages that a folder below `e2e/harness/npm` pins, without native add-ons.
 *
 * @returns the folder that has `node_modules`
 */
export function npmPackages(name: string): string {
  const source = resolve(__dirname, '..', 'npm', name);
  return cachedFolder(`npm/${name}`, readFileSync(join(source, 'package-lock.json'), 'utf8'), (folder) => {
    cpSync(source, folder, { recursive: true });
    runTool('npm', 'ci', '--prefix', folder, '--ignore-scripts', '--omit=optional', '--no-bin-links', '--no-audit');
    // Source maps and TypeScript files are half of all files, and every node would have to unpack them.
    runTool('find', folder, '-type', 'f', '(', '-name', '*.map', '-o', '-name', '*.ts', ')', '-delete');
  });
}
