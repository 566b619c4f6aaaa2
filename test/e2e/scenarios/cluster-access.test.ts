import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { parseAllDocuments } from 'yaml';
import { ApiError } from '../../../e2e/harness/control-plane/api-error';
import { waitFor } from '../../../e2e/harness/process/wait';
import { ClusterPlace } from '../../../e2e/scenarios/runner/cluster-place';
import { lacks, whyLeft } from '../../../e2e/scenarios/runner/foreign';
import { CommandFailed, Kubectl } from '../../../e2e/scenarios/runner/kubectl';
import { INSIDE, ourCluster } from '../../../e2e/scenarios/runner/our-cluster';
import { coreDnsVersionIn, keepsNothing, olderCorefile, whyNoDnsChange } from '../../../e2e/scenarios/support/core-dns';
import { freeNodes } from '../../../e2e/scenarios/support/nodes';

describe('the namespace of an e2e scenario', () => {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-place-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  /** A server that knows namespaces and nothing else, and takes them away at once. */
  function server(pods = async (): Promise<object> => ({ items: [] })) {
    const namespaces = new Map<string, any>();
    const client = {
      create: async (object: any) => {
        namespaces.set(object.metadata.name, object);
      },
      get: async (path: string) => {
        const [, name, more] = /^\/api\/v1\/namespaces\/([^/]+)(\/.*)?$/.exec(path)!;
        if (!namespaces.has(name)) throw new ApiError(`GET ${path}`, 404, '{}');
        return more === '/pods' ? pods() : namespaces.get(name);
      },
      delete: async (path: string) => {
        namespaces.delete(path.split('/').pop()!);
      },
    };
    return { client: client as any, namespaces };
  }

  const scenario = { name: 'drain', description: 'drain', run: async () => undefined };
  const kubectl = { run: async () => 'text' } as any;
  const quiet = () => undefined;
  const placeOf = (client: any, logs = folder) => new ClusterPlace(client, kubectl, logs);

  test("is removed, and the scenario's cleanup steps run, even if the diagnostics cannot be saved", async () => {
    const { client, namespaces } = server(async () => {
      throw new Error('the server is going away');
    });
    const place = placeOf(client);
    const context = await place.enter(scenario, 1, 0, quiet);
    let back = false;
    context.atEnd(async () => {
      back = true;
    });
    await expect(place.leave(context, true)).rejects.toThrow('the server is going away');
    expect({ back, left: [...namespaces.keys()] }).toEqual({ back: true, left: [] });
  });

  test('is removed even if a cleanup step fails, and all failures are reported', async () => {
    const { client, namespaces } = server();
    const file = join(folder, 'file');
    writeFileSync(file, '');
    const place = placeOf(client, file);
    const context = await place.enter(scenario, 1, 0, quiet);
    context.atEnd(async () => {
      throw new Error('node-1 cannot be uncordoned');
    });
    await expect(place.leave(context, true)).rejects.toThrow(/ENOTDIR[^]*\nnode-1 cannot be uncordoned$/);
    expect([...namespaces.keys()]).toEqual([]);
  });

  test('gives its pods five seconds to stop when it is removed', async () => {
    const { client } = server();
    const deleted = jest.spyOn(client, 'delete');
    const place = placeOf(client);
    await place.leave(await place.enter(scenario, 1, 0, quiet), false);
    expect(deleted.mock.calls).toEqual([
      ['/api/v1/namespaces/drain'],
      ['/api/v1/namespaces/drain/pods', { gracePeriodSeconds: 5 }],
    ]);
  });

  test('gets a generated name on request, and an existing namespace from an earlier run is left alone', async () => {
    const { client, namespaces } = server();
    const earlier = await placeOf(client).enter(scenario, 1, 0, quiet);
    client.post = async (_path: string, { metadata }: any) => {
      const created = { metadata: { ...metadata, name: `${metadata.generateName}x7k2p` } };
      await client.create(created);
      return created;
    };
    const place = new ClusterPlace(client, kubectl, folder, { generateNames: true });
    const context = await place.enter(scenario, 1, 0, quiet);
    expect([earlier.namespace, context.namespace]).toEqual(['drain', 'drain-x7k2p']);
    await place.leave(context, false);
    expect([...namespaces.keys()]).toEqual(['drain']);
  });

  test('is not deleted if it has a generated name and could not be created', async () => {
    const { client } = server();
    await placeOf(client).enter(scenario, 1, 0, quiet);
    client.post = () => Promise.reject(new Error('already exists'));
    const deleted = jest.spyOn(client, 'delete');
    const place = new ClusterPlace(client, kubectl, folder, { generateNames: true });
    await expect(place.enter(scenario, 1, 0, quiet)).rejects.toThrow('already exists');
    await place.abandon();
    expect(deleted.mock.calls).toEqual([]);
  });

  test('has its events saved if the scenario fails', async () => {
    const { client } = server();
    const place = placeOf(client);
    await place.leave(await place.enter(scenario, 1, 0, quiet), true);
    expect(existsSync(join(folder, 'drain', 'events.txt'))).toBe(true);
  });

  test('is cleaned up at once if the run is interrupted: waits are aborted, and each cleanup step runs once', async () => {
    const { client, namespaces } = server();
    const place = placeOf(client);
    const context = await place.enter(scenario, 1, 0, quiet);
    const done: string[] = [];
    context.atEnd(async () => {
      done.push('the Corefile is what it was');
      await context.until('CoreDNS to read it', 200, () => false);
    });
    const wait = context.until('the drain to end', 200, () => false);
    const given = expect(wait).rejects.toThrow('the run has been asked to end');
    await place.abandon();
    await given;
    expect({ done, left: [...namespaces.keys()] }).toEqual({ done: ['the Corefile is what it was'], left: [] });
    expect(() => context.atEnd(async () => undefined)).toThrow('the run has been asked to end');
    await expect(place.enter(scenario, 1, 0, quiet)).rejects.toThrow('the run has been asked to end');
    expect([...namespaces.keys()]).toEqual([]);
    // The runner leaves it too: each step is done once.
    await place.leave(context, true);
    expect(done).toHaveLength(1);
  });

  test('is removed after an interruption even if a change cannot be undone, and that failure is reported', async () => {
    const { client, namespaces } = server();
    const place = placeOf(client);
    const context = await place.enter(scenario, 1, 0, quiet);
    context.atEnd(async () => {
      throw new Error('node-1 cannot be uncordoned');
    });
    await expect(place.abandon()).rejects.toThrow('node-1 cannot be uncordoned');
    expect([...namespaces.keys()]).toEqual([]);
  });

  test('is not left behind if the request to create it times out', async () => {
    const { client, namespaces } = server();
    client.create = async ({ metadata }: any) => {
      namespaces.set(metadata.name, { metadata: { labels: { 'cdk8s-stateful.dev/scenario': 'drain' } } });
      throw new Error('no answer after 30 s');
    };
    await expect(placeOf(client).enter(scenario, 1, 0, quiet)).rejects.toThrow('no answer after 30 s');
    expect([...namespaces.keys()]).toEqual([]);
  });
});

