import { UsageError } from '../process/usage-error';

const LONGEST = 86_400;

/** Reads the value of an option that is a time limit. */
export function secondsOf(option: string, value: string): number {
  const seconds = /^\d+$/.test(value) ? Number(value) : 0;
  if (seconds < 1 || seconds > LONGEST) {
    throw new UsageError(`${option} ${value} is not a number of seconds from 1 to ${LONGEST}`);
  }
  return seconds;
}
