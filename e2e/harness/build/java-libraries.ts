import { readFileSync } from 'fs';
import { join, resolve } from 'path';
import { cachedFolder, runTool } from './cached-folder';

const ROOT = resolve(__dirname, '../../..');
/** Makes Maven run without prompts or colors, and print only errors. */
const QUIET = ['--batch-mode', '--quiet'];

/** The tools needed to download and run Java programs, each with its Debian package. */
export const JAVA_PACKAGES: ReadonlyMap<string, string> = new Map([
  ['jlink', 'openjdk-17-jdk-headless'],
  ['mvn', 'maven'],
]);

/**
 * Downloads and caches the jars that a pom.xml of this repository pins, and their dependencies.
 *
 * @param name the folder below `e2e/harness/java`
 * @param version replaces the property `server.version` of that pom.xml
 * @returns a folder with all of them
 */
export function javaLibraries(name: string, version?: string): string {
  const pom = join(ROOT, 'e2e/harness/java', name, 'pom.xml');
  const options = version === undefined ? [] : [`-Dserver.version=${version}`];
  return cachedFolder(`java/${name}`, readFileSync(pom, 'utf8') + options.join(), (folder) => {
    runTool(
      'mvn',
      ...QUIET,
      ...options,
      '--file',
      pom,
      'dependency:copy-dependencies',
      '-DincludeScope=runtime',
      `-DoutputDirectory=${folder}`,
    );
  });
}
