// Combines the options of options.ts into apps.
import { ApiObject, App, Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import { type Arguments, type Group, IMAGE, optionValues } from './options';
import { type Finding, PlatformDefaults, StatefulWorkload } from '../../../src';
import { currentManifest } from '../../../src/workload/stages/current-manifest';
import { attempt } from '../../../src/workload/values/plain';
import { mistakes } from '../../support';

/** One value of one option. Without `option`, it only asks for the call that takes the group. */
export interface Choice {
  readonly group: Group;
  readonly option?: string;
  /** An index into the values of the option. */
  readonly value: number;
}

export const CHOICES: readonly Choice[] = Object.entries(optionValues(new App())).flatMap(([group, options]) =>
  Object.entries<unknown[]>(options).flatMap(([option, values]) =>
    values.map((_, value) => ({ group: group as Group, option, value })),
  ),
);

export const nameOf = ({ group, option }: Choice): string => `${group}.${option}`;

/** Up to `most` different options. The props are drawn more often, because they affect every object. */
export function combinations(most: number): fc.Arbitrary<Choice[]> {
  const props = CHOICES.filter(({ group }) => group === 'props');
  const choice = fc.noBias(fc.constantFrom(...CHOICES, ...props));
  return fc.uniqueArray(choice, { selector: nameOf, maxLength: most, size: 'max' });
}

export interface Declared {
  readonly chart: Chart;
  readonly workload: StatefulWorkload;
  /** The objects that the library was given. */
  readonly given: Partial<Arguments>;
}

/** The options that a call cannot do without. */
function requiredOptions(): Partial<Arguments> {
  return {
    restoreClaims: { snapshot: 'daily-{ordinal}', ordinals: [1] },
    exposeViaService: { name: 'exposed' },
    addExternalServices: { host: '{name}.example.com', port: 'sql' },
    addJob: { command: ['setup'] },
  };
}

function argumentsOf(choices: readonly Choice[], chart: Chart): Partial<Arguments> {
  const values: Record<Group, Record<string, unknown[]>> = optionValues(chart);
  const given: Partial<Record<Group, any>> = { props: { runAs: 1000 }, claim: { storage: Size.gibibytes(1) } };
  for (const { group, option, value } of choices) {
    given[group] ??= requiredOptions()[group] ?? {};
    if (option !== undefined) given[group][option] = values[group][option][value];
  }
  const { props, app, budget, headlessService } = given;
  Object.assign(props, { app, budget, headlessService });
  if (!props.autoscale) props.replicas ??= 3;
  return given;
}

/** Declares the workload `db` in an app of its own. */
export function declare(choices: readonly Choice[]): Declared {
  const chart = new Chart(new App(), 'test', { namespace: 'prod' });
  const given = argumentsOf(choices, chart);
  if (given.defaults) PlatformDefaults.of(chart).add(given.defaults);
  const workload = new StatefulWorkload(chart, 'db', given.props);
  const container = workload.addContainer({
    name: 'db',
    image: IMAGE,
    args: [workload.peers('{fqdn}')],
    ports: [
      { name: 'sql', number: 5432 },
      { name: 'admin', number: 8080 },
    ],
    readiness: kplus.Probe.fromTcpSocket({ port: 5432 }),
    resources: { cpu: { request: kplus.Cpu.millis(100) } },
  });
  const claim = workload.claim('data', given.claim!);
  if (given.claim!.volumeMode) claim.attach(container, '/dev/data');
  else claim.mount(container, '/data');

  if (given.restoreClaims) workload.restoreClaims('data', given.restoreClaims);
  if (given.extendContainer) workload.extendContainer(container, given.extendContainer);
  if (given.addPodFile) workload.addPodFile('/etc/db.conf', '{fqdn} {ordinal}', given.addPodFile);
  if (given.addClientService) workload.addClientService(given.addClientService);
  if (given.exposeViaService) workload.exposeViaService(given.exposeViaService);
  if (given.addPeerServices) workload.addPeerServices(given.addPeerServices);
  if (given.addExternalServices) workload.addExternalServices(given.addExternalServices);
  if (given.addNetworkPolicy) workload.addNetworkPolicy(given.addNetworkPolicy);
  if (given.addJob) workload.addJob('setup', given.addJob);

  if (given.headlessService?.create === false) {
    const metadata = { name: workload.identity.serviceName, namespace: workload.metadata.namespace };
    const spec = { clusterIP: 'None', selector: workload.matchLabels, publishNotReadyAddresses: true };
    new ApiObject(chart, 'OwnService', { apiVersion: 'v1', kind: 'Service', metadata, spec });
  }
  const { autoscale, replicas } = given.props!;
  if (autoscale && replicas === undefined) {
    const metadata = { namespace: workload.metadata.namespace };
    new kplus.HorizontalPodAutoscaler(chart, 'Autoscaler', {
      metadata,
      target: workload,
      minReplicas: autoscale.min,
      maxReplicas: autoscale.max,
    });
  }
  return { chart, workload, given };
}

export interface Outcome {
  readonly objects: any[];
  /** The warnings and errors. */
  readonly findings: readonly Finding[];
  readonly isRefused: boolean;
}

/** The manifests and findings of an app, even if its synth would fail. */
export function outcomeOf({ chart, workload }: Pick<Declared, 'chart' | 'workload'>): Outcome {
  const findings = mistakes(workload);
  const declared = chart.node.findAll().filter((each) => ApiObject.isApiObject(each));
  const objects = declared.flatMap((object) => attempt(() => currentManifest(object)) ?? []);
  return { objects, findings, isRefused: findings.some(({ severity }) => severity === 'error') };
}
