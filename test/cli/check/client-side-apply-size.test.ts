import { validSet } from '../../rules/harness';
import { check, diff, useEmptyDirectory, write } from '../repository';

const LARGE = { 'seed.sql': 'x'.repeat(300_000) };
const MOUNTED = { name: 'seed', configMap: { name: 'seed' } };

function writeApp(volume: object, fields: object, folder = 'app'): void {
  const { objects, pod } = validSet();
  pod.volumes = [volume];
  const seed = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'seed', namespace: 'prod' } };
  write({
    [`${folder}/all.yaml`]: [...objects, { ...seed, ...fields }].map((each) => JSON.stringify(each)).join('\n---\n'),
  });
}

async function reportedKinds(): Promise<string[]> {
  const findings: Array<Record<string, string>> = JSON.parse((await check()).out).findings;
  return findings.filter(({ ruleId }) => ruleId === 'client-side-apply-size').map(({ kind }) => kind);
}

useEmptyDirectory();

test.each<[string, object, object, string[]]>([
  ['a large ConfigMap that is mounted', MOUNTED, { data: LARGE }, ['ConfigMap']],
  ['a ConfigMap that only escapes make large', MOUNTED, { data: { 'a.xml': '<>'.repeat(30_000) } }, ['ConfigMap']],
  [
    'a large Secret',
    { name: 'seed', secret: { secretName: 'seed' } },
    { kind: 'Secret', stringData: LARGE },
    ['Secret'],
  ],
  ['a ConfigMap below the limit', MOUNTED, { data: { 'seed.sql': 'x'.repeat(260_000) } }, []],
  ['a large ConfigMap that no pod uses', { name: 'seed', emptyDir: {} }, { data: LARGE }, []],
])('%s gets a warning only if a client-side apply of what the pods need fails', async (_, volume, fields, kinds) => {
  writeApp(volume, fields);
  expect(await reportedKinds()).toEqual(kinds);
});

const application = (syncOptions: string): string =>
  `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source: {path: app}, syncPolicy: {syncOptions: [${syncOptions}]}}}`;

test.each<[string, number, Record<string, string>]>([
  ['appliedBy is flux', 0, { '.cdk8s-stateful.yaml': 'appliedBy: flux' }],
  ['appliedBy is argo-cd', 1, { '.cdk8s-stateful.yaml': 'appliedBy: argo-cd' }],
  ['its Application applies it server-side', 0, { 'argo.yaml': application('ServerSideApply=true') }],
  ['its Application has no sync options', 1, { 'argo.yaml': application('') }],
])('if %s, a large ConfigMap gets %d warnings', async (_, count, files) => {
  writeApp(MOUNTED, { data: LARGE });
  write(files);
  expect(await reportedKinds()).toHaveLength(count);
});

const SMALL = { 'seed.sql': 'x' };

test.each<[string, string[], object, string]>([
  ['outgrows the apply of an unknown tool', ['other'], SMALL, '{}'],
  ['outgrows the apply of Argo CD', ['other'], SMALL, 'appliedBy: argo-cd'],
  ['grows under Flux', [], SMALL, 'appliedBy: flux'],
  ['grows under Helm', [], SMALL, 'appliedBy: helm'],
  ['was already too large', [], { 'seed.sql': 'y'.repeat(300_000) }, 'appliedBy: argo-cd'],
])('if a ConfigMap %s, diff passes and reviews its size under the topics %j', async (_, topics, data, settings) => {
  writeApp(MOUNTED, { data }, 'old');
  writeApp(MOUNTED, { data: LARGE }, 'new');
  write({ '.cdk8s-stateful.yaml': settings });
  const { code, out } = await diff();
  const reviews: Array<Record<string, string>> = JSON.parse(out).notJudged;
  const aboutSize = reviews.filter(({ message }) => message.includes('a client-side apply copies the ConfigMap'));
  expect([code, aboutSize.map(({ topic }) => topic)]).toEqual([0, topics]);
});
