import { Yaml } from 'cdk8s';
import { Scalars, yamlText } from './yaml-text';

/** The marker by which the `yaml` package recognizes a document. The symbol is global, so all copies of the package share it. */
const DOCUMENT: [PropertyKey, PropertyDescriptor] = [
  Symbol.for('yaml.node.type'),
  { value: Symbol.for('yaml.document') },
];

/** A sample with all tricky structures and strings, to check that our YAML writer gives the same output as cdk8s. */
const PROBE = {
  apiVersion: 'v1',
  kind: 'Probe',
  spec: {
    lists: [[1, [true]], [], {}, [[]], { a: { b: ['x', 'y'] }, c: [{ d: 1, e: [{ f: 2 }] }] }],
    empty: {},
    none: [],
    texts: [
      'db-0',
      'yes',
      '1',
      '',
      ' a',
      'a: b',
      '# a',
      'a#b',
      '0755',
      '1e3',
      '190:20:30',
      '2001-01-01',
      '~',
      '"',
      "'",
      'é',
      '\t',
      '- a',
      '*',
      'a:',
      'a '.repeat(200).trim(),
    ],
    numbers: [0, -1, 0.5],
    1: 'a: b',
  },
};

/**
 * Speeds up writing YAML, which takes most of a synth because cdk8s builds a tree of nodes for each object. We write
 * each object in one pass, and let cdk8s format each distinct scalar once. cdk8s still writes the objects that
 * `yamlText()` does not support, and all objects if its output for PROBE differs from ours.
 *
 * @returns a function that replaces an object's JSON with a document that is already serialized, if possible
 * @see cdk8s v2.70.106 src/yaml.ts, Yaml.stringify
 */
export function textWriter(): (json: any) => any {
  const textOf = texts();
  return (json) => {
    const text = textOf(json);
    return text === undefined ? json : new SerializedDocument(text, json);
  };
}

/** Returns a function that gives the same YAML as cdk8s, or undefined for an object that cdk8s must write itself. */
function texts(): (json: any) => string | undefined {
  const stringify = (...docs: unknown[]) => Yaml.stringify(...docs);
  const scalars = scalarsWrittenBy(stringify);
  const probe = yamlText(PROBE, scalars);
  const document = probe === undefined ? PROBE : new SerializedDocument(probe, PROBE);
  return document !== PROBE && stringify(document, document) === stringify(PROBE, PROBE)
    ? (json) => yamlText(json, scalars)
    : () => undefined;
}

/** Poses as a document of the `yaml` package, which lets documents serialize themselves. */
class SerializedDocument {
  /** cdk8s reads `kind` and `metadata` to name the output file. */
  public readonly kind: unknown;
  public readonly metadata: unknown;

  public constructor(
    private readonly text: string,
    { kind, metadata }: any,
  ) {
    this.kind = kind;
    this.metadata = metadata;
  }

  public toString(): string {
    return this.text;
  }
}
Object.defineProperty(SerializedDocument.prototype, ...DOCUMENT);

/**
 * Formats each scalar inside a nested map, as in a manifest, because some are written differently in the first column.
 */
function scalarsWrittenBy(stringify: (object: unknown) => string): Scalars {
  const between = (start: string, object: unknown, end: string) => {
    const text = stringify(object).slice(start.length, -end.length);
    return text.includes('\n') ? undefined : text;
  };
  return {
    value: once((scalar) =>
      isPositionIndependent(scalar) ? between('k:\n  k: ', { k: { k: scalar } }, '\n') : undefined,
    ),
    key: once((key) => (isPositionIndependent(key) ? between('k:\n  ', { k: { [`${key}`]: 0 } }, ': 0\n') : undefined)),
  };
}

/** Whether a scalar is written the same in any position: it has one line, and does not look like a document marker or a merge key. */
function isPositionIndependent(scalar: unknown): boolean {
  return typeof scalar !== 'string' || (scalar !== '<<' && !/\n|^(?:%|---|\.\.\.)/.test(scalar));
}

/** Memoizes `write`. -0 is left to cdk8s, because a Map treats it as 0 and YAML does not. */
function once(write: (scalar: unknown) => string | undefined): (scalar: unknown) => string | undefined {
  const known = new Map<unknown, string | undefined>();
  return (scalar) => {
    if (Object.is(scalar, -0)) return undefined;
    let text = known.get(scalar);
    if (text === undefined && !known.has(scalar)) known.set(scalar, (text = write(scalar)));
    return text;
  };
}
