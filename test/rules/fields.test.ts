import { parse, VALID } from './harness';
import { addressKey, isCidr, isIp, isWithin } from '../../src/model/values/addresses';
import * as allow from '../../src/rules/fields/allow';
import { exactWords, range, some } from '../../src/rules/fields/allow';
import { unknownFields } from '../../src/rules/fields/known-fields';
import { Allow, INT64, list, Shape, sinceMinor, struct, text } from '../../src/rules/fields/shape';
import { typed } from '../../src/rules/fields/typed';
import { VOLUME } from '../../src/rules/fields/volumes';
import { mismatches } from '../../src/rules/fields/walk';

describe('the validation of IP addresses and CIDRs', () => {
  const validTexts = (reads: (text: string, minor: number) => boolean, texts: readonly string[], minor = 28) =>
    texts.filter((text) => reads(text, minor));

  test('accepts well-formed IPv4 and IPv6 addresses and rejects malformed ones', () => {
    const addresses = [
      '10.0.0.1',
      '255.255.255.255',
      '::',
      '::1',
      '2001:db8::1',
      '1:2:3:4:5:6:7:8',
      '1:2:3:4:5:6:192.0.2.1',
      '::ffff:192.0.2.1',
    ];
    expect(validTexts(isIp, addresses)).toEqual(addresses);
    expect(
      validTexts(isIp, [
        '',
        '10.0.0',
        '10.0.0.256',
        '10.0.0.1.',
        '1:2:3',
        '1::2::3',
        '1:2:3:4:5:6:7:8:9',
        '12345::',
        '1.2.3.4::',
        ':1',
        'x',
      ]),
    ).toEqual([]);
  });

  test('rejects leading zeros and IPv4-mapped IPv6 addresses from Kubernetes 1.36 on', () => {
    const loose = ['010.0.0.1', '::ffff:192.0.2.1'];
    expect(validTexts(isIp, loose, 35)).toEqual(loose);
    expect(validTexts(isIp, [...loose, '10.0.0.1', '0.0.0.0'], 36)).toEqual(['10.0.0.1', '0.0.0.0']);
  });

  test('accepts a CIDR only if it has a valid address and a prefix length that fits it', () => {
    expect(
      validTexts(isCidr, [
        '10.0.0.0/8',
        '0.0.0.0/0',
        '::/0',
        '2001:db8::/128',
        '10.0.0.0',
        '10.0.0.0/33',
        '10.0.0.0/8/8',
        '10.0.0.0/x',
        'x/8',
      ]),
    ).toEqual(['10.0.0.0/8', '0.0.0.0/0', '::/0', '2001:db8::/128']);
  });

  test('rejects a CIDR with host bits or leading zeros from Kubernetes 1.36 on', () => {
    const loose = ['10.0.0.1/8', '10.0.0.0/08', '010.0.0.0/8', '2001:db8::1/32'];
    expect(validTexts(isCidr, loose, 35)).toEqual(loose);
    expect(validTexts(isCidr, [...loose, '10.0.0.1/32', '2001:db8::/32'], 36)).toEqual([
      '10.0.0.1/32',
      '2001:db8::/32',
    ]);
  });

  test('treats a CIDR as within another only if it is a strict subset of it', () => {
    expect(isWithin('10.1.0.0/16', '10.0.0.0/8')).toBe(true);
    expect(isWithin('2001:db8:1::/48', '2001:db8::/32')).toBe(true);
    expect(isWithin('10.0.0.0/8', '10.0.0.0/8')).toBe(false);
    expect(isWithin('11.0.0.0/16', '10.0.0.0/8')).toBe(false);
    expect(isWithin('2001:db9::/48', '2001:db8::/32')).toBe(false);
    expect(isWithin('2001:db8::/48', '10.0.0.0/8')).toBe(false);
  });

  test('normalizes different spellings of one IP address, such as fd00::7 and FD00:0:0:0::7, to the same value', () => {
    expect([addressKey('fd00::7'), addressKey('FD00:0:0:0::7')]).toEqual(
      Array(2).fill('address 128/336294682933583715844663186250927177735'),
    );
    expect([addressKey('10.0.0.1'), addressKey('::a00:1')]).toEqual(['address 32/167772161', 'address 128/167772161']);
    expect([addressKey('None'), addressKey('')]).toEqual([undefined, undefined]);
  });
});

