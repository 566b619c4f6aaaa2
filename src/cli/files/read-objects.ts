import { inputs } from './inputs';
import { read } from './read-input';
import { PositionFinder, Texts } from '../../check/engine';
import { Secrets } from '../../model/secrets';
import type { Json } from '../../model/values/json';
import type { Finding } from '../../rules/finding';
import { oneLine } from '../../text/printable';
import type { MemoryCost } from '../process/memory';

export interface ReadObjects {
  readonly objects: Json[];
  readonly fileOf: (object: Json) => string | undefined;
  /** The findings about the input itself, such as invalid YAML, with their secrets hidden. */
  readonly findings: readonly Finding[];
}

/** Reads manifests as `check` does, without applying the rules. */
export async function readObjects(paths: readonly string[], cost?: MemoryCost): Promise<ReadObjects> {
  const texts = new Texts();
  await read([{ inputs: inputs(paths), into: texts }], undefined, cost);
  texts.settle();
  const objects = texts.loaded.map(({ object }) => object);
  const secrets = new Secrets(objects);
  const findings = [...texts.findings(new PositionFinder())].map((finding) => secrets.hideInFinding(finding));
  const files = new Map(texts.loaded.map(({ object, source }) => [object, source.file]));
  return { objects, fileOf: (object) => files.get(object), findings };
}

/** A finding about the input as one line. */
export function inputLine({ ruleId, file, line, column, message, fix }: Finding): string {
  const place = ruleId === 'input-unreadable' ? file : `${file}:${line}:${column}`;
  return oneLine(`${place}: ${message}; ${fix}`);
}
