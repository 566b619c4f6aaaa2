import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Command } from 'commander';
import {
  ClusterState,
  removeState,
  runningCluster,
  startingKeeper,
  startTime,
  thisKeeper,
  writeStarting,
  writeState,
} from '../../e2e/harness/cluster/cluster-state';
import { kubernetesOption, versionOf } from '../../e2e/harness/cluster/cluster-version';
import { takeBackPolicy, writePolicy } from '../../e2e/harness/cluster/debian-packages';
import { entering } from '../../e2e/harness/cluster/entering';
import { isReleased, localVolume, storageClass, wantedOn } from '../../e2e/harness/cluster/local-volume';
import { cniConfig } from '../../e2e/harness/cluster/node/cni-config';
import { containerdConfig } from '../../e2e/harness/cluster/node/containerd-config';
import { kubeletConfig } from '../../e2e/harness/cluster/node/kubelet-config';
import { familyOf, LostNode } from '../../e2e/harness/cluster/node/lost-node';
import { MOST_GROUPS, nodePlans } from '../../e2e/harness/cluster/nodes';
import { Provisioner } from '../../e2e/harness/cluster/provisioner';
import { Machine, missingPackages, obstacles, refusal } from '../../e2e/harness/cluster/requirements';
import { ApiError } from '../../e2e/harness/control-plane/api-error';
import { waitFor } from '../../e2e/harness/process/wait';

describe('the recorded state of the test cluster', () => {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-state-'));
  const file = join(folder, '.cache', 'cluster.json');
  afterAll(() => rmSync(folder, { recursive: true }));

  function stateOf(pid: number, since: string): ClusterState {
    return {
      keeper: { pid, startTime: since },
      insidePid: 4711,
      kubeconfig: '/k',
      groups: [],
      version: '1.28',
      versions: { kubernetes: 'v1.28.15', coreDns: '1.10.1', containerd: '1.6.20', crun: '1.8.1', kernel: '6' },
      seconds: 20,
    };
  }

  test('a test cluster counts as running as long as its supervising process is recorded and alive', () => {
    expect(runningCluster(file)).toBeUndefined();
    const state = stateOf(process.pid, startTime(process.pid)!);
    writeState(state, file);
    expect(runningCluster(file)).toEqual(state);
    removeState(state.keeper, file);
    expect(runningCluster(file)).toBeUndefined();
  });

  test("a process that has reused the supervisor's PID is not taken for the cluster", () => {
    writeState(stateOf(process.pid, '1'), file);
    expect(runningCluster(file)).toBeUndefined();
  });

  test('a PID that no process has is not taken for the cluster', () => {
    writeState(stateOf(0x7fffffff, '1'), file);
    expect(runningCluster(file)).toBeUndefined();
  });

  test('a command that is run in the cluster enters the recorded network namespace, and no other Linux namespace', () => {
    expect(entering(stateOf(1, '1'), ['kubectl', 'get', 'pods'])).toEqual([
      'nsenter',
      '--net=/proc/4711/ns/net',
      '--',
      'kubectl',
      'get',
      'pods',
    ]);
  });

  test('stopping an old cluster does not remove the state of a newer one', () => {
    const newer = stateOf(process.pid, startTime(process.pid)!);
    writeState(newer, file);
    removeState({ pid: 4711, startTime: '1' }, file);
    removeState({ pid: process.pid, startTime: '1' }, file);
    expect(runningCluster(file)).toEqual(newer);
    removeState(thisKeeper(), file);
    expect(runningCluster(file)).toBeUndefined();
  });

  test('a cluster counts as starting as long as the process that starts it is alive', () => {
    const starting = join(folder, '.cache', 'starting.json');
    expect(startingKeeper(starting)).toBeUndefined();
    writeStarting(thisKeeper(), starting);
    expect(startingKeeper(starting)).toEqual({ pid: process.pid, startTime: startTime(process.pid) });
    writeStarting({ pid: process.pid, startTime: '1' }, starting);
    expect(startingKeeper(starting)).toBeUndefined();
    writeStarting(undefined, starting);
    expect(startingKeeper(starting)).toBeUndefined();
  });
});

