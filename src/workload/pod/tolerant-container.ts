import * as kplus from 'cdk8s-plus-28';
import { usableSizes } from './container-sizes';
import { missingProbePorts } from './missing-probe-ports';
import { DeclarationProblem } from '../stages/problem';
import { roundedForPlus } from '../values/spelled-size';

type Built = {
  readonly container: kplus.Container;
  readonly declaredProps: kplus.ContainerProps;
  readonly problems: DeclarationProblem[];
};

/**
 * Builds a cdk8s-plus container. Parts that cdk8s-plus refuses are left out and returned as problems, so that the user's code
 * continues and everything else is checked too.
 *
 * @param call the method that was called
 * @param props as declared
 * @param build adds the container and returns it
 */
export function buildAndCollectProblems(
  call: string,
  props: kplus.ContainerProps,
  build: (props: kplus.ContainerProps) => kplus.Container,
): Built {
  const field = props.name === undefined ? call : `${call}(${JSON.stringify(props.name)})`;
  const { usable, problems } = usableSizes(field, props);
  let declaredProps = usable;
  try {
    if (call === 'addInitContainer') declaredProps = withoutInitProbes(field, declaredProps, problems);
    declaredProps = withoutDuplicatePorts(field, declaredProps, problems);
    const container = build(declaredProps);
    return { container, declaredProps, problems: [...problems, ...missingProbePorts(field, declaredProps, container)] };
  } catch (e) {
    problems.push({
      field,
      message: `cdk8s-plus rejects the container: ${(e as Error).message}`,
      fix: 'correct the error that this message describes',
    });
    return { ...bare(props, build), problems };
  }
}

/** Builds a fallback container with only a name and an image. */
function bare(
  { name, image }: kplus.ContainerProps,
  build: (props: kplus.ContainerProps) => kplus.Container,
): Omit<Built, 'problems'> {
  const declaredProps = { name, image };
  return { container: build(declaredProps), declaredProps };
}

/** Removes and reports the probes of an init container, unless it is a sidecar. */
function withoutInitProbes(
  field: string,
  props: kplus.ContainerProps,
  problems: DeclarationProblem[],
): kplus.ContainerProps {
  if (props.restartPolicy === 'Always') return props;
  const { readiness, liveness, startup, ...rest } = props;
  for (const [kind, probe] of Object.entries({ readiness, liveness, startup })) {
    if (!probe) continue;
    problems.push({
      field: `${field}.${kind}`,
      message: `an init container cannot have a ${kind} probe, because it runs to completion before the other containers start: the API server rejects the pod`,
      fix: 'leave the probe out, or make the container a sidecar with restartPolicy: ContainerRestartPolicy.ALWAYS',
    });
  }
  return rest;
}

/** Keeps the first port of each name, and of each number and protocol. `portNumber` comes before all others. */
function withoutDuplicatePorts(
  field: string,
  props: kplus.ContainerProps,
  problems: DeclarationProblem[],
): kplus.ContainerProps {
  const portNumber = props.portNumber ?? props.port;
  const numbers = new Set(portNumber ? [numberAndProtocol({ number: portNumber })] : []);
  const names = new Set<string | undefined>();
  const duplicates = new Map<string, Omit<DeclarationProblem, 'field'>>();
  const ports: kplus.ContainerPort[] = [];
  for (const port of props.ports ?? []) {
    const number = numberAndProtocol(port);
    if (port.name && names.has(port.name)) {
      duplicates.set(port.name, {
        message: `two ports are called ${JSON.stringify(port.name)}: the API server rejects the pod`,
        fix: 'give each port a unique name, even if the protocols differ',
      });
    } else if (numbers.has(number)) {
      duplicates.set(number, {
        message: `port ${number} is declared twice: only one of its names would work`,
        fix: 'declare each number only once per protocol; portNumber also counts as a port',
      });
    } else {
      names.add(port.name);
      numbers.add(number);
      ports.push(port);
    }
  }
  for (const duplicate of duplicates.values()) problems.push({ field: `${field}.ports`, ...duplicate });
  return duplicates.size === 0 ? props : { ...props, ports };
}

function numberAndProtocol({ number, protocol }: kplus.ContainerPort): string {
  return `${number} (${protocol || kplus.Protocol.TCP})`;
}

/**
 * Always sets `resources`. Otherwise cdk8s-plus sets limits of 1.5 CPU and 2 GiB, which a database's cache can exceed.
 */
export function withoutLimits(cont: kplus.ContainerProps): kplus.ContainerProps {
  return { ...cont, resources: roundedForPlus(cont.resources ?? {}) };
}
