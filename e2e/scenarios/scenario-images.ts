import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { Scenario } from './scenario';
import { runTool } from '../build/cached-folder';
import { NodeGroup } from '../cluster/cluster-state';
import { installPackages } from '../cluster/debian-packages';
import { imagesOf, importImage } from '../cluster/node/ctr';
import { missingPackages, THIS_MACHINE } from '../cluster/requirements';
import { imageArchive } from '../images/archive';
import { Image } from '../images/image';
import { busybox } from '../images/library';

/** Makes the images of scenarios: packages and modules are not reached from within the network of our own cluster. */
export function makeImages(scenarios: readonly Scenario[]): void {
  for (const { images, packages, prepare } of scenarios) {
    if (packages) installPackages(missingPackages(THIS_MACHINE, packages));
    prepare?.();
    for (const image of images?.() ?? []) imageArchive(image);
  }
}

/** Gives a group of nodes the images of a scenario. */
export async function bringImages(archives: readonly string[], { containerds }: NodeGroup): Promise<void> {
  await Promise.all(containerds.map((socket) => bringToNode(archives, socket)));
}

/** Skips what the last scenario brought. An earlier one's archive may have been replaced by another image of the same name. */
export async function bringToNode(archives: readonly string[], socket: string): Promise<void> {
  const list = join(dirname(socket), 'last-images');
  const present = existsSync(list) ? readFileSync(list, 'utf8').split('\n') : [];
  rmSync(list, { force: true });
  for (const archive of archives) if (!present.includes(archive)) await importUnlessThere(archive, socket);
  writeFileSync(list, archives.join('\n'));
}

/** An archive gets the same digest on every node, so its first import tells how to recognize it. */
async function importUnlessThere(archive: string, socket: string): Promise<void> {
  const note = `${archive}.imported`;
  if (existsSync(note) && (await imagesOf(socket)).includes(readFileSync(note, 'utf8'))) return;
  await importImage(socket, archive);
  const [{ RepoTags }] = JSON.parse(runTool('tar', '-xOf', archive, './manifest.json'));
  writeFileSync(note, (await imagesOf(socket)).find((image) => image.startsWith(`${RepoTags[0]} `)) ?? '');
}

/** The name of an archive in a folder. */
export function archiveName({ name }: Pick<Image, 'name'>): string {
  return `${name.replace(/[/:]/g, '_')}.tar`;
}

/**
 * Puts archives of all images of scenarios into a folder, for the nodes of a cluster that is not ours.
 *
 * @returns what was written, and what to do with it
 */
export function writeImages(scenarios: readonly Scenario[], folder: string): string {
  makeImages(scenarios);
  mkdirSync(folder, { recursive: true });
  const images = new Map(
    [busybox(), ...scenarios.flatMap((scenario) => scenario.images?.() ?? [])].map((image) => [image.name, image]),
  );
  for (const image of images.values()) copyFileSync(imageArchive(image), join(folder, archiveName(image)));
  return [
    ...[...images.values()].map((image) => `${join(folder, archiveName(image))}  ${image.name}`),
    `On every node: for image in ${folder}/*.tar; do ctr --namespace k8s.io images import $image; done`,
    `With kind: for image in ${folder}/*.tar; do kind load image-archive $image; done`,
  ].join('\n');
}