describe('choosing the Kubernetes version of the test cluster', () => {
  const RUNNING = { version: '1.34', versions: { kubernetes: 'v1.34.12' } } as ClusterState;

  function asked(...args: readonly string[]): string | undefined {
    return new Command()
      .exitOverride()
      .configureOutput({ writeErr: () => undefined })
      .addOption(kubernetesOption())
      .parse([...args], { from: 'user' })
      .opts().kubernetes;
  }

  test('defaults to the version of the running cluster, or to 1.34 if none runs', () => {
    expect([versionOf(undefined, { ...RUNNING, version: '1.28' }), versionOf(undefined, undefined)]).toEqual([
      '1.28',
      '1.34',
    ]);
  });

  test('accepts a requested version if no cluster runs, or if that version runs already', () => {
    expect([versionOf('1.34', undefined), versionOf('1.34', RUNNING)]).toEqual(['1.34', '1.34']);
  });

  test('fails if a cluster of another version runs, and says how to stop it', () => {
    expect(() => versionOf('1.28', RUNNING)).toThrow(
      'a cluster of Kubernetes v1.34.12 runs already, and 1.28 is asked for: end it by npm run e2e:down, or leave out --kubernetes',
    );
  });

  test('fails for an unsupported version, and names the supported ones', () => {
    expect(asked('--kubernetes', '1.34')).toBe('1.34');
    expect(() => asked('--kubernetes', '1.36')).toThrow('Allowed choices are 1.34, 1.28');
  });
});

