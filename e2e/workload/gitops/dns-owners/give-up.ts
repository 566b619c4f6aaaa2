// Follows "Give up the ownership" of the manual, from the manifests of the last release that needed no `ownsConfiguration`.
import { deepStrictEqual, ok } from 'assert';
import { type DnsObject, appWithPatch, removeFromCluster } from './dns-objects';
import * as checkout from '../../../../src';
import type { ControlPlane } from '../../../harness/control-plane/control-plane';
import { Shell } from '../../../linter/procedures/shell';
import { releasedLibrary } from '../../../package/release/released-sources';
import { pageBlock } from '../../../scenarios/servers/faults/page-commands';
import type { Pipeline } from '../safeguards/pipeline';
import { namespace } from '../set-up';

const LAST_WITHOUT_OWNER = '0.15.0';

export interface Owner {
  /** The name of the app and its namespace. */
  readonly name: string;
  /** The comment before its commands in the manual. */
  readonly tool: 'kubectl' | 'Helm' | 'Argo CD' | 'Flux';
  readonly pipeline: Pick<Pipeline, 'deploy' | 'deleteApp'> & { whenSettled?(): Promise<void> };
}

/** The commands that the manual gives for one tool. */
export function giveUpCommands(tool: Owner['tool'], object: string): string {
  const sections = pageBlock('../reference/coredns.md', 'give-up').split(/^# /m);
  return `set -e\nOBJECT=${object}\n# ${sections.find((section) => section.startsWith(`${tool}\n`))!}`;
}

/** @param followsSteps without the steps, this only deploys `ownsConfiguration: false` */
export async function givesUp(
  plane: ControlPlane,
  object: DnsObject,
  owner: Owner,
  followsSteps = true,
): Promise<void> {
  const { name, tool, pipeline } = owner;
  await removeFromCluster(plane, object);
  await plane.apply([namespace(name)]);
  await pipeline.deploy(appWithPatch(releasedLibrary(LAST_WITHOUT_OWNER), name, object));
  const { metadata } = await plane.client.get(object.path);
  const requireKept = async (): Promise<void> => {
    const live = await plane.client.get(object.path);
    deepStrictEqual([live.metadata.uid, live.metadata.deletionTimestamp], [metadata.uid, undefined]);
    ok(object.hasOurs(live), 'the patch is gone');
  };

  const shell = new Shell(plane, plane.folder.file('give-up', name));
  if (followsSteps) await shell.succeed(giveUpCommands(tool, object.name));
  await pipeline.deploy(appWithPatch(checkout, name, object, `${shell.folder}/dns`));
  await pipeline.whenSettled?.();
  await requireKept();
  await pipeline.deleteApp();
  await requireKept();
}
