import { SCALAR_STYLE_DOUBLE_QUOTED, SCALAR_STYLE_PLAIN } from 'js-yaml';
import { AliasBudget, AliasedText } from './alias-budget';
import { type SyntaxWords, Unreadable, markedAsFreeOfInput, syntaxProblem } from './input-problem';
import { Scalar, plainScalar } from './plain-scalar';
import { misplacedTabIn } from './strict-text';
import { taggedScalar } from './tagged-scalar';
import {
  ScalarEvent,
  YamlEvent,
  anchorName,
  isAlias,
  isEnd,
  isMapping,
  isPlain,
  isQuoted,
  isScalar,
  opensFlow,
  scalarText,
  tagOf,
  withEndAsWritten,
  yamlEvents,
} from './yaml-events';
import { causing } from '../../text/message';
import type { Json } from '../values/json';

/** A key that appears twice in one mapping. */
export interface DuplicateKey {
  readonly key: string;
  /** The offset of the later occurrence, which is the one that takes effect. */
  readonly offset: number;
}

/** A YAML document as the API server gets it. */
export interface YamlDocument {
  /** Undefined for a document without content. */
  readonly value: Json;
  readonly duplicates: readonly DuplicateKey[];
  /** The offset of content after a `...` line, which kubectl never reads. */
  readonly unread?: number;
}

export interface ReadOptions {
  /** The limit that the documents of one file share. */
  readonly aliased?: AliasedText;
  /** kubectl adds a line break to a text that has no final one, but Kustomize does not. */
  readonly endsAsWritten?: boolean;
  /** For a text that kubectl never reads: accepts the tabs and the unquoted values that only kubectl rejects. */
  readonly isLenient?: boolean;
}

/**
 * Parses one document as kubectl does. The last of two equal keys wins, even if it comes from a merge (`<<`).
 *
 * @throws Unreadable if kubectl would reject the document
 * @see go.yaml.in/yaml/v2 v2.4.3 decode.go; sigs.k8s.io/yaml v1.6.0 yaml.go (convertToJSONableObject)
 */
