import { mkdtempSync, readFileSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { App, Chart, Testing } from 'cdk8s';
import { parse } from 'yaml';
import { DEFAULTS } from './advice/situations';
import { ClusterContext, CoreDnsPatch, CoreDnsPatchProps, CurrentCorefile, DnsPlatform, DnsScope } from '../../src';
import { db } from '../support';

const VERSION = { coreDnsVersion: '1.11.3' };
const EKS = DnsPlatform.eks(VERSION);
const VALUES = 'eks-configuration-values.json';
const CORP = 'corp.example:53 {\n    forward . 192.0.2.53\n}\n';

let folder: string;
let stderr: jest.SpyInstance;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'written-'));
  stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterEach(() => {
  stderr.mockRestore();
  rmSync(folder, { recursive: true });
});

const written = (name = VALUES): string => readFileSync(join(folder, name), 'utf8');

function chartIn(app: App, id: string, cluster?: string): Chart {
  const chart = new Chart(app, id, { namespace: id });
  if (cluster !== undefined) chart.node.setContext(ClusterContext.CLUSTER, cluster);
  return chart;
}

function patchIn(chart: Chart, corefile = DEFAULTS.eks!, props: Partial<CoreDnsPatchProps> = {}): CoreDnsPatch {
  return new CoreDnsPatch(chart, 'coredns', {
    platform: EKS,
    current: CurrentCorefile.fromText(corefile),
    ownsConfiguration: true,
    ...props,
  });
}

/** An app with these workloads and a patch, which is for EKS unless the props name another platform. */
function declare(workloads = ['db'], corefile?: string, props?: Partial<CoreDnsPatchProps>) {
  const app = new App({ outdir: join(folder, 'dist') });
  const prod = chartIn(app, 'prod');
  for (const id of workloads) db({}, prod, id);
  return { app, prod, patch: patchIn(chartIn(app, 'dns'), corefile, props) };
}

/** Writes the files, and returns what the synth then prints about the patch. */
function printedBy({ app, patch }: ReturnType<typeof declare>): string[] {
  stderr.mockClear();
  patch.writeFiles(folder);
  app.synth();
  return stderr.mock.calls.map(([text]) => String(text)).filter((text) => text.includes('[dns/coredns]'));
}

describe.each<[string, DnsPlatform, keyof CoreDnsPatch, string]>([
  ['eks', EKS, 'eksConfigurationValues', 'aws eks update-addon'],
  ['helm', DnsPlatform.helmChart(VERSION), 'helmValues', 'helm upgrade'],
  ['k0s', DnsPlatform.k0s(VERSION), 'k0sConfig', 'k0s config edit'],
  ['kops', DnsPlatform.kops(VERSION), 'kopsSpec', 'kops edit cluster'],
  ['kubespray', DnsPlatform.kubespray(VERSION), 'kubesprayVariables', 'run the playbook'],
])('a change for %s, which is not a Kubernetes object,', (id, platform, property, command) => {
  const declared = (corefile = DEFAULTS[id]) => declare(['db'], corefile, { platform });

  test('fails the synth if the app takes neither files nor a string', () => {
    expect(() => declared().app.synth()).toThrow(
      `so this patch has no effect; call writeFiles('dns') on this CoreDnsPatch before app.synth(), or pass its property ${property} to`,
    );
  });

  test('passes silently once the app has read it', () => {
    const { app, patch } = declared();
    expect(patch[property]).toContain('db.prod.svc.cluster.local');
    app.synth();
    expect(stderr.mock.calls.join()).not.toContain('[dns/coredns]');
  });

  test('is written again for a workload that is declared after writeFiles()', () => {
    const { app, prod, patch } = declared();
    const [path] = patch.writeFiles(folder);
    db({}, prod, 'later');
    app.synth();
    expect(readFileSync(path, 'utf8')).toContain('later.prod.svc.cluster.local');
  });

  test('is printed with its command when its file changes, and only then', () => {
    expect(printedBy(declared())).toEqual([expect.stringContaining(command)]);
    expect(printedBy(declared())).toEqual([]);
  });

  test('is still returned and written if the fetched Corefile already has it', () => {
    const first = declared().patch;
    const { patch } = declared(first.corefile);
    expect([patch.isNeeded, patch[property]]).toEqual([false, first[property]]);
    expect(readFileSync(patch.writeFiles(folder)[0], 'utf8')).toBe(first[property]);
  });
});

