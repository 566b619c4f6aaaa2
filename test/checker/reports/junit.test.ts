import { BROKEN, SOUND, TEXTS, UNKNOWN_VERSION, written } from './written';

test('findings and their summary look like this', () => {
  expect(written('junit', TEXTS)).toMatchSnapshot();
});

test('no findings look like this', () => {
  expect(written('junit', SOUND)).toMatchSnapshot();
});

test('only what fails the run is a failure', () => {
  const text = written('junit', BROKEN);
  expect([text.match(/<failure /g)?.length, text.match(/^<testsuites [^>]*failures="2"/m)?.length]).toEqual([2, 1]);
});

test('what is said of the settings stands in no file', () => {
  const text = written('junit', SOUND, false, UNKNOWN_VERSION);
  expect(text).toContain('<testsuite name="settings" tests="1" failures="0" errors="0" skipped="1">');
  expect(text).toContain('<skipped>info: kubernetesVersion&#10;1.40 is newer ');
  expect(text).not.toContain('undefined');
});

test('warnings and infos are skipped tests, whose text readers show', () => {
  const text = written('junit', TEXTS);
  expect(text).toContain('<skipped>warning: ./deploy/x.yaml:6:14&#10;the key &quot;a&quot; appears twice');
  expect(text).toContain('<testsuite name="./deploy/x.yaml" tests="2" failures="1" errors="0" skipped="1">');
});

test('every finding has a unique name in its class, with signs and without, since GitLab takes equal ones for one', () => {
  const twice = 'kind: A\nmetadata: {name: a}\nx: {a: 1, a: 2, b: 1, b: 2, "b-": 1, "b-": 2}\n';
  const text = written('junit', { 'x.yaml': twice, 'y.yaml': twice, 'z.yaml': 'kind: A\nmetadata: {name: b}\nx: 1\nx: 2\n' });
  const names = [...text.matchAll(/classname="([^"]+)" name="([^"]+)"/g)].map(([, classname, name]) => `${classname}_${name}`.replace(/[^0-9A-Za-z]/g, '-'));
  expect([names.length, new Set(names).size]).toEqual([7, 7]);
  expect(text).toContain('name="A b"');
});

test('a finding that shares its name with one of another file says its own', () => {
  const text = written('junit', { 'x.yaml': 'kind: A\nx: 1\nx: 2\n', 'y.yaml': 'kind: A\nx: 1\nx: 2\n' });
  expect([...text.matchAll(/ name="(A[^"]*)"/g)].map(([, name]) => name)).toEqual(['A in x.yaml', 'A in y.yaml']);
});
