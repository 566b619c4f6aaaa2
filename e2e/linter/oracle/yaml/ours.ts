import { Reading } from './kubectl';
import { decode } from '../../../../src/model/yaml/decode';
import { documents } from '../../../../src/model/yaml/documents';
import { Unreadable } from '../../../../src/model/yaml/input-problem';
import { readDocument } from '../../../../src/model/yaml/read-document';

/** Parses a file as `check` does, up to the first error. */
export function ours(file: string | Buffer): Reading {
  const found: unknown[] = [];
  const text = decode(Buffer.from(file as string));
  if (typeof text !== 'string') return { documents: found, error: String(text.message) };
  for (const { text: document, problem } of documents(text)) {
    try {
      if (problem) throw new Unreadable(problem);
      const { value } = readDocument(document);
      if (value !== undefined && value !== null) found.push(value);
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      return { documents: found, error: error.message };
    }
  }
  return { documents: found };
}