describe('the files for EKS', () => {
  test('get the command that applies them again when a workload is added or removed', () => {
    const path = join(folder, VALUES);
    printedBy(declare(['db']));
    for (const workloads of [['db', 'mq'], ['mq']]) {
      expect(printedBy(declare(workloads)).join().split('\n')).toEqual([
        `info [dns/coredns] ${path} has changed, and takes effect only when you apply it:`,
        '  the update replaces all configuration values of the add-on, so each time, first save them and merge all but corefile into this file:',
        expect.stringMatching(/^ {2}aws eks describe-addon /),
        expect.stringMatching(
          /^ {2}aws eks update-addon .* --configuration-values file:.*eks-configuration-values.json'?$/,
        ),
        '',
      ]);
    }
  });

  test('get no command if only an early call of writeFiles() has differed from the last synth', () => {
    printedBy(declare(['db', 'later']));
    const early = declare(['db']);
    early.patch.writeFiles(folder);
    db({}, early.prod, 'later');
    expect(printedBy(early)).toEqual([]);
  });

  test('get their command even if the synth fails, because the next synth finds them unchanged', () => {
    const { app, prod, patch } = declare();
    patch.writeFiles(folder);
    expect(patch.corefile).toContain('db.prod');
    db({}, prod, 'later');
    expect(() => app.synth()).toThrow('the result of corefile is out of date');
    expect(stderr.mock.calls.join()).toContain('aws eks update-addon');
  });

  test('stay the same for a new workload with DnsScope.CLUSTER', () => {
    const props = { scope: DnsScope.CLUSTER };
    expect(printedBy(declare(['db'], undefined, props))).toHaveLength(1);
    expect(printedBy(declare(['db', 'mq'], undefined, props))).toEqual([]);
    expect(written()).toContain('disable denial cluster.local');
  });

  test("get a colleague's zone from a Corefile that was fetched after the patch", () => {
    const first = declare();
    printedBy(first);
    const fetched = `${first.patch.corefile}${CORP}`;
    expect(printedBy(declare(['db'], fetched))).toEqual([expect.stringContaining('there is nothing to apply')]);
    expect(JSON.parse(written())).toEqual({ corefile: fetched });
  });
});

test('the HelmChartConfig of RKE2 stays in the chart if the fetched Corefile is already patched', () => {
  const props = { platform: DnsPlatform.rke2(VERSION) };
  const { patch } = declare(['db'], declare(['db'], DEFAULTS.rke2, props).patch.corefile, props);
  const [{ kind, spec }] = Testing.synth(Chart.of(patch));
  expect([kind, JSON.stringify(parse(spec.valuesContent))]).toEqual([
    'HelmChartConfig',
    expect.stringContaining('disable denial db.prod.svc.cluster.local'),
  ]);
});

describe('the patches of two clusters', () => {
  function twoClusters(apps: readonly App[], isNamed = true): CoreDnsPatch[] {
    return ['prod', 'staging'].map((name, i) => {
      const cluster = isNamed ? name : undefined;
      db({}, chartIn(apps[i], name, cluster));
      return patchIn(chartIn(apps[i], `dns-${name}`, cluster), `${DEFAULTS.eks}${name === 'prod' ? CORP : ''}`);
    });
  }
  const oneApp = (): App[] => Array(2).fill(Testing.app());
  const twoApps = (): App[] => [Testing.app(), Testing.app()];

  test.each([
    ['one App with named clusters', oneApp, true, 'dns/staging'],
    ['one App without names', oneApp, false, 'dns/dns-staging-coredns'],
    ['two Apps with named clusters', twoApps, true, 'dns/staging'],
    ['two Apps without names', twoApps, false, 'dns/dns-staging-coredns'],
  ])("in %s do not overwrite each other's files", (_, apps, isNamed, suggested) => {
    const [prod, staging] = twoClusters(apps(), isNamed);
    prod.writeFiles(folder);
    expect(() => staging.writeFiles(folder)).toThrow(
      `[dns-staging/coredns] ${join(folder, VALUES)} was written by dns-prod/coredns, so one cluster would get the DNS ` +
        `configuration of another; give each CoreDnsPatch its own directory, as in writeFiles('${suggested}')`,
    );
    staging.writeFiles(join(folder, 'staging'));
    expect([written(), written(`staging/${VALUES}`)].map((text) => text.includes('corp.example'))).toEqual([
      true,
      false,
    ]);
  });

  test('are told to write to different directories', () => {
    const apps = oneApp();
    twoClusters(apps);
    expect(() => apps[0].synthYaml()).toThrow(/writeFiles\('dns\/prod'\).*\n.*writeFiles\('dns\/staging'\)/);
  });

  test('cover the workloads of their own cluster, and those of charts that name none', () => {
    const apps = oneApp();
    const patches = twoClusters(apps);
    db({}, chartIn(apps[0], 'both'));
    expect(patches.map(({ corefile }) => /disable denial (.*)/.exec(corefile!)![1])).toEqual([
      'db.both.svc.cluster.local db.prod.svc.cluster.local',
      'db.both.svc.cluster.local db.staging.svc.cluster.local',
    ]);
  });

  test('with different cluster domains are told to name their clusters, and then pass', () => {
    const synth = (isNamed: boolean): string => {
      const app = Testing.app();
      for (const name of ['eu', 'us']) {
        const [own, dns] = [name, `dns-${name}`].map((id) => chartIn(app, id, isNamed ? name : undefined));
        for (const { node } of [own, dns]) node.setContext(ClusterContext.CLUSTER_DOMAIN, `${name}.local`);
        db({}, own);
        patchIn(dns, DEFAULTS.kubeadm!.replace('cluster.local', `${name}.local`), {
          platform: DnsPlatform.kubeadm(VERSION),
        });
      }
      return app.synthYaml();
    };
    expect(() => synth(false)).toThrow('different cluster domains; set ClusterContext.CLUSTER to a different name');
    expect(synth(true)).toContain('disable denial db.us.svc.us.local\n');
  });
});

test('tests can declare the same app many times, although each writes the same files', () => {
  for (const app of [Testing.app(), Testing.app()]) {
    db({}, chartIn(app, 'prod'));
    expect(patchIn(chartIn(app, 'dns')).writeFiles(folder)).toContain(join(folder, VALUES));
  }
});
