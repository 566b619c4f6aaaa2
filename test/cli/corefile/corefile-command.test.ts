import { parse } from 'yaml';
import { yamlText } from '../../../src/dns/advice/yaml-text';
import { DEFAULTS, FIXED_CACHE, NODE_LOCAL } from '../../dns/advice/situations';
import { kubeadm } from '../../model/corefile/corefiles';
import { ran } from '../terminal';

describe('corefile explain', () => {
  const files = {
    'Corefile': kubeadm('cache 30'),
    'fixed': kubeadm(FIXED_CACHE),
    'node': NODE_LOCAL,
    'broken': '. {',
    'unbalanced': '. {\n cache 30 {\n}\n',
    'empty': '# nothing\n',
    'twice': kubeadm('cache 30\n    cache 60'),
    'line': kubeadm('cache 30 { denial 9984 5 }'),
    'unknown': kubeadm('chache 30'),
    'custom': kubeadm('lighthouse\n    cache 30'),
    'env': kubeadm('cache {$TTL}'),
    'domain': kubeadm('cache 30').replace('cluster.local', '{$DOM}'),
    '-': yamlText({ kind: 'ConfigMap', data: { Corefile: DEFAULTS.eks } }),
  };

  test('prints how long new and restarted pods stay unresolvable, and says that client caches are not counted', async () => {
    const { status, out, err } = await ran('corefile explain Corefile', files);
    expect([status, err]).toEqual([0, '']);
    expect(out.split('\n')).toEqual([
      'today: a peer that was looked up too early and one that restarted are both found up to 30 s late',
      'after the change: unknown; pass --platform <name> and --for <service>.<namespace> to see the possible changes',
      'why: a peer looked up too early stays invisible for up to 30 s, because kubernetes has ttl 30; cache keeps it at least 5 and at most 30 seconds',
      'why: the address of a restarted member is still returned for up to 30 s, because kubernetes has ttl 30; cache keeps it at least 5 and at most 30 seconds',
      'note: these times do not include the caches of clients; for example, the JVM caches a negative answer for 10 s by default (networkaddress.cache.negative.ttl)',
      '',
    ]);
  });

  test('asks for --for or --platform, whichever is missing, instead of suggesting a change', async () => {
    const second = async (line: string) => (await ran(`corefile explain ${line} Corefile`, files)).out.split('\n')[1];
    expect([await second('--platform kubeadm'), await second('--for redis.prod')]).toEqual([
      'after the change: unknown; pass --for <service>.<namespace> to see the possible changes',
      'after the change: unknown; pass --platform <name> to see the possible changes',
    ]);
  });

  test('reads a ConfigMap from stdin', async () => {
    expect((await ran('corefile explain -', files)).out).toContain(
      'stays invisible for up to 5 s, because kubernetes has its default ttl 5',
    );
  });

  test('suggests a change with its reasons and costs if it is given a platform and a Service', async () => {
    const { status, out } = await ran(
      'corefile explain --platform kubeadm --kubernetes-version 1.31 --for redis.prod Corefile',
      files,
    );
    expect(status).toBe(0);
    expect(out.split('\n').slice(0, 2)).toEqual([
      'today: a peer that was looked up too early and one that restarted are both found up to 30 s late',
      'after the change: a peer that was looked up too early and one that restarted are both found at once',
    ]);
    expect(out).toContain(
      'approach: CoreDNS 1.11.1 or later, which comes with Kubernetes 1.31 on this platform, supports disable (since 1.9.4)',
    );
    expect(out).toContain('cost: kubeadm up to 1.32 does not support disable');
    expect(out).toContain('note: on this platform, Kubernetes 1.31 comes with CoreDNS 1.11.1 or later');
  });

  test('analyzes the given Corefile even if kubeadm writes a better one for --kubernetes-version, and mentions the better one in a note', async () => {
    const { out } = await ran(
      'corefile explain --platform kubeadm --kubernetes-version 1.34 --for redis.prod Corefile',
      files,
    );
    expect(out).toContain('why: a peer looked up too early stays invisible for up to 30 s');
    expect(out).toContain('note: kubeadm 1.32 and later writes a Corefile that disables both caches');
    expect((await ran('corefile explain --platform kubeadm --for redis.prod fixed', files)).out).toContain(
      'approach: CoreDNS already expires these names soon enough',
    );
  });

  test('adds the cache time of NodeLocal DNSCache to the reported delay if --node-local-dns is given', async () => {
    expect((await ran('corefile explain --node-local-dns node Corefile', files)).out).toContain(
      'stays invisible for up to 35 s',
    );
  });

  test('needs no Corefile for a platform such as GKE with kube-dns or AKS', async () => {
    const { status, out } = await ran('corefile explain --platform gke-kube-dns --for redis.prod');
    expect([status, out.split('\n').slice(1, 3)]).toEqual([
      0,
      [
        'after the change: the same: there is nothing to change',
        'approach: kube-dns has no Corefile, and its dnsmasq runs with --no-negcache, so it does not cache negative answers',
      ],
    ]);
    expect(await ran('corefile explain --platform aks')).toMatchObject({
      status: 0,
      out: expect.stringContaining('note: the platform reverts changes to the Corefile'),
    });
  });

  test.each<[string, string]>([
    ['no arguments', ''],
    ['no Corefile for a platform that needs one', '--platform eks --for redis.prod'],
  ])('exits with 2 if it is given %s', async (_, line) => {
    expect(await ran(`corefile explain ${line}`)).toMatchObject({
      status: 2,
      out: '',
      err: expect.stringMatching(
        /^unusable: FILE: .*; pass the path of the Corefile or of its ConfigMap, or - for stdin\n$/,
      ),
    });
  });

  test('exits with 1 if the given CoreDNS version cannot start with the Corefile, with or without a platform', async () => {
    for (const platform of ['', '--platform kubeadm --for redis.prod']) {
      expect(await ran(`corefile explain ${platform} --coredns-version 1.8.0 fixed`, files)).toMatchObject({
        status: 1,
        out: expect.stringMatching(
          /^refused: coreDnsVersion: CoreDNS 1\.8\.0 does not start with disable on line 17, which requires 1\.9\.4 or later; /,
        ),
      });
    }
  });

  test('notes, as corefile patch does, that the CoreDNS of the given Kubernetes version would not start with the Corefile', async () => {
    const note =
      'note: on this platform, Kubernetes 1.26 comes with CoreDNS 1.9.3, which does not start with disable on line 17 (added in 1.9.4): ' +
      'a later version is assumed; check the tag of the CoreDNS image, and specify it (--coredns-version, coreDnsVersion)\n';
    const cluster = '--platform kubeadm --kubernetes-version 1.26';
    expect((await ran(`corefile explain ${cluster} fixed`, files)).out).toContain(note);
    expect((await ran(`corefile explain ${cluster} --for redis.prod fixed`, files)).out).toContain(note);
    expect((await ran(`corefile patch ${cluster} --for redis.prod fixed`, files)).err).toContain(note);
    for (const other of [
      `${cluster} --coredns-version 1.9.4 fixed`,
      `${cluster} Corefile`,
      '--platform kubeadm --kubernetes-version 1.27 fixed',
      '--platform kops --kubernetes-version 1.26 fixed',
    ]) {
      expect((await ran(`corefile explain ${other}`, files)).out).not.toContain('does not start');
    }
  });

  test.each<[string, string, string]>([
    [
      'a platform whose cache cannot be configured',
      '--platform gke-cloud-dns --for redis.prod Corefile',
      'refused: GKE with Cloud DNS: Cloud DNS has no Corefile',
    ],
    [
      'a second cache directive',
      'twice',
      'refused: Corefile line 17: a second cache in one server block: CoreDNS does not start; keep one cache, with the options of both',
    ],
    [
      'a one-line option block',
      'line',
      'refused: Corefile line 16: CoreDNS does not start with denial 9984 5 } of cache; write each option on its own line, and "}" alone on the last',
    ],
    [
      'an unknown plugin',
      '--platform kubeadm --for redis.prod unknown',
      'refused: Corefile line 16: chache: CoreDNS has no plugin with this name and does not start; write cache',
    ],
    [
      'a Corefile without the kubernetes plugin',
      '--platform kubeadm --for redis.prod node',
      'refused: Corefile line 1: the server block cluster.local:53 has no kubernetes plugin that answers for redis-0.redis.prod.svc.cluster.local',
    ],
    [
      'a domain that comes from an environment variable',
      '--platform kubeadm --for redis.prod domain',
      'refused: Corefile line 7: the zone {$DOM} of kubernetes depends on the environment of CoreDNS; replace the variable with the zone',
    ],
  ])('exits with 1 and prints no cache times for %s', async (_, line, message) => {
    const { status, out, err } = await ran(`corefile explain ${line}`, files);
    expect([status, err]).toEqual([1, '']);
    expect(out).toContain(message);
    expect(out).not.toMatch(/^today/m);
    expect(JSON.parse((await ran(`corefile explain --json ${line}`, files)).out)).toMatchObject({
      services: [],
      sentences: [],
      live: [],
      refusals: [{}],
    });
  });

  test.each<[string, string, string]>([
    ['a cache time that comes from an environment variable', 'env', '{$TTL} of cache'],
    ['a cluster domain that comes from an environment variable', 'domain', '{$DOM} of kubernetes'],
  ])('exits with 1 and says that the delay is unknown for %s', async (_, file, variable) => {
    const { status, out } = await ran(`corefile explain ${file}`, files);
    expect([status, out.split('\n')[0]]).toEqual([
      1,
      'today: a peer that was looked up too early and one that restarted are both found after an unknown time',
    ]);
    expect([status, out.split('\n')[2]]).toEqual([
      1,
      `why: how long a peer looked up too early stays invisible is unknown, because ${variable} depends on the environment of CoreDNS`,
    ]);
  });

  test('notes that a plugin is not part of stock CoreDNS', async () => {
    const { status, out } = await ran('corefile explain custom', files);
    expect([status, out.split('\n')[4]]).toEqual([
      0,
      'note: Corefile line 16: lighthouse: it is not a plugin of stock CoreDNS: an image that is not built with it does not start; make sure that the image has it',
    ]);
  });

  test('prints the same analysis as JSON with --json', async () => {
    const { out } = await ran(
      'corefile explain --json --platform kubeadm --coredns-version 1.11.1 --for redis.prod Corefile',
      files,
    );
    expect(JSON.parse(out)).toMatchObject({
      domain: 'cluster.local',
      answer: {
        today: expect.stringContaining('up to 30 s late'),
        afterwards: expect.stringContaining('both found at once'),
      },
      services: [
        {
          service: { service: 'redis', namespace: 'prod', domain: 'cluster.local' },
          negative: { seconds: 30, exact: true },
          positive: { seconds: 30, exact: true },
        },
      ],
      advice: 'edit',
      refusals: [],
      live: [expect.stringContaining('37.5 s')],
    });
  });

  test.each<[string, string]>([
    [
      'broken',
      "unusable: broken: Corefile line 1: Unexpected token '{', expecting '}'; correct line 1, then try again\n",
    ],
    [
      'unbalanced',
      'unusable: unbalanced: Corefile line 1: nothing closes this "{"; give each "{" one "}", alone on its line\n',
    ],
    [
      'empty',
      'unusable: empty: Corefile line 1: there is no server block: CoreDNS would serve its built-in default; provide the whole Corefile\n',
    ],
  ])('exits with 2, as corefile patch does, for input that is %s', async (file, message) => {
    expect(await ran(`corefile explain ${file}`, files)).toMatchObject({ status: 2, out: '', err: message });
    expect(await ran(`corefile patch --platform kubeadm --for redis.prod ${file}`, files)).toMatchObject({
      status: 2,
      out: '',
      err: message,
    });
  });
});

