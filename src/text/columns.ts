/** Letters that take two columns of a terminal: East Asian ones but for their narrow forms, and emoji. */
const WIDE =
  /(?![\uff61-\uffdc])[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Emoji_Presentation}\u3000-\u303e\uff01-\uff60\uffe0-\uffe6]/gu;
/** Marks that take none, since they are over the letter before. */
const MARKS = /[\p{Mn}\p{Me}\u200b-\u200d\ufe0f]/gu;
const ASCII = /^[ -~]*$/;

/** White space as wide as a text is on a terminal; tabs stay, since their width depends on where they are. */
export function blank(text: string): string {
  return text.replace(MARKS, '').replace(WIDE, '  ').replace(/[^\t]/gu, ' ');
}

/** A text in lines of at most so many columns, broken at blanks: a longer word stays whole, so that it can be copied. */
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
