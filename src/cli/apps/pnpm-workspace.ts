import { existsSync } from 'fs';
import { dirname, join, resolve } from 'path';
import type { NewFile } from './new-files';
import { manualPage } from '../../text/manual';
import { PNPM_FILE } from '../templates';

function isInWorkspace(folder: string): boolean {
  if (existsSync(join(folder, PNPM_FILE))) return true;
  return folder !== dirname(folder) && isInWorkspace(dirname(folder));
}

/** Leaves out the app's settings for pnpm if it is part of a workspace, from which they would cut it off. */
export function forWorkspaceOf(folder: string, files: readonly NewFile[]): NewFile[] {
  return files.filter(({ fileName }) => fileName !== PNPM_FILE || !isInWorkspace(resolve(folder)));
}

/** What the user has to do if the settings for pnpm were left out. */
export function pnpmNote(written: readonly NewFile[]): string {
  if (written.some(({ fileName }) => fileName === PNPM_FILE)) return '';
  const page = manualPage('reference/app-tools.md#pnpm');
  return `Your ${PNPM_FILE} is unchanged. pnpm install needs the entries of allowBuilds from ${page}\n`;
}
