import { spawnSync } from 'child_process';
import { createHash } from 'crypto';
import { existsSync, lstatSync, mkdirSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Image, imageConfig, qualifiedName } from './image';
import { fillRootFolder } from './root-folder';
import { sharedLibraries } from './shared-libraries';
import { cacheFolder } from '../build/go-binary';
import { unfinished } from '../build/unfinished';
import { PrivateFolder } from '../process/private-folder';

const ARCHITECTURES: Readonly<Record<string, string>> = { x64: 'amd64', arm64: 'arm64' };
/** tar options that make the archive reproducible. */
const SAME_BYTES = ['--sort=name', '--mtime=@0', '--numeric-owner'];
const OF_ROOT = ['--owner=0', '--group=0'];
const WITH_CAPABILITIES = ['--xattrs', '--xattrs-include=security.capability'];

/**
 * Builds and caches an image archive for `docker load` or `ctr images import`.
 *
 * @returns its path in the user's cache
 */
export function imageArchive(image: Image): string {
  const archive = join(cacheFolder(), 'images', `${keyOf(image)}.tar`);
  if (existsSync(archive)) return archive;
  const work = new PrivateFolder();
  try {
    writeArchive(work.path, image);
    const place = unfinished(archive);
    tar(['-cf', place, ...SAME_BYTES, ...OF_ROOT, '-C', work.file('archive'), '.']);
    renameSync(place, archive);
    return archive;
  } finally {
    work.remove();
  }
}

function writeArchive(work: string, image: Image): void {
  const [root, archive] = [join(work, 'root'), join(work, 'archive')];
  fillRootFolder(root, image);
  mkdirSync(archive);
  const attributes = [...(image.owners ? [] : OF_ROOT), ...(image.fileCapabilities ? WITH_CAPABILITIES : [])];
  tar(['-cf', join(archive, 'layer.tar'), ...SAME_BYTES, ...attributes, '-C', root, '.']);
  const config = JSON.stringify(
    imageConfig(image, ARCHITECTURES[process.arch] ?? process.arch, digest(readFileSync(join(archive, 'layer.tar')))),
  );
  const configFile = `${digest(config)}.json`;
  writeFileSync(join(archive, configFile), config);
  const manifest = [{ Config: configFile, RepoTags: [qualifiedName(image.name)], Layers: ['layer.tar'] }];
  writeFileSync(join(archive, 'manifest.json'), JSON.stringify(manifest));
}

/** The cache key of an image: a hash of its definition, its programs and their libraries. */
function keyOf(image: Image): string {
  const hash = createHash('sha256').update('1').update(JSON.stringify(image));
  for (const program of Object.values(image.programs)) {
    for (const file of [program, ...sharedLibraries(program)]) hash.update(readFileSync(file));
  }
  // Folders are too large to hash by content. Rebuilding one writes new files, so size and mtime are enough.
  for (const folder of Object.values(image.folders ?? {})) {
    for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
      const { size, mtimeMs } = lstatSync(join(folder, name));
      hash.update(`${name} ${size} ${mtimeMs}\n`);
    }
  }
  return hash.digest('hex').slice(0, 20);
}

function digest(data: string | Buffer): string {
  return createHash('sha256').update(data).digest('hex');
}

function tar(args: readonly string[]): void {
  const { status, stderr, error } = spawnSync('tar', args, { encoding: 'utf8' });
  if (error || status !== 0) throw new Error(`tar ${args.join(' ')}: ${error?.message ?? stderr}`);
}
