import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { RENDERED_SCRIPTS, renderedScript } from '../../src/io/assets';

/** Writes each shell script as a ConfigMap gets it, so that no synth has to parse it to remove its comments. */
export function writeRenderedScripts(assets: string, library: string): void {
  const files = readdirSync(assets, { recursive: true, encoding: 'utf8' });
  for (const file of files.filter((name) => name.endsWith('.sh'))) {
    const copy = join(library, RENDERED_SCRIPTS, file);
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, renderedScript(file.replaceAll(sep, '/'), readFileSync(join(assets, file), 'utf8')));
  }
}