describe('CoreDNS in the e2e scenarios', () => {
  /** The Corefile as kubeadm of a version writes it, of our own cluster. */
  function corefileOf(version: string): string {
    const text = readFileSync(
      join(__dirname, '../../../e2e/harness/cluster/manifests', `coredns-${version}.yaml`),
      'utf8',
    );
    return parseAllDocuments(text)
      .map((document) => document.toJS())
      .find(({ kind }) => kind === 'ConfigMap').data.Corefile;
  }

  /** A server that has these two objects, or not. */
  function server(corefile?: string, image?: string) {
    const get = async (path: string) => {
      if (path.endsWith('configmaps/coredns') && corefile !== undefined) return { data: { Corefile: corefile } };
      if (path.endsWith('deployments/coredns') && image !== undefined) {
        return { spec: { template: { spec: { containers: [{ image }] } } } };
      }
      throw new ApiError(`GET ${path}`, 404, '{}');
    };
    return { get } as any;
  }

  test('olderCorefile() turns caching back on in the Corefile of Kubernetes 1.34, and leaves that of 1.28 unchanged', () => {
    expect(olderCorefile(corefileOf('1.34'))).toContain('    cache 30\n');
    expect(olderCorefile(corefileOf('1.34'))).not.toContain('disable');
    expect(olderCorefile(corefileOf('1.28'))).toBe(corefileOf('1.28'));
  });

  test('the Corefile of Kubernetes 1.34 is recognized as not caching cluster names, and that of 1.28 as caching them', async () => {
    expect([await keepsNothing(server(corefileOf('1.34'))), await keepsNothing(server(corefileOf('1.28')))]).toEqual([
      true,
      false,
    ]);
  });

  test('the scenarios may change CoreDNS if kubeadm has set it up', async () => {
    expect(await whyNoDnsChange(server('.:53 {}', 'registry.k8s.io/coredns/coredns:v1.10.1'))).toBeUndefined();
  });

  test.each([
    [undefined, 'coredns:v1.10.1', 'there is no ConfigMap coredns with a Corefile in kube-system'],
    ['.:53 {}', undefined, 'there is no Deployment coredns in kube-system'],
    ['.:53 {}', 'coredns:latest', 'the image coredns:latest does not say which CoreDNS it is'],
  ])(
    'the scenarios may not change a CoreDNS that kubeadm did not set up, given the Corefile %s and the image %s',
    async (corefile, image, why) => {
      expect(await whyNoDnsChange(server(corefile, image))).toBe(`the cluster's DNS is not kubeadm's: ${why}`);
    },
  );

  test("the CoreDNS version is read only from an image tag in kubeadm's form", () => {
    expect(
      [
        'registry.k8s.io/coredns/coredns:v1.12.1',
        'coredns:v1.12.1@sha256:0a',
        'coredns:1.12.1',
        'eks/coredns:v1.10.1-eksbuild.2',
      ].map(coreDnsVersionIn),
    ).toEqual(['1.12.1', '1.12.1', undefined, undefined]);
  });
});

