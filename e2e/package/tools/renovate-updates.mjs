// Runs the steps of Renovate from its configuration to the changed files, on the files in the current directory. Only
// the registry is replaced. Arguments: Renovate's folder `dist`, a JSON file with the tags, and the file for the result.
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';

const [dist, tagsFile, resultFile] = process.argv.slice(2);
const load = (module) => import(`${dist}/${module}.js`);
const readJson = (file) => JSON.parse(readFileSync(file, 'utf8'));

await (await load('logger/index')).init();
const { GlobalConfig } = await load('config/global');
const { getConfig } = await load('config/defaults');
const { mergeChildConfig } = await load('config/index');
const { massageConfig } = await load('config/massage');
const { resolveConfigPresets } = await load('config/presets/index');
const { validateConfig } = await load('config/validation');
const { getDatasources } = await load('modules/datasource/index');
const { scm, setPlatformScmApi } = await load('modules/platform/scm');
const { extractAllDependencies } = await load('workers/repository/extract/index');
const { fetchUpdates } = await load('workers/repository/process/fetch');
const { flattenUpdates } = await load('workers/repository/updates/flatten');
const { doAutoReplace } = await load('workers/repository/update/branch/auto-replace');

const tags = readJson(tagsFile);
Object.assign(getDatasources().get('docker'), {
  getReleases: async ({ packageName }) => ({ releases: tags[packageName].map((version) => ({ version })) }),
  getDigest: async ({ packageName }, tag) =>
    tags[packageName].includes(tag) ? `sha256:${createHash('sha256').update(tag).digest('hex')}` : null,
});
GlobalConfig.set({ localDir: process.cwd(), platform: 'local' });
setPlatformScmApi('local');
scm.getFileList = async () => readdirSync('.');

const given = massageConfig(readJson('renovate.json'));
const { errors, warnings } = await validateConfig('repo', given);
const { config: withPresets } = await resolveConfigPresets(given);
const config = { ...mergeChildConfig(getConfig(), withPresets), semanticCommits: 'disabled' };
const { packageFiles } = await extractAllDependencies(config);
await fetchUpdates(config, packageFiles);

const updates = [];
for (const update of await flattenUpdates(config, packageFiles)) {
  const file = update.packageFile;
  const before = readFileSync(file, 'utf8');
  updates.push({ file, text: await doAutoReplace(update, before, false) });
  writeFileSync(file, before);
}
writeFileSync(resultFile, JSON.stringify({ problems: [...errors, ...warnings], updates }));
