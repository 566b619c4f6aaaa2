import { Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import { type PodFileOptions, StatefulWorkload, type StatefulWorkloadProps, UpdatePolicy } from '../../src';
import { readConfig } from '../../src/check/engine/settings/config';
import { compare } from '../../src/diff/pipeline/compare';
import { fillFile } from '../../src/model/identity/template';
import { SCALED_ELSEWHERE, chart, db, pod, refusal, rendered, ruleIds, set } from '../support';

function withFile(template: string, props: StatefulWorkloadProps = {}, options?: PodFileOptions) {
  const made = db(props);
  made.workload.addPodFile('/etc/db.conf', template, options);
  return made;
}

const files = (...args: Parameters<typeof withFile>) =>
  rendered(withFile(...args).chart)['ConfigMap/db-pod-files'].data;
const podTemplate = (...args: Parameters<typeof withFile>) => set(withFile(...args).chart).spec.template;
const override = (ordinal: number, template: string): PodFileOptions => ({ overrides: [{ ordinal, template }] });

describe('addPodFile()', () => {
  test('writes a file for each pod from the start ordinal to the maximum of autoscale', () => {
    const props = {
      replicas: undefined,
      autoscale: { min: 2, max: 3 },
      ordinalsStart: 5,
      acknowledge: SCALED_ELSEWHERE,
    };
    expect(files('id={ordinal+1} {host}', props, { ...override(6, 'primary {name}'), literals: [] })).toEqual({
      'db-5_etc_db.conf': 'id=6 db-5.db',
      'db-6_etc_db.conf': 'primary db-6',
      'db-7_etc_db.conf': 'id=8 db-7.db',
    });
  });

  test('mounts the file in the chosen containers, and lists the ConfigMap before the StatefulSet', () => {
    const { workload, container, chart: scope } = db();
    workload.addContainer({ name: 'other', image: 'other:1' });
    workload.addPodFile('/etc/db.conf', 'id={ordinal}', { containers: [container] });
    expect(pod(scope).containers.map(({ volumeMounts }: any) => volumeMounts?.at(-1))).toEqual([
      { name: 'pod-files', mountPath: '/etc/db.conf', subPathExpr: '$(POD_NAME)_etc_db.conf', readOnly: true },
      undefined,
    ]);
    expect(
      Testing.synth(scope)
        .map(({ kind }) => kind)
        .join(),
    ).toMatch(/ConfigMap.*StatefulSet/);
  });

  test.each([
    ['{"node":{"id":{ordinal}}}', '{"node":{"id":0}}'],
    ['a: {}\nb: {word}\nc: {name: {name}}', 'a: {}\nb: {word}\nc: {name: db-0}'],
    ['${name} %{host} {{name}} $& /users/{id}', '${name} %{host} {{name}} $& /users/{id}'],
  ])('turns %j into %j', (template, expected) => {
    expect(files(template, {}, { literals: ['{id}'] })['db-0_etc_db.conf']).toBe(expected);
  });

  test('leaves any JSON without placeholders as it is', async () => {
    await fc.assert(
      fc.property(fc.json(), (json) => {
        expect(fillFile(json, { value: () => 'filled', reason: () => '' })).toBe(json);
      }),
    );
  });

  test('keeps the pod template when the StatefulSet is scaled', () => {
    expect(podTemplate('id={ordinal}', { replicas: 5 })).toEqual(podTemplate('id={ordinal}'));
  });

  test.each<[string, Parameters<typeof withFile>]>([
    ['template', ['peer={fqdn}']],
    ['override', ['host={fqdn}', {}, override(2, 'none')]],
    ['cluster domain', ['host={fqdn}', { clusterDomain: 'example.org' }]],
  ])('changes the pod template after a change of the %s', (_, args) => {
    expect(podTemplate(...args)).not.toEqual(podTemplate('host={fqdn}'));
  });

  test.each<[string, Parameters<StatefulWorkload['addPodFile']>]>([
    ['is not the absolute path of a file', ['b.conf', 'x']],
    ['is not the absolute path of a file', ['/etc/{name}.conf', 'x']],
    ['which was added before', ['/etc/db.conf', 'x']],

    ['expected a string as the template', ['/b', undefined as any]],
    ['containers is empty', ['/b', 'x', { containers: [] }]],
    ['no peer Services are declared', ['/b', '{peerFqdn}']],
    ['keep only the lines that differ between pods', ['/b', 'a = b\n'.repeat(60_000)]],
  ])('fails the synth with "%s" (case %#)', (message, args) => {
    const { workload, chart: scope } = withFile('x');
    workload.addPodFile(...args);
    expect(refusal(scope)).toContain(message);
  });

  test.each<[string, string[], Parameters<typeof withFile>]>([
    ['an override without a pod', ['pod-file-unused'], ['x', {}, override(3, 'y')]],
    ['an override of a stopped StatefulSet', [], ['x', { replicas: 0 }, override(0, 'y')]],
    ['swapped letters', ['pod-file-placeholder'], ['{fqnd}']],
    ['spaces in an offset', ['pod-file-placeholder'], ['{ordinal + 1}']],
    ['a stated literal', [], ['{fqdn} {uuid}/{shard}', {}, { literals: ['{uuid}'] }]],
    ['an empty list of literals', [], ['{fqdn} {shard}', {}, { literals: [] }]],
    ['unknown words without a placeholder', [], ['{shard} {replica}']],
    ['variables and JSON beside a placeholder', [], ['{"a":{ordinal}} ${HOME} {{word}} %{word} {}']],
    ['other words in braces', [], ['{post} {names} ${ordinals} {fqdns}', {}, { literals: ['{fqdns}'] }]],
  ])('answers %s with the warnings %j', (_, expected, args) => {
    expect(ruleIds(withFile(...args).workload, 'warning').filter((id) => id.startsWith('pod-file'))).toEqual(expected);
  });

  test.each(['{name}', '{host}', '{service}', '{namespace}', '{id}', '{uuid}', '{peer}'])(
    'replaces the ordinary word %s only if literals are stated',
    (word) => {
      const refuses = (...args: Parameters<typeof withFile>) =>
        ruleIds(withFile(...args).workload).includes('pod-file-literals');
      expect([refuses(word), refuses('x', {}, override(0, word))]).toEqual([true, true]);
      expect([[], [word]].map((literals) => refuses(word, {}, { literals }))).toEqual([false, false]);
    },
  );

  test.each(['host', '{host', '{host}, {name}', '${host}', '{}', ''])(
    'refuses the entry %j in literals, which keeps no word',
    (entry) => {
      expect(refusal(withFile('header_up Host {host}', {}, { literals: ['{name}', entry] }).chart)).toContain(
        `only a word in braces is kept for the program, so listing ${JSON.stringify(entry)} has no effect; write one word for each entry`,
      );
    },
  );

  test('accepts in literals an offset with spaces, as the warning about that typo suggests', () => {
    const { chart } = withFile('{fqdn} {ordinal + 1}', {}, { literals: ['{ordinal + 1}'] });
    const { data } = Testing.synth(chart).find(({ kind }) => kind === 'ConfigMap');
    expect(data['db-0_etc_db.conf']).toBe('db-0.db.prod.svc.cluster.local {ordinal + 1}');
  });

  test('needs no literals for distinctive placeholders, or for the variables of a program', () => {
    expect(files('{fqdn} {ordinal+1} {serviceFqdn} ${name} %{host} {{id}} {shard}')['db-0_etc_db.conf']).toBe(
      'db-0.db.prod.svc.cluster.local 1 db.prod.svc.cluster.local ${name} %{host} {{id}} {shard}',
    );
  });

  test('names both ways out for ordinary words, and quotes nothing else, which may be a password', () => {
    const message = refusal(withFile('{host} /users/{id} {fqdn}\npassword=a{hunter2}').chart);
    expect(message).toMatch(/has \{host\}, \{id\}, which.*literals: \[\];.*literals: \['\{host\}', '\{id\}'\]/);
    expect(message).not.toContain('hunter2');
  });

  test('gives two containers different files at one path, in either order of the calls', () => {
    const [first, second] = [false, true].map((isReversed) => {
      const { workload, container, chart: scope } = db({ replicas: 2 });
      const sidecar = workload.addContainer({ name: 'sidecar', image: 'other:1' });
      const calls = [
        () => workload.addPodFile('/etc/db.conf', 'id={ordinal}', { containers: [container] }),
        () => workload.addPodFile('/etc/db.conf', 'of={name}', { containers: [sidecar], literals: [] }),
      ];
      for (const call of isReversed ? calls.reverse() : calls) call();
      return rendered(scope);
    });
    expect(second).toEqual(first);
    expect(first['ConfigMap/db-pod-files'].data).toEqual({
      'db-0.main_etc_db.conf': 'id=0',
      'db-1.main_etc_db.conf': 'id=1',
      'db-0.sidecar_etc_db.conf': 'of=db-0',
      'db-1.sidecar_etc_db.conf': 'of=db-1',
    });
    const { containers } = first['StatefulSet/db'].spec.template.spec;
    expect(containers.map(({ volumeMounts }: any) => volumeMounts.at(-1).subPathExpr)).toEqual([
      '$(POD_NAME).main_etc_db.conf',
      '$(POD_NAME).sidecar_etc_db.conf',
    ]);
  });

  test('fails if the file is inside a mounted ConfigMap', () => {
    const { workload, container, chart: scope } = withFile('id={ordinal}');
    const shared = new kplus.ConfigMap(scope, 'Shared', { data: { a: 'b' } });
    container.mount('/etc', kplus.Volume.fromConfigMap(scope, 'Volume', shared));
    expect([ruleIds(workload), ruleIds(workload, 'warning')]).toEqual([['file-mount-nested'], []]);
  });

  test('warns if the ConfigMap is too large for a client-side apply', () => {
    expect(ruleIds(withFile('a = b\n'.repeat(15_000)).workload, 'warning')).toContain('pod-files-size');
  });
});

describe('the files of single pods', () => {
  const config = (name: string, folder = '/data') =>
    `server_name: ${name}\njetstream {\n  store_dir: ${folder}\n  max_file_store: 100MB\n}\ncluster {\n  name: a\n  port: 6222\n  routes: ["nats://db-1.db:6222", "nats://db-2.db:6222"]\n}\n`;

  function nats(template: string, options?: PodFileOptions, replicas = 3) {
    const scope = chart();
    const workload = new StatefulWorkload(scope, 'db', { replicas, runAs: 1000, ordinalsStart: 1 });
    const main = workload.addContainer({
      image: 'nats:2.11.1',
      args: ['--config', '/etc/nats.conf'],
      portNumber: 4222,
    });
    workload.claim('data', { storage: Size.gibibytes(1) }).mount(main, '/data');
    workload.addPodFile('/etc/nats.conf', template, { ...options, literals: [] });
    return { workload, objects: () => Testing.synth(scope) };
  }

  test.each<[string, Parameters<typeof nats>, string[]]>([
    ['different names', [config('{name}')], []],
    ['one name for all pods', [config('same')], ['warning member-setting-shared']],
    [
      'an override with the name of another pod',
      [config('{name}'), override(3, config('db-2'))],
      ['warning member-setting-shared'],
    ],
    ['data beside the PVC in all pods', [config('{name}', '/srv')], ['warning data-off-claim']],
    [
      'data beside the PVC in the last pod',
      [config('{name}'), override(3, config('{name}', '/srv'))],
      ['warning data-off-claim'],
    ],
  ])('are read by the rules, with %s', (_, args, expected) => {
    const found = nats(...args).workload.findings.filter(({ ruleId }) =>
      /^(member-setting|data-|pod-file)/.test(ruleId),
    );
    expect(found.map(({ severity, ruleId }) => `${severity} ${ruleId}`)).toEqual(expected);
  });

  test.each<[string, Parameters<typeof nats>, string[]]>([
    ['a scale-up', [config('{name}'), {}, 5], []],
    [
      'a new name of the last pod',
      [config('{name}'), override(3, config('other'))],
      ['db-3_etc_nats.conf', 'diff-stored-setting'],
    ],
    [
      'moved data of one pod',
      [config('{name}'), override(2, config('{name}', '/data/new'))],
      ['db-2_etc_nats.conf', 'diff-data-moved'],
    ],
  ])('are compared by diff, after %s', (_, args, expected) => {
    const { changes, notJudged } = compare(nats(config('{name}')).objects(), nats(...args).objects(), {
      minor: 37,
      settings: readConfig('settings.yaml', ''),
    });
    const found = JSON.stringify([changes, notJudged]).match(
      /diff-stored-setting|diff-data-moved|(?<=key )db-\d_etc_nats\.conf/g,
    );
    expect([...new Set(found)].sort()).toEqual(expected);
  });

  test('are named as the cause of a hazard that only one pod has', () => {
    const moved = nats(config('{name}'), override(3, config('{name}', '/data/new')));
    const { changes, detailsOf } = compare(nats(config('{name}')).objects(), moved.objects(), {
      minor: 37,
      settings: readConfig('settings.yaml', ''),
    });
    const { causes } = detailsOf(changes.find(({ ruleId }) => ruleId === 'diff-data-moved')!);
    expect(causes.map(({ place }) => place.path)).toEqual([['data', 'db-3_etc_nats.conf']]);
  });

  test('are what the fix changes if only one pod has a mistake', () => {
    const { findings } = nats(config('{name}'), override(3, config('{name}', '/srv'))).workload;
    expect(findings.find(({ ruleId }) => ruleId === 'data-off-claim')?.fix).toContain('correct the files of that pod');
  });
});

describe('diff of a StatefulSet that holds pods back', () => {
  type Declare = (workload: StatefulWorkload) => unknown;
  const file =
    (...args: Parameters<StatefulWorkload['addPodFile']>): Declare =>
    (workload) =>
      workload.addPodFile(...args);
  const PARTITION = UpdatePolicy.rolling({ fromOrdinal: 2 });

  function warnings(declare: Declare, updatePolicy: UpdatePolicy): string[] {
    const [before, after] = [file('/etc/db.conf', 'old'), declare].map((each, index) => {
      const { workload, chart: scope } = db(index === 0 ? {} : { updatePolicy });
      each(workload);
      return Testing.synth(scope);
    });
    const { changes } = compare(before, after, { minor: 37, settings: readConfig('settings.yaml', '') });
    return changes
      .filter(({ ruleId }) => ruleId === 'diff-held-pod-file')
      .map(({ severity, message }) => `${severity}: ${message.split(', so ')[0]}`);
  }

  test.each<[string, Declare, UpdatePolicy, string]>([
    [
      'a new text',
      file('/etc/db.conf', 'new'),
      PARTITION,
      'the file at /etc/db.conf changes for db-0, db-1, which the partition holds back',
    ],
    [
      'a new path',
      file('/etc/new.conf', 'old'),
      PARTITION,
      'the file at /etc/db.conf is removed for db-0, db-1, which the partition holds back',
    ],
    [
      'the removal of the last file',
      () => undefined,
      PARTITION,
      'the file at /etc/db.conf is removed for db-0, db-1, which the partition holds back',
    ],
    [
      'a new override',
      file('/etc/db.conf', 'old', override(2, 'new')),
      UpdatePolicy.onDelete(),
      'the file at /etc/db.conf changes for db-2, which OnDelete holds back',
    ],
  ])('warns about %s', (_, declare, policy, expected) => {
    expect(warnings(declare, policy)).toEqual([`warning: ${expected}`]);
  });

  test('does not warn if only the pods that are updated get a new text', () => {
    expect(warnings(file('/etc/db.conf', 'old', override(2, 'new')), PARTITION)).toEqual([]);
    expect(warnings(file('/etc/new.conf', 'new'), UpdatePolicy.rolling())).toEqual([]);
  });
});