describe("running the e2e scenarios on a user's own cluster", () => {
  const node = (name: string, spec: object = {}, ...images: string[]) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name },
    spec,
    status: { images: images.map((image) => ({ names: [image] })) },
  });
  const storage = (isDefault: string) => ({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'fast', annotations: { 'storageclass.kubernetes.io/is-default-class': isDefault } },
  });
  const THREE = ['one', 'two', 'three'].map((name) => node(name));

  test('three schedulable nodes and a default StorageClass are enough', () => {
    expect(lacks(THREE, [storage('true')])).toEqual([]);
    expect(
      lacks(
        [
          ...THREE,
          node('control', { taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] }),
        ],
        [storage('true')],
      ),
    ).toEqual([]);
  });

  test('all missing requirements are reported, and tainted or cordoned nodes and non-default classes do not count', () => {
    const closed = [
      node('tainted', { taints: [{ key: 'gpu', effect: 'NoExecute' }] }),
      node('cordoned', { unschedulable: true }),
    ];
    expect(lacks([...closed, ...THREE.slice(1)], [storage('false')])).toEqual([
      '3 nodes that take pods are needed, and there are 2',
      'a default StorageClass is needed: the claims of the sets name none',
    ]);
  });

  describe('a scenario that needs a locally built image', () => {
    const scenario = {
      name: 'etcd',
      description: 'etcd',
      run: async () => undefined,
      ownImages: new Map([['quay.io/etcd:v3', 'a shell']]),
    };

    test('runs if every schedulable node has the image', () => {
      expect(
        whyLeft(scenario, [node('one', {}, 'quay.io/etcd:v3'), node('two', {}, 'other:1', 'quay.io/etcd:v3')]),
      ).toBeUndefined();
      const control = node('control', {
        taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }],
      });
      expect(whyLeft(scenario, [node('one', {}, 'quay.io/etcd:v3'), control])).toBeUndefined();
    });

    test('is skipped if a node lacks the image, with the reason and the command that builds it', () => {
      expect(whyLeft(scenario, [node('one', {}, 'quay.io/etcd:v3'), node('two')])).toBe(
        'not every node that takes pods has our own image quay.io/etcd:v3 (the published one lacks a shell); npm run test:e2e -- --all --images FOLDER makes archives to import',
      );
    });
  });

  test('a scenario that uses only published images is not skipped', () => {
    expect(whyLeft({ name: 'redis', description: 'redis', run: async () => undefined }, THREE)).toBeUndefined();
  });

  describe('a scenario that drains nodes', () => {
    const drain = { name: 'drain', description: 'drain', run: async () => undefined, disturbs: true };
    const pod = (name: string, nodeName: string, metadata: object = {}, phase = 'Running') => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'shop', ...metadata },
      spec: { nodeName },
      status: { phase },
    });

    test('is skipped if the nodes run pods without a controller, and those pods are named', () => {
      expect(whyLeft(drain, THREE, { pods: [pod('by-hand', 'two'), pod('other', 'one')] })).toBe(
        'it drains nodes, and nobody would make these pods anew, which have no controller: shop/by-hand, shop/other',
      );
    });

    test('runs if all pods have controllers, have finished, or are on nodes that are not drained', () => {
      const owned = { ownerReferences: [{ kind: 'ReplicaSet', controller: true }] };
      const nodes = [
        ...THREE,
        node('control', { taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] }),
      ];
      const pods = [pod('web', 'one', owned), pod('job', 'one', {}, 'Succeeded'), pod('by-hand', 'control')];
      expect(whyLeft(drain, nodes, { pods })).toBeUndefined();
    });
  });

  test("a cluster whose DNS is not kubeadm's skips only the scenarios that change the Corefile", () => {
    const patch = { name: 'patch', description: 'patch', run: async () => undefined, disturbs: true, changesDns: true };
    const noDnsChange = "the cluster's DNS is not kubeadm's: there is no Deployment coredns in kube-system";
    expect(whyLeft(patch, THREE, { noDnsChange })).toBe(noDnsChange);
    expect(whyLeft(patch, THREE)).toBeUndefined();
    expect(whyLeft({ ...patch, changesDns: false }, THREE, { noDnsChange })).toBeUndefined();
  });
});

