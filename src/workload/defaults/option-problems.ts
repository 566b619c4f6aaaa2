// Checks the arguments of PlatformDefaults. Each problem is one line that says what is wrong and what to write.
import { Size, SizeRoundingBehavior } from 'cdk8s';
import type * as kplus from 'cdk8s-plus-28';
import { IMAGE_DIGEST, REGISTRY, TOKEN_AS_REGISTRY } from './images';
import type { PlatformDefaultsOptions, PodToleration } from './platform-defaults-options';
import { parseImage } from '../../facts/image';
import { isDnsSubdomain } from '../../model/identity/dns-names';
import { APP_INSTANCE } from '../../model/identity/labels';
import { SYNC_WAVE, integerIn } from '../../model/objects/ordering/sync-waves';
import { isMap } from '../../model/values/json';
import { parseQuantity } from '../../model/values/quantity';
import { nearest } from '../../text/nearest';
import { containsToken, isToken } from '../values/tokens';

type Check = (field: string, value: any) => Iterable<string>;

const CHECKS: Readonly<Record<keyof PlatformDefaultsOptions, Check>> = {
  labels: mapProblems,
  annotations: annotationProblems,
  podLabels: mapProblems,
  podAnnotations: mapProblems,
  claimLabels: claimLabelProblems,
  storageClassName: textProblems,
  registry: registryProblems,
  imageDigests: digestProblems,
  imagePullSecrets: listOf(pullSecretProblems),
  nodeSelector: mapProblems,
  tolerations: listOf(tolerationProblems),
  priorityClassName: textProblems,
  helperPriorityClassName: helperClassProblems,
  helperResources: resourceProblems,
  emptyDirSizeLimit: sizeProblems,
  readOnlyRootFilesystem: flagProblems,
};

const TOLERATION_FIELDS: ReadonlyArray<keyof PodToleration> = [
  'key',
  'operator',
  'value',
  'effect',
  'tolerationSeconds',
];
const RESOURCES: ReadonlyArray<keyof kplus.ContainerResources> = ['cpu', 'memory', 'ephemeralStorage'];

export function optionProblems(options: PlatformDefaultsOptions): string[] {
  if (!isMap(options)) return ['the options are missing; write for example { labels: { team: "shop" } }'];
  return Object.entries(options).flatMap(([name, value]) => {
    if (!Object.hasOwn(CHECKS, name)) return nameProblems([name]);
    return value === undefined ? [] : [...CHECKS[name as keyof typeof CHECKS](name, value)];
  });
}

export function nameProblems(names: readonly string[]): string[] {
  const known = Object.keys(CHECKS);
  return names
    .filter((name) => !known.includes(name))
    .map((name) => `${name}: there is no such default; write one of the options${nearest(`${name}`, known)}`);
}

function listOf(check: Check): Check {
  return (field, items) =>
    Array.isArray(items)
      ? items.flatMap((item, index) => [...check(`${field}[${index}]`, item)])
      : [`${field}: expected a list; write the entries as [...]`];
}

/** The rules check the syntax of names and labels, because those may still be tokens here. */
function* textProblems(field: string, value: unknown): Iterable<string> {
  if (typeof value !== 'string' && !isToken(value)) yield `${field}: expected a string; write the value in quotes`;
}

function* mapProblems(field: string, entries: unknown): Iterable<string> {
  if (!isMap(entries)) return yield `${field}: expected a map; write { '<key>': '<value>' }`;
  for (const [key, value] of Object.entries(entries)) yield* textProblems(`${field}[${JSON.stringify(key)}]`, value);
}

function* annotationProblems(field: string, annotations: unknown): Iterable<string> {
  yield* mapProblems(field, annotations);
  const wave = isMap(annotations) ? annotations[SYNC_WAVE] : undefined;
  if (typeof wave === 'string' && !isToken(wave) && integerIn(wave) === undefined) {
    yield `${field}["${SYNC_WAVE}"]: ${JSON.stringify(wave)} is not a whole number, so Argo CD would ignore it; write for example '-1'`;
  }
}

function* pullSecretProblems(field: string, name: unknown): Iterable<string> {
  if (typeof name === 'string' || isToken(name)) return;
  yield `${field}: expected a string; write only the Secret's name, as in ['pull-secret']`;
}

function* claimLabelProblems(field: string, labels: unknown): Iterable<string> {
  yield* mapProblems(field, labels);
  if (isMap(labels) && labels[APP_INSTANCE] !== undefined) {
    yield `${field}["${APP_INSTANCE}"]: if Argo CD tracks resources by this label, it deletes the PVCs and their data together with the StatefulSet; leave this label out of ${field}`;
  }
}

