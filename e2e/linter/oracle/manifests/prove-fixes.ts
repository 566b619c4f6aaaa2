import assert from 'assert';
import { writeFileSync } from 'fs';
import { Version } from './versions';
import type { Json } from '../../../../src/model/values/json';
import { type ValidSet, validSet } from '../../../../test/rules/harness';
import { ControlPlane } from '../../../harness/control-plane/control-plane';
import { Shell } from '../../procedures/shell';
import { Part } from '../tally';

/** Runs a kubectl command on one object, and returns the stored object. Fails with the message of kubectl. */
type Kubectl = (command: string, object: Json) => Promise<Json>;

const ZONE = { name: 'TZ', value: 'UTC' };

/** Creates a StatefulSet with a variable twice, and returns its variables after a command has removed one copy. */
async function withoutDuplicate(kubectl: Kubectl, { set, container }: ValidSet, command: string): Promise<Json> {
  container.env = [ZONE, ZONE];
  await kubectl('apply', set);
  container.env = [ZONE];
  return (await kubectl(command, set)).spec.template.spec.containers[0].env;
}

/** What the fixes say about objects that already exist. */
const CLAIMS: Readonly<Record<string, (kubectl: Kubectl, objects: ValidSet) => Promise<void>>> = {
  'a client-side apply removes both copies of a variable': async (kubectl, objects) => {
    assert.strictEqual(await withoutDuplicate(kubectl, objects, 'apply'), undefined);
  },
  'kubectl replace keeps one copy of a variable, also through the next apply': async (kubectl, objects) => {
    assert.deepStrictEqual(await withoutDuplicate(kubectl, objects, 'replace'), [ZONE]);
    assert.deepStrictEqual((await kubectl('apply', objects.set)).spec.template.spec.containers[0].env, [ZONE]);
  },
  'a label leaves a claim template only when the StatefulSet is recreated': async (kubectl, { set, claim }) => {
    claim.metadata.labels = { version: '1.0.0' };
    await kubectl('apply', set);
    delete claim.metadata.labels;
    await assert.rejects(kubectl('apply', set), /is invalid/);
    await kubectl('replace --force --cascade=orphan', set);
  },
  'a Job gets other pod labels only when it is recreated': async (kubectl, { set }) => {
    const spec = { restartPolicy: 'Never', containers: [{ name: 'setup', image: 'busybox' }] };
    const job = (app: string): Json => ({
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: set.metadata,
      spec: { template: { metadata: { labels: { app } }, spec } },
    });
    await kubectl('apply', job('server'));
    await assert.rejects(kubectl('apply', job('setup')), /immutable/);
    await kubectl('replace --force', job('setup'));
  },
  'a second port with the same target can be removed, but not given the same number': async (kubectl, { service }) => {
    const alias = { name: 'alias', port: 81, targetPort: 80 };
    service.spec.ports.push(alias);
    await kubectl('apply', service);
    alias.port = 80;
    await assert.rejects(kubectl('replace', service), /Duplicate value/);
    service.spec.ports.pop();
    assert.strictEqual((await kubectl('apply', service)).spec.ports.length, 1);
  },
  'a Secret is accepted once the field sops is gone, as after its decryption': async (kubectl, { set }) => {
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: set.metadata, stringData: { token: 'made-up' } };
    await assert.rejects(kubectl('apply', { ...secret, sops: { version: '3.9.0' } }), /unknown field "sops"/);
    await kubectl('apply', secret);
  },
  'fsGroup can be added to an existing StatefulSet': async (kubectl, { set, pod }) => {
    pod.securityContext = { runAsUser: 1000 };
    await kubectl('apply', set);
    Object.assign(pod.securityContext, { fsGroup: 1000, fsGroupChangePolicy: 'OnRootMismatch' });
    assert.strictEqual((await kubectl('apply', set)).spec.template.spec.securityContext.fsGroup, 1000);
  },
  'an apply without replicas scales to one pod': async (kubectl, { set }) => {
    await kubectl('apply', set);
    delete set.spec.replicas;
    assert.strictEqual((await kubectl('apply', set)).spec.replicas, 1);
  },
  'a client-side apply keeps the pods after set-last-applied': async (kubectl, { set }) => {
    await kubectl('apply', set);
    delete set.spec.replicas;
    await kubectl('apply set-last-applied', set);
    assert.strictEqual((await kubectl('apply', set)).spec.replicas, 3);
  },
  'a server-side apply keeps the pods if another manager owns replicas': async (kubectl, { set }) => {
    await kubectl('apply --server-side', set);
    await kubectl('apply --server-side --field-manager=handover --validate=false', { ...set, spec: { replicas: 3 } });
    delete set.spec.replicas;
    assert.strictEqual((await kubectl('apply --server-side', set)).spec.replicas, 3);
  },
};

/** Follows the fixes that need care on an existing object, both in the harmful way and in the way that they advise. */
export async function proveFixes(version: Version): Promise<Part> {
  const plane = await ControlPlane.start({ version });
  try {
    const shell = new Shell(plane, plane.folder.file('fixes'));
    await shell.succeed('kubectl create namespace prod');
    const kubectl: Kubectl = async (command, object) => {
      writeFileSync(`${shell.folder}/object.json`, JSON.stringify(object));
      await shell.succeed(`kubectl ${command} -f object.json`);
      return JSON.parse((await shell.run('kubectl get -f object.json -o json')).stdout);
    };
    const claims = Object.entries(CLAIMS);
    const failures: string[] = [];
    for (const [i, [claim, prove]] of claims.entries()) {
      await prove(kubectl, validSet(`case${i}`)).catch((error: Error) => failures.push(`${claim}: ${error.message}`));
    }
    return {
      name: `fixes, Kubernetes ${version}`,
      passed: claims.length - failures.length,
      failed: failures.length,
      detail: 'fixes that are applied to existing objects',
      failures,
    };
  } finally {
    await plane.stop();
  }
}
