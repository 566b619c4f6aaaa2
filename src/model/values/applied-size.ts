import { type Json, map } from './json';

/** The maximum total size of an object's annotations, including their keys. */
export const MOST_ANNOTATION_BYTES = 256 * 1024;
/** A client-side apply keeps the whole object in this annotation. */
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** The size of an object's annotations once a client-side apply has added its copy. */
export function annotationBytesAfterApply({ metadata, ...rest }: Json): number {
  const { [LAST_APPLIED]: _, ...annotations } = map(metadata?.annotations);
  // kubectl's JSON ends with a newline, and writes characters such as < and & as six-byte escapes.
  const json = JSON.stringify({ ...rest, metadata: { ...metadata, annotations } });
  const copy = `${json.replace(/[<>&\u2028\u2029]/g, '\\u0000')}\n`;
  return Buffer.byteLength([...Object.entries(annotations).flat(), LAST_APPLIED, copy].join(''));
}
