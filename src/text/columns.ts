/** Characters that take two terminal columns: emoji, and East Asian characters except their half-width forms. */
const WIDE =
  /(?![\uff61-\uffdc])[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Emoji_Presentation}\u3000-\u303e\uff01-\uff60\uffe0-\uffe6]/gu;
/** Combining marks and other characters that take no terminal column. */
const MARKS = /[\p{Mn}\p{Me}\u200b-\u200d\ufe0f]/gu;
const ASCII = /^[ -~]*$/;

/** Whitespace as wide as `text` on a terminal. Tabs are kept, since their width depends on their position. */
export function blank(text: string): string {
  return text.replace(MARKS, '').replace(WIDE, '  ').replace(/[^\t]/gu, ' ');
}

/** Wraps text at spaces. A word longer than `columns` is not split, so that it can be copied. */
export function wrapped(text: string, columns: number): string[] {
  const lines: string[] = [];
  let line = '';
  let taken = 0;
  for (const word of text.split(' ')) {
    const wide = ASCII.test(word) ? word.length : blank(word).length;
    if (taken > 0 && taken + 1 + wide > columns) {
      lines.push(line);
      line = word;
      taken = wide;
    } else {
      line = taken > 0 ? `${line} ${word}` : word;
      taken += wide + (taken > 0 ? 1 : 0);
    }
  }
  return [...lines, line];
}
