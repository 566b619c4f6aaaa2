import { warningsOf } from './every-class';

test.each(['Postgres', 'MySql', 'MariaDb'] as const)(
  '%s warns about CRLF in a shell script, but not in SQL',
  (name) => {
    const initScripts = { 'a.sh': 'set -eu\r\ntrue\r\n', 'b.sh': 'set -eu\ntrue\n', 'c.sql': 'SELECT 1;\r\n' };
    expect(warningsOf(name, { initScripts }).filter((line) => line.includes('initScripts'))).toEqual([
      'server-script-line-endings: initScripts["a.sh"]: the script has CRLF line endings, and the shell takes the CR for a part of each command, ' +
        'so the first start can fail; save the file with LF, and add the line "* text=auto eol=lf" to .gitattributes',
    ]);
  },
);