describe('the kubectl wrapper of the e2e tests', () => {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-kubectl-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  /** A program in the place of kubectl. */
  function instead(script: string): Kubectl {
    const program = join(folder, `kubectl-${Math.random()}`);
    writeFileSync(program, `#!/bin/sh\n${script}\n`);
    chmodSync(program, 0o755);
    return new Kubectl(program, 'config');
  }

  test('passes the kubeconfig, and returns the output of the command', async () => {
    expect(await instead('echo "$@"').run(['get', 'pods'])).toBe('--kubeconfig=config get pods\n');
  });

  test('passes the given input to stdin', async () => {
    expect(await instead('cat').run(['apply'], 5, 'kind: Pod\n')).toBe('kind: Pod\n');
  });

  test('throws with the stderr of a failed command', async () => {
    await expect(instead('echo no such pod >&2; exit 3').run(['get', 'pod'])).rejects.toThrow(
      new CommandFailed('kubectl get pod failed: no such pod'),
    );
  });

  test('includes stdout in the error, since redis-cli prints its errors there', async () => {
    await expect(instead('echo fix the cluster; echo exit code 1 >&2; exit 1').run(['exec'])).rejects.toThrow(
      new CommandFailed('kubectl exec failed: exit code 1\nfix the cluster'),
    );
  });

  test('shows failed commands from a documentation page together with their output', async () => {
    await expect(instead('').shell('echo $((6 * 7)); false', folder, 5)).rejects.toThrow(
      new CommandFailed('these commands failed:\necho $((6 * 7)); false\n42'),
    );
  });

  test('throws if the command times out', async () => {
    await expect(instead('exec sleep 20').run(['drain', 'node-1'], 0.2)).rejects.toThrow(
      'kubectl drain node-1 has not ended after 0.2 s',
    );
  });

  test('returns the URL of kubectl proxy once it is printed, and can stop the proxy', async () => {
    const proxy = await instead(
      'echo $$ > "$0.pid"; echo "Starting to serve on 127.0.0.1:4711"; exec sleep 20',
    ).proxy();
    expect(proxy.url).toBe('http://127.0.0.1:4711');
    proxy.stop();
  });

  test('throws with the exit code if kubectl proxy exits instead', async () => {
    await expect(instead('echo no such file >&2; exit 1').proxy()).rejects.toThrow('kubectl proxy ended with code 1');
  });

  test('streams the lines of a running command', async () => {
    const lines: string[] = [];
    const followed = instead('echo one; echo two; exec sleep 20').follow(['logs'], (line) => lines.push(line));
    await waitFor('two lines', 5, () => lines.length === 2);
    followed.stop();
    expect(lines).toEqual(['one', 'two']);
  });
});

