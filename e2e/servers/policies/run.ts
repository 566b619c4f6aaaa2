// The part `policies` of test:all. The Kyverno CLI judges every server class with its helper pods. It needs no cluster.
import '../../harness/build/own-sources';
import { deepStrictEqual, ok } from 'assert';
import { spawnSync } from 'child_process';
import { writeFileSync } from 'fs';
import { join } from 'path';
import { App, Yaml } from 'cdk8s';
import { COMPANY_DEFAULTS, declareKafkaWithZones, digestsFor, everyServer } from './every-server';
import { PlatformDefaults } from '../../../src';
import { condaPackages } from '../../harness/build/conda-packages';
import { PLACES } from '../../harness/corpus/places';
import { SOURCES, fileNames } from '../../harness/corpus/sources';
import { PrivateFolder } from '../../harness/process/private-folder';
import { slowTest } from '../../harness/slow-test';

const POLICIES = fileNames(SOURCES.policies);

/** One entry of Kyverno's report: the verdict of one rule about one object. */
interface Verdict {
  readonly policy: string;
  readonly result: 'pass' | 'skip' | 'warn' | 'fail' | 'error';
  readonly message: string;
  readonly resources: ReadonlyArray<{ readonly kind: string; readonly name: string; readonly namespace: string }>;
}

/** The production manifests of examples/platform-template, as they are once a team has filled in its digests. */
function templateObjects(): any[] {
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  const load = (module: string) => require(`../../../examples/platform-template/${module}`);
  const deployed = (app: App) => {
    load('main').deploy(app, load('platform/environments').ENVIRONMENTS.production);
    return app;
  };
  const app = new App();
  PlatformDefaults.of(app).add({ imageDigests: digestsFor(deployed(new App())) });
  return deployed(app).charts.flatMap((chart) => chart.toJson());
}

/** Runs Kyverno once for all groups of objects. Each group gets a namespace, by which its verdicts are found again. */
function judge(policies: readonly string[], groups: Readonly<Record<string, any[]>>): Verdict[] {
  const kyverno = join(condaPackages('kyverno-cli=1.17.1'), 'bin/kyverno');
  const objects = Object.entries(groups).flatMap(([namespace, group]) =>
    group.map((object) => ({ ...object, metadata: { ...object.metadata, namespace } })),
  );
  const folder = new PrivateFolder();
  try {
    // No policy reads the scripts, and Kyverno is faster without them.
    const withoutScripts = objects.map((object) => ({ ...object, data: undefined }));
    writeFileSync(folder.file('objects.yaml'), Yaml.stringify(...withoutScripts));
    const args = [
      'apply',
      ...policies,
      '--resource',
      folder.file('objects.yaml'),
      '--policy-report',
      '--output-format=json',
    ];
    const { stdout, stderr } = spawnSync(kyverno, args, { encoding: 'utf8', maxBuffer: 2 ** 28, timeout: 600_000 });
    const report = stdout?.split('\n').find((line) => line.startsWith('{'));
    if (report === undefined) throw new Error(`Kyverno has written no report:\n${stdout}${stderr}`);
    return JSON.parse(report).results;
  } finally {
    folder.remove();
  }
}

function policiesOf(verdicts: readonly Verdict[]): string[] {
  return [...new Set(verdicts.map(({ policy }) => policy))].sort();
}

slowTest('every server class passes the admission policies with PlatformDefaults', (_run, context) => {
  const policyFiles = POLICIES.map((name) => PLACES.corpusPath('policies', name));
  const verdicts = judge(policyFiles, {
    defaults: everyServer(COMPANY_DEFAULTS).toJson(),
    template: templateObjects(),
    zones: everyServer(COMPANY_DEFAULTS, declareKafkaWithZones).toJson(),
    control: everyServer(undefined, declareKafkaWithZones).toJson(),
  });
  const about = (namespace: string) => verdicts.filter(({ resources }) => resources[0].namespace === namespace);
  const failures = (namespace: string) => about(namespace).filter(({ result }) => !['pass', 'skip'].includes(result));

  const described = [...failures('defaults'), ...failures('template')].map(
    ({ policy, resources: [{ kind, name }], message }) => `${kind} ${name} fails ${policy}: ${message}`,
  );
  deepStrictEqual(described, []);
  deepStrictEqual(policiesOf(about('defaults')).length, POLICIES.length, 'Kyverno has not applied every policy');
  ok(about('template').length > 0, 'Kyverno has not judged the template');
  // rackFromZone asks the API server for the zone of the node, so its pods cannot do without a token.
  deepStrictEqual(policiesOf(failures('zones')), ['restrict-automount-sa-token']);
  // The same server without the defaults shows that the policies can fail.
  deepStrictEqual(policiesOf(failures('control')), [
    'require-cpu-limits',
    'require-emptydir-requests-and-limits',
    'require-image-checksum',
    'require-imagepullsecrets',
    'require-pod-priorityclassname',
    'require-requests-limits',
    'require-ro-rootfs',
    'restrict-automount-sa-token',
  ]);

  const passed = about('defaults').filter(({ result }) => result === 'pass');
  const objects = new Set(passed.map(({ resources: [{ kind, name }] }) => `${kind} ${name}`));
  context.diagnostic(
    `${POLICIES.length} policies: ${passed.length} checks of ${objects.size} objects have passed, and none has failed`,
  );
});
