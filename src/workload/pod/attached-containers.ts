import * as kplus from 'cdk8s-plus-28';
import { PLUS_DEFAULTS } from '../../rules/rule';
import { DeclarationProblem } from '../stages/problem';
import { inApiSpelling } from '../values/api-spelling';
import type * as kube from '../values/kubernetes';

/** Warns about containers from `new kplus.Container()`, which have the cdk8s-plus defaults for a web server. */
export function attachedProblems(attached: readonly kplus.Container[]): DeclarationProblem[] {
  return attached.flatMap((container) => {
    const defaults = defaultsOf(container);
    return defaults.length === 0
      ? []
      : [
          {
            ruleId: PLUS_DEFAULTS,
            severity: 'warning' as const,
            acknowledgeable: true,
            field: `attachContainer(${JSON.stringify(container.name)})`,
            message: `the container has these cdk8s-plus defaults: ${defaults.join(', ')}; with them, a database can be killed at its memory limit, restarted during recovery, or unable to write`,
            fix: 'use addContainer() with the same props, which renders only the fields that you set',
          },
        ];
  });
}

/** Lists the cdk8s-plus defaults that a container has, by comparing it with a minimal container. */
function defaultsOf(container: kplus.Container): string[] {
  const rendered = inApiSpelling(container._toKube());
  const { image, portNumber } = container;
  const assumed = inApiSpelling(new kplus.Container({ image, portNumber })._toKube());
  const equal = (part: (json: kube.Container) => unknown) =>
    part(assumed) !== undefined && JSON.stringify(part(rendered)) === JSON.stringify(part(assumed));
  const { cpu, memory } = assumed.resources?.limits ?? {};
  const { failureThreshold = 3, periodSeconds = 10 } = assumed.startupProbe ?? {};
  return [
    ...(equal((json) => json.resources) ? [`limits of ${cpu} CPU and ${memory} memory`] : []),
    ...(equal((json) => json.imagePullPolicy) ? [`imagePullPolicy ${assumed.imagePullPolicy}`] : []),
    ...(equal((json) => json.securityContext?.readOnlyRootFilesystem || undefined)
      ? ['a read-only root filesystem']
      : []),
    ...(equal((json) => json.startupProbe)
      ? [`a startup probe on port ${portNumber} that gives up after ${failureThreshold * periodSeconds} seconds`]
      : []),
  ];
}