describe('restoring nodes before the scenarios', () => {
  const READY = { conditions: [{ type: 'Ready', status: 'True' }] };

  /** A server that does what a patch says, and whose controller takes the taint of a cordon away. */
  function serverOf(nodes: Record<string, any>) {
    const patched: string[] = [];
    const client = {
      get: async (path: string) =>
        path === '/api/v1/nodes' ? { items: Object.values(nodes) } : nodes[path.split('/').pop()!],
      patch: async (path: string, { spec }: any) => {
        const name = path.split('/').pop()!;
        patched.push(`${name} ${JSON.stringify(spec)}`);
        nodes[name] = { ...nodes[name], spec: {} };
      },
    };
    return { client: client as any, patched };
  }

  const IN_A_ZONE = { 'topology.kubernetes.io/zone': 'zone-a' };
  const node = (name: string, spec: object, labels: object = IN_A_ZONE) => ({
    kind: 'Node',
    metadata: { name, labels },
    spec,
    status: READY,
  });

  test('gives a node the zone label back that a killed run has removed', async () => {
    const patches: unknown[] = [];
    const client: any = {
      get: async () => ({ items: [node('node-1', {}), node('node-2', {}, {})] }),
      patch: async (...args: unknown[]) => patches.push(args),
    };
    await freeNodes(client, '/cluster', () => {});
    expect(patches).toEqual([
      ['/api/v1/nodes/node-2', { metadata: { labels: { 'topology.kubernetes.io/zone': 'zone-b' } } }],
    ]);
  });

  test('uncordons and untaints the nodes that a killed run left cordoned or out of service, and leaves the others alone', async () => {
    const { client, patched } = serverOf({
      one: node('one', {}),
      two: node('two', {
        unschedulable: true,
        taints: [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }],
      }),
      three: node('three', {
        taints: [{ key: 'node.kubernetes.io/out-of-service', value: 'nodeshutdown', effect: 'NoExecute' }],
      }),
    });
    const lines: string[] = [];
    await freeNodes(client, '/cluster', (line) => lines.push(line));
    expect(patched).toEqual(['two {"unschedulable":null}', 'three {"unschedulable":null,"taints":[]}']);
    expect(lines).toEqual(
      ['two', 'three'].map((name) => `${name} is not as it should be, after a run that was killed: it is brought back`),
    );
  });
});

describe("detecting the project's own test cluster", () => {
  afterEach(() => {
    delete process.env[INSIDE];
  });

  test('returns its version and kubeconfig in a process that was started inside it', () => {
    process.env[INSIDE] = JSON.stringify({ version: '1.34', kubeconfig: '/cluster/admin.kubeconfig' });
    expect(ourCluster()).toEqual({ version: '1.34', kubeconfig: '/cluster/admin.kubeconfig' });
  });

  test('returns nothing on any other cluster', () => {
    expect(ourCluster()).toBeUndefined();
  });
});
