import { spawn } from 'child_process';
import { createPrivateKey } from 'crypto';
import { createServer, ServerResponse } from 'http';
import { AddressInfo, Socket } from 'net';
import { join } from 'path';
import { PassThrough } from 'stream';
import * as fc from 'fast-check';
import { ADMIN, kubeconfig, kubelet, SCHEDULER, signingKey, Tokens } from '../../e2e/harness/control-plane/access';
import {
  API_SERVER,
  KUBERNETES_SERVICE,
  NODE,
  podAddress,
  SERVICE_CIDR,
} from '../../e2e/harness/control-plane/addresses';
import { ApiClient, warningsOf } from '../../e2e/harness/control-plane/api-client';
import { ApiError, isGone } from '../../e2e/harness/control-plane/api-error';
import { ControlPlane } from '../../e2e/harness/control-plane/control-plane';
import { Follow } from '../../e2e/harness/control-plane/follow';
import { isReady } from '../../e2e/harness/control-plane/pod-status';
import { KubernetesObject, ResourcePaths } from '../../e2e/harness/control-plane/resource-paths';
import { ScriptedKubelet } from '../../e2e/harness/control-plane/scripted-kubelet';
import { pause, waitFor } from '../../e2e/harness/process/wait';
import { compiled } from '../compiled';

describe('credentials for the test control plane', () => {
  test('each user has its own token, and the token file lists the users and their groups', () => {
    const tokens = new Tokens([ADMIN, SCHEDULER, kubelet('node-0')]);
    expect(tokens.csv.replace(/^[0-9a-f]{48},/gm, 'TOKEN,')).toBe(
      [
        'TOKEN,kubernetes-admin,kubernetes-admin,"system:masters"\n',
        'TOKEN,system:kube-scheduler,system:kube-scheduler,""\n',
        'TOKEN,system:node:node-0,system:node:node-0,"system:nodes"\n',
      ].join(''),
    );
    expect(new Set(tokens.csv.split('\n').map((line) => line.split(',')[0])).size).toBe(4);
    expect(tokens.csv).toContain(`${tokens.of(SCHEDULER)},system:kube-scheduler,`);
  });

  test('asking for the token of an unknown user fails', () => {
    expect(() => new Tokens([ADMIN]).of(kubelet('node-1'))).toThrow(
      'system:node:node-1 has no token: name the user when the control plane is started',
    );
  });

  test('a kubeconfig contains the given server, certificate authority and token', () => {
    const { clusters, users } = JSON.parse(kubeconfig({ server: 'https://127.0.0.1:1', ca: 'PEM', token: 't' }));
    expect(clusters).toEqual([
      { name: 'local', cluster: { 'server': 'https://127.0.0.1:1', 'certificate-authority-data': 'UEVN' } },
    ]);
    expect(users).toEqual([{ name: 'local', user: { token: 't' } }]);
  });

  test('ServiceAccount tokens are signed with an RSA key', () => {
    const { privateKey, publicKey } = signingKey();
    expect(createPrivateKey(privateKey).asymmetricKeyType).toBe('rsa');
    expect(publicKey).toMatch(/^-----BEGIN PUBLIC KEY-----/);
  });
});

describe('the IP addresses of the test control plane', () => {
  test('are all in the benchmarking range 198.18.0.0/15', () => {
    expect([SERVICE_CIDR, KUBERNETES_SERVICE, API_SERVER, NODE]).toEqual([
      '198.19.0.0/16',
      '198.19.0.1',
      '198.18.255.1',
      '198.18.255.2',
    ]);
    expect([podAddress(0), podAddress(253), podAddress(254), podAddress(64_007)]).toEqual([
      '198.18.0.1',
      '198.18.0.254',
      '198.18.1.1',
      '198.18.251.254',
    ]);
  });

  test('are unique for each pod, and never collide with that of a node', async () => {
    await fc.assert(
      fc.property(fc.nat(64_007), fc.nat(64_007), (a, b) => {
        expect(podAddress(a) === podAddress(b)).toBe(a === b);
        expect(podAddress(a)).toMatch(/^198\.18\.(?!25[2-5]\.)\d+\.(?!0$|255$)\d+$/);
      }),
    );
  });

  test('run out with an error after 64,008 pods', () =>
    expect(() => podAddress(64_008)).toThrow('there are 64008 pod addresses, and none for number 64008'));
});

