import { Unreadable } from './input-problem';
import { readDocument } from './read-document';

export function parsedValues(yaml: string): unknown {
  try {
    return readDocument(yaml, { isLenient: true }).value;
  } catch (error) {
    if (error instanceof Unreadable) return undefined;
    throw error;
  }
}
