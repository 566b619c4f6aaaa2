/** The length of the key or value at the start of the text, including any quotes. */
export function scalarLength(rest: string): number {
  const found =
    /^"(?:[^"\\]|\\.)*"|^'(?:[^']|'')*'|^[{[].*?(?=\s*$)|^.+?(?=\s*$|\s+#|:(?:\s|$)|\s*,(?:\s|$)|\s*[\]}])/.exec(rest);
  return found?.[0].length ?? 0;
}