describe('the API client of the e2e tests', () => {
  test('parses the messages of a Warning header, including quotes and commas in them', () => {
    expect(warningsOf('299 - "unknown field \\"spec.a\\", dropped", 299 - "b"')).toEqual([
      'unknown field "spec.a", dropped',
      'b',
    ]);
  });

  test('returns no warning if there is no Warning header', () => {
    expect(warningsOf(undefined)).toEqual([]);
  });
});

describe('an error from the API server', () => {
  const invalid = JSON.stringify({
    kind: 'Status',
    message: 'Service "a" is invalid',
    reason: 'Invalid',
    code: 422,
    details: { causes: [{ reason: 'FieldValueInvalid', message: 'Invalid value: 0', field: 'spec.ports[0].port' }] },
  });

  test('keeps the reason and each rejected field', () => {
    const error = new ApiError('POST /api/v1/services', 422, invalid);
    expect(error.message).toBe('POST /api/v1/services: 422: Service "a" is invalid');
    expect([error.code, error.reason]).toEqual([422, 'Invalid']);
    expect(error.causes).toEqual([
      { reason: 'FieldValueInvalid', message: 'Invalid value: 0', field: 'spec.ports[0].port' },
    ]);
  });

  test('shows the response body as it is if that is not a Status object', () => {
    expect(new ApiError('GET /readyz', 500, '[-]etcd failed').message).toBe('GET /readyz: 500: [-]etcd failed');
  });

  test.each([
    [404, true],
    [409, true],
    [422, false],
    [500, false],
  ])('given the HTTP status %i, isGone() (the object was deleted or replaced) returns %s', (code, gone) => {
    expect(isGone(new ApiError('GET /', code, '{}'))).toBe(gone);
    expect(isGone(new Error(`${code}`))).toBe(false);
  });
});

describe('watching objects in the e2e tests', () => {
  const ROOT = join(__dirname, '../..');
  const open = new Set<ServerResponse>();
  let asked = 0;

  /** Has one pod, and a watch that tells of nothing more. */
  const server = createServer((request, response) => {
    asked++;
    response.setHeader('Content-Type', 'application/json');
    if (request.url!.includes('watch=true')) {
      open.add(response);
      response.flushHeaders();
      return;
    }
    response.end(
      JSON.stringify({
        kind: 'PodList',
        apiVersion: 'v1',
        metadata: { resourceVersion: '7' },
        items: [{ metadata: { uid: 'u', name: 'member-0' } }],
      }),
    );
  });
  let url: string;

  beforeAll(async () => {
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  beforeEach(() => {
    asked = 0;
    open.clear();
  });
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });

  const client = () => new ApiClient({ server: url, ca: '', token: '' });

  test('reports the existing objects first, and reconnects if the watch is cut off', async () => {
    const seen: string[] = [];
    const at = client();
    const follow = await Follow.start(at, '/api/v1/pods', ({ metadata }, change) =>
      seen.push(`${change} ${metadata.name}`),
    );
    expect(seen).toEqual(['ADDED member-0']);
    await waitFor('the watch', 5, () => open.size === 1);
    for (const each of open) each.destroy();
    await waitFor('another watch', 5, () => open.size === 2);
    follow.stop();
    at.close();
  });

  test('sends no more requests once the client is closed, even if the watch was not stopped', async () => {
    const at = client();
    await Follow.start(at, '/api/v1/pods', () => undefined);
    await waitFor('the watch', 5, () => open.size === 1);
    at.close();
    const before = asked;
    await pause(700);
    expect(asked).toBe(before);
    await expect(at.get('/api/v1/pods')).rejects.toThrow('GET /api/v1/pods: this client is closed');
  });

  test('does not keep the process alive after a scenario fails', async () => {
    const source = `
    const { ApiClient } = require('./e2e/harness/control-plane/api-client');
    const { Context } = require('./e2e/scenarios/runner/context');
    const { PodHistory } = require('./e2e/scenarios/support/pod-history');
    const { runAll } = require('./e2e/scenarios/runner/runner');
    const client = new ApiClient({ server: '${url}', ca: '', token: '' });
    const place = { enter: async (_, __, ___, tell) => new Context('shop', client, undefined, tell), leave: async (context) => context.end() };
    const run = async (context) => { await PodHistory.start(context, 'member'); throw new Error('two pods have one name'); };
    runAll([{ name: 'wrong', description: 'fails', run }], place, () => undefined).then(([{ passed }]) => { client.close(); console.log(passed); });`;
    const child = spawn(process.execPath, [compiled(source)], { cwd: ROOT, stdio: ['ignore', 'pipe', 'inherit'] });
    let said = '';
    child.stdout.setEncoding('utf8').on('data', (text) => {
      said += text;
    });
    const ended = new Promise((resolve) => child.once('close', resolve));
    const late = setTimeout(() => child.kill('SIGKILL'), 40_000);
    expect({ code: await ended, said }).toEqual({ code: 0, said: 'false\n' });
    clearTimeout(late);
  }, 60_000);
});

