// Only a program of its own shows what Node prints for an uncaught error.
import { spawnSync } from 'child_process';
import { compiled } from '../../compiled';

const program = compiled(`
  import { Chart, Testing } from 'cdk8s';
  import { CoreDnsPatch, CurrentCorefile, DnsPlatform, FastApp, Members, StatefulWorkload } from './src';

  const COREFILE = '.:53 {\\n kubernetes cluster.local\\n cache 30\\n}';
  const has = (word) => process.argv.includes(word);
  if (has('terminal')) Object.assign(process.stderr, { isTTY: true, hasColors: () => false });
  if (has('captured')) process.stderr.write = (text) => process.stdout.write(text);
  if (has('handled')) process.on('uncaughtException', (error) => console.log(error.stack));

  const app = has('fast') ? new FastApp() : Testing.app();
  const chart = new Chart(app, 'shop', { namespace: 'prod' });
  new StatefulWorkload(chart, 'db', { replicas: 2, members: Members.quorum() }).addContainer({ image: 'example.com/db:1.0' });
  if (has('dns')) new CoreDnsPatch(chart, 'dns', { platform: DnsPlatform.kubeadm() });
  if (has('files')) {
    const props = { platform: DnsPlatform.kubeadm(), current: CurrentCorefile.fromText(COREFILE), ownsConfiguration: true };
    new CoreDnsPatch(chart, 'first', props);
    new CoreDnsPatch(chart, 'second', props).writeFiles(app.outdir + '-dns');
  }
  try {
    app.synthYaml();
  } catch (error) {
    if (!has('caught')) throw error;
    console.log(error.message, error.stack);
  }
`);

function synth(options: readonly string[], columns = 2000) {
  const env = { ...process.env, COLUMNS: String(columns) };
  return spawnSync(process.execPath, [program, ...options], { encoding: 'utf8', env });
}

describe('a synth on a terminal', () => {
  test.each([
    ['App', []],
    ['FastApp', ['fast']],
  ])('of %s gives the fix of a warning and of an uncaught error a line of its own', (_, options) => {
    const { status, stderr } = synth(['terminal', ...options]);
    expect(stderr).toMatch(/^warning \[shop\/db\] run-as-user-known: .+\n {2}fix: /m);
    expect(stderr).toMatch(/^ {2}\[shop\/db\] pdb-quorum: .+\n {4}fix: /m);
    expect(status).toBe(1);
  });

  test('does the same for an error of CoreDnsPatch, and wraps it', () => {
    expect(synth(['terminal', 'dns'], 60).stderr).toMatch(/^ {2}\[shop\/dns\] .{1,47}\n( {4}.{1,56}\n)+ {4}fix: /m);
  });

  test('does the same for an error that writeFiles() throws', () => {
    expect(synth(['terminal', 'files']).stderr).toMatch(/^Error: \[shop\/second\] second-patch: .+\n {2}fix: /m);
  });

  test.each([
    ['an error that a test catches', 'caught', 'pdb-quorum'],
    ['an error that a test runner handles', 'handled', 'pdb-quorum'],
    ['a warning that a test captures', 'captured', 'run-as-user-known'],
  ])('keeps the text of %s', (_, option, ruleId) => {
    const { stdout } = synth(['terminal', option]);
    expect(stdout).toContain(`[shop/db] ${ruleId}: `);
    expect(stdout).toBe(synth([option]).stdout);
  });
});

test('a synth writes each finding to a log as one line', () => {
  const { stderr } = synth([], 60);
  expect(stderr).toMatch(/^ {2}\[shop\/db\] pdb-quorum: .+Disruption\.allowOutage/m);
  expect(stderr).not.toContain('fix:');
});
