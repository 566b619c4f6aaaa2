import type { ApiObject } from 'cdk8s';
import type * as kplus from 'cdk8s-plus-28';
import type { HeadlessServiceOptions } from './service-options';
import { headlessServiceSpec } from './service-spec';
import { governingServiceExists } from '../../rules/identity/governing-service-exists';
import type { Members } from '../identity/members';
import type { DeclaredPod } from '../pod/declared-pod';
import type { Declaration } from '../stages/declaration';
import type { ObjectFactory } from '../stages/plain-object';

/** Adds the Service that gives each pod its DNS name, unless the user declares it elsewhere. */
export function addHeadlessService(
  make: ObjectFactory,
  options: HeadlessServiceOptions,
  members: Members,
  workload: Pick<kplus.Workload, 'matchLabels'>,
  pod: () => DeclaredPod,
): ApiObject | undefined {
  if (options.create === false) return undefined;
  const { name, labels, annotations } = options;
  return make('Service', 'v1', 'Service', { name, labels, annotations }, () =>
    headlessServiceSpec({
      selector: options.selector ?? workload.matchLabels,
      ports: pod().headlessPorts(options.appProtocols),
      explicitPorts: options.servicePorts,
      publishNotReadyAddresses:
        options.publishNotReadyAddresses ?? (members.bootstrapTogether || members.followPrimary),
      ipFamilies: options.ipFamilies,
      ipFamilyPolicy: options.ipFamilyPolicy,
    }),
  );
}

/** With `create: false`, a Service that the app lacks exists elsewhere or is not wanted. `check` must know that too. */
export function acceptMissingService(name: string, declaration: Declaration): void {
  const { id } = governingServiceExists;
  declaration.beforeRendering((app) => {
    if (app.named('Service', name).length === 0) declaration.assume(id, 'headlessService.create is false');
  });
}