describe('the readiness of a pod or a node', () => {
  test('is true only if its Ready condition is True', () => {
    const says = (status: string) => ({
      status: {
        conditions: [
          { type: 'Initialized', status: 'True' },
          { type: 'Ready', status },
        ],
      },
    });
    expect([says('True'), says('False'), says('Unknown'), { status: {} }, {}].map(isReady)).toEqual([
      true,
      false,
      false,
      false,
      false,
    ]);
  });
});

describe('finding the API path of an object', () => {
  const asked: string[] = [];
  const discovery: Record<string, object[]> = {
    '/api/v1': [
      { name: 'pods', kind: 'Pod', namespaced: true },
      { name: 'nodes/status', kind: 'Node', namespaced: false },
      { name: 'nodes', kind: 'Node', namespaced: false },
    ],
    '/apis/apps/v1': [
      { name: 'statefulsets/scale', kind: 'Scale', namespaced: true },
      { name: 'statefulsets', kind: 'StatefulSet', namespaced: true },
    ],
  };
  const paths = () =>
    new ResourcePaths(async (path) => {
      asked.push(path);
      return { resources: discovery[path] as never };
    });
  const object = (apiVersion: string, kind: string, name: string, namespace?: string): KubernetesObject => ({
    apiVersion,
    kind,
    metadata: { name, namespace },
  });

  beforeEach(() => {
    asked.length = 0;
  });

  test.each<[KubernetesObject, string]>([
    [object('v1', 'Pod', 'a', 'prod'), '/api/v1/namespaces/prod/pods/a'],
    [object('v1', 'Pod', 'a'), '/api/v1/namespaces/default/pods/a'],
    [object('v1', 'Node', 'a'), '/api/v1/nodes/a'],
    [object('apps/v1', 'StatefulSet', 'a', 'prod'), '/apis/apps/v1/namespaces/prod/statefulsets/a'],
  ])('maps the object %j to the path %s', async (each, path) => expect(await paths().one(each)).toBe(path));

  test('requests the discovery document of each API version only once', async () => {
    const one = paths();
    await Promise.all([
      one.one(object('v1', 'Pod', 'a')),
      one.one(object('v1', 'Node', 'b')),
      one.one(object('apps/v1', 'StatefulSet', 'c')),
    ]);
    expect(asked).toEqual(['/api/v1', '/apis/apps/v1']);
  });

  test('fails for a kind that the API server does not serve', async () => {
    await expect(paths().one(object('v1', 'Widget', 'a'))).rejects.toThrow(
      'no matches for kind "Widget" in version "v1"',
    );
  });

  test("fails with kubectl's message for an API version that the server does not serve", async () => {
    const none = new ResourcePaths(async (path) => {
      throw new ApiError(`GET ${path}`, 404, '404 page not found');
    });
    await expect(none.one(object('policy/v1beta1', 'PodDisruptionBudget', 'a'))).rejects.toThrow(
      'no matches for kind "PodDisruptionBudget" in version "policy/v1beta1"',
    );
  });

  test('passes on the error if the API server is unavailable', async () => {
    const down = new ResourcePaths(async (path) => {
      throw new ApiError(`GET ${path}`, 503, 'not now');
    });
    await expect(down.one(object('v1', 'Pod', 'a'))).rejects.toThrow('GET /api/v1: 503: not now');
  });
});

