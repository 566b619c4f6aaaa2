import type { WriteStream } from 'tty';

/** The colour support and width of the stream that a report is written to. */
export interface Screen {
  readonly colours: boolean;
  /** Columns of a terminal; undefined for a pipe or a file. */
  readonly width?: number;
}

/** The width in columns of a terminal that does not report one. */
const USUAL = 80;

/** Only terminals get colours and a width. Node's `hasColors()` handles NO_COLOR, FORCE_COLOR and TERM. */
export function screenOf(
  stream: Pick<WriteStream, 'isTTY' | 'hasColors' | 'columns'>,
  { COLUMNS }: NodeJS.ProcessEnv,
): Screen {
  if (stream.isTTY !== true) return { colours: false };
  const wanted = Number(COLUMNS);
  return {
    colours: stream.hasColors(),
    width: Number.isInteger(wanted) && wanted > 0 ? wanted : stream.columns || USUAL,
  };
}
