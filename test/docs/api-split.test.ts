import type { ApiType } from '../../scripts/docs/api-index';
import { splitPages } from '../../scripts/docs/api-split';

test('API.md keeps the anchor of a heading whose types are all on other pages', () => {
  const anchor = '<a name="Protocols" id="Protocols"></a>';
  const whole = `# API\n\n## Protocols ${anchor}\n\n### IClient <a name="IClient" id="cdk8s-stateful.IClient"></a>\n`;
  const type = { name: 'IClient', locationInModule: { filename: 'src/servers/client.ts' } } as ApiType;
  expect(splitPages(whole, [type]).get('API.md')).toContain(`# API\n\n${anchor}\n\n## Types on other pages\n`);
});
