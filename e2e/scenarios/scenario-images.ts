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

/** Builds the scenarios' images in advance, because our cluster's network cannot reach any package registry. */
export function makeImages(scenarios: readonly Scenario[]): void {
  for (const { images, packages, prepare } of scenarios) {
    if (packages) installPackages(missingPackages(THIS_MACHINE, packages));
    prepare?.();
    for (const image of images?.() ?? []) imageArchive(image);
  }
}

/** Imports image archives into every node of a group. */
export async function bringImages(archives: readonly string[], { containerds }: NodeGroup): Promise<void> {
  await Promise.all(containerds.map((socket) => bringToNode(archives, socket)));
}

/**
 * Imports image archives into one node, except for those of the previous scenario. Images of earlier scenarios are
 * checked again, because another image with the same name may have replaced them.
 */
export async function bringToNode(archives: readonly string[], socket: string): Promise<void> {
  const list = join(dirname(socket), 'last-images');
  const present = existsSync(list) ? readFileSync(list, 'utf8').split('\n') : [];
  rmSync(list, { force: true });
  for (const archive of archives) if (!present.includes(archive)) await importUnlessThere(archive, socket);
  writeFileSync(list, archives.join('\n'));
}

/** An archive has the same digest on every node, so the digest of its first import shows whether a node has it. */
async function importUnlessThere(archive: string, socket: string): Promise<void> {
  const note = `${archive}.imported`;
  if (existsSync(note) && (await imagesOf(socket)).includes(readFileSync(note, 'utf8'))) return;
  await importImage(socket, archive);
  const [{ RepoTags }] = JSON.parse(runTool('tar', '-xOf', archive, './manifest.json'));
  writeFileSync(note, (await imagesOf(socket)).find((image) => image.startsWith(`${RepoTags[0]} `)) ?? '');
}

export function archiveName({ name }: Pick<Image, 'name'>): string {
  return `${name.replace(/[/:]/g, '_')}.tar`;
}

/**
 * Writes the archives of the scenarios' images into a folder, so that users can import them into their own nodes.
 *
 * @returns a message with the list of files and the commands that import them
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
