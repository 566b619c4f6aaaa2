// A Python package holds the npm package and runs it in Node. This checks that both hold the very tarball that goes to npm.
import { createHash } from 'crypto';
import { readFileSync, readdirSync } from 'fs';
import { basename, join } from 'path';
import { packedFile } from './packed-files';
import { runTool } from '../../harness/build/cached-folder';
import { PrivateFolder } from '../../harness/process/private-folder';

function sha256(file: string): string {
  return createHash('sha256').update(readFileSync(file)).digest('hex');
}

function expectTarballIn(archive: string, format: 'zipfile' | 'tarfile', tarball: string): void {
  const folder = new PrivateFolder();
  try {
    runTool('python3', '-m', format, '--extract', archive, folder.path);
    const paths = readdirSync(folder.path, { recursive: true, encoding: 'utf8' });
    const inner = paths.find((path) => basename(path) === basename(tarball));
    if (inner === undefined || sha256(join(folder.path, inner)) !== sha256(tarball)) {
      throw new Error(`${archive} does not hold ${tarball}; run "npx projen package-all" to pack both from one build`);
    }
  } finally {
    folder.remove();
  }
}

const [tarball, wheel, sdist] = [packedFile('tarball'), packedFile('wheel'), packedFile('sdist')];
expectTarballIn(wheel, 'zipfile', tarball);
expectTarballIn(sdist, 'tarfile', tarball);
for (const file of [tarball, wheel, sdist]) console.log(`${sha256(file)}  ${basename(file)}`);
