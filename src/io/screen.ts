import type { WriteStream } from 'tty';

/** How a report may look where it is written to. */
export interface Screen {
  readonly colours: boolean;
  /** Columns of a terminal; undefined for a pipe or a file. */
  readonly width?: number;
}

/** Of a terminal that does not know. */
const USUAL = 80;

/** Colours and width are for eyes only; NO_COLOR, FORCE_COLOR and TERM are Node's to judge. */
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
