import { withLocalPaths } from '../../e2e/harness/pod/paths';

describe('the paths in the scripts of a local pod', () => {
  const localized = (text: string) => withLocalPaths(text, '/tmp/run', (folder) => `/tmp/run/pod${folder}`);

  test.each([
    ['. /scripts/lib.sh', '. /tmp/run/pod/scripts/lib.sh'],
    ['${LOAD_INTO:-/var/lib/mysql}', '${LOAD_INTO:-/tmp/run/pod/var/lib/mysql}'],
    ['--datadir=/var/lib/mysql/data', '--datadir=/tmp/run/pod/var/lib/mysql/data'],
    ['/databases/databases.sh', '/tmp/run/pod/databases/databases.sh'],
    ['cp /tmp/dump /tmp/run/other/tmp', 'cp /tmp/run/pod/tmp/dump /tmp/run/other/tmp'],
  ])('change from %s to %s', (text, expected) => {
    expect(localized(text)).toBe(expected);
  });

  test.each(['$VOLUME/data', '${VOLUME}/data', '$(pwd)/notes', './scripts', '/data-old', '/dev/null'])(
    'do not change in %s, which is not a mount',
    (text) => expect(localized(text)).toBe(text),
  );
});
