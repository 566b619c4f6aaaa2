import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, statfsSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { Scenario } from './scenario';
import { runTool } from '../../harness/build/cached-folder';
import { NodeGroup } from '../../harness/cluster/cluster-state';
import { installPackages } from '../../harness/cluster/debian-packages';
import { imagesOf, importImage, removeImages } from '../../harness/cluster/node/ctr';
import { missingPackages, THIS_MACHINE } from '../../harness/cluster/requirements';
import { imageArchive } from '../../harness/images/archive';
import { Image } from '../../harness/images/image';
import { busybox } from '../../harness/images/library';

/**
 * With less free disk space than this, a node gives up the images of earlier scenarios. Each node has its own packed and
 * unpacked copy of an image, so the images of all scenarios would fill the disk.
 */
const SPARE_BYTES = 15e9;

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
  const ofCluster = await imagesOfCluster(socket);
  if (freeBytes(dirname(socket)) < SPARE_BYTES) {
    const needed = [...ofCluster, ...archives.flatMap((archive) => importedAs(archive) ?? [])];
    await removeImages(socket, unneededNames(await imagesOf(socket), needed));
  }
  for (const archive of archives) if (!present.includes(archive)) await importUnlessThere(archive, socket);
  writeFileSync(list, archives.join('\n'));
}

/** The images that a node had before its first scenario, such as that of CoreDNS. */
async function imagesOfCluster(socket: string): Promise<string[]> {
  const list = join(dirname(socket), 'first-images');
  if (!existsSync(list)) writeFileSync(list, (await imagesOf(socket)).join('\n'));
  return readFileSync(list, 'utf8').split('\n');
}

function freeBytes(folder: string): number {
  const { bavail, bsize } = statfsSync(folder);
  return bavail * bsize;
}

/**
 * The names of the images that are not needed. Images are compared by digest, because containerd also lists each one
 * under its ID, and keeps its files as long as it has any name.
 *
 * @param present the images of a node, each as `<name> <digest>`
 * @param needed the images to keep, in the same form
 */
export function unneededNames(present: readonly string[], needed: readonly string[]): string[] {
  const digests = new Set(needed.map((image) => image.split(' ')[1]));
  return present
    .map((image) => image.split(' '))
    .filter(([, digest]) => !digests.has(digest))
    .map(([name]) => name);
}

function noteOf(archive: string): string {
  return `${archive}.imported`;
}

/** The name and digest that the archive got when it was first imported. They are the same on every node. */
function importedAs(archive: string): string | undefined {
  return existsSync(noteOf(archive)) ? readFileSync(noteOf(archive), 'utf8') : undefined;
}

async function importUnlessThere(archive: string, socket: string): Promise<void> {
  const known = importedAs(archive);
  if (known !== undefined && (await imagesOf(socket)).includes(known)) return;
  await importImage(socket, archive);
  const [{ RepoTags }] = JSON.parse(runTool('tar', '-xOf', archive, './manifest.json'));
  writeFileSync(noteOf(archive), (await imagesOf(socket)).find((image) => image.startsWith(`${RepoTags[0]} `)) ?? '');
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
