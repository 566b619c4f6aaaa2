import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { CoreDnsPatchProps, CurrentCorefile, DnsPlatform } from '../../src';
import { PLATFORMS } from '../../src/dns/advice/platforms';
import { yamlText } from '../../src/dns/advice/yaml-text';
import { dnsQuestion, serviceOf, workloadsBelow } from '../../src/dns/private/dns-question';
import { app, chart, db } from '../support';

describe('current corefile', () => {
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

  test('a text, a ConfigMap and a file with either are read', () => {
    const plain = { corefile: '. {\n}\n', otherData: {}, immutable: false };
    const whole = { ...plain, otherData: { x: 'y' }, metadata: { name: 'coredns', namespace: 'kube-system' } };
    expect(CurrentCorefile.fromText('. {\n}\n')._read).toEqual(plain);
    expect(CurrentCorefile.fromConfigMap(object)._read).toEqual(whole);
    expect([file('. {\n}\n'), file(object)]).toEqual([plain, whole]);
  });

  test('a file in UTF-16, as Windows PowerShell writes it, is the same Corefile', () => {
    expect(file(Buffer.from(`\ufeff${object}`, 'utf16le'))).toEqual(file(object));
  });

  test('fails on a Corefile with a letter that is lost, since it would be written again, and not on one in a comment beside it', () => {
    expect(file(Buffer.from('. {\n  # für alle\n}\n', 'latin1'))).toEqual({
      unusable:
        'line 2 of the Corefile has a character that is not valid UTF-8 (# f\ufffdr alle): it would be written as \ufffd',
      fix: 'save the file as UTF-8',
    });
    expect(file(Buffer.from(`# für alle\n${object}`, 'latin1'))).toEqual(file(object));
  });

  test('what cannot be used is kept for the synth to tell', () => {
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

describe('dns platform', () => {
  const factories = Object.getOwnPropertyNames(DnsPlatform).filter(
    (name) => typeof (DnsPlatform as any)[name] === 'function',
  ) as 'kubeadm'[];

  test('every platform but the node cache, which is an option, has a factory', () => {
    expect(factories.map((name) => DnsPlatform[name]()._platform.id).sort()).toEqual(
      PLATFORMS.map(({ id }) => id)
        .filter((id) => id !== 'node-local-dns')
        .sort(),
    );
  });

  test('clusters of one provider differ by who runs their DNS', () => {
    expect(
      [DnsPlatform.eks(), DnsPlatform.eksAuto(), DnsPlatform.gkeKubeDns(), DnsPlatform.gkeCloudDns()].map(
        ({ _platform }) => _platform.id,
      ),
    ).toEqual(['eks', 'eks-auto', 'gke-kube-dns', 'gke-cloud-dns']);
  });

  test('options are kept', () => {
    const platform = DnsPlatform.kubeadm({ kubernetesVersion: '1.29', aboutToUpgrade: true });
    expect([platform._options.kubernetesVersion, platform._aboutToUpgrade, DnsPlatform.kind()._aboutToUpgrade]).toEqual(
      ['1.29', true, false],
    );
  });

  test('what may stop DNS or an upgrade is heard', () => {
    expect([
      DnsPlatform.kubespray({ aboutToUpgrade: true })._aboutToUpgrade,
      DnsPlatform.gardener({ gardenerVersion: '1.145' })._gardenerVersion,
    ]).toEqual([true, '1.145']);
  });
});

describe('dns question', () => {
  const asked = (props: Partial<CoreDnsPatchProps>, scope = chart()) => {
    db({}, scope);
    return dnsQuestion(scope, { platform: DnsPlatform.eks(), ...props });
  };

  test('workloads are found below a scope and named by their headless Service', () => {
    const scope = chart();
    const { workload } = db({ headlessService: { name: 'peers' } }, scope);
    expect(workloadsBelow(app(scope)).map(serviceOf)).toEqual([
      { service: 'peers', namespace: 'prod', domain: 'cluster.local' },
    ]);
    expect(workloadsBelow(workload)).toEqual([workload]);
  });

  test('a declaration becomes a situation with defaults', () => {
    expect(asked({ current: CurrentCorefile.fromText('. {\n}') }).situation).toMatchObject({
      platform: { id: 'eks' },
      services: [{ service: 'db', namespace: 'prod' }],
      scope: 'service',
      aboutToUpgrade: false,
      current: { corefile: '. {\n}' },
    });
  });

  test('Services of others are in the cluster domain that is reported', () => {
    expect(asked({ services: ['redis.cache'], clusterDomain: 'a.test' }).situation!.services[1]).toEqual({
      service: 'redis',
      namespace: 'cache',
      domain: 'a.test',
    });
  });

  test('fails with everything that is wrong, and without a situation', () => {
    const { situation, refusals } = asked({ current: CurrentCorefile.fromText(''), services: ['x', 'y'] });
    expect([situation, refusals.map(({ code }) => code)]).toEqual([
      undefined,
      ['unusable', 'service-name', 'service-name'],
    ]);
  });
});
