import { readFileSync, readdirSync } from 'fs';
import { corpusPath } from './corpus';
import { REPORTS } from '../../src/check/engine';
import { runCheck } from '../../src/cli/check/run-check';
import { runDiff } from '../../src/cli/diff/run-diff';
import { CHANGE_REPORTS } from '../../src/diff/pipeline';
import { PLANTED, allReports, objectsIn, planted, yamlOf } from '../model/secrets/planting';

/** The reports of both commands in all formats. */
async function reportsOf(old: string, next: string, hideValues = false): Promise<string> {
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  for (const format of Object.keys(REPORTS)) {
    await runCheck({ paths: [next], format, minSeverity: 'info', hideValues }, write);
  }
  for (const format of Object.keys(CHANGE_REPORTS)) {
    await runDiff({ paths: [old, next], format, all: true, hideValues }, write);
  }
  return output;
}

const reportsOfCase = (name: string, hideValues = false) =>
  reportsOf(corpusPath('core', name, 'old.yaml'), corpusPath('core', name, 'new.yaml'), hideValues);

describe.each([false, true])('reports with hideValues set to %s', (hideValues) => {
  test.each(['bad.yaml', 'not-base64.yaml', 'new.yaml'])('print no password from %s in any format', async (name) => {
    const output = await reportsOf(corpusPath('secrets', 'old.yaml'), corpusPath('secrets', name), hideValues);
    expect(output).toContain(hideValues ? 'the details are hidden' : '[hidden]');
    expect(output).not.toMatch(/FAKE|9876543[12]|\bx(?:arg|flag|aws|url|secret)\b/);
  });
});

describe('given 17 weak passwords in configuration files,', () => {
  test("diff reports by default hide all but the two whose key does not suggest a secret: one in a comment, and one in nginx's secure_link_md5", async () => {
    const printed = (await reportsOfCase('printed-passwords')).match(/(?<=Summer|Winter)\d+/g);
    expect([...new Set(printed)].sort()).toEqual(['2008', '2011']);
  });

  test('diff reports with hideValues print none of the passwords, and name every file that changes', async () => {
    const output = await reportsOfCase('printed-passwords', true);
    expect(output).not.toMatch(/Summer|Winter/);
    expect(new Set(output.match(/(?<=key )\d+(?=-)/g)).size).toBe(17);
  });
});

test('diff reports by default do not hide harmless settings that only sound secret, such as auth_enabled', async () => {
  const output = await reportsOfCase('hidden-settings');
  for (const line of [
    '- [security] authorization: enabled',
    '+ [security] authorization: disabled',
    '- auth_enabled: true',
    '- ssl.client.auth=required',
    '- [rabbitmq_management,rabbitmq_peer_discovery_k8s].',
    '+ ts-0.ts:8107:8108,ts-1.ts:8107:8108',
  ]) {
    expect(output).toContain(line);
  }
  expect(output).not.toMatch(/\[hidden\]|hidden part/);
});

test('diff reports with hideValues leak none of the recognizable values that are planted in the manifests of real upgrades', () => {
  const read = (file: string) => objectsIn(readFileSync(corpusPath('upgrades', file), 'utf8'));
  const same = (value: string) => value;
  const changed = readdirSync(corpusPath('upgrades')).filter((file) => file.endsWith('.new.yaml'));
  expect(changed.length).toBeGreaterThan(30);
  const leaks = changed.flatMap((file) => {
    const old = planted(read(file.replace('.new.', '.old.')), [same, same, (value) => `${value}-zjxq`]);
    const next = planted(read(file), [same, (value) => `${value}/qxzj`, same, same, same]);
    return PLANTED.exec(allReports(yamlOf(old), yamlOf(next)))?.[0] ?? [];
  });
  expect(leaks).toEqual([]);
}, 300_000);
