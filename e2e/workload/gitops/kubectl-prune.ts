import { writeFileSync } from 'fs';
import { App, Controller } from './controller';
import { namespace } from './set-up';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { Shell } from '../../linter/procedures/shell';

const APPLY =
  'kubectl apply -f manifests.json --validate=false --prune -l app.kubernetes.io/name=db --prune-allowlist=core/v1/PersistentVolumeClaim';

/** A pipeline that runs `kubectl apply --prune` for the set `db` after each commit. */
export class KubectlPrune implements Controller {
  public constructor(private readonly plane: ControlPlane) {}

  public async create(name: string, objects: readonly KubernetesObject[]): Promise<App> {
    await this.plane.apply([namespace(name)]);
    const folder = this.plane.folder.file('pipelines', name);
    const shell = new Shell(this.plane, folder);
    const apply = () => shell.succeed(`${APPLY} -n ${name}`);
    const unknown = () => Promise.reject(new Error('kubectl has no app that could do this'));
    const app: App = {
      commit: async (items) =>
        writeFileSync(`${folder}/manifests.json`, JSON.stringify({ apiVersion: 'v1', kind: 'List', items })),
      refresh: apply,
      whenApplied: apply,
      whenSettled: apply,
      whenHealthy: unknown,
      whenRefused: unknown,
      applyWith: unknown,
      sync: unknown,
      drift: unknown,
      delete: unknown,
    };
    await app.commit(objects);
    return app;
  }
}
