import { DocumentItem, itemsOf } from './list-items';
import { hasTypeKeys, isList, kindProblems } from './missing-kind';
import type { Source } from './source';
import { isTemplate, isTemplated, templateProblem } from './template-text';
import { addNew } from '../../../model/values/collections';
import type { FieldPath, Json } from '../../../model/values/json';
import { AliasedText } from '../../../model/yaml/alias-budget';
import { Chunk, documents } from '../../../model/yaml/documents';
import { duplicateKeyProblems } from '../../../model/yaml/duplicate-keys';
import { InputProblem, Unreadable, markedAsFreeOfInput } from '../../../model/yaml/input-problem';
import { CutList, cutList } from '../../../model/yaml/large-list';
import { Locator } from '../../../model/yaml/locate';
import { YamlDocument, readDocument } from '../../../model/yaml/read-document';
import { unexpectedCharacters } from '../../../model/yaml/unexpected-characters';
import { causing, explained } from '../../../text/message';
import { isKustomizationFile } from '../kustomize/kustomization';
import type { Doubts } from '../kustomize/object-doubts';

/** A parsed object and its location in the source. */
export interface LoadedObject {
  readonly object: Json;
  /** For an object of a kustomization, the object as its file has it; undefined if it is generated or downloaded. */
  readonly written?: Json;
  /** For an object of a build, its name in its file or in its generator. */
  readonly writtenName?: string;
  /** The directory of the kustomization whose output has the object. */
  readonly build?: string;
  /** Set for an object of a kustomization that was not built. */
  readonly doubts?: Doubts;
  readonly source: Source;
  readonly chunk: Chunk;
  /** The path from the document's root to the object, such as `items` and an index for an item of a List. */
  readonly path: FieldPath;
}

/** A problem in a source, with the object that contains it if that is known. */
export interface Located {
  readonly source: Source;
  readonly problem: InputProblem;
  readonly object?: Json;
}

export interface LoadedSource {
  readonly objects: readonly LoadedObject[];
  readonly problems: readonly Located[];
  /** The number of documents that have content, but are not Kubernetes objects. */
  readonly otherDocuments?: number;
}

/** Parses all objects in a source. An invalid document is reported and skipped; a template is skipped entirely. */
export function load(source: Source): LoadedSource {
  const objects: LoadedObject[] = [];
  const problems: Located[] = [];
  let otherDocuments = 0;
  const text = withoutNotes(source.text);
  const aliased = new AliasedText(text);
  // Only Kustomize reads its own file, and the build shows whether it accepts it.
  const isLenient = isKustomizationFile(source);
  for (const chunk of documents(text)) {
    const refuse = (problem: InputProblem, object?: Json) => problems.push({ source, problem, object });
    if (chunk.problem) {
      refuse(chunk.problem);
      continue;
    }
    const cut = cutList(chunk);
    const items = cut && readItems(cut, source, aliased);
    if (items) {
      for (const { found, document, piece, kinds } of items) {
        for (const problem of [...documentProblems(document, piece.text), ...letters(piece, found)]) {
          refuse(inText(problem, piece), found[0]?.object);
        }
        for (const { problem, object } of kinds) refuse(inText(problem, piece), object);
        for (const each of found) objects.push(each);
      }
      continue;
    }
    let document: YamlDocument;
    try {
      document = readDocument(chunk.text, { aliased, isLenient });
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      const template = isTemplate(text) && templateProblem(text);
      if (template) return { objects: [], problems: [{ source, problem: template }] };
      refuse(inText(error.problem, chunk));
      continue;
    }
    const found = objectsOf(document, source, chunk);
    if (found.some(({ object }) => isTemplated(object))) {
      return { objects: [], problems: [{ source, problem: templateProblem(text)! }] };
    }
    const kinds = withoutKind(document.value, chunk);
    if (found.length + kinds.length === 0 && isOtherDocument(document.value)) otherDocuments++;
    const about = found.length === 1 ? found[0].object : undefined;
    for (const problem of [...documentProblems(document, chunk.text), ...letters(chunk, [...found, ...kinds])]) {
      refuse(inText(problem, chunk), about);
    }
    for (const { problem, object } of kinds) refuse(inText(problem, chunk), object);
    for (const each of found) objects.push(each);
  }
  return { objects, problems, ...(otherDocuments > 0 && { otherDocuments }) };
}

function isOtherDocument(value: Json): boolean {
  return value !== null && typeof value === 'object' && !isList(value);
}

interface ReadItem {
  readonly piece: Chunk;
  readonly document: YamlDocument;
  readonly found: readonly LoadedObject[];
  readonly kinds: readonly WithoutKind[];
}

