import type { SetContext } from './context';
import { cpu, duration, each, ownEnum, plusEnum, seccompProfile, size } from './values';
import { Json, list, map } from '../../model/values/json';
import { compact } from '../../workload/values/compact';
import { Code, call, code } from '../code/code';

/** Names that cannot be keys of `envVariables`: JavaScript reorders numeric keys and treats `__proto__` specially. */
const UNUSABLE_KEY = /^(\d+|__proto__)$/;

/** Declares a container with its mounts. */
export function declareContainer(
  container: Json,
  method: Code,
  storage: ReadonlyMap<string, Code>,
  context: SetContext,
): Code[] {
  const { workload, set } = context;
  const variable = context.variable(container.name === set.metadata.name ? 'container' : container.name, 'container');
  const uses: Code[] = [];
  for (const { name, mountPath, subPath, subPathExpr, readOnly, mountPropagation } of list(container.volumeMounts)) {
    const options = compact({
      subPath,
      subPathExpr,
      readOnly,
      propagation: plusEnum('MountPropagation', mountPropagation),
    });
    if (storage.has(name)) uses.push(code`${call(code`${variable}.mount`, mountPath, storage.get(name), options)};`);
  }
  for (const { name, devicePath } of list(container.volumeDevices)) {
    const isClaim = list(set.spec.volumeClaimTemplates).some(({ metadata }) => metadata.name === name);
    if (isClaim) uses.push(code`${storage.get(name)}.attach(${variable}, ${devicePath});`);
  }
  const extras = extrasOf(container);
  if (extras) uses.push(code`${workload}.extendContainer(${variable}, ${extras});`);
  const added = code`${workload}.${method}(${containerProps(container, context)});`;
  return uses.length === 0 ? [added] : [code`const ${variable} = ${added}`, ...uses];
}

/** The ports of a container, without repeats of the same number and protocol, which cdk8s-plus rejects. */
export function portsOf(container: Json): Json[] {
  const ports = list(container.ports);
  return ports.filter(
    (port) =>
      port === ports.find((first) => first.containerPort === port.containerPort && first.protocol === port.protocol),
  );
}

function containerProps(container: Json, context: SetContext): object {
  const { name, image = '', workingDir } = container;
  const words = (given: Json) => each(given, (word) => context.text(word, `${name} script`));
  const probe = (purpose: string) => action('Probe', container[`${purpose}Probe`], purpose, container, context);
  const hook = (purpose: string) => action('Handler', container.lifecycle?.[purpose], purpose, container, context);
  return {
    name,
    image,
    imagePullPolicy: plusEnum('ImagePullPolicy', container.imagePullPolicy),
    restartPolicy: plusEnum('ContainerRestartPolicy', container.restartPolicy),
    workingDir,
    command: words(container.command),
    args: words(container.args),
    ports: each(portsOf(container), (port) => ({
      name: port.name,
      number: port.containerPort,
      protocol: plusEnum('Protocol', port.protocol),
      hostPort: port.hostPort,
      hostIp: port.hostIP,
    })),
    envFrom: each(container.envFrom, (from) => envSource(from, context)),
    envVariables: envVariables(list(container.env), context),
    resources: resources(map(container.resources)),
    startup: probe('startup'),
    readiness: probe('readiness'),
    liveness: probe('liveness'),
    lifecycle: compact({ postStart: hook('postStart'), preStop: hook('preStop') }),
    securityContext: securityContext(map(container.securityContext)),
  };
}

function extrasOf(container: Json): object | undefined {
  const actions = [
    container.startupProbe,
    container.readinessProbe,
    container.livenessProbe,
    ...Object.values(map(container.lifecycle)),
  ];
  return compact({
    probePortNames: actions.some((one) => typeof (one?.httpGet ?? one?.tcpSocket)?.port === 'string') || undefined,
    terminationMessagePath: container.terminationMessagePath,
    terminationMessagePolicy: ownEnum('TerminationMessagePolicy', container.terminationMessagePolicy),
    seLinuxOptions: container.securityContext?.seLinuxOptions,
  });
}

function envSource({ configMapRef, secretRef, prefix }: Json, context: SetContext): Code | undefined {
  if (configMapRef) {
    return call(code`kplus.Env.fromConfigMap`, context.reference('ConfigMap', configMapRef.name), prefix);
  }
  return secretRef && call(code`kplus.Env.fromSecret`, context.reference('Secret', secretRef.name));
}

