import { corpusPath } from './corpus';
import { REPORTS } from '../../src/check/engine';
import { runCheck } from '../../src/cli/run-check';
import { runDiff } from '../../src/cli/run-diff';
import { CHANGE_REPORTS } from '../../src/diff/engine';

test.each(['bad.yaml', 'not-base64.yaml', 'new.yaml'])('no format prints a password of %s', async (name) => {
  const [old, file] = [corpusPath('secrets', 'old.yaml'), corpusPath('secrets', name)];
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  for (const format of Object.keys(REPORTS)) await runCheck({ paths: [file], format, minSeverity: 'info' }, write);
  for (const format of Object.keys(CHANGE_REPORTS)) await runDiff({ paths: [old, file], format, all: true }, write);
  expect(output).toContain('[hidden]');
  expect(output).not.toMatch(/FAKE|9876543[12]|\bx(?:arg|flag|aws|url|secret)\b/);
});
