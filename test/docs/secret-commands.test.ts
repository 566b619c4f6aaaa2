import { execSync } from 'child_process';
import { readFileSync, readdirSync } from 'fs';
import { join } from 'path';

const ROOT = join(__dirname, '../..');
const TEXT = ['docs', 'examples']
  .flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
  )
  .filter((file) => file.endsWith('.md') && !file.includes('node_modules'))
  .concat('README.md')
  .map((file) => readFileSync(join(ROOT, file), 'utf8'))
  .join('\n');

describe('the commands in the manual that create a Secret', () => {
  test('have no substitution or placeholder that a shell could store as the password', () => {
    expect(TEXT.match(/--from-literal=\S*[$%…]\S*/g)).toBeNull();
  });

  test.each([...new Set(TEXT.match(/node -p "JSON\.stringify\(.*?"(?= \| kubectl)/g))])(
    'draw the passwords without a character that any shell expands: %s',
    (command) => {
      expect(command).toMatch(/^node -p "[^"$%`!\\]+"$/);
      const { username: _, ...passwords } = JSON.parse(execSync(command, { encoding: 'utf8' })).stringData;
      expect(Object.values(passwords).join('\n')).toMatch(/^[0-9a-f-]{36,}(\n[0-9a-f-]{36,})*$/);
    },
  );
});
