import { objectsOf, PRIORITY_CLASS, withBackups, withDatabases } from './apps';
import { changedTexts, liveObjects, substituted } from './arrival';
import { Controller, LIMIT } from './controller';
import { HealthyApp, VARIABLES } from './healthy-app';
import { failed, Named, Result, result } from './result';
import { define, schemaless } from './set-up';
import { Tool } from './tools';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { waitFor } from '../../harness/process/wait';

export const LATER_APPLIES: Named = {
  name: 'app-later-applies',
  subject: 'the Job that binds the PVC of backups',
  what: 'compared again, a new version, an overlay',
};

export const ADDED_DATABASES: Named = {
  name: 'app-added-databases',
  subject: 'the Job of `addDatabase()`',
  what: 'a database is added, and one is removed',
};

/** What the apps and the examples need in a cluster. The operators of these custom resources do not run. */
export async function prepareForApps(plane: ControlPlane): Promise<void> {
  const certificates = schemaless('cert-manager.io', 'Certificate', 'certificates', { status: {} });
  await define(plane, 'cert-manager.io/v1', [certificates]);
  await define(plane, 'monitoring.coreos.com/v1', [
    schemaless('monitoring.coreos.com', 'PodMonitor', 'podmonitors'),
    schemaless('monitoring.coreos.com', 'PrometheusRule', 'prometheusrules'),
  ]);
  await define(plane, 'external-secrets.io/v1', [
    schemaless('external-secrets.io', 'ExternalSecret', 'externalsecrets'),
  ]);
  await plane.apply([
    { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name: PRIORITY_CLASS }, value: 1 },
  ]);
}

/**
 * Installs an app. The controller must report it as healthy, and every string must arrive in the cluster unchanged,
 * apart from the user's variables.
 */
export async function becomesHealthy(
  plane: ControlPlane,
  tool: Tool,
  controller: Controller,
  each: HealthyApp,
): Promise<Result> {
  try {
    const objects = objectsOf(each.name, each.declare);
    const app = await controller.create(each.name, objects, { variables: VARIABLES });
    await app.whenApplied();
    await issueCertificates(plane, objects);
    await app.whenHealthy();

    const rendered = tool.substitutes ? substituted(objects, VARIABLES) : objects;
    const expected = tool.tracksByLabel ? rendered.map((object) => withTrackingLabel(object, each.name)) : rendered;
    const live = await liveObjects(plane.client, expected);
    const changed = expected.flatMap((object, at) =>
      changedTexts(object, live[at], `${object.kind}/${object.metadata.name}`),
    );
    const declared = JSON.stringify(objects);
    const wrong = [
      ...changed.map((path) => `${path} has changed`),
      ...each.uses.filter((name) => !declared.includes(`\${${name}}`)).map((name) => `it has no variable ${name}`),
      ...(await app.drift()),
    ];
    const variables = tool.substitutes && each.uses.length > 0 ? ', variables replaced' : '';
    return result(each, wrong.length > 0 ? 'healthy' : `healthy, unchanged${variables}`, wrong);
  } catch (error) {
    return failed(each, error as Error);
  }
}

/** Argo CD 2 writes the name of the app into this label of each object, but not into selectors or pod templates. */
function withTrackingLabel(object: KubernetesObject, app: string): KubernetesObject {
  const labels = { ...object.metadata.labels, 'app.kubernetes.io/instance': app };
  return { ...object, metadata: { ...object.metadata, labels } };
}

/** Marks the Certificates as ready in place of cert-manager, because Argo CD only then considers them healthy. */
async function issueCertificates({ client }: ControlPlane, objects: readonly KubernetesObject[]): Promise<void> {
  const status = { conditions: [{ type: 'Ready', status: 'True', message: 'issued by the test' }] };
  for (const certificate of objects.filter(({ kind }) => kind === 'Certificate')) {
    await client.patch(`${await client.pathOf(certificate)}/status`, { status });
  }
}

/** The template of a Job is immutable, and that must not stop a later apply. */
export async function survivesLaterApplies({ client }: ControlPlane, controller: Controller): Promise<Result> {
  const { name } = LATER_APPLIES;
  const [first, second] = ['8.8.0', '8.8.1'].map((version) => objectsOf(name, withBackups(version)));
  const overlaid = JSON.parse(JSON.stringify(second).replaceAll('docker.io/library/', 'mirror.example.com/'));
  const onlyJob = (image: string) =>
    waitFor(
      `one completed Job with the image ${image}`,
      LIMIT,
      async () => {
        const { items } = await client.get(`/apis/batch/v1/namespaces/${name}/jobs`);
        const [job] = items;
        return (
          items.length === 1 && job.status.succeeded && job.spec.template.spec.containers[0].image === image && job
        );
      },
      1000,
    );
  try {
    const app = await controller.create(name, first, { variables: VARIABLES });
    await app.whenHealthy();
    const installed = await onlyJob('docker.io/library/redis:8.8.0');
    const wrong = await app.drift();
    const compared = await onlyJob('docker.io/library/redis:8.8.0');
    if (compared.metadata.uid !== installed.metadata.uid) wrong.push('the Job was created again');

    await app.commit(second);
    await app.whenHealthy();
    await onlyJob('docker.io/library/redis:8.8.1');

    await app.commit(overlaid);
    await app.whenHealthy();
    await onlyJob('mirror.example.com/redis:8.8.1');
    return result(LATER_APPLIES, 'healthy each time, one Job', wrong);
  } catch (error) {
    return failed(LATER_APPLIES, error as Error);
  }
}

/** Checks that each change to the `addDatabase()` calls replaces the Job, and does not restart the server's pod. */
export async function addsDatabases({ client }: ControlPlane, controller: Controller): Promise<Result> {
  const { name } = ADDED_DATABASES;
  const memberUid = async () => (await client.get(`/api/v1/namespaces/${name}/pods/db-0`)).metadata.uid;
  const onlyJob = (databases: readonly string[]) =>
    waitFor(
      `one completed Job for ${databases.join(' and ')}`,
      LIMIT,
      async () => {
        const { items } = await client.get(`/apis/batch/v1/namespaces/${name}/jobs`);
        const grants = items[0].spec.template.spec.containers[0].args.join();
        const expected = databases.map((each) => `owner ${each} ${each}`).join();
        return items.length === 1 && items[0].status.succeeded && grants === expected;
      },
      1000,
    );
  try {
    const app = await controller.create(name, objectsOf(name, withDatabases('shop')), { variables: VARIABLES });
    await app.whenHealthy();
    await onlyJob(['shop']);
    const member = await memberUid();
    for (const databases of [['shop', 'crm'], ['crm']]) {
      await app.commit(objectsOf(name, withDatabases(...databases)));
      await app.whenHealthy();
      await onlyJob(databases);
    }
    const restarted = (await memberUid()) === member ? [] : ['the member was replaced'];
    return result(ADDED_DATABASES, 'healthy each time, one Job, no restart', [...restarted, ...(await app.drift())]);
  } catch (error) {
    return failed(ADDED_DATABASES, error as Error);
  }
}
