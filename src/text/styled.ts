import { styleText } from 'util';

export type Style = Parameters<typeof styleText>[0];

/** Colours a text. The caller has decided that colours are wanted, so Node must not ask whether stdout is a terminal. */
export function styled(style: Style, text: string): string {
  return styleText(style, text, { validateStream: false });
}
