import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Checkout } from './render/checkout';
import { renderChart } from './render/helm';
import { renderKustomization } from './render/kustomize';
import { renderTemplate } from './render/openshift-template';
import { joinFiles } from './render/plain-files';
import { type App, type Repository, folderNameOf } from './repositories';
import { cachedFolder } from '../../harness/build/cached-folder';
import { PLACES } from '../../harness/corpus/places';

export interface RenderedApp {
  readonly repository: Repository;
  readonly name: string;
  /** The file with all of its objects. It is in the cache, and must not be changed. */
  readonly file: string;
}

/** Yields every app of the repositories. A repository is rendered again only if its apps or the renderers change. */
export function* renderedApps(repositories: readonly Repository[]): Generator<RenderedApp> {
  for (const repository of repositories) {
    const key = JSON.stringify([repository.commit, repository.apps, sourcesOfRenderers()]);
    const folder = cachedFolder(`precision/${folderNameOf(repository)}`, key, (target) =>
      renderAll(repository, target),
    );
    for (const { name } of repository.apps) yield { repository, name, file: join(folder, `${name}.yaml`) };
  }
}

function sourcesOfRenderers(): string[] {
  const files = readdirSync(join(__dirname, 'render')).map((file) => join('render', file));
  return [...files, '../../harness/build/renderers.ts'].map((file) => readFileSync(join(__dirname, file), 'utf8'));
}

function renderAll(repository: Repository, folder: string): void {
  const checkout = new Checkout();
  const failures: string[] = [];
  try {
    checkout.fill(PLACES.clonePath(folderNameOf(repository), 'precision'), repository.commit);
    mkdirSync(folder, { recursive: true });
    for (const app of repository.apps) {
      try {
        writeFileSync(join(folder, `${app.name}.yaml`), render(checkout, app));
      } catch (error) {
        failures.push(`cannot render ${app.name} of ${repository.name}: ${(error as Error).message}`);
      }
    }
  } finally {
    checkout.remove();
  }
  if (failures.length > 0) throw new Error(failures.join('\n'));
}

function render(checkout: Checkout, app: App): string {
  if ('kustomize' in app) return renderKustomization(checkout, app.kustomize);
  if ('helm' in app) return renderChart(checkout, app.name, app);
  if ('template' in app) return renderTemplate(readFileSync(checkout.path(app.template), 'utf8'));
  return joinFiles(checkout, app.files);
}
