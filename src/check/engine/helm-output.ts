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