describe('the test control plane', () => {
  interface Pod {
    metadata: Record<string, any>;
    spec: Record<string, any>;
    status?: any;
  }

  /** Pods as an API server keeps them: a binding gives them a node, the deletion of a bound one waits for its kubelet. */
  class FakeApi {
    public readonly calls: string[] = [];
    public refuse?: ApiError;
    private readonly pods = new Map<string, Pod>();
    private readonly watch = new PassThrough();
    private uid = 0;

    public create(name: string): void {
      const pod: Pod = {
        metadata: { name, namespace: 'prod', uid: `uid-${++this.uid}`, resourceVersion: '1' },
        spec: { containers: [{ name: 'c', image: 'i' }] },
      };
      this.pods.set(name, pod);
      this.tell('ADDED', pod);
    }

    public markDeleted(name: string): void {
      this.change(name, (pod) => {
        pod.metadata.deletionTimestamp = 'now';
      });
    }

    public status(name: string): any {
      return this.pods.get(name)?.status;
    }

    public has(name: string): boolean {
      return this.pods.has(name);
    }

    public client(who: string): object {
      const call = async (verb: string, path: string, body: any) => {
        this.calls.push(`${who} ${verb} ${path}`);
        if (this.refuse) throw this.refuse;
        const [, name, sub] = /\/pods\/([^/]+)(?:\/(\w+))?$/.exec(path) ?? [];
        if (sub === 'binding') {
          this.change(name, (pod) => {
            pod.spec.nodeName = body.target.name;
          });
        }
        if (sub === 'status') {
          this.change(name, (pod) => {
            pod.status = body.status;
          });
        }
        if (verb === 'delete') this.remove(name, body);
        return {};
      };
      return {
        get: async () => ({
          kind: 'PodList',
          apiVersion: 'v1',
          items: [...this.pods.values()],
          metadata: { resourceVersion: '1' },
        }),
        open: async () => this.watch,
        create: async () => ({}),
        post: (path: string, body: any) => call('post', path, body),
        patch: (path: string, body: any) => call('patch', path, body),
        delete: (path: string, body: any) => call('delete', path, body),
      };
    }

    private remove(name: string, { gracePeriodSeconds, preconditions }: any): void {
      const pod = this.pods.get(name)!;
      expect({ gracePeriodSeconds, uid: preconditions.uid }).toEqual({ gracePeriodSeconds: 0, uid: pod.metadata.uid });
      this.pods.delete(name);
      this.tell('DELETED', pod);
    }

    private change(name: string, how: (pod: Pod) => void): void {
      const pod = structuredClone(this.pods.get(name)!);
      how(pod);
      this.pods.set(name, pod);
      this.tell('MODIFIED', pod);
    }

    private tell(type: string, object: Pod): void {
      this.watch.write(`${JSON.stringify({ type, object })}\n`);
    }
  }

  describe('a simulated kubelet', () => {
    let api: FakeApi;
    let kubelet: ScriptedKubelet;
    const running = (pod: string) => waitFor(`the address of ${pod}`, 5, () => kubelet.address('prod', pod), 2);

    const conditions = (pod: string) =>
      Object.fromEntries(
        api.status(pod).conditions.map(({ type, status }: { type: string; status: string }) => [type, status]),
      );

    beforeEach(async () => {
      api = new FakeApi();
      const plane = { clientOf: ({ name }: { name: string }) => api.client(name) } as unknown as ControlPlane;
      kubelet = await ScriptedKubelet.start(plane);
    });
    afterEach(() => kubelet.stop().catch(() => undefined));

    test("binds a pod with the scheduler's identity, and reports it as running with the node's identity", async () => {
      api.create('db-0');
      expect(await running('db-0')).toBe('198.18.0.1');
      expect(api.calls).toEqual([
        'system:kube-scheduler post /api/v1/namespaces/prod/pods/db-0/binding',
        'system:node:node-0 patch /api/v1/namespaces/prod/pods/db-0/status',
      ]);
      expect(api.status('db-0')).toMatchObject({
        phase: 'Running',
        podIP: '198.18.0.1',
        podIPs: [{ ip: '198.18.0.1' }],
      });
      expect(conditions('db-0')).toEqual({
        PodScheduled: 'True',
        Initialized: 'True',
        ContainersReady: 'True',
        Ready: 'True',
      });
    });

    test('does not start a pod that the test holds back until the test releases it', async () => {
      kubelet.hold('prod', 'db-0');
      api.create('db-0');
      api.create('db-1');
      await running('db-1');
      await waitFor('db-0 to be bound', 5, () => kubelet.waits('prod', 'db-0'), 2);
      expect([kubelet.address('prod', 'db-0'), api.status('db-0')]).toEqual([undefined, undefined]);
      await kubelet.release('prod', 'db-0');
      expect([kubelet.waits('prod', 'db-0'), kubelet.address('prod', 'db-0'), api.status('db-0').podIP]).toEqual([
        false,
        '198.18.0.2',
        '198.18.0.2',
      ]);
    });

    test('reports a pod as not ready, and as ready again, at the same address', async () => {
      api.create('db-0');
      await running('db-0');
      await kubelet.setReady('prod', 'db-0', false);
      expect(conditions('db-0')).toMatchObject({ ContainersReady: 'False', Ready: 'False', Initialized: 'True' });
      expect(api.status('db-0')).toMatchObject({
        podIP: '198.18.0.1',
        containerStatuses: [{ name: 'c', ready: false }],
      });
      await kubelet.setReady('prod', 'db-0', true);
      expect(conditions('db-0').Ready).toBe('True');
      expect(api.status('db-0').podIP).toBe('198.18.0.1');
    });

    test('throws if it is asked to change the readiness of a pod that is not running', async () => {
      await expect(kubelet.setReady('prod', 'db-0', false)).rejects.toThrow('the pod prod/db-0 does not run');
    });

    test('removes a deleted pod, and gives a new pod of the same name another address', async () => {
      api.create('db-0');
      await running('db-0');
      api.markDeleted('db-0');
      await waitFor('db-0 to be gone', 5, () => !api.has('db-0'), 2);
      api.create('db-0');
      expect(await waitFor('db-0 again', 5, () => kubelet.address('prod', 'db-0'), 2)).toBe('198.18.0.2');
    });

    test('keeps a deleted pod terminating until the test releases it, if the test asks for that', async () => {
      api.create('db-0');
      await running('db-0');
      kubelet.keep('prod', 'db-0');
      api.markDeleted('db-0');
      api.create('db-1');
      await running('db-1');
      expect(api.has('db-0')).toBe(true);
      await kubelet.release('prod', 'db-0');
      expect(api.has('db-0')).toBe(false);
    });

    test('ignores a 409 Conflict from the API server, because it means that the pod was deleted or replaced', async () => {
      api.refuse = new ApiError('PATCH', 409, '{}');
      api.create('db-0');
      await waitFor('the binding', 5, () => api.calls.length > 0, 2);
      await expect(kubelet.stop()).resolves.toBeUndefined();
    });

    test('fails on any other API error, and names the pod', async () => {
      api.refuse = new ApiError('POST', 403, '{"message":"forbidden"}');
      api.create('db-0');
      await waitFor('the binding', 5, () => api.calls.length > 0, 2);
      await expect(running('db-0')).rejects.toThrow(
        'the kubelet of node-0 and the pod prod/db-0: POST: 403: forbidden',
      );
      await expect(kubelet.stop()).rejects.toThrow('the pod prod/db-0: POST: 403: forbidden');
    });
  });
});

describe('a request whose connection the API server closes without an answer', () => {
  const used = new Set<Socket>();
  // Each connection gets one answer at most.
  const server = createServer(({ socket, url }, response) => {
    if (used.has(socket) || url === '/never') socket.destroy();
    else response.end('answer');
    used.add(socket);
  });
  let client: ApiClient;

  beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
  beforeEach(() => {
    client = new ApiClient({ server: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, ca: '', token: '' });
  });
  afterEach(() => client.close());
  afterAll(() => void server.close());

  test('is sent again if the connection had been idle', async () => {
    expect([await client.get('/first'), await client.get('/second')]).toEqual(['answer', 'answer']);
  });

  test('fails if the connection was new', async () => {
    await expect(client.get('/never')).rejects.toThrow('socket hang up');
  });
});