export function readDocument(text: string, options?: ReadOptions): YamlDocument {
  const read = options?.endsAsWritten ? withEndAsWritten(yamlEvents(text)) : yamlEvents(text);
  // kubectl reads a text that starts with a brace as JSON.
  if (!options?.isLenient && !/^\s*\{/.test(text)) refuseMisplacedTab(read.text);
  if (read.events.length === 0) return { value: undefined, duplicates: [] };
  const budget = new AliasBudget(options?.aliased ?? new AliasedText(text));
  const reader = new DocumentReader(read.text, read.events, budget, options?.isLenient === true);
  const value = reader.value();
  return { value, duplicates: reader.duplicates, unread: reader.rest() };
}

function refuseMisplacedTab(text: string): void {
  const offset = misplacedTabIn(text);
  if (offset === undefined) return;
  const words = {
    what: 'there is a tab here, where kubectl expects spaces',
    fix: 'delete it, or replace it with spaces',
  };
  throw new Unreadable(syntaxProblem(offset, words));
}

/** Between brackets or braces, kubectl's parser starts no unquoted value with a colon, and ends one at a question mark. */
const SIGN_IN_FLOW = /^:|\?/;
const JSON_ESCAPE = /(?<!\\)(?:\\\\)*(\\(?:\/|u[dD][89a-fA-F][0-9a-fA-F]{2}))/;

class DocumentReader {
  readonly duplicates: DuplicateKey[] = [];
  /** The index of the next event. It starts after the event that opens the document. */
  private at = 1;
  /** Whether the next event is between brackets or braces. */
  private isInFlow = false;
  /** The value of each anchor. It is undefined while the node is being read, so that a circular alias is detected. */
  private readonly anchors = new Map<string, Json>();

  constructor(
    private readonly text: string,
    private readonly events: readonly YamlEvent[],
    private readonly budget: AliasBudget,
    private readonly isLenient: boolean,
  ) {}

  value(): Json {
    const event = this.events[this.at];
    if (event === undefined || isEnd(event)) return undefined;
    if (isAlias(event)) return this.aliased(event);
    const anchor = anchorName(this.text, event);
    if (anchor === undefined) return this.content(event);
    this.budget.open(anchor);
    this.anchors.set(anchor, undefined);
    const value = this.content(event);
    this.anchors.set(anchor, value);
    this.budget.close(anchor);
    return value;
  }

  /** The offset of the first content of a second document. */
  rest(): number | undefined {
    const event = this.events.slice(this.at + 1).find((e) => (isScalar(e) ? e.valueStart >= 0 : 'start' in e));
    if (event === undefined) return undefined;
    if (isScalar(event)) return event.valueStart;
    return 'start' in event ? event.start : undefined;
  }

  private content(event: YamlEvent): Json {
    this.budget.count(isScalar(event) ? event.valueEnd - event.valueStart : 0);
    this.at++;
    if (isScalar(event)) return this.scalar(event);
    const wasInFlow = this.isInFlow;
    this.isInFlow ||= opensFlow(event);
    const collection = isMapping(event) ? this.mapping() : this.sequence();
    this.isInFlow = wasInFlow;
    return collection;
  }

  private textOf(event: ScalarEvent): string {
    const value = scalarText(this.text, event);
    const needsCheck = this.isInFlow && !this.isLenient && event.style === SCALAR_STYLE_PLAIN;
    const sign = needsCheck ? SIGN_IN_FLOW.exec(value)?.[0] : undefined;
    if (sign === undefined) return value;
    throw refusal(event, {
      what: `between brackets or braces, kubectl does not read the "${sign}" of this value as text`,
      fix: 'quote the value',
    });
  }

  /** Reads a plain scalar that is used as a key. Unlike a value, a key may be `.inf` or `.nan`. */
  private plain(event: ScalarEvent): Scalar {
    this.budget.count(event.valueEnd - event.valueStart);
    this.at++;
    return plainScalar(this.textOf(event));
  }

  private scalar(event: ScalarEvent): Scalar {
    const value = this.textOf(event);
    if (isPlain(event)) return finite(plainScalar(value), event.valueStart);
    if (!event.fast && event.style === SCALAR_STYLE_DOUBLE_QUOTED) this.requireEscapes(event);
    const tag = tagOf(this.text, event);
    return tag === '' ? value : finite(taggedScalar(tag, value, event.tagStart), event.valueStart);
  }

  /** Rejects JSON escapes that kubectl's YAML parser lacks, unless the input starts with `{` and so is read as JSON. */
  private requireEscapes(event: ScalarEvent): void {
    const found = JSON_ESCAPE.exec(this.text.slice(event.valueStart, event.valueEnd));
    if (found === null || /^\s*\{/.test(this.text)) return;
    throw refusal(event, {
      what: `the escape ${found[1]} is not valid in the YAML that kubectl reads`,
      safeWhat: 'the string has an escape that is not valid in the YAML that kubectl reads',
      fix: 'write the character itself',
    });
  }

  private sequence(): Json[] {
    const items: Json[] = [];
    while (!isEnd(this.events[this.at])) items.push(this.value());
    this.at++;
    return items;
  }

  private mapping(): Json {
    const object: Json = {};
    let merged: Set<string> | undefined;
    while (!isEnd(this.events[this.at])) {
      const event = this.events[this.at];
      if (this.merges(event)) {
        this.at++;
        merged ??= new Set();
        for (const source of this.sources()) {
          for (const key of Object.keys(source)) merge(object, key, source[key], merged);
        }
        continue;
      }
      const key = this.key();
      const value = this.value();
      if (Object.prototype.hasOwnProperty.call(object, key) && !merged?.delete(key)) {
        this.duplicates.push({ key, offset: offsetOf(event) });
      }
      put(object, key, value);
    }
    this.at++;
    return object;
  }

  private merges(event: YamlEvent): boolean {
    if (!isScalar(event) || event.valueEnd - event.valueStart < 2 || this.text.charCodeAt(event.valueStart) !== 0x3c) {
      return false;
    }
    return scalarText(this.text, event) === '<<' && (isPlain(event) || tagOf(this.text, event) === '!!merge');
  }

  /** The mappings that `<<` merges, ordered so that the one with the highest precedence comes last. */
  private sources(): Json[] {
    const event = this.events[this.at];
    const value = this.value();
    const sources = Array.isArray(value) && !isAlias(event) ? value.reverse() : [value];
    if (sources.every((source) => source !== null && typeof source === 'object' && !Array.isArray(source))) {
      return sources;
    }
    throw refusal(event, {
      what: '"<<" takes a mapping or a list of mappings',
      fix: 'point it to the anchor of a mapping',
    });
  }

  private key(): string {
    const event = this.events[this.at];
    const value = isScalar(event) && isPlain(event) && event.anchorStart < 0 ? this.plain(event) : this.value();
    if (typeof value === 'string') return value;
    if (typeof value === 'boolean') return String(value);
    if (typeof value === 'number') return keyOfNumber(value);
    throw refusal(event, {
      what: 'a key that is null, a list or a mapping is not valid in JSON',
      fix: 'quote the key, or quote the value if its braces or brackets are part of a string',
    });
  }

  private aliased(event: YamlEvent): Json {
    this.at++;
    const name = anchorName(this.text, event)!;
    const value = this.anchors.get(name);
    if (value === undefined) {
      const fault = this.anchors.has(name)
        ? 'is inside the value that it refers to'
        : 'refers to an anchor that is not defined before it';
      const [what, safeWhat] = [`*${name} ${fault}`, `this alias ${fault}`];
      const fix = (anchor: string) =>
        `write ${anchor} before the value that it should refer to, or quote it if it is a string`;
      const problem = syntaxProblem(offsetOf(event), { what, safeWhat, fix: fix('the anchor') });
      throw new Unreadable({ ...problem, fix: fix(`&${name}`) });
    }
    if (!this.budget.spend(name)) {
      throw refusal(event, {
        what: 'aliases expand this document to many times its size',
        fix: 'write the values out, or split the document',
      });
    }
    if (this.budget.text.isTooLong) throw tooMuchText(event);
    return value;
  }
}

function refusal(event: YamlEvent, words: SyntaxWords): Unreadable {
  return new Unreadable(syntaxProblem(offsetOf(event), words));
}

/** This limit is our own, so the message makes no claim about kubectl. */
function tooMuchText(alias: YamlEvent): Unreadable {
  const message = causing('aliases expand this file to many times its size', 'it is too large to be read');
  const fix = 'use fewer aliases of long values, or split the file';
  return new Unreadable(markedAsFreeOfInput({ id: 'yaml-syntax', offset: offsetOf(alias), message, fix }));
}

/** The offset at which a node starts, including the opening quote of a quoted scalar. */
export function offsetOf(event: YamlEvent): number {
  if (isScalar(event)) return Math.max(isQuoted(event) ? event.valueStart - 1 : event.valueStart, 0);
  if ('start' in event) return event.start;
  return isAlias(event) ? event.anchorStart - 1 : 0;
}

function merge(object: Json, key: string, value: Json, merged: Set<string>): void {
  if (!Object.prototype.hasOwnProperty.call(object, key)) merged.add(key);
  put(object, key, value);
}

function put(object: Json, key: string, value: Json): void {
  if (key === '__proto__') {
    Object.defineProperty(object, key, { value, enumerable: true, configurable: true, writable: true });
  } else {
    object[key] = value;
  }
}

/** Converts a numeric key to a string as kubectl does, which prints floats with 32-bit precision. */
function keyOfNumber(value: number): string {
  if (Number.isInteger(value)) return String(value);
  if (Number.isFinite(value)) return String(Number(Math.fround(value).toPrecision(7)));
  if (Number.isNaN(value)) return '.nan';
  return value > 0 ? '.inf' : '-.inf';
}

function finite(value: Scalar, offset: number): Scalar {
  if (typeof value !== 'number' || Number.isFinite(value)) return value;
  throw new Unreadable(
    syntaxProblem(offset, {
      what: `${value} is not a JSON number`,
      safeWhat: 'the value is not a JSON number',
      fix: 'quote it if it is a string',
    }),
  );
}
