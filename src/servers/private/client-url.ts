import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { BUSYBOX, asset, environment } from './containers';
import type { Access, Variables } from './definition';
import type { ServerSet } from './server-set';
import type { Problem } from '../../private/validation/problem';
import type { ConnectOptions } from '../server-props';

/** The user `nobody` of busybox. */
const NOBODY = 65534;
const LONGEST_CONTAINER_NAME = 63;

/** With limits that equal its requests, the check suits any ResourceQuota, and a pod of the class Guaranteed stays in it. */
const RESOURCES: kplus.ContainerResources = {
  cpu: { request: kplus.Cpu.millis(50), limit: kplus.Cpu.millis(50) },
  memory: { request: Size.mebibytes(32), limit: Size.mebibytes(32) },
};

const checks = new WeakSet<kplus.Container>();

/** The login that `connect()` gives a client. */
export interface ClientLogin {
  readonly prefix: string;
  readonly password?: kplus.EnvValue;
  readonly caFile?: string;
}

/** Whether `connect()` has added this container. */
export function isPasswordCheck(container: kplus.Container): boolean {
  return checks.has(container);
}

/** @param others the names of the other variables of this call */
export function urlProblem(
  access: Access,
  { url, encodedPassword }: ConnectOptions,
  { password }: ClientLogin,
  others: readonly string[],
): Pick<Problem, 'message' | 'fix'> | undefined {
  if (encodedPassword !== undefined && (url === undefined || !password || !encodedPassword.password)) {
    return {
      message: 'encodedPassword has no effect without the option url and a password',
      fix: "pass url and Credentials.fromSecretName('<name>', { key: '<key>' }), or leave encodedPassword out",
    };
  }
  if (url === undefined) return undefined;
  if (!access.url) {
    return {
      message: 'a connection URL is available only for Postgres, MySQL and Redis without Sentinel',
      fix: `leave url out, and use ${others.join(', ')}`,
    };
  }
  if (typeof url !== 'string' || !/^[A-Za-z_][\w.-]*$/.test(url)) {
    // The value may be a URL with a password, so it is not repeated.
    return {
      message: 'the url option must be the name of an environment variable',
      fix: "write for example url: 'DATABASE_URL'",
    };
  }
  if (others.includes(url)) {
    return { message: `connect() already sets ${url} to another value`, fix: 'choose another name for url' };
  }
  return undefined;
}

/** The URL, into which the kubelet puts the password when the container starts. */
export function urlVariables(
  access: Access,
  { url, encodedPassword }: ConnectOptions,
  { prefix, password, caFile }: ClientLogin,
): Variables {
  if (url === undefined || !access.url) return {};
  const passwordVariable = encodedPassword ? `${url}_PASSWORD` : `${prefix}PASSWORD`;
  return {
    [`${url}_PASSWORD`]: encodedPassword?.password,
    [url]: access.url({ password: password && `$(${passwordVariable})`, caFile }),
  };
}

/**
 * The kubelet cannot percent-encode, and a client with a broken URL may send a part of the password to DNS or print it. So an init container
 * stops the pod unless the password can stand in the URL. It has an image of its own, since that of the client may have no shell.
 */
export function addPasswordCheck(
  set: ServerSet,
  client: kplus.AbstractPod,
  { url, encodedPassword }: ConnectOptions,
  { password }: ClientLogin,
): void {
  if (url === undefined || !password) return;
  const { name, key } = (encodedPassword?.password ?? password).valueFrom.secretKeyRef;
  const needsUser = !set.props.arbitraryUser && !client.securityContext.user;
  const check = client.addInitContainer({
    name: freeName(client, url),
    image: set.mirrored(BUSYBOX),
    imagePullPolicy: kplus.ImagePullPolicy.IF_NOT_PRESENT,
    // The script is in the manifest, because the client may be in a namespace without the server's ConfigMap.
    command: ['/bin/sh', '-c', checkScript(encodedPassword ? 'url-encoded-password' : 'url-password')],
    envVariables: environment({
      URL_VARIABLE: url,
      SOURCE: `the key ${key} of the Secret ${name}`,
      PASSWORD: password,
      ENCODED: encodedPassword?.password,
    }),
    resources: RESOURCES,
    securityContext: {
      user: needsUser ? NOBODY : undefined,
      ensureNonRoot: true,
      readOnlyRootFilesystem: true,
      allowPrivilegeEscalation: false,
      capabilities: { drop: [kplus.Capability.ALL] },
      seccompProfile: { type: kplus.SeccompProfileType.RUNTIME_DEFAULT },
    },
  });
  checks.add(check);
  moveBeforeOwnInitContainers(client);
}

/** Without its comments. What is left is part of the client's pod template, so a change of it restarts the clients. */
function checkScript(name: string): string {
  return asset(`clients/${name}.sh`).replace(/^#.*\n/gm, '');
}

function freeName({ containers, initContainers }: kplus.AbstractPod, url: string): string {
  const taken = new Set([...containers, ...initContainers].map(({ name }) => name));
  const words = `check ${url.toLowerCase()}`.slice(0, LONGEST_CONTAINER_NAME - '-99'.length).match(/[a-z0-9]+/g)!;
  let name = words.join('-');
  for (let count = 2; taken.has(name); count++) name = [...words, count].join('-');
  return name;
}

/** The user's init containers get the URL too, for example to migrate the schema. cdk8s-plus can only append a container. */
function moveBeforeOwnInitContainers(client: kplus.AbstractPod): void {
  const { _initContainers: containers } = client as unknown as { _initContainers: kplus.Container[] };
  containers.sort((a, b) => Number(isPasswordCheck(b)) - Number(isPasswordCheck(a)));
}
