// Decides how fast words are written during a step, and measures their pauses.

const WORDS_PER_SECOND = 5;
/** The pace halves after this many words, so a step of five minutes has about 700, and one of an hour about 1,500. */
const WORDS_AT_ONE_PACE = 250;

/**
 * The seconds from one write to a pod until the next. The pods that accept writes share the pace, so a server with one
 * primary gets as many words as one whose members all accept them.
 */
export function secondsBetweenWrites(acknowledged: number, acceptingPods: number): number {
  const slowdown = 2 ** Math.floor(acknowledged / WORDS_AT_ONE_PACE);
  return (slowdown * acceptingPods) / WORDS_PER_SECOND;
}

/** @param moments the start of the writing, each acknowledgement, and the end of the writing, in seconds */
export function longestPause(moments: readonly number[]): number {
  const pauses = moments.slice(1).map((moment, i) => moment - moments[i]);
  return Math.round(10 * Math.max(0, ...pauses)) / 10;
}
