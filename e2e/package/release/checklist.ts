import { readdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';

/** The edits that the changelog tells users of the last release to make, as far as its examples need them. */
const EDITS: ReadonlyArray<readonly [pattern: RegExp, replacement: string]> = [
  // The example is the only one that writes its Corefile.
  [/new CoreDnsPatch\([^{]*\{/g, '$& ownsConfiguration: true,'],
];

/** Edits every TypeScript file below a folder. */
export function applyChecklist(folder: string): void {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  for (const file of files) {
    const path = join(folder, file);
    const edited = EDITS.reduce((text, edit) => text.replace(...edit), readFileSync(path, 'utf8'));
    writeFileSync(path, edited);
  }
}