/** No rule checks this name, because only the pods of Jobs and restores get it. */
function* helperClassProblems(field: string, name: unknown): Iterable<string> {
  yield* textProblems(field, name);
  if (typeof name === 'string' && !isDnsSubdomain(name)) {
    yield `${field}: ${JSON.stringify(name)} is not a valid name, so the API server would reject the pods; write the name of a PriorityClass in lower case`;
  }
}

function* flagProblems(field: string, value: unknown): Iterable<string> {
  if (typeof value !== 'boolean') yield `${field}: expected a boolean; write true or false`;
}

function* registryProblems(field: string, registry: unknown): Iterable<string> {
  if (containsToken(registry)) {
    yield `${field}: ${TOKEN_AS_REGISTRY.message}; ${TOKEN_AS_REGISTRY.fix}`;
  } else if (typeof registry !== 'string' || !REGISTRY.test(registry)) {
    yield `${field}: ${JSON.stringify(registry)} is not a valid registry; write a host with an optional path, such as registry.example.com/hub`;
  } else if (parseImage(`${registry}/image`).registry === '') {
    yield `${field}: ${JSON.stringify(registry)} does not begin with a host, so the nodes would pull from an account of that name on Docker Hub; write a host with a dot or a port, such as registry.example.com/hub`;
  }
}

function* digestProblems(field: string, digests: unknown): Iterable<string> {
  if (!isMap(digests)) return yield `${field}: expected a map; write { '<image>:<tag>': 'sha256:…' }`;
  for (const [image, digest] of Object.entries(digests)) {
    const entry = `${field}[${JSON.stringify(image)}]`;
    const name = parseImage(image);
    if (name.tag === '' || name.digest !== '') {
      yield `${entry}: a digest belongs to one tag of an image; write the key as <image>:<tag>`;
    }
    if (typeof digest !== 'string' || !IMAGE_DIGEST.test(digest)) {
      yield `${entry}: ${JSON.stringify(digest)} is not a valid image digest, so the image could not be pulled; write sha256: followed by 64 lowercase hexadecimal digits`;
    }
  }
}

function* tolerationProblems(field: string, toleration: unknown): Iterable<string> {
  const isPlain = isMap(toleration) && Object.keys(toleration).every((key) => TOLERATION_FIELDS.includes(key as never));
  if (!isPlain) yield `${field}: this is not a toleration; write an object with ${TOLERATION_FIELDS.join(', ')}`;
}

function* sizeProblems(field: string, size: unknown): Iterable<string> {
  if (!(bytesOf(size) > 0)) yield `${field}: expected a size above zero; write for example Size.mebibytes(256)`;
}

function* cpuProblems(field: string, cpu: unknown): Iterable<string> {
  if (!(coresOf(cpu) > 0)) yield `${field}: expected an amount of CPU above zero; write for example Cpu.millis(100)`;
}

function* resourceProblems(field: string, resources: unknown): Iterable<string> {
  const isKnown = isMap(resources) && Object.keys(resources).every((name) => RESOURCES.includes(name as never));
  if (!isKnown) return yield `${field}: expected ${RESOURCES.join(', ')}; write { memory: { request, limit } }`;
  for (const name of RESOURCES.filter((each) => resources[each] !== undefined)) {
    const [check, amountOf] = name === 'cpu' ? [cpuProblems, coresOf] : [sizeProblems, bytesOf];
    const { request, limit } = resources[name] ?? {};
    if (request === undefined && limit === undefined) yield `${field}.${name}: it is empty; write { request, limit }`;
    if (request !== undefined) yield* check(`${field}.${name}.request`, request);
    if (limit !== undefined) yield* check(`${field}.${name}.limit`, limit);
    if (amountOf(request) > amountOf(limit)) {
      yield `${field}.${name}: the request is above the limit, so the API server would reject the pods; lower the request or raise the limit`;
    }
  }
}

/** NaN unless the value is a `Size`. */
function bytesOf(size: any): number {
  const isSize = typeof size?.toKibibytes === 'function';
  return isSize ? (size as Size).toKibibytes({ rounding: SizeRoundingBehavior.NONE }) * 1024 : NaN;
}

/** NaN unless the value is a `Cpu` of any version of cdk8s-plus. */
function coresOf(cpu: any): number {
  return parseQuantity(cpu?.amount) ?? NaN;
}
