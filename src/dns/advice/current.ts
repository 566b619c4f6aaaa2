import { loadAll } from 'js-yaml';

/** The metadata that is copied from the fetched ConfigMap to the generated one. */
export interface ConfigMapMetadata {
  readonly name: string;
  readonly namespace: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

/** A Corefile as it is in the cluster, with the ConfigMap around it if that was given. */
export interface Current {
  readonly corefile: string;
  readonly metadata?: ConfigMapMetadata;
  /** Every key of the ConfigMap but `Corefile`. */
  readonly otherData: Readonly<Record<string, string>>;
  readonly binaryData?: Readonly<Record<string, string>>;
  readonly immutable: boolean;
  /** Set if the ConfigMap was read from a cluster, rather than written by hand or by a synth. */
  readonly isFetched?: boolean;
  /** The other objects that were saved with the ConfigMap, such as `coredns-custom`. */
  readonly savedBeside?: readonly object[];
}

/** Why an input is neither a Corefile nor a ConfigMap with one. */
export interface Unusable {
  readonly unusable: string;
  readonly fix: string;
}

const KEY = 'Corefile';
const FETCH =
  'provide the output of `kubectl -n kube-system get configmap coredns -o yaml`, or the value of its Corefile key';
/** This annotation holds a copy of the old object, so it is not carried over. */
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
/** Recognizes the YAML or JSON of a Kubernetes object by a typical line, even if the rest is malformed. */
const OBJECT =
  /^(?:---|(?:apiVersion|kind|metadata|data|binaryData|items)\s*:|\{\s*"(?:apiVersion|kind|metadata|data|items)")/m;

function unusable(what: string, fix = FETCH): Unusable {
  return { unusable: what, fix };
}

function isMap(value: unknown): value is Record<string, any> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function texts(value: unknown): Record<string, string> {
  return isMap(value)
    ? Object.fromEntries(
        Object.entries(value).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
      )
    : {};
}

export function fromCorefile(text: string): Current | Unusable {
  if (text.trim() === '') return unusable('the Corefile is empty: CoreDNS would serve its built-in default');
  return { corefile: text, otherData: {}, immutable: false };
}

function fromObject(object: Record<string, any>): Current | Unusable {
  const { kind, metadata, data, binaryData } = object;
  if (kind !== 'ConfigMap') {
    return unusable(`the object is a ${typeof kind === 'string' ? kind : 'map without a kind'} instead of a ConfigMap`);
  }
  const name = isMap(metadata) && typeof metadata.name === 'string' ? metadata.name : undefined;
  if (isMap(binaryData) && KEY in binaryData) {
    return unusable(`the ConfigMap ${name ?? ''} has its ${KEY} in binaryData`.replace('  ', ' '));
  }
  if (isMap(data) && KEY in data && typeof data[KEY] !== 'string') {
    return unusable(
      `the ${KEY} of the ConfigMap ${name ?? 'without a name'} is ${data[KEY] === null ? 'null' : `a ${Array.isArray(data[KEY]) ? 'list' : typeof data[KEY]}`}, not a string`,
    );
  }
  if (!isMap(data) || typeof data[KEY] !== 'string') {
    const keys =
      isMap(data) && Object.keys(data).length > 0 ? `it has ${Object.keys(data).join(', ')}` : 'it has no data';
    return unusable(`the ConfigMap ${name ?? 'without a name'} has no value for the key ${KEY}: ${keys}`);
  }
  const read = fromCorefile(data[KEY]);
  if ('unusable' in read) return read;
  const { [KEY]: _, ...otherData } = texts(data);
  const { [LAST_APPLIED]: __, ...annotations } = texts(metadata?.annotations);
  const labels = texts(metadata?.labels);
  return {
    ...read,
    otherData,
    immutable: object.immutable === true,
    ...(metadata?.uid !== undefined && { isFetched: true }),
    ...(isMap(binaryData) && { binaryData: texts(binaryData) }),
    ...(name !== undefined && {
      metadata: {
        name,
        namespace: typeof metadata.namespace === 'string' ? metadata.namespace : 'kube-system',
        ...(Object.keys(labels).length > 0 && { labels }),
        ...(Object.keys(annotations).length > 0 && { annotations }),
      },
    }),
  };
}

/** Parses YAML or JSON into objects, and expands each List into its items. */
function objectsOf(text: string): Record<string, any>[] | Unusable {
  let values: unknown[];
  try {
    values = loadAll(text);
  } catch (e) {
    // The further lines quote the input.
    return unusable(`the YAML cannot be read: ${(e as Error).message.split('\n')[0]}`);
  }
  const present = values.filter((value) => value !== null && value !== undefined);
  return present.flatMap((value) => (isMap(value) && Array.isArray(value.items) ? value.items : [value])).filter(isMap);
}

/** Reads a ConfigMap that holds a Corefile, alone, in a List, or among other documents. */
export function fromConfigMap(text: string): Current | Unusable {
  if (text.trim() === '') return unusable('the input is empty');
  const objects = objectsOf(text);
  if (!Array.isArray(objects)) return objects;
  if (objects.length === 0) return unusable('the YAML contains no object');
  if (objects.length === 1) return fromObject(objects[0]);
  const holding = objects.filter(({ kind, data }) => kind === 'ConfigMap' && isMap(data) && KEY in data);
  if (holding.length === 1) {
    const read = fromObject(holding[0]);
    return 'unusable' in read ? read : { ...read, savedBeside: objects.filter((object) => object !== holding[0]) };
  }
  const names = holding
    .map(({ metadata }) => (isMap(metadata) ? metadata.name : undefined) ?? 'one without a name')
    .join(', ');
  return unusable(
    holding.length === 0
      ? `none of the ${objects.length} objects is a ConfigMap with the key ${KEY}`
      : `${holding.length} ConfigMaps have the key ${KEY}: ${names}`,
    'provide only one ConfigMap',
  );
}

/** Whether the input is a YAML or JSON object rather than a Corefile, which does not parse as a YAML map. */
function looksLikeObject(text: string): boolean {
  if (OBJECT.test(text)) return true;
  const objects = objectsOf(text);
  return Array.isArray(objects) && objects.length > 0;
}

/** Reads either a Corefile or a ConfigMap, and detects which one the input is. */
export function readCurrent(text: string): Current | Unusable {
  if (text.trim() === '') return unusable('the input is empty');
  return looksLikeObject(text) ? fromConfigMap(text) : fromCorefile(text);
}

/** Reports a character that was lost because the file is not UTF-8. Such input can be analyzed, but not rewritten. */
export function undecodedCharacter(read: Current | Unusable): Unusable | undefined {
  if ('unusable' in read) return undefined;
  const [key, text] =
    [[KEY, read.corefile], ...Object.entries(read.otherData)].find(([, each]) => each.includes('\ufffd')) ?? [];
  if (text === undefined) return undefined;
  const line = text.slice(0, text.indexOf('\ufffd')).split('\n').length;
  return unusable(
    `line ${line} of the ${key} has a character that is not valid UTF-8 (${text.split('\n')[line - 1].trim()}): it would be written as \ufffd`,
    'save the file as UTF-8',
  );
}
