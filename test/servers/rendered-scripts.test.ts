import { execFileSync } from 'child_process';
import { readdirSync } from 'fs';
import { join } from 'path';
import { Size } from 'cdk8s';
import * as fc from 'fast-check';
import { rendered } from './support';
import { Credentials, Postgres } from '../../src';
import { asset, renderedAsset } from '../../src/io/assets';
import { withoutCommentLines } from '../../src/model/values/shell-script';
import { testOnLinux } from '../on-linux';

/** How bash prints the scripts after it has parsed them. They are the bodies of functions, so nothing runs. */
function asBashReads(scripts: readonly string[]): string {
  const functions = scripts.map((script, index) => `script_${index}() {\n:\n${script}\n}\n`);
  return execFileSync('bash', ['-s'], { input: `${functions.join('')}declare -f\n`, encoding: 'utf8' });
}

describe('withoutCommentLines()', () => {
  test.each([
    ['comment lines and blank lines', '#!/bin/sh\n# why\n\none\n  # why\n \t\n  two\n', 'one\n  two\n'],
    ['a comment with an apostrophe', "one\n# the server's\ntwo\n# the client's\n", 'one\ntwo\n'],
    ['a comment between the parts of a pipeline', 'one |\n  # why\n  two\n', 'one |\n  two\n'],
    ['a comment after a here-document', 'cat <<END\ntext\nEND\n# why\n\ntwo\n', 'cat <<END\ntext\nEND\ntwo\n'],
  ])('removes %s', (_, script, expected) => {
    expect(withoutCommentLines(script)).toBe(expected);
  });

  test.each([
    ['a comment at the end of a command', 'one # why\n'],
    ['the lines of a here-document', "cat <<'END'\n# text\n\nEND\n"],
    ['the lines of two here-documents of one command', 'cat <<A 3<<B\n# text\nA\n\n# text\nB\n'],
    ['the lines between single quotes', "awk '\n  # text\n\n  { print }'\n"],
    ['the lines between double quotes', 'sql "\n# text\n\nSELECT 1"\n'],
    ['a blank line that ends a continued command', 'one \\\n\ntwo\n'],
    ['a comment that ends a continued command', 'one \\\n# why\ntwo\n'],
    ['a last line without a newline', 'one\ntwo'],
  ])('keeps %s', (_, script) => {
    expect(withoutCommentLines(script)).toBe(script);
  });

  testOnLinux('does not change how bash reads a generated script', async () => {
    const filler = fc.constantFrom('', '\n', '  \n', '# why\n', "  # it's\n", '# "\n', '# cat <<END\n', '# \\\n');
    const command = fc.constantFrom<(lines: string) => string>(
      (lines) => `one |\n${lines}two\n`,
      (lines) => `one \\\n${lines}two\n`,
      (lines) => `if one; then\n${lines}two\nfi\n`,
      (lines) => `case $1 in\n${lines}a) one ;;\n${lines}esac\n`,
      (lines) => `cat <<'STOP'\n${lines}STOP\n`,
      (lines) => `awk '\n${lines.replace(/'/g, '')}'\n`,
      (lines) => `echo "\n${lines.replace(/"/g, '')}"\n`,
      (lines) => `echo \${#1} $# a#b # why\n${lines}`,
    );
    const step = fc.tuple(filler, command, filler).map(([before, write, inside]) => before + write(inside));
    const scripts = (await fc.sample(fc.array(step, { minLength: 1, maxLength: 6 }), { numRuns: 300 })).map((steps) =>
      steps.join(''),
    );
    expect(asBashReads(scripts.map(withoutCommentLines))).toBe(asBashReads(scripts));
  });
});

describe('a script that is rendered into a ConfigMap without its comments', () => {
  const { objects } = rendered(
    (chart) =>
      new Postgres(chart, 'db', {
        version: '17.11-trixie',
        replicas: 1,
        storage: Size.gibibytes(5),
        credentials: Credentials.fromSecretName('password'),
      }),
  );
  const { data } = objects.find(({ metadata }) => metadata.name === 'db-scripts');
  const firstLines = (name: string) => data[name].split('\n').slice(0, 3);

  test('keeps its #! line first, followed by a line that points to the commented source file', () => {
    expect(firstLines('start.sh')).toEqual([
      '#!/bin/bash',
      '# For the comments, see assets/postgres/start.sh in the package cdk8s-stateful.',
      'set -euo pipefail',
    ]);
  });

  test('begins with a line that points to the commented source file if it has no #! line', () => {
    expect(firstLines('history.sh').slice(0, 2)).toEqual([
      '# For the comments, see assets/postgres/history.sh in the package cdk8s-stateful.',
      'PAGE=docs/software/postgres.md',
    ]);
  });

  testOnLinux('is parsed by bash exactly like its source file in assets/', () => {
    const paths = readdirSync(join(__dirname, '../../assets'), { recursive: true, encoding: 'utf8' });
    const scripts = paths.filter((path) => path.endsWith('.sh'));
    expect(scripts).toContain('postgres/start.sh');
    expect(asBashReads(scripts.map(renderedAsset))).toBe(asBashReads(scripts.map(asset)));
  });
});
