// GitHub and Renovate read their files only at the root of a repository, which an app in a subfolder is not.
import { relative, resolve, sep } from 'path';
import { type NewFile, present } from './new-files';
import { repositoryOf } from '../../io/project-path';
import { manualPage } from '../../text/manual';
import { RENOVATE_FILE, WORKFLOW_FILE, workflowFor } from '../templates';

export interface PlacedFiles {
  readonly files: readonly NewFile[];
  /** What the user still has to do. */
  readonly note: string;
}

/**
 * For an app below the root of a Git repository, moves the workflow to that root, and leaves out the file for Renovate.
 *
 * @param name the name of the app, which tells its workflow from those of the repository
 */
export function forRepositoryOf(folder: string, name: string, files: readonly NewFile[]): PlacedFiles {
  const app = resolve(folder);
  const root = repositoryOf(app);
  if (root === undefined || root === app) return { files, note: '' };

  const kept = files.filter(({ fileName }) => fileName !== WORKFLOW_FILE && fileName !== RENOVATE_FILE);
  const directory = pathBetween(root, app);
  const workflow = `.github/workflows/${name}.yml`;
  if (present(root, [workflow]).length > 0) {
    const note =
      `Your repository already has ${workflow}, so no workflow checks this app yet. ` +
      `Add the one from ${manualPage('guides/ci.md#github-actions')}, and let it run in ${directory}\n`;
    return { files: kept, note };
  }
  const fileName = `${pathBetween(app, root)}/${workflow}`;
  return { files: [...kept, { fileName, text: workflowFor({ name, directory }) }], note: '' };
}

function pathBetween(from: string, to: string): string {
  return relative(from, to).split(sep).join('/');
}