describe('the validators for field values', () => {
  const refused = (check: Allow, values: readonly unknown[], minor = 28) =>
    values.filter((value) => check(value, minor) !== undefined);

  test.each<[string, Allow, unknown[], unknown[]]>([
    ['enum values, where an empty string is allowed', allow.words('TCP', 'UDP'), ['TCP', ''], ['tcp', 'TCP ']],
    ['enum values, where an empty string is not allowed', allow.exactWords('TCP'), ['TCP'], ['']],
    ['numbers for a range', allow.range(1, 100), [1, 100], [0, 101, -1]],
    ['qualified names', allow.qualified, ['example.org/name', 'name'], ['', 'a b', 'x/', 'a/b/c']],
    ['label values', allow.labelValue, ['', 'a.b_c-D'], ['-a', 'a b', 'a'.repeat(64)]],
    ['label maps', allow.labels, [{}, { 'a.b/c': 'd' }], [{ 'a b': 'c' }, { a: 'b c' }]],
    [
      'IP addresses',
      allow.ip,
      ['192.0.2.1', '2001:db8::1', '::', '::ffff:192.0.2.1', '1:2:3:4:5:6:7:8'],
      ['', '192.0.2', '192.0.2.256', '1:2', '1::2::3', 'x', '1:2:3:4:5:6:7::8:9', '192.0.2.1.'],
    ],
    [
      'CIDRs',
      allow.cidr,
      ['10.0.0.0/8', '2001:db8::/32', '0.0.0.0/0'],
      ['10.0.0.0', '10.0.0.0/33', '10.0.0.0/8 ', '/8', '10.0.0.0/8/8', '10.0.0.0/'],
    ],
    ['ports', allow.port, [1, 65535, 'http'], [0, 65536, '', '8080', 'a'.repeat(16), 'a--b']],
    ['optional ports', allow.optionalPort, [0, '', 80], [-1, '80']],
    ['ConfigMap keys', allow.configKey, ['a.b', '_x'], ['', '..', '..a', '.', 'a/b']],
    ['paths in volumes', allow.projectedPath, ['a/b', 'a..b'], ['/a', '../a', 'a/../b', '..a']],
    ['HTTP header names', allow.headerName, ['X-Probe'], ['', 'a_b']],
    ['sysctl names', allow.sysctl, ['net.ipv4.tcp_x', 'net/ipv4/x'], ['', 'A', 'net..x']],
    ['DNS search domains', allow.searchDomain, ['example.org.'], ['', 'a b', 'A', '.', '_x.example.org', 'a-.b']],
    ['prefixes of environment variables', allow.envPrefix, ['', 'DB_'], ['a=b', 'é', '10%', '..a']],
    ['non-negative quantities', allow.nonNegativeQuantity, ['1Gi', 0], ['-1', -1]],
    [
      'objects that need exactly one of several fields',
      allow.oneOf('a', 'b'),
      [{ a: 1 }, { a: null, b: {} }],
      [{}, { a: 1, b: 2 }, null],
    ],
    ['objects that need at least one of several fields', allow.anyOf('a', 'b'), [{ a: 1, b: 2 }], [{}, { a: null }]],
    [
      'lists whose entries need unique names',
      allow.unique('name'),
      [[{ name: 'a' }, { name: 'b' }]],
      [[{ name: 'a' }, { name: 'a' }]],
    ],
  ])('distinguish between valid and invalid %s', (_name, check, good, bad) => {
    expect(refused(check, good)).toEqual([]);
    expect(refused(check, bad)).toEqual(bad);
  });

  test('accept "." and underscores in a DNS search domain from Kubernetes 1.33 on', () => {
    expect(refused(allow.searchDomain, ['.', 'example.org.', '_x.example.org', 'a_b.c'], 33)).toEqual([]);
    expect(refused(allow.searchDomain, ['', 'a b', 'A', 'a-.b'], 33)).toEqual(['', 'a b', 'A', 'a-.b']);
  });

  test('accept any printable ASCII character except "=" in an environment variable prefix from Kubernetes 1.32 on', () => {
    expect(refused(allow.envPrefix, ['', '10%', '../up'], 32)).toEqual([]);
    expect(refused(allow.envPrefix, ['a=b', 'é'], 32)).toEqual(['a=b', 'é']);
  });
});