function envVariables(env: readonly Json[], context: SetContext): object | undefined {
  const variables = new Map<string, Code | undefined>();
  for (const variable of env) {
    if (!variables.has(variable.name) && !UNUSABLE_KEY.test(variable.name)) {
      variables.set(variable.name, envValue(variable, context));
    }
  }
  return compact(Object.fromEntries(variables));
}

function envValue({ name, value = '', valueFrom }: Json, context: SetContext): Code | undefined {
  if (valueFrom === undefined) return code`kplus.EnvValue.fromValue(${context.text(value, `${name} value`)})`;
  const { secretKeyRef, configMapKeyRef, fieldRef, resourceFieldRef } = valueFrom;
  const { name: holder, key, optional } = map(secretKeyRef ?? configMapKeyRef);
  if (secretKeyRef) {
    return call(
      code`kplus.EnvValue.fromSecretValue`,
      { secret: context.reference('Secret', holder), key },
      compact({ optional }),
    );
  }
  if (configMapKeyRef) {
    return call(code`kplus.EnvValue.fromConfigMap`, context.reference('ConfigMap', holder), key, compact({ optional }));
  }
  if (fieldRef) {
    const [, path = fieldRef.fieldPath, subscript] = /^(.*)\['(.*)'\]$/.exec(fieldRef.fieldPath) ?? [];
    const field = plusEnum('EnvFieldPaths', path);
    return field && call(code`kplus.EnvValue.fromFieldRef`, field, compact({ key: subscript }));
  }
  const resource = plusEnum('ResourceFieldPaths', resourceFieldRef?.resource);
  return resource && call(code`kplus.EnvValue.fromResource`, resource, compact({ divisor: resourceFieldRef.divisor }));
}

function resources({ requests, limits }: Json): object | undefined {
  const range = (name: string, express: (quantity: unknown) => unknown) =>
    compact({ request: express(requests?.[name]), limit: express(limits?.[name]) });
  return compact({
    cpu: range('cpu', cpu),
    memory: range('memory', size),
    ephemeralStorage: range('ephemeral-storage', (quantity) => size(quantity, ['Gi', 'Ti'])),
  });
}

/** A probe, or the handler of a lifecycle hook. */
function action(
  type: 'Probe' | 'Handler',
  given: Json,
  purpose: string,
  container: Json,
  context: SetContext,
): Code | undefined {
  if (given === undefined) return undefined;
  const { exec, httpGet, tcpSocket } = given;
  const factory = type === 'Probe' ? code`kplus.Probe` : code`kplus.Handler`;
  const timing = compact({
    initialDelaySeconds: duration(given.initialDelaySeconds),
    periodSeconds: duration(given.periodSeconds),
    timeoutSeconds: duration(given.timeoutSeconds),
    successThreshold: given.successThreshold,
    failureThreshold: given.failureThreshold,
  });
  if (exec) {
    return call(
      code`${factory}.fromCommand`,
      list(exec.command).map((word) => context.text(word, `${container.name} ${purpose} script`)),
      timing,
    );
  }
  const { port: target, host, scheme, path = '/' } = map(httpGet ?? tcpSocket);
  const port =
    typeof target === 'string' ? list(container.ports).find(({ name }) => name === target)?.containerPort : target;
  if (port === undefined) return undefined;
  if (tcpSocket) return call(code`${factory}.fromTcpSocket`, { port, host, ...timing });
  return call(
    code`${factory}.fromHttpGet`,
    path,
    type === 'Probe' ? { port, host, scheme: plusEnum('ConnectionScheme', scheme), ...timing } : { port },
  );
}

function securityContext(given: Json): object | undefined {
  const capabilities = (names: Json) => each(names, (name) => plusEnum('Capability', name));
  return compact({
    user: given.runAsUser,
    group: given.runAsGroup,
    ensureNonRoot: given.runAsNonRoot,
    privileged: given.privileged,
    allowPrivilegeEscalation: given.allowPrivilegeEscalation,
    readOnlyRootFilesystem: given.readOnlyRootFilesystem,
    capabilities: compact({ add: capabilities(given.capabilities?.add), drop: capabilities(given.capabilities?.drop) }),
    seccompProfile: seccompProfile(given.seccompProfile),
  });
}