describe('the policy-rc.d file that keeps apt from starting services', () => {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-policy-'));
  const policy = join(folder, 'policy-rc.d');
  afterEach(() => rmSync(policy, { force: true }));
  afterAll(() => rmSync(folder, { recursive: true }));

  /** As a process of this number would have left it. */
  function leftBy(pid: number, since: string): void {
    writePolicy(policy);
    writeFileSync(policy, readFileSync(policy, 'utf8').replace(/: \d+ \d+$/m, `: ${pid} ${since}`));
  }

  test("is temporary: taking it back restores the machine's original file", () => {
    writeFileSync(policy, 'exit 0\n');
    writePolicy(policy);
    expect(readFileSync(policy, 'utf8')).toMatch(/^#!\/bin\/sh\n[^]*\nexit 101\n$/);
    takeBackPolicy(policy, process.pid);
    expect(readFileSync(policy, 'utf8')).toBe('exit 0\n');
  });

  test('is cleaned up after a killed run, and the original file is restored', () => {
    leftBy(process.pid, '1');
    takeBackPolicy(policy);
    expect(existsSync(policy)).toBe(false);
    writeFileSync(policy, 'exit 0\n');
    leftBy(0x7fffffff, '1');
    takeBackPolicy(policy);
    expect(readFileSync(policy, 'utf8')).toBe('exit 0\n');
  });

  test('is left alone if another run is installing packages, or if somebody else wrote it', () => {
    leftBy(process.ppid, startTime(process.ppid)!);
    takeBackPolicy(policy, process.pid);
    expect(readFileSync(policy, 'utf8')).toContain('exit 101');
    writeFileSync(policy, 'exit 101\n');
    takeBackPolicy(policy);
    expect(readFileSync(policy, 'utf8')).toBe('exit 101\n');
  });
});

describe('the local volumes of the test cluster', () => {
  const CLAIM = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name: 'data-etcd-0',
      namespace: 'etcd',
      uid: 'u1',
      resourceVersion: '7',
      annotations: {
        'volume.kubernetes.io/storage-provisioner': 'cdk8s-stateful.dev/local',
        'volume.kubernetes.io/selected-node': 'node-2',
      },
    },
    spec: {
      accessModes: ['ReadWriteOnce'],
      volumeMode: 'Filesystem',
      storageClassName: 'standard',
      resources: { requests: { storage: '5Gi' } },
    },
    status: { phase: 'Pending' },
  };

  test('a PVC is provisioned on the node that the scheduler has selected', () => {
    expect(wantedOn(CLAIM)).toBe('node-2');
  });

  test.each([
    ['is bound', { ...CLAIM, status: { phase: 'Bound' } }],
    ['has a volume already', { ...CLAIM, spec: { ...CLAIM.spec, volumeName: 'pvc-u1' } }],
    ['is being deleted', { ...CLAIM, metadata: { ...CLAIM.metadata, deletionTimestamp: '2026-11-27T00:00:00Z' } }],
    [
      'asks another provisioner',
      {
        ...CLAIM,
        metadata: { ...CLAIM.metadata, annotations: { 'volume.kubernetes.io/storage-provisioner': 'other' } },
      },
    ],
    ['has no annotations', { ...CLAIM, metadata: { name: 'data-etcd-0' } }],
  ])('no volume is provisioned for a PVC that %s', (_, claim) => {
    expect(wantedOn(claim)).toBeUndefined();
  });

  test('a volume is a directory on one node, is reserved for one PVC, and has the reclaim policy of its class', () => {
    expect(localVolume(CLAIM, 'node-2', '/v/u1', 'Retain')).toEqual({
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'pvc-u1', annotations: { 'pv.kubernetes.io/provisioned-by': 'cdk8s-stateful.dev/local' } },
      spec: {
        capacity: { storage: '5Gi' },
        accessModes: ['ReadWriteOnce'],
        volumeMode: 'Filesystem',
        persistentVolumeReclaimPolicy: 'Retain',
        storageClassName: 'standard',
        claimRef: {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          name: 'data-etcd-0',
          namespace: 'etcd',
          uid: 'u1',
          resourceVersion: '7',
        },
        local: { path: '/v/u1' },
        nodeAffinity: {
          required: {
            nodeSelectorTerms: [
              { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-2'] }] },
            ],
          },
        },
      },
    });
  });

  test('a volume is deleted only if this provisioner created it, it is released, and its policy is Delete', () => {
    const volume = { ...localVolume(CLAIM, 'node-2', '/v/u1', 'Delete'), status: { phase: 'Released' } };
    expect(isReleased(volume)).toBe(true);
    expect(isReleased({ ...volume, status: { phase: 'Bound' } })).toBe(false);
    expect(isReleased({ ...localVolume(CLAIM, 'node-2', '/v/u1', 'Retain'), status: { phase: 'Released' } })).toBe(
      false,
    );
    expect(
      isReleased({
        ...volume,
        metadata: { name: 'foreign', annotations: { 'pv.kubernetes.io/provisioned-by': 'other' } },
      }),
    ).toBe(false);
  });

  test('the StorageClass uses WaitForFirstConsumer, so that the volume is on the node of the pod', () => {
    expect(storageClass('standard', true)).toMatchObject({
      metadata: { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
      volumeBindingMode: 'WaitForFirstConsumer',
      reclaimPolicy: 'Delete',
    });
  });
});

describe('simulating the loss of a node', () => {
  test("finds the processes in the node's mount namespace and all their descendants", () => {
    const all = [
      // A container's process may stand before its parent: numbers are given again.
      { pid: 3, parent: 31, mounts: 'container' },
      { pid: 10, parent: 1, mounts: 'node' },
      { pid: 20, parent: 1, mounts: 'other node' },
      { pid: 21, parent: 20, mounts: 'container of the other' },
      { pid: 30, parent: 1, mounts: 'node' },
      { pid: 31, parent: 30, mounts: 'container' },
    ];
    expect(familyOf('node', all).sort((one, other) => one - other)).toEqual([3, 10, 30, 31]);
  });

  test('finds no process for an unknown mount namespace', () => {
    expect(familyOf('node', [{ pid: 10, parent: 1, mounts: 'other' }])).toEqual([]);
  });

  test('fails for a node that is not on this machine', () => {
    expect(() => new LostNode('/nowhere/node-1')).toThrow('/nowhere/node-1/cni/10-pods.conflist');
  });
});