describe('corefile patch', () => {
  const CM = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'coredns', namespace: 'kube-system' },
    data: { 'Corefile': kubeadm('cache 30'), 'x.db': 'zone\n' },
  };
  const files: Record<string, string> = {
    'Corefile': kubeadm('cache 30'),
    'fixed': kubeadm(FIXED_CACHE),
    'cm.yaml': yamlText(CM),
    'folder/coredns.yaml': yamlText(CM),
    '-': yamlText({ kind: 'List', items: [CM] }),
    'node': NODE_LOCAL,
    'env': kubeadm('cache {$TTL}'),
    'eks': DEFAULTS.eks!,
    'names': '# ours\nredis.prod\n\netcd.prod # too\n',
    'wrong-names': 'redis\n',
    'binary': '\x1f\ufffd\x08\x00\x1b[2J',
    'utf-16': '.\x00 \x00{\x00',
    'secret': 'apiVersion: v1\nkind: Secret\ndata: {}\n',
  };
  const known = '--platform kubeadm --coredns-version 1.11.1';
  const EDITED = kubeadm(
    'cache 30 {\n       disable success redis.prod.svc.cluster.local\n       disable denial redis.prod.svc.cluster.local\n    }',
  );

  test('prints the patched ConfigMap to stdout, and the explanation to stderr', async () => {
    const { status, out, err } = await ran(
      `corefile patch ${known} --for redis.prod --format configmap cm.yaml`,
      files,
    );
    expect([status, parse(out).data]).toEqual([0, { 'Corefile': EDITED, 'x.db': 'zone\n' }]);
    expect(err.split('\n').map((line) => line.split(':')[0])).toEqual([
      'today',
      'today',
      'approach',
      'approach',
      'afterwards',
      'afterwards',
      'cost',
      'cost',
      'cost',
      'cost',
      'live',
      'apply',
      'apply',
      '',
    ]);
  });

  test.each([
    ['kubeadm --kubernetes-version 1.31 Corefile', 'kubectl -n kube-system patch configmap coredns '],
    ['k3s', 'kubectl -n kube-system patch configmap coredns-custom '],
    ['openshift', 'kubectl patch dns.operator.openshift.io default '],
  ])('prints no object that kubectl could apply by default, for --platform %s', async (platform, command) => {
    const { status, out, err } = await ran(`corefile patch --for redis.prod --platform ${platform}`, files);
    expect([status, JSON.parse(out).kind]).toEqual([0, undefined]);
    expect(err).toContain(command);
    expect(err).toContain('give them the Kustomize component of --format kustomize instead');
  });

  test('reads a List from stdin', async () => {
    expect(
      parse((await ran(`corefile patch ${known} --for redis.prod --format configmap -`, files)).out).data.Corefile,
    ).toBe(EDITED);
  });

  test.each<[string, (out: string) => string]>([
    ['configmap', (out) => parse(out).data.Corefile],
    ['json-patch', (out) => JSON.parse(out)[1].value],
    ['strategic-merge', (out) => parse(out).data.Corefile],
    ['kustomize', (out) => JSON.parse(parse(out).patches[0].patch)[1].value],
    ['corefile', (out) => out],
  ])('prints the edited Corefile in the format %s', async (format, text) => {
    const { status, out } = await ran(`corefile patch ${known} --for redis.prod --format ${format} Corefile`, files);
    expect([status, text(out)]).toEqual([0, EDITED]);
  });

  test('merges the Services from --for and --for-file', async () => {
    const { out } = await ran(
      `corefile patch ${known} --for kafka.shop --for redis.prod --for-file names --format corefile Corefile`,
      files,
    );
    expect(out).toContain(
      'disable denial etcd.prod.svc.cluster.local kafka.shop.svc.cluster.local redis.prod.svc.cluster.local\n',
    );
  });

  test('honors --scope, --denial-only and --about-to-upgrade', async () => {
    const text = async (flags: string) =>
      (await ran(`corefile patch ${known} --for redis.prod --format corefile ${flags} Corefile`, files)).out;
    expect(await text('--scope cluster')).toBe(files.fixed);
    expect(await text('--denial-only')).not.toContain('success');
    expect(await text('--about-to-upgrade')).toContain('denial 9984 1\n');
  });

  test('accepts a platform name with capitals, and an image name as the CoreDNS version', async () => {
    expect(
      (
        await ran(
          'corefile patch --platform KubeAdm --coredns-version registry.k8s.io/coredns/coredns:v1.11.1 --for redis.prod --format corefile Corefile',
          files,
        )
      ).out,
    ).toBe(EDITED);
  });

  test('prints nothing if no change is needed, except with --format corefile, which prints the unchanged Corefile', async () => {
    const { status, out, err } = await ran(`corefile patch ${known} --for redis.prod fixed`, files);
    expect([
      status,
      out,
      err.includes('approach: CoreDNS already expires these names soon enough: its Corefile needs no change\n'),
    ]).toEqual([0, '', true]);
    expect((await ran(`corefile patch ${known} --for redis.prod --format corefile fixed`, files)).out).toBe(
      files.fixed,
    );
  });

  test('changes nothing when it is run on its own output', async () => {
    const first = (await ran(`corefile patch ${known} --for redis.prod --format configmap cm.yaml`, files)).out;
    const second = await ran(`corefile patch ${known} --for redis.prod -`, { '-': first });
    expect([second.status, second.out]).toEqual([0, '']);
  });

  test('needs no Corefile for k3s, OpenShift or GKE with kube-dns', async () => {
    expect(
      Object.keys(parse((await ran('corefile patch --platform k3s --for redis.prod --key team-a')).out).data),
    ).toEqual(['team-a.server']);
    expect(parse((await ran('corefile patch --platform openshift --for redis.prod')).out).spec.cache).toEqual({
      negativeTTL: '1s',
    });
    expect(await ran('corefile patch --platform gke-kube-dns --for redis.prod')).toMatchObject({ status: 0, out: '' });
  });

  test('prints the configuration values of the CoreDNS add-on for EKS', async () => {
    const { out } = await ran('corefile patch --platform eks --kubernetes-version 1.30 --for redis.prod eks', files);
    expect(JSON.parse(out).corefile).toContain('disable denial redis.prod.svc.cluster.local\n');
  });

  test('writes the patch for NodeLocal DNSCache as a second document or a second file', async () => {
    const both = `corefile patch ${known} --for redis.prod --node-local-dns node --node-local-coredns-version 1.11.1`;
    expect(
      (await ran(`${both} --format configmap Corefile`, files)).out
        .split('---\n')
        .map((document) => parse(document).metadata.name),
    ).toEqual(['coredns', 'node-local-dns']);
    const { status, out, err, written } = await ran(`${both} --out folder Corefile`, files);
    expect([status, out, Object.keys(written)]).toEqual([
      0,
      '',
      ['folder/coredns.patch.json', 'folder/node-local-dns.patch.json'],
    ]);
    expect(err).toContain('written: folder/coredns.patch.json\n');
  });

  test.each<[string, string, string]>([
    [
      'a cache time that comes from an environment variable',
      `${known} --for redis.prod env`,
      'refused: Corefile line 16: {$TTL} depends on the environment of CoreDNS; replace the variable with its value\n',
    ],
    [
      'another cluster domain',
      `${known} --for redis.prod --cluster-domain a.test Corefile`,
      'refused: Corefile: the kubernetes plugin serves cluster.local, but the names are declared for a.test',
    ],
    [
      'Cloud DNS',
      '--platform gke-cloud-dns --for redis.prod',
      'refused: GKE with Cloud DNS: Cloud DNS has no Corefile',
    ],
  ])('exits with 1 and writes nothing for %s', async (_, line, message) => {
    for (const out of ['', '--out folder']) {
      const result = await ran(`corefile patch ${out} ${line}`, files);
      expect(result).toMatchObject({ status: 1, out: '', written: {} });
      expect(result.err).toContain(message);
    }
  });

  test.each<[string, string, string]>([
    ['a missing platform', '--for redis.prod Corefile', 'unusable: --platform: this option is required'],
    [
      'an unknown platform',
      '--platform nomad --for redis.prod Corefile',
      'unusable: --platform: "nomad" is not a known platform; write one of kubeadm, kind',
    ],
    ['a platform without a name of its own', '--platform ack --for redis.prod Corefile', 'write self-managed'],
    ['a missing Service', `${known} Corefile`, 'unusable: --for: no Service is given'],
    [
      'a Service without a namespace',
      `${known} --for redis Corefile`,
      'unusable: --for: "redis" is not the name of a Service',
    ],
    [
      'a fully qualified Service name',
      `${known} --for redis.prod.svc.cluster.local Corefile`,
      'unusable: --for: "redis.prod.svc.cluster.local" is not the name of a Service; write redis.prod\n',
    ],
    [
      'a file that lists a Service without a namespace',
      `${known} --for-file wrong-names Corefile`,
      'unusable: wrong-names line 1: "redis" is not the name of a Service',
    ],
    [
      'an invalid Kubernetes version',
      '--platform kubeadm --kubernetes-version new --for redis.prod Corefile',
      'unusable: --kubernetes-version: "new" is not a version',
    ],
    [
      'an invalid CoreDNS version',
      '--platform kubeadm --coredns-version new --for redis.prod Corefile',
      'unusable: --coredns-version: "new" is not a version',
    ],
    [
      'an invalid cluster domain',
      `${known} --cluster-domain a..b --for redis.prod Corefile`,
      'unusable: --cluster-domain: "a..b" is not a domain',
    ],
    [
      'a missing file',
      `${known} --for redis.prod nowhere`,
      'unusable: nowhere: it cannot be read: ENOENT: no such file or directory; pass the path',
    ],
    [
      'a missing Corefile on a platform that needs one',
      `${known} --for redis.prod`,
      'unusable: FILE: a Corefile can only be replaced as a whole',
    ],
    [
      'bytes',
      `${known} --for redis.prod binary`,
      'unusable: binary: it is not UTF-8 text; pass an uncompressed text file, saved as UTF-8\n',
    ],
    ['UTF-16', `${known} --for-file utf-16 Corefile`, 'unusable: utf-16: it is not UTF-8 text'],
    [
      'a Secret as input',
      `${known} --for redis.prod secret`,
      'unusable: secret: the object is a Secret instead of a ConfigMap',
    ],
    ['stdin given twice', `${known} --for redis.prod --node-local-dns - -`, 'unusable: -: stdin can only be read once'],
    [
      'a format of another platform',
      `${known} --for redis.prod --format kops Corefile`,
      'unusable: --format: kubeadm does not accept the format kops; write one of json-patch, kustomize, configmap',
    ],
    [
      'an unknown format',
      `${known} --for redis.prod --format xml Corefile`,
      "error: option '--format <format>' argument 'xml' is invalid",
    ],
    [
      'two files that would both go to stdout',
      `${known} --for redis.prod --node-local-dns node --format json-patch Corefile`,
      'unusable: --format: the change consists of 2 separate files',
    ],
    [
      'an output directory in which it would overwrite its input',
      `${known} --for redis.prod --format configmap --out folder folder/coredns.yaml`,
      'unusable: --out: folder/coredns.yaml is an input file and would be overwritten, but you need it to roll back; pass a different directory\n',
    ],
    [
      'an output directory that cannot be written',
      `${known} --for redis.prod --out forbidden Corefile`,
      'unusable: --out: EACCES: permission denied',
    ],
    [
      'a --key that already has the suffix',
      '--platform k3s --for redis.prod --key x.server',
      'unusable: --key: "x.server" would be the key x.server.server; write x\n',
    ],
    [
      'an invalid --key',
      '--platform k3s --for redis.prod --key a/b',
      'unusable: --key: "a/b" is not a valid ConfigMap key; use letters, digits',
    ],
    [
      'a --key on a platform that has no keys',
      `${known} --for redis.prod --key a Corefile`,
      'unusable: --key: kubeadm has no ConfigMap coredns-custom to put a key in; leave it out\n',
    ],
    ['an unknown flag', '--what', "error: unknown option '--what'"],
  ])('exits with 2 and writes nothing for %s', async (_, line, message) => {
    const result = await ran(`corefile patch ${line}`, files);
    expect(result).toMatchObject({ status: 2, out: '', written: {} });
    expect(result.err).toContain(message);
  });

  test('rejects a Corefile with invalid UTF-8 and names the line, although corefile explain accepts it', async () => {
    const given = { x: kubeadm('cache 30').replace('errors', 'errors # f\ufffdr alle') };
    const { status, err } = await ran(
      'corefile patch --platform kubeadm --kubernetes-version 1.31 --for redis.prod x',
      given,
    );
    expect([status, err]).toEqual([
      2,
      'unusable: x: line 2 of the Corefile has a character that is not valid UTF-8 (errors # f\ufffdr alle): it would be written as \ufffd; save the file as UTF-8\n',
    ]);
    expect((await ran('corefile explain x', given)).status).toBe(0);
  });

  test('patches the server block of the cluster domain in a NodeLocal DNSCache template', async () => {
    const template = `${NODE_LOCAL.replace('cluster.local', '__PILLAR__DNS__DOMAIN__')}`;
    const { out, err } = await ran(
      'corefile patch --platform node-local-dns --node-local-coredns-version 1.22.28 --for redis.prod --format corefile -',
      { '-': template },
    );
    expect(out).toBe(
      template.replace(
        'denial 9984 5\n',
        'denial 9984 5\n            disable success redis.prod.svc.cluster.local\n            disable denial redis.prod.svc.cluster.local\n',
      ),
    );
    expect(err).toContain('note: the Corefile is a template: __PILLAR__DNS__DOMAIN__ is read as cluster.local');
  });

  test('refuses Gardener of an unknown version, and corefile explain honors --gardener-version and --no-node-local-dns', async () => {
    const afterwards = async (flags: string) =>
      /^after the change: (.*)$/m.exec(
        (
          await ran(`corefile explain --coredns-version 1.11.3 --for redis.prod ${flags}`, {
            kubespray: DEFAULTS.kubespray!,
            gardener: DEFAULTS.gardener!,
          })
        ).out,
      )?.[1];
    expect(await afterwards('--platform kubespray kubespray')).toContain('up to 5 s late');
    expect(await afterwards('--platform kubespray --no-node-local-dns kubespray')).toContain('at once');
    expect(await afterwards('--platform gardener gardener')).toContain('no change is written: Gardener 1.132 to 1.144');
    expect(await afterwards('--platform gardener --gardener-version 1.145 gardener')).toMatch(/at once$/);
    expect(await ran('corefile patch --platform gardener --for redis.prod')).toMatchObject({
      status: 1,
      out: '',
      err: expect.stringMatching(
        /^refused: .*Gardener 1\.132 to 1\.144 copies .*--gardener-version.*--no-node-local-dns/,
      ),
    });
  });

  test('writes the complete values of EKS again if the Corefile is already patched, and prints no step to apply them', async () => {
    const command = 'corefile patch --platform eks --kubernetes-version 1.34 --for redis.prod Corefile';
    const patched = JSON.parse((await ran(command, { Corefile: DEFAULTS.eks! })).out).corefile;
    const Corefile = `${patched}corp.example:53 {\n    forward . 192.0.2.53\n}\n`;
    const { status, out, err } = await ran(command, { Corefile });
    expect([status, JSON.parse(out)]).toEqual([0, { corefile: Corefile }]);
    expect(err).not.toContain('apply:');
  });

  test('exits with 2 on EKS Auto Mode without a Corefile, and says where to find the initial one', async () => {
    expect(await ran('corefile patch --platform eks-auto --for redis.prod')).toMatchObject({
      status: 2,
      err: expect.stringContaining(
        'begin with the Corefile in the page "Customize the CoreDNS Corefile on EKS Auto Mode nodes"',
      ),
    });
  });
});

