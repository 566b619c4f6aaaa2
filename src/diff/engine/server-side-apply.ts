// Finds the directories that an object in the input has applied server-side: all of Flux, and some of Argo CD.
import type { Group } from '../../check/engine/input/groups';
import { AppliedFolders, type Use } from '../../check/engine/kustomize/applied-folders';
import { foldersAbove, normal, treeOfSources } from '../../check/engine/kustomize/file-tree';
import { type Json, list } from '../../model/values/json';

export type ServerSideTool = 'flux' | 'argo-cd';

export class ServerSideApplies {
  private folders?: AppliedFolders;

  /** @param built the directories that have a kustomization file */
  constructor(
    private readonly groups: readonly Group[],
    private readonly built: ReadonlySet<string>,
  ) {}

  /** Tells which tool applies the files of a group in that way, if any is known to. */
  in({ top }: Group): (file: string) => ServerSideTool | undefined {
    return (file) => {
      const use = this.useOf(normal(top?.source.file ?? file));
      return use && (use.tool === 'flux' ? 'flux' : 'argo-cd');
    };
  }

  private useOf(file: string): Use | undefined {
    const applied = (this.folders ??= this.findFolders());
    const [own, ...above] = foldersAbove(file);
    const reachesBelow = (folder: string): boolean => applied.isRecursive(folder) && !this.built.has(folder);
    return [own, ...above.filter(reachesBelow)].flatMap((folder) => applied.usesOf(folder)).at(0);
  }

  private findFolders(): AppliedFolders {
    const loaded = this.groups.flatMap(({ objects }) => objects);
    const sources = [...loaded, ...this.groups.flatMap(({ top }) => top ?? [])].map(({ source }) => source);
    const folders = new AppliedFolders(
      sources.map(({ file }) => normal(file)),
      treeOfSources(sources),
    );
    for (const { object, source } of loaded) if (appliesServerSide(object)) folders.add(object, normal(source.file));
    return folders;
  }
}

function appliesServerSide({ kind, spec }: Json): boolean {
  const application = kind === 'ApplicationSet' ? spec?.template?.spec : spec;
  const options = list(application?.syncPolicy?.syncOptions);
  return kind === 'Kustomization' || (options.includes('ServerSideApply=true') && !options.includes('Replace=true'));
}
