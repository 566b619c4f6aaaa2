import { withGlobSlashes } from '../../../src/cli/files/path-argument';

test.each([
  ['dist\\*.yaml', '\\', 'dist/*.yaml'],
  ['C:\\apps\\**\\db.yaml', '\\', 'C:/apps/**/db.yaml'],
  ['dist\\db.yaml', '\\', 'dist\\db.yaml'],
  ['dist/\\[a\\]*.yaml', '/', 'dist/\\[a\\]*.yaml'],
])('the argument %s, on a system with the separator %s, is read as %s', (path, separator, expected) => {
  expect(withGlobSlashes(path, separator)).toBe(expected);
});
