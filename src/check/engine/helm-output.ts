/** What helm prints around the manifests with `--dry-run`. */
const HEADER = /^NAME: .*\r?\nLAST DEPLOYED: /m;
/** The notes end with the text, or where the output of the next command begins. */
const NOTES = /^NOTES:[ \t]*\r?$[^]*?(?=^---\r?\n(?:# Source: |apiVersion: )|(?![^]))/gm;

/** The text without the notes for the reader that `helm install --dry-run` prints behind the last manifest. All else keeps its place. */
export function withoutNotes(text: string): string {
  if (!text.startsWith('NAME:') && !HEADER.test(text.slice(0, 4096))) return text;
  const isLast = (notes: string, at: number): boolean => at + notes.length === text.length;
  return text.replace(NOTES, (notes, at) => (isLast(notes, at) ? '' : notes.replace(/[^\n]/g, ' ')));
}
