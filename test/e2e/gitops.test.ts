import { execFileSync } from 'child_process';
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { application, isSettled } from '../../e2e/workload/gitops/argo-cd';
import { claimCases, HAPPENINGS, judged } from '../../e2e/workload/gitops/claim-cases';
import { examples } from '../../e2e/workload/gitops/examples';
import { fate, uids } from '../../e2e/workload/gitops/fate';
import { lastWritten } from '../../e2e/workload/gitops/flux';
import { assertLoopbackAlone } from '../../e2e/workload/gitops/loopback-alone';
import { Repository } from '../../e2e/workload/gitops/repository';
import { failed, result } from '../../e2e/workload/gitops/result';

describe('the Argo CD driver of the GitOps tests', () => {
  const synced = { sync: { status: 'Synced', revision: 'abc' }, operationState: { phase: 'Succeeded' } };
  const seen = (status: object, more: object = {}) =>
    isSettled({ ...application('a', 'a', 'file:///a'), status, ...more }, 'abc');

  test('treats an Application as settled when it is synced to the wanted revision and no operation is running', () => {
    expect(seen(synced)).toBe(true);
    expect(seen(synced, { operation: {} })).toBe(false);
    expect(seen({ ...synced, sync: { status: 'Synced', revision: 'older' } })).toBe(false);
    expect(seen({ ...synced, sync: { status: 'OutOfSync', revision: 'abc' } })).toBe(false);
    expect(seen({ ...synced, operationState: { phase: 'Running' } })).toBe(false);
    expect(seen({})).toBe(false);
  });
});

describe('the GitOps test cases about PVCs', () => {
  const CLAIM_CASES = claimCases(true);

  test('expect all PVCs to be kept if the GitOps tool does not track its objects by label', () => {
    expect(claimCases(false).map(({ promised }) => promised.claims)).toEqual(Array(12).fill('kept'));
  });

  test('expect a tool that tracks objects by label to delete the PVCs of a StatefulSet only with untracked: false', () => {
    for (const happening of HAPPENINGS) {
      expect(
        CLAIM_CASES.filter((each) => each.happening === happening).map(({ untracked, promised: { claims } }) => ({
          untracked,
          claims,
        })),
      ).toEqual([
        { untracked: false, claims: 'deleted' },
        { untracked: true, claims: 'kept' },
        { untracked: undefined, claims: 'kept' },
      ]);
    }
  });

  test('each have their own namespace', () => {
    expect(new Set(CLAIM_CASES.map(({ name }) => name)).size).toBe(CLAIM_CASES.length);
  });

  test('pass only if the PVCs and pods are kept or deleted as that case expects', () => {
    const [control, untracked] = CLAIM_CASES;
    expect(judged(control, { claims: 'deleted', pods: 'deleted' }).passed).toBe(true);
    expect(judged(control, { claims: 'kept', pods: 'kept' })).toMatchObject({
      passed: false,
      why: 'claims are kept, and not deleted',
    });
    expect(judged(untracked, { claims: 'kept', pods: 'kept' })).toMatchObject({
      passed: true,
      seen: 'claims kept, pods kept',
    });
    expect(judged(untracked, { claims: 'some deleted', pods: 'deleted' }).why).toBe(
      'claims are some deleted, and not kept; pods are deleted, and not kept',
    );
  });
});

describe('the examples in the GitOps tests', () => {
  test('are each applied in their own namespace, without the objects that change cluster DNS', () => {
    const all = examples();
    expect(all.map(({ subject }) => subject)).toContain('etcd/manifests/etcd.k8s.yaml');
    expect(all.some(({ subject }) => subject.includes('cluster-dns'))).toBe(false);
    expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
    for (const { name, objects } of all) {
      expect(new Set(objects.map(({ metadata }) => metadata.namespace))).toEqual(new Set([name]));
    }
  });
});

describe('detecting whether a GitOps tool deleted objects', () => {
  const object = (uid: string, deletionTimestamp?: string) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: `data-${uid}`, uid, deletionTimestamp },
  });

  test.each([
    ['kept', ['a', 'b'], 'kept'],
    ['kept beside new ones', ['c', 'b', 'a'], 'kept'],
    ['deleted', [], 'deleted'],
    ['deleted and re-created under the same names', ['c', 'd'], 'deleted'],
    ['partly deleted', ['b'], 'some deleted'],
  ])('recognizes objects that are %s', (_, after, expected) => expect(fate(['a', 'b'], after)).toBe(expected));

  test('counts a terminating PVC as already deleted', () => {
    expect(uids([object('a', '2026-01-01T00:00:00Z'), object('b')])).toEqual(['b']);
  });
});

describe('the Flux driver of the GitOps tests', () => {
  const applied = (name: string, action: string) =>
    `${JSON.stringify({ msg: 'server-side apply completed', name, output: { 'StatefulSet/a/db': action } })}\n`;

  test('reads the changed objects from the last apply of a Kustomization in the log, and fails if there is none', () => {
    const log = applied('a', 'created') + applied('a', 'unchanged') + applied('b', 'configured');
    expect(lastWritten(log, 'a')).toEqual([]);
    expect(lastWritten(log, 'b')).toEqual(['StatefulSet/a/db is configured']);
    expect(() => lastWritten(log, 'c')).toThrow('the log tells of no apply of c');
  });
});

describe('the network guard of the GitOps tests', () => {
  const address = (internal: boolean) => [
    { address: '', netmask: '', mac: '', cidr: null, family: 'IPv4' as const, internal },
  ];

  test('lets the controllers start only if loopback is the only network interface', () => {
    expect(() => assertLoopbackAlone({ lo: address(true) })).not.toThrow();
    expect(() => assertLoopbackAlone({ lo: address(true), eth0: address(false) })).toThrow(
      'this must run without a network, and there is eth0',
    );
  });
});

describe('the Git repository of the GitOps tests', () => {
  const folder = mkdtempSync(join(tmpdir(), 'gitops-repository-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  test('contains exactly the given objects in each commit', () => {
    const repository = new Repository(join(folder, 'set'));
    const object = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
    const first = repository.commit([object('one'), object('two')]);
    const second = repository.commit([object('one')]);
    const names = (revision: string) =>
      execFileSync('git', ['show', `${revision}:manifests.yaml`], { cwd: join(folder, 'set'), encoding: 'utf8' }).match(
        /"name": "\w+"/g,
      );
    expect(names(first)).toEqual(['"name": "one"', '"name": "two"']);
    expect(names(second)).toEqual(['"name": "one"']);
    expect(repository.url).toMatch(/^file:\/\/\/.*\/set$/);
  });
});

describe('the results of the GitOps tests', () => {
  const named = { name: 'out-untracked', subject: 'untracked: true', what: 'taken out of the repository' };

  test('say what was seen, and why a case has failed', () => {
    const results = [
      result({ ...named, subject: 'default' }, 'claims deleted, pods deleted', []),
      result(named, 'claims deleted, pods deleted', [
        'claims are deleted, and not kept',
        'pods are deleted, and not kept',
      ]),
      failed(named, new Error('no answer')),
    ];
    expect(results.map(({ seen, passed, why }) => [seen, passed, why])).toEqual([
      ['claims deleted, pods deleted', true, undefined],
      ['claims deleted, pods deleted', false, 'claims are deleted, and not kept; pods are deleted, and not kept'],
      ['-', false, 'no answer'],
    ]);
  });
});