/** An object that cannot be applied because it has no kind. */
interface WithoutKind {
  readonly problem: InputProblem;
  readonly object: Json;
}

function withoutKind(value: Json, { text }: Chunk, within = 0): WithoutKind[] {
  const found = [...kindProblems(value)];
  if (found.length === 0) return [];
  const locator = new Locator(text);
  return found.map(({ object, path, message, fix }) => ({
    object,
    problem: { id: 'input-kind', offset: locator.offset(path.slice(within)), message, fix },
  }));
}

/** Suspicious characters are only reported in documents that hold objects. */
function letters({ text }: Chunk, objects: readonly unknown[]): Iterable<InputProblem> {
  return objects.length > 0 ? unexpectedCharacters(text) : [];
}

/** Parses the items of a split List one by one. Undefined if that fails, as with a YAML alias to another item. */
function readItems({ around, items }: CutList, source: Source, aliased: AliasedText): ReadItem[] | undefined {
  try {
    const list = Object.assign({}, ...around.map(({ text }) => readDocument(text).value ?? {}));
    if (typeof list.kind !== 'string' || !list.kind.endsWith('List') || list.items !== undefined) return undefined;
    return items.map((piece) => {
      const document = readDocument(piece.text, { aliased });
      const whole = { ...list, items: document.value };
      const found = itemsOf(whole)
        .filter(isObject)
        .map(({ object, path }): LoadedObject => ({ object, path: path.slice(1), source, chunk: piece }));
      return { piece, document, found, kinds: withoutKind(whole, piece, 1) };
    });
  } catch (error) {
    if (error instanceof Unreadable) return undefined;
    throw error;
  }
}

function isObject({ object }: DocumentItem): boolean {
  return typeof object.kind === 'string' && object.kind !== '';
}

/** The mappings that have a kind, which kubectl would send. Anything else is not a manifest. */
function objectsOf({ value }: YamlDocument, source: Source, chunk: Chunk): LoadedObject[] {
  const seen = new Set<Json>();
  return (
    itemsOf(value)
      .filter(isObject)
      // Two YAML aliases of one anchor parse to the same value, so copy it to get two distinct objects.
      .map(({ object, path }) => ({ object: !addNew(seen, object) ? { ...object } : object, path, source, chunk }))
  );
}

function* documentProblems({ value, duplicates, unread }: YamlDocument, text: string): Generator<InputProblem> {
  yield* duplicateKeyProblems(duplicates, text);
  if (unread !== undefined) {
    const ended = /^\.\.\.(?:\s|$)/m.test(text.slice(0, unread));
    yield markedAsFreeOfInput({
      id: 'yaml-document-end',
      offset: unread,
      hidesObject: hasTypeKeys(text.slice(unread)),
      ...(ended
        ? {
            message: explained('this comes after the end of the document ("...")', 'kubectl never reads it'),
            fix: 'write --- instead of ...',
          }
        : {
            message: causing(
              'this is another document, but kubectl never reads it',
              'it only recognises --- after a line feed (LF)',
            ),
            fix: 'save the file with Unix or Windows line endings',
          }),
    });
  }
  if (value !== undefined && value !== null && typeof value !== 'object') {
    yield markedAsFreeOfInput({
      id: 'yaml-syntax',
      offset: 0,
      message: explained('this document is a single value, not a Kubernetes object', 'kubectl rejects it'),
      fix: 'check the program that wrote this file, or leave the file out',
    });
  }
}

/** Converts the offset of a problem within a chunk to an offset within the whole source. */
function inText(problem: InputProblem, chunk: Chunk): InputProblem {
  return { ...problem, offset: chunk.start + (problem.offset ?? 0) };
}

/** The header that `helm install --dry-run` prints before the manifests. */
const HEADER = /^NAME: .*\r?\nLAST DEPLOYED: /m;
/** Helm's NOTES section, which ends at the end of the input or where the next command's output begins. */
const NOTES = /^NOTES:[ \t]*\r?$[^]*?(?=^---\r?\n(?:# Source: |apiVersion: )|(?![^]))/gm;

/** Removes the NOTES that `helm install --dry-run` prints after the manifests. All other text keeps its position. */
export function withoutNotes(text: string): string {
  if (!text.startsWith('NAME:') && !HEADER.test(text.slice(0, 4096))) return text;
  const isLast = (notes: string, at: number): boolean => at + notes.length === text.length;
  return text.replace(NOTES, (notes, at) => (isLast(notes, at) ? '' : notes.replace(/[^\n]/g, ' ')));
}
