import { assetsNamed, renderedAsset } from '../../../src/io/assets';
import { Secrets } from '../../../src/model/secrets';

const PASSWORD = 'tiger-4711-lily';
const SCRIPT = `psql --password=${PASSWORD}\n`;
const configMap = (data: object) => ({ kind: 'ConfigMap', metadata: { name: 'scripts' }, data });

describe("the search for secrets in the package's own scripts", () => {
  const shipped = (name: string) => new Map(name === 'start.sh' ? [['postgres', SCRIPT]] : []);
  const hidden = (data: object) => new Secrets([configMap(data)], shipped).hideInMessage(`has "${PASSWORD}"`);

  test('skips a file that equals one of them', () => {
    expect(hidden({ 'start.sh': SCRIPT })).toBe(`has "${PASSWORD}"`);
  });

  test.each([
    ['a changed copy', { 'start.sh': `${SCRIPT}exit\n` }],
    ["a user's script beside one of ours", { 'start.sh': SCRIPT, 'mine.sh': SCRIPT }],
  ])('still searches %s', (_, data) => {
    expect(hidden(data)).toBe('has "[hidden]"');
  });

  test('finds a password that a user has added to a real script', () => {
    const objects = [configMap({ 'start.sh': renderedAsset('postgres/start.sh') + SCRIPT })];
    expect(new Secrets(objects, assetsNamed).hideInMessage(`has "${PASSWORD}"`)).toBe('has "[hidden]"');
  });
});

describe('the search for secrets in a CustomResourceDefinition', () => {
  const schema = { openAPIV3Schema: { description: `For example, --password=${PASSWORD}` } };
  const hidden = (object: object) =>
    new Secrets([{ kind: 'CustomResourceDefinition', ...object }]).hideInMessage(`has "${PASSWORD}"`);

  test.each([
    ['each version', { versions: [{ name: 'v1', schema }] }],
    ['all versions', { validation: schema }],
  ])('skips the schema of %s', (_, spec) => {
    expect(hidden({ spec })).toBe(`has "${PASSWORD}"`);
  });

  test('still covers its other fields', () => {
    const webhook = { clientConfig: { url: `https://admin:${PASSWORD}@example.com/convert` } };
    expect(hidden({ spec: { versions: [null], conversion: { webhook } } })).toBe('has "[hidden]"');
  });
});