describe('the kubectl command that corefile patch suggests', () => {
  const files = { 'coredns.yaml': yamlText({ kind: 'ConfigMap', data: { Corefile: kubeadm('cache 30') } }) };
  const steps = async (options: string) => {
    const line = `corefile patch --platform kubeadm --kubernetes-version 1.31 --for redis.prod ${options}coredns.yaml`;
    return (await ran(line, files)).err.split('\n').filter((each) => each.startsWith('apply: '));
  };

  test('has the placeholder FILE, not the name of the input file, if the patch is printed to stdout', async () => {
    expect(await steps('--format json-patch ')).toEqual([
      'apply: replace FILE with the file that you saved this output to',
      'apply: kubectl -n kube-system patch configmap coredns --type json --patch-file FILE',
      expect.stringContaining('the patch fails without changing anything'),
      expect.stringContaining('its next deployment undoes the patch'),
    ]);
    expect((await steps(''))[1]).toContain('--patch-file FILE');
  });

  test.each([
    ['new', '--patch-file new/coredns.patch.json'],
    ['a$b', "--patch-file 'a$b/coredns.patch.json'"],
  ])('names the file that was written to the directory %s', async (directory, argument) => {
    expect((await steps(`--out ${directory} `))[0]).toContain(argument);
  });
});