describe('the validation of in-tree volume sources', () => {
  const reported = (source: object, name = 'v') =>
    mismatches({ name, ...source }, VOLUME, 28).map(({ path, expected }) => `${path.join('.')}: ${expected}`);

  test.each<[object]>([
    [{ awsElasticBlockStore: { volumeID: 'vol-0', partition: 255 } }],
    [{ azureDisk: { diskName: 'a', diskURI: 'https://a/b.vhd' } }],
    [{ azureDisk: { diskName: 'a', diskURI: '/subscriptions/a', kind: 'Managed', cachingMode: 'None' } }],
    [{ azureFile: { secretName: 'a', shareName: 'b' } }],
    [{ cephfs: { monitors: [''] } }],
    [{ cinder: { volumeID: 'a', secretRef: { name: 'a' } } }],
    [{ fc: { wwids: ['a'], lun: 256 } }],
    [{ fc: { targetWWNs: ['a'], lun: 0 } }],
    [{ flexVolume: { driver: 'a/b', options: { 'xk8s.io/a': '', 'a/k8s.io': '' } } }],
    [{ flocker: { datasetName: '', datasetUUID: 'a' } }],
    [{ gcePersistentDisk: { pdName: 'a' } }],
    [{ gitRepo: { repository: 'a', directory: '..a' } }],
    [{ glusterfs: { endpoints: 'a', path: 'b' } }],
    [{ iscsi: { targetPortal: 'a', iqn: 'iqn.2001-04.org.example:db', chapAuthSession: true, secretRef: {} } }],
    [{ iscsi: { targetPortal: 'a'.repeat(90), iqn: 'eui.0123456789abcdef' } }],
    [{ photonPersistentDisk: { pdID: 'a' } }],
    [{ portworxVolume: { volumeID: 'a' } }],
    [{ quobyte: { registry: 'a:1,[::1]:2,:', volume: 'a', tenant: 'a'.repeat(64) } }],
    [{ rbd: { monitors: ['a'], image: 'a' } }],
    [{ scaleIO: { gateway: 'a', system: 'b', volumeName: 'c' } }],
    [{ storageos: { volumeName: 'a', volumeNamespace: '' } }],
    [{ vsphereVolume: { volumePath: 'a' } }],
  ])('accepts %j', (source) => {
    expect(reported(source)).toEqual([]);
  });

  test.each<[object, ...string[]]>([
    [
      { awsElasticBlockStore: { partition: 256 } },
      'awsElasticBlockStore.volumeID: volumeID',
      'awsElasticBlockStore.partition: a number from 0 to 255',
    ],
    [{ azureDisk: {} }, 'azureDisk.diskName: diskName', 'azureDisk.diskURI: diskURI'],
    [
      { azureDisk: { diskName: 'a', diskURI: '/subscriptions/a' } },
      'azureDisk.diskURI: an address that begins with https://, because the kind is Shared by default',
    ],
    [
      { azureDisk: { diskName: 'a', diskURI: 'https://a', kind: 'Managed' } },
      'azureDisk.diskURI: an address that begins with /subscriptions/, because the kind is Managed',
    ],
    [
      { azureDisk: { diskName: 'a', diskURI: 'https://a', kind: '', cachingMode: '' } },
      'azureDisk.kind: Shared or Dedicated or Managed',
      'azureDisk.cachingMode: None or ReadOnly or ReadWrite',
    ],
    [{ azureFile: {} }, 'azureFile.secretName: secretName', 'azureFile.shareName: shareName'],
    [{ cephfs: { monitors: [] } }, 'cephfs.monitors: at least one entry'],
    [{ cephfs: {} }, 'cephfs.monitors: monitors'],
    [{ cinder: { secretRef: {} } }, 'cinder.volumeID: volumeID', 'cinder.secretRef.name: name'],
    [{ fc: {} }, 'fc.targetWWNs: either targetWWNs or wwids'],
    [{ fc: { targetWWNs: ['a'], wwids: ['b'] } }, 'fc.targetWWNs: either targetWWNs or wwids'],
    [{ fc: { targetWWNs: ['a'] } }, 'fc.lun: lun, which targetWWNs need'],
    [{ fc: { targetWWNs: ['a'], lun: 256 } }, 'fc.lun: a number from 0 to 255'],
    [
      { flexVolume: { driver: 'a', options: { 'A.K8S.io/b': '' } } },
      'flexVolume.options: options without A.K8S.io/b, whose prefix belongs to Kubernetes',
    ],
    [{ flocker: {} }, 'flocker: either datasetName or datasetUUID'],
    [{ flocker: { datasetName: 'a', datasetUUID: 'b' } }, 'flocker: either datasetName or datasetUUID'],
    [{ flocker: { datasetName: 'a/b' } }, 'flocker.datasetName: a name without "/"'],
    [
      { gcePersistentDisk: { partition: -1 } },
      'gcePersistentDisk.pdName: pdName',
      'gcePersistentDisk.partition: a number from 0 to 255',
    ],
    [
      { gitRepo: { directory: 'a/..' } },
      'gitRepo.repository: repository',
      'gitRepo.directory: a relative path without ".."',
    ],
    [{ glusterfs: {} }, 'glusterfs.endpoints: endpoints', 'glusterfs.path: path'],
    [
      { iscsi: { lun: 256 } },
      'iscsi.targetPortal: targetPortal',
      'iscsi.iqn: iqn',
      'iscsi.lun: a number from 0 to 255',
    ],
    [
      { iscsi: { targetPortal: 'a', iqn: 'iqn.2001-04.org.example:db', chapAuthDiscovery: true } },
      'iscsi.secretRef: secretRef, which CHAP authentication needs',
    ],
    [
      { iscsi: { targetPortal: 'a', iqn: 'nqn.2001-04.org.example:db', initiatorName: '' } },
      'iscsi.iqn: a name such as iqn.2001-04.org.example:storage, eui. with 16 or naa. with 32 letters and digits',
      'iscsi.initiatorName: a name such as iqn.2001-04.org.example:storage, eui. with 16 or naa. with 32 letters and digits',
    ],
    [
      {
        iscsi: {
          targetPortal: 'a'.repeat(63),
          iqn: 'iqn.2001-04.org.example:db',
          initiatorName: 'iqn.2001-04.org.example:node',
        },
      },
      'name: a shorter name; with initiatorName set, the name, ":" and the targetPortal can have at most 64 characters, and they have 65',
    ],
    [{ photonPersistentDisk: {} }, 'photonPersistentDisk.pdID: pdID'],
    [{ portworxVolume: {} }, 'portworxVolume.volumeID: volumeID'],
    [{ quobyte: {} }, 'quobyte.registry: registry', 'quobyte.volume: volume'],
    [
      { quobyte: { registry: '::1:1', volume: 'a' } },
      'quobyte.registry: host:port, or several of them separated by commas',
    ],
    [
      { quobyte: { registry: 'a:1', volume: 'a', tenant: 'a'.repeat(65) } },
      'quobyte.tenant: a UUID of at most 64 characters',
    ],
    [{ rbd: { monitors: [] } }, 'rbd.image: image', 'rbd.monitors: at least one entry'],
    [{ scaleIO: {} }, 'scaleIO.gateway: gateway', 'scaleIO.system: system', 'scaleIO.volumeName: volumeName'],
    [
      { storageos: { volumeName: 'A', volumeNamespace: 'a.b', secretRef: {} } },
      'storageos.volumeName: a DNS label: at most 63 lower-case letters, digits and inner hyphens',
      'storageos.volumeNamespace: a DNS label',
      'storageos.secretRef.name: name',
    ],
    [{ vsphereVolume: {} }, 'vsphereVolume.volumePath: volumePath'],
  ])('reports the missing or invalid fields of %j', (source, ...expected) => {
    expect(reported(source)).toEqual(expected);
  });

  test('does not check the diskURI of an azureDisk with an invalid kind, and does not throw for a volume name that is not a string', () => {
    expect(reported({ azureDisk: { diskName: 'a', diskURI: 'x', kind: 'managed' } })).toEqual([
      'azureDisk.kind: Shared or Dedicated or Managed',
    ]);
    expect(() =>
      mismatches(
        { name: { toString: 1 }, iscsi: { targetPortal: 'a', iqn: 'iqn.2001-04.org.example:db' } },
        VOLUME,
        28,
      ),
    ).not.toThrow();
  });
});