describe('the nodes of the test cluster', () => {
  const NODES = nodePlans(MOST_GROUPS);

  test('each node has its own name, address, pod CIDR and bridge', () => {
    for (const field of ['name', 'address', 'podCidr', 'bridge'] as const) {
      expect(new Set(NODES.map((node) => node[field])).size).toBe(28);
    }
  });

  test('the nodes form groups of three in different zones, and one extra node is reserved for DNS', () => {
    expect(nodePlans(2).map(({ name, group, zone }) => `${name} ${group} ${zone}`)).toEqual([
      'node-0 system zone-a',
      'node-1 1 zone-a',
      'node-2 1 zone-b',
      'node-3 1 zone-c',
      'node-4 2 zone-a',
      'node-5 2 zone-b',
      'node-6 2 zone-c',
    ]);
  });

  test('every address is in the benchmarking range, which no network routes', () => {
    for (const { address, podCidr } of NODES) {
      expect(address).toMatch(/^198\.18\.255\.\d+$/);
      expect(podCidr).toMatch(/^198\.18\.\d+\.0\/24$/);
    }
  });

  test("the names of the bridges fit the kernel's limit of 15 characters", () => {
    for (const { bridge } of NODES) expect(bridge.length).toBeLessThan(16);
  });

  test("pods get addresses from their node's range, and are not masqueraded", () => {
    expect(cniConfig(NODES[2])).toMatchObject({
      plugins: [
        {
          type: 'bridge',
          bridge: 'pods2',
          ipMasq: false,
          hairpinMode: true,
          ipam: { ranges: [[{ subnet: '198.18.2.0/24' }]] },
        },
      ],
    });
  });

  test('containerd listens at the configured path, and touches nothing in /opt', () => {
    const config = containerdConfig({
      socket: '/f/containerd.sock',
      cniFolder: '/f/cni',
      optFolder: '/f/opt',
      crun: '/f/crun',
    });
    expect(config).toContain('BinaryName = "/f/crun"');
    expect(config).toContain('[grpc]\naddress = "/f/containerd.sock"');
    expect(config).toContain('conf_dir = "/f/cni"');
    expect(config).toContain('path = "/f/opt"');
    expect(config).toContain('sandbox_image = "registry.k8s.io/pause:3.9"');
  });

  test("a kubelet listens on its node's address, and gives pods the cluster's DNS server", () => {
    expect(
      kubeletConfig(NODES[1], {
        containerdSocket: '/f/containerd.sock',
        resolvConf: '/f/resolv.conf',
        pluginFolder: '/f/plugins',
      }),
    ).toMatchObject({
      address: '198.18.255.11',
      containerRuntimeEndpoint: 'unix:///f/containerd.sock',
      clusterDNS: ['198.19.0.10'],
      resolvConf: '/f/resolv.conf',
      failSwapOn: false,
    });
  });
});

