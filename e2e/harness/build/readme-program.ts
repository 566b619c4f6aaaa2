import { readFileSync } from 'fs';
import { resolve } from 'path';

/** The block of code that follows a mark such as `<!-- quick-start -->` in the README. */
export function readmeBlock(mark: string): string {
  const readme = readFileSync(resolve(__dirname, '../../../README.md'), 'utf8');
  return new RegExp(`<!-- ${mark} -->\\s*\`{3}ts\\n([^]*?)\`{3}`).exec(readme)![1];
}

/** The README's quick-start code, up to the line that creates the App. */
export function readmeProgram(): string {
  return readmeBlock('quick-start').split('\nconst app = ')[0];
}

/** The same program with the line that the guide to StatefulWorkload adds to it. */
export function readmeProgramWithOwnAddress(): string {
  const guide = readFileSync(resolve(__dirname, '../../../docs/guides/identities.md'), 'utf8');
  const [, lineAbove, added] = /^```diff\n (.*\n)\+(.*\n)```$/m.exec(guide)!;
  const program = readmeProgram();
  if (!program.includes(lineAbove)) throw new Error(`The README's program lacks the line ${lineAbove.trim()}`);
  return program.replace(lineAbove, () => lineAbove + added);
}

/** The same program with the README's Postgres in its chart. */
export function readmeProgramWithPostgres(): string {
  const postgres = readmeBlock('postgres').replace('(chart,', '(this,');
  return readmeProgram()
    .replace('{ StatefulWorkload }', '{ Credentials, Postgres, StatefulWorkload }')
    .replace(/^ *super\(.*\n/m, (line) => line + postgres);
}