describe('the search for unknown fields', () => {
  const found = (yaml: string, minor = 28) => parse(yaml).flatMap((object) => unknownFields(object, { minor }));

  test('finds none in a valid StatefulSet, Service and PodDisruptionBudget', () => {
    expect(found(VALID)).toEqual([]);
    expect(found(VALID, 36)).toEqual([]);
  });

  test('suggests the known field whose name differs only in case or by a few letters', () => {
    const [field] = found('{ apiVersion: apps/v1, kind: StatefulSet, spec: { volumeClaimTemplate: [] } }');
    expect(field).toEqual({ path: ['spec', 'volumeClaimTemplate'], meant: ['spec', 'volumeClaimTemplates'] });
    expect(
      found('{ apiVersion: apps/v1, kind: StatefulSet, spec: { ServiceName: a, relpicas: 1 } }').map(
        ({ meant }) => meant,
      ),
    ).toEqual([
      ['spec', 'serviceName'],
      ['spec', 'replicas'],
    ]);
  });

  test('suggests the right place for a field that is nested at the wrong level', () => {
    const set = found(
      '{ apiVersion: apps/v1, kind: StatefulSet, labels: {}, spec: { template: { spec: { replicas: 1, containers: [{ name: a, nodeSelector: {}, terminationGracePeriodSeconds: 5, limits: {} }] } } } }',
    );
    expect(set.map(({ meant }) => meant?.join('.'))).toEqual([
      'metadata.labels',
      'spec.replicas',
      'spec.template.spec.nodeSelector',
      'spec.template.spec.terminationGracePeriodSeconds',
      'spec.template.spec.containers.0.resources.limits',
    ]);
  });

  test('suggests nothing for a name that resembles no known field', () => {
    expect(found('{ apiVersion: v1, kind: Service, spec: { colour: red } }')).toEqual([
      { path: ['spec', 'colour'], meant: undefined },
    ]);
  });

  test('ignores the keys of free-form maps such as labels, annotations and ConfigMap data', () => {
    expect(
      found(`
{ apiVersion: v1, kind: Service, metadata: { labels: { a: b }, annotations: { a: b } }, spec: { selector: { a: b } } }
---
{ apiVersion: apps/v1, kind: StatefulSet, spec: { selector: { matchLabels: { a: b } }, template: { spec: { nodeSelector: { a: b }, containers: [{ resources: { limits: { a.b/c: 1 } } }],
  volumes: [{ csi: { driver: a, volumeAttributes: { a: b } } }] } } } }
---
{ apiVersion: v1, kind: ConfigMap, data: { a: b }, binaryData: { c: aGk= } }
---
{ apiVersion: storage.k8s.io/v1, kind: StorageClass, parameters: { a: b } }
`),
    ).toEqual([]);
  });

  test('ignores kinds that no rule reads, other API versions and values of the wrong type', () => {
    expect(
      found(`
{ apiVersion: example.org/v1, kind: StatefulSet, spec: { a: 1 } }
---
{ apiVersion: apps/v1, kind: Deployment, spec: { a: 1 } }
---
{ apiVersion: apps/v1beta1, kind: StatefulSet, spec: { a: 1 } }
---
{ apiVersion: apps/v1, kind: StatefulSet, spec: [{ a: 1 }], metadata: null }
---
{ apiVersion: v1, kind: Service, status: { a: 1 }, spec: { ports: { a: 1 } } }
`),
    ).toEqual([]);
    for (const junk of [undefined, null, 1, 'a', [], {}]) expect(unknownFields(junk, { minor: 28 })).toEqual([]);
  });

  test('reports a field before the Kubernetes version that adds it, and from the version that removes it', () => {
    const service = '{ apiVersion: v1, kind: Service, spec: { trafficDistribution: PreferClose } }';
    expect(found(service, 29)).toEqual([{ path: ['spec', 'trafficDistribution'], since: 30 }]);
    expect(found(service, 30)).toEqual([]);
    const claim = '{ apiVersion: v1, kind: PersistentVolumeClaim, spec: { resources: { claims: [{ name: a }] } } }';
    expect(found(claim, 28)).toEqual([]);
    expect(found(claim, 29)).toEqual([{ path: ['spec', 'resources', 'claims'], until: 29 }]);
  });
});

