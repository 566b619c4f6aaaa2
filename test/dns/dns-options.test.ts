import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { CoreDnsPatchProps, CurrentCorefile, DnsPlatform } from '../../src';
import { PLATFORMS } from '../../src/dns/advice/platforms';
import { yamlText } from '../../src/dns/advice/yaml-text';
import { dnsQuestion, serviceOf, workloadsBelow } from '../../src/dns/private/dns-question';
import { app, chart, db } from '../support';

describe('CurrentCorefile', () => {
  const folder = mkdtempSync(join(tmpdir(), 'corefile-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  const file = (text: string | Buffer) => {
    const path = join(folder, 'given');
    writeFileSync(path, text);
    return CurrentCorefile.fromFile(path)._read;
  };
  const object = yamlText({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'coredns', namespace: 'kube-system' },
    data: { Corefile: '. {\n}\n', x: 'y' },
  });

  test('reads a plain Corefile, a ConfigMap, and a file that contains either', () => {
    const plain = { corefile: '. {\n}\n', otherData: {}, immutable: false };
    const whole = { ...plain, otherData: { x: 'y' }, metadata: { name: 'coredns', namespace: 'kube-system' } };
    expect(CurrentCorefile.fromText('. {\n}\n')._read).toEqual(plain);
    expect(CurrentCorefile.fromConfigMap(object)._read).toEqual(whole);
    expect([file('. {\n}\n'), file(object)]).toEqual([plain, whole]);
  });

  test('reads a file in UTF-16, as Windows PowerShell writes it', () => {
    expect(file(Buffer.from(`\ufeff${object}`, 'utf16le'))).toEqual(file(object));
  });

  test('rejects invalid UTF-8 inside the Corefile, but accepts it in a YAML comment outside the Corefile', () => {
    expect(file(Buffer.from('. {\n  # für alle\n}\n', 'latin1'))).toEqual({
      unusable:
        'line 2 of the Corefile has a character that is not valid UTF-8 (# f\ufffdr alle): it would be written as \ufffd',
      fix: 'save the file as UTF-8',
    });
    expect(file(Buffer.from(`# für alle\n${object}`, 'latin1'))).toEqual(file(object));
  });

  test('does not throw for unusable input, but keeps the error for the synth to report', () => {
    expect(CurrentCorefile.fromText('')._read).toMatchObject({
      unusable: 'the Corefile is empty: CoreDNS would serve its built-in default',
    });
    expect(CurrentCorefile.fromConfigMap('kind: Secret\n')._read).toMatchObject({
      unusable: 'the object is a Secret instead of a ConfigMap',
    });
    expect(CurrentCorefile.fromFile(join(folder, 'missing'))._read).toMatchObject({
      unusable: 'it cannot be read: ENOENT: no such file or directory',
    });
  });
});

describe('DnsPlatform', () => {
  const factories = Object.getOwnPropertyNames(DnsPlatform).filter(
    (name) => typeof (DnsPlatform as any)[name] === 'function',
  ) as 'kubeadm'[];

  test('has a factory method for every platform except NodeLocal DNSCache, which is an option', () => {
    expect(factories.map((name) => DnsPlatform[name]()._platform.id).sort()).toEqual(
      PLATFORMS.map(({ id }) => id)
        .filter((id) => id !== 'node-local-dns')
        .sort(),
    );
  });

  test('has separate factory methods for EKS, EKS Auto Mode, GKE with kube-dns and GKE with Cloud DNS', () => {
    expect(
      [DnsPlatform.eks(), DnsPlatform.eksAuto(), DnsPlatform.gkeKubeDns(), DnsPlatform.gkeCloudDns()].map(
        ({ _platform }) => _platform.id,
      ),
    ).toEqual(['eks', 'eks-auto', 'gke-kube-dns', 'gke-cloud-dns']);
  });

  test('keeps the kubernetesVersion and aboutToUpgrade options of kubeadm', () => {
    const platform = DnsPlatform.kubeadm({ kubernetesVersion: '1.29', aboutToUpgrade: true });
    expect([platform._options.kubernetesVersion, platform._aboutToUpgrade, DnsPlatform.kind()._aboutToUpgrade]).toEqual(
      ['1.29', true, false],
    );
  });

  test('keeps the aboutToUpgrade option of kubespray and the gardenerVersion option of Gardener', () => {
    expect([
      DnsPlatform.kubespray({ aboutToUpgrade: true })._aboutToUpgrade,
      DnsPlatform.gardener({ gardenerVersion: '1.145' })._gardenerVersion,
    ]).toEqual([true, '1.145']);
  });
});

describe('turning the props of CoreDnsPatch into input for the DNS advice', () => {
  const asked = (props: Partial<CoreDnsPatchProps>, scope = chart()) => {
    db({}, scope);
    return dnsQuestion(scope, { platform: DnsPlatform.eks(), ...props }, workloadsBelow(scope.node.root), []);
  };

  test('finds the workloads under a construct and identifies each by its headless Service', () => {
    const scope = chart();
    const { workload } = db({ headlessService: { name: 'peers' } }, scope);
    expect(workloadsBelow(app(scope)).map(serviceOf)).toEqual([
      { service: 'peers', namespace: 'prod', domain: 'cluster.local' },
    ]);
    expect(workloadsBelow(workload)).toEqual([workload]);
  });

  test('fills in the defaults for props that are not set', () => {
    expect(asked({ current: CurrentCorefile.fromText('. {\n}') }).situation).toMatchObject({
      platform: { id: 'eks' },
      services: [{ service: 'db', namespace: 'prod' }],
      scope: 'service',
      aboutToUpgrade: false,
      current: { corefile: '. {\n}' },
    });
  });

  test('puts the Services of the services prop into the given clusterDomain', () => {
    expect(asked({ services: ['redis.cache'], clusterDomain: 'a.test' }).situation!.services[1]).toEqual({
      service: 'redis',
      namespace: 'cache',
      domain: 'a.test',
    });
  });

  test('returns all problems and no input when the props are invalid', () => {
    const { situation, refusals } = asked({ current: CurrentCorefile.fromText(''), services: ['x', 'y'] });
    expect([situation, refusals.map(({ code }) => code)]).toEqual([
      undefined,
      ['unusable', 'service-name', 'service-name'],
    ]);
  });
});