describe('the volume provisioner of the test cluster', () => {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-provisioner-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  function claim(name: string) {
    return {
      metadata: {
        name,
        namespace: 'shop',
        uid: name,
        resourceVersion: '1',
        annotations: {
          'volume.kubernetes.io/storage-provisioner': 'cdk8s-stateful.dev/local',
          'volume.kubernetes.io/selected-node': 'node-1',
        },
      },
      spec: {
        storageClassName: name,
        accessModes: ['ReadWriteOnce'],
        volumeMode: 'Filesystem',
        resources: { requests: { storage: '1Gi' } },
      },
      status: { phase: 'Pending' },
    };
  }

  /** A server with these claims, whose classes answer as they are told to. */
  function server(
    claims: readonly object[],
    classOf: (name: string) => Promise<object>,
    create: (volume: any) => Promise<void>,
  ) {
    return {
      get: (path: string) => {
        if (path.startsWith('/apis/storage.k8s.io')) return classOf(path.split('/').pop()!);
        return Promise.resolve({
          kind: 'List',
          apiVersion: 'v1',
          metadata: {},
          items: path.endsWith('claims') ? claims : [],
        });
      },
      open: () => new Promise(() => undefined),
      create,
    } as any;
  }

  test('retries until a PVC has its volume if the API server fails at first', async () => {
    let asked = 0;
    const made: string[] = [];
    const classOf = async () => {
      if (++asked < 3) throw new Error('no answer after 30 s');
      return { reclaimPolicy: 'Delete' };
    };
    await Provisioner.start(
      server([claim('data')], classOf, async ({ metadata }) => {
        made.push(metadata.name);
      }),
      folder,
    );
    await waitFor('the volume', 10, () => made.length > 0);
    expect({ asked, made, folder: existsSync(join(folder, 'node-1', 'volumes', 'pvc-data')) }).toEqual({
      asked: 3,
      made: ['pvc-data'],
      folder: true,
    });
  });

  test('provisions one PVC while the request for another one hangs', async () => {
    const made: string[] = [];
    const classOf = (name: string) =>
      name === 'stuck' ? new Promise<object>(() => undefined) : Promise.resolve({ reclaimPolicy: 'Delete' });
    await Provisioner.start(
      server([claim('stuck'), claim('free')], classOf, async ({ metadata }) => {
        made.push(metadata.name);
      }),
      folder,
    );
    await waitFor('the volume', 5, () => made.length > 0);
    expect(made).toEqual(['pvc-free']);
  });

  test('does not retry creating a volume that already exists', async () => {
    let tries = 0;
    const create = async () => {
      tries++;
      throw new ApiError('POST /api/v1/persistentvolumes', 409, '{}');
    };
    await Provisioner.start(
      server([claim('twice')], async () => ({ reclaimPolicy: 'Delete' }), create),
      folder,
    );
    await waitFor('the try', 5, () => tries === 1);
    await new Promise((resolve) => setTimeout(resolve, 800));
    expect(tries).toBe(1);
  });
});

describe('checking whether this machine can run the test cluster', () => {
  const DEBIAN: Machine = {
    platform: 'linux',
    uid: 0,
    go: 'go version go1.26.8 linux/amd64',
    cgroupV1: true,
    has: () => true,
  };

  test('reports no problem if all requirements are met', () => {
    expect(obstacles(DEBIAN)).toEqual([]);
    expect(missingPackages(DEBIAN)).toEqual([]);
  });

  test('lists each missing package once for installation, and reports no problem if apt-get is available', () => {
    const bare: Machine = { ...DEBIAN, has: (name) => name === 'apt-get' };
    expect(obstacles(bare)).toEqual([]);
    expect(missingPackages(bare)).toEqual([
      'containerd',
      'crun',
      'containernetworking-plugins',
      'iptables',
      'conntrack',
      'iproute2',
      'procps',
      'busybox-static',
      'util-linux',
    ]);
  });

  test('fails with one message that lists everything that is missing', () => {
    expect(
      refusal(
        obstacles({
          ...DEBIAN,
          uid: 1000,
          go: undefined,
          cgroupV1: false,
          has: (name) => name !== 'crun' && name !== 'apt-get',
        }),
      ),
    ).toBe(
      [
        'a cluster cannot be started here:',
        '- root is needed: namespaces, mounts and containers are made',
        '- Go 1.26 or later is needed to build Kubernetes, and there is none: see https://go.dev/dl',
        '- cgroup v1 is needed below /sys/fs/cgroup: the test cluster does not support cgroup v2 alone',
        '- apt-get is needed to install crun, or these by hand',
        'The scenarios run on any other cluster too: E2E_KUBECONFIG=FILE npm run test:e2e',
      ].join('\n'),
    );
  });

  test('rejects an old version of Go, and accepts a newer one', () => {
    expect(obstacles({ ...DEBIAN, go: 'go version go1.19.8 linux/amd64\n' })).toEqual([
      'Go 1.26 or later is needed to build Kubernetes, and go version go1.19.8 linux/amd64: see https://go.dev/dl',
    ]);
    expect(obstacles({ ...DEBIAN, go: 'go version go2.0 linux/arm64' })).toEqual([]);
    expect(obstacles({ ...DEBIAN, go: 'go version go1.30.1 linux/arm64' })).toEqual([]);
  });

  test('reports only the operating system if it is not Linux', () => {
    expect(obstacles({ ...DEBIAN, platform: 'darwin', uid: 501, go: undefined })).toEqual([
      'this is darwin, and nodes need Linux: their namespaces are those of its kernel',
    ]);
  });
});