describe('the validation of projected volume sources', () => {
  const reported = (source: object, minor = 37) =>
    mismatches({ name: 'v', projected: { sources: [source] } }, VOLUME, minor).map(
      ({ path, expected }) => `${path.slice(3).join('.')}: ${expected}`,
    );
  const bundle = (fields: object) => reported({ clusterTrustBundle: { path: 'ca.pem', ...fields } });
  const certificate = (fields: object) =>
    reported({
      podCertificate: { signerName: 'example.org/ca', keyType: 'ED25519', credentialBundlePath: 'all.pem', ...fields },
    });

  test('requires a clusterTrustBundle to have either a name, or a signerName with an optional labelSelector', () => {
    expect(
      [
        { name: 'roots' },
        { name: 'example.org:ca:roots' },
        { signerName: 'example.org/ca', labelSelector: { matchLabels: { app: 'db' } } },
      ].flatMap(bundle),
    ).toEqual([]);
    expect(bundle({})).toEqual(['clusterTrustBundle: name or signerName']);
    expect(bundle({ name: 'roots', signerName: 'example.org/ca' })).toEqual([
      'clusterTrustBundle.signerName: either name or signerName',
    ]);
    expect(bundle({ name: 'roots', labelSelector: {} })).toEqual([
      'clusterTrustBundle.labelSelector: either name or labelSelector',
    ]);
    expect(bundle({ signerName: 'ca' })).toEqual(['clusterTrustBundle.signerName: a signer, such as example.org/ca']);
  });

  test('checks the lifetime, the file paths and the userAnnotations of a podCertificate', () => {
    expect(
      [
        {},
        { maxExpirationSeconds: 3600 },
        { maxExpirationSeconds: 7862400 },
        { userAnnotations: { 'example.org/team': 'db' } },
      ].flatMap(certificate),
    ).toEqual([]);
    expect([3599, 7862401].flatMap((maxExpirationSeconds) => certificate({ maxExpirationSeconds }))).toEqual(
      Array(2).fill('podCertificate.maxExpirationSeconds: a number from 3600 to 7862400'),
    );
    expect(certificate({ signerName: 'kubernetes.io/kube-apiserver-client-pod', maxExpirationSeconds: 86401 })).toEqual(
      ['podCertificate.maxExpirationSeconds: a number from 3600 to 86400'],
    );
    expect(certificate({ credentialBundlePath: undefined })).toEqual([
      'podCertificate: credentialBundlePath, keyPath or certificateChainPath',
    ]);
    expect(certificate({ userAnnotations: { team: 'db' } })).toEqual([
      'podCertificate.userAnnotations: keys with a domain prefix, such as example.org/name',
    ]);
  });

  test('ignores clusterTrustBundle and podCertificate before Kubernetes 1.37, which drops them', () => {
    expect([{ clusterTrustBundle: {} }, { podCertificate: {} }].flatMap((source) => reported(source, 36))).toEqual([]);
  });
});

describe('validation against a Kubernetes API type', () => {
  const found = (value: unknown, shape = typed('Container'), minor = 37) =>
    mismatches(value, shape, minor).map(({ path, expected }) => `${path.join('.')}: ${expected}`);

  test('checks the type of every field as the API server does, including nested objects and lists', () => {
    expect(
      found({ name: 'db', ports: [{ containerPort: 80 }], tty: true, resources: { limits: { cpu: '1' } } }),
    ).toEqual([]);
    expect(
      found({ name: 1, ports: [{ containerPort: '80' }], tty: 'yes', resources: { limits: { cpu: 'x' } } }),
    ).toEqual([
      'name: a string, in quotes if it looks like a number or a boolean',
      'ports.0.containerPort: a whole number without quotes',
      'tty: true or false without quotes',
      'resources.limits: a mapping of resource names to quantities',
    ]);
  });

  test('ignores a field that the Kubernetes version does not have', () => {
    const template = (hostnameOverride: unknown) => ({ hostnameOverride });
    expect([found(template(1), typed('PodSpec'), 33), found(template(1), typed('PodSpec'), 34)]).toEqual([
      [],
      ['hostnameOverride: a string, in quotes if it looks like a number or a boolean'],
    ]);
  });

  test('runs the custom checks that the caller gives for a field, a list, its entries, required fields and the whole object', () => {
    const container = typed(
      'Container',
      {
        ports: { each: typed('ContainerPort', { hostPort: range(0, 65535) }, ['containerPort']), all: some },
        securityContext: (value) => (value.privileged ? 'no privileged container' : undefined),
      },
      [],
      (value) => (value.tty ? 'no terminal' : undefined),
    );
    expect(found({ ports: [{ containerPort: 1, hostPort: 1 }], securityContext: {} }, container)).toEqual([]);
    expect(
      found({ ports: [{ hostPort: 65536 }], securityContext: { privileged: true }, tty: true }, container),
    ).toEqual([
      'ports.0.containerPort: containerPort',
      'ports.0.hostPort: a number from 0 to 65535',
      'securityContext: no privileged container',
      ': no terminal',
    ]);
    expect(found({ ports: [] }, container)).toEqual(['ports: at least one entry']);
  });

  test('throws when a custom check is declared for a field or type that the Kubernetes API does not have', () => {
    expect(() => found({ name: 'db' }, typed('Container', { port: some }))).toThrow('Container has no field port');
    expect(() => found({ name: 'db' }, typed('Contaner'))).toThrow('known.ts has no type Contaner');
  });
});

describe('checking a value against a schema', () => {
  const TEXT = text();
  const FLAG: Shape = { type: 'flag' };
  const INT32: Shape = { type: 'int32' };
  const intOrText = (): Shape => ({ type: 'int-or-text' });
  const quantity = (): Shape => ({ type: 'quantity' });
  const texts = (): Shape => ({ type: 'texts' });
  const quantities = (): Shape => ({ type: 'quantities' });

  const unreadable = (shape: Shape, values: readonly unknown[]) =>
    values.filter((value) => mismatches(value, shape, 28).some((each) => each.unreadable));

  test.each<[string, Shape, unknown[], unknown[]]>([
    ['a string', TEXT, ['', 'a'], [1, true, [], {}]],
    ['a boolean', FLAG, [true], ['true', 0]],
    ['int32', INT32, [0, -1, 2147483647], [1.5, '1', 2147483648, true]],
    ['int64', INT64, [2147483648], [1.5, 1e19]],
    ['an integer or string', intOrText(), [1, '50%'], [1.5, true, []]],
    ['a quantity', quantity(), ['1Gi', 1, 0.5], ['1 Gi', true, {}]],
    ['a map of strings', texts(), [{}, { a: 'b', c: null }], [{ a: 1 }, [], 'x']],
    ['a map of quantities', quantities(), [{ cpu: 1, memory: '1Gi' }], [{ cpu: 'x' }, []]],
    ['a list', list(TEXT), [[], ['a'], [null]], ['a', {}, [1]]],
    ['an object', struct({ a: TEXT }), [{}, { a: 'b' }, { b: 1 }], ['x', [], 1, { a: 1 }]],
  ])('accepts null and values that can be decoded as %s, and rejects the rest', (_name, shape, good, bad) => {
    expect(unreadable(shape, [undefined, null, ...good])).toEqual([]);
    expect(unreadable(shape, bad)).toEqual(bad);
  });

  test('reports the path of a wrong field and what was expected there', () => {
    const shape = struct({ ports: list(struct({ protocol: text(exactWords('TCP')) })) });
    expect(mismatches({ ports: [{ protocol: 'TCP' }, { protocol: 'tcp' }] }, shape, 28)).toEqual([
      { path: ['ports', 1, 'protocol'], value: 'tcp', expected: 'TCP', unreadable: false },
    ]);
  });

  test('reports a required field once, whether it is absent, null or empty', () => {
    const shape = struct({ name: text(exactWords('a')) }, ['name']);
    for (const value of [{}, { name: null }, { name: '' }]) {
      expect(mismatches(value, shape, 28)).toEqual([
        { path: ['name'], value: undefined, expected: 'name', unreadable: false },
      ]);
    }
  });

  test('treats null in a list as an empty entry', () => {
    expect(mismatches([null], list(struct({ name: TEXT }, ['name'])), 28)).toHaveLength(1);
    expect(mismatches([null], list(text(exactWords('a'))), 28)).toMatchObject([{ path: [0], value: '' }]);
    expect(mismatches([], list(TEXT, some), 28)).toHaveLength(1);
  });

  test('ignores a field before the Kubernetes version that introduced it', () => {
    const shape = struct({ later: sinceMinor(34, text(exactWords('a'))) });
    expect(mismatches({ later: 'b' }, shape, 33)).toEqual([]);
    expect(mismatches({ later: 'b' }, shape, 34)).toHaveLength(1);
  });

  test('ignores fields that the schema does not list', () => {
    expect(mismatches({ a: 'x', other: 1 }, struct({ a: TEXT }), 28)).toEqual([]);
  });
});
