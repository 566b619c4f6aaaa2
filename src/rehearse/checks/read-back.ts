// Compares what the pods print after a step with the words that the server has accepted.
import { isCutOff } from './connection';
import type { Problem } from './live';
import { MissingWords, adviceAboutEmptyPod } from './missing-words';
import { type Answer, type ExpectedWords, type StoredWord, WORD_LENGTH, outputOf } from './words';
import { counted } from '../../check/reports/report';
import { type ObjectName, enumerated } from '../names';

const NAMED_WORDS = 3;

interface Reading {
  readonly answer: Answer;
  readonly missing: readonly StoredWord[];
  /** This includes words whose write has failed, because the server may have stored them anyway. */
  readonly printed: number;
  readonly isRepeated: boolean;
}

export class ReadBack {
  /** When a pod last printed more or fewer of the expected words than before, in seconds. */
  changedAt = 0;
  /** The pod that was the last to print words that it had lacked, and when it did, in seconds. */
  lastToCatchUp?: { readonly pod: ObjectName; readonly at: number };
  private readonly readings = new Map<ObjectName, Reading>();
  /** How many words each pod lacked at its last reading. A page test forgets the readings, but not this. */
  private readonly lacked = new Map<ObjectName, number>();
  private printedBeforePageTest?: number;

  /** @param tried every word that was given to the command of `--write` */
  constructor(
    private readonly pods: readonly ObjectName[],
    private expected: ExpectedWords,
    private readonly tried: ReadonlySet<string>,
  ) {}

  get words(): StoredWord[] {
    const { older, during, after } = this.expected;
    return [...older, ...during, ...after];
  }

  /** The pods that have not printed every word yet. */
  get unproven(): ObjectName[] {
    return this.pods.filter((pod) => this.readings.get(pod)?.missing.length !== 0);
  }

  /** A pod that lacks only words of this step comes last, because that loss may be allowed. */
  get problems(): Problem[] {
    const { missingWords } = this;
    const rank = ({ missing }: Reading) => Number(missingWords.areOfStep(missing));
    return [...this.readings]
      .filter(([, { missing }]) => missing.length > 0)
      .sort(([, a], [, b]) => rank(a) - rank(b))
      .map(([pod, reading]) => this.problemOf(pod, reading, missingWords));
  }

  get missingWords(): MissingWords {
    const complete = [...this.readings].filter(([, reading]) => isComplete(reading));
    const missingOn = new Map(complete.map(([pod, { missing }]) => [pod, new Set(missing)]));
    return new MissingWords(this.pods, missingOn, this.expected);
  }

  /** Whether all that is missing is what `--allow-lost-writes` allows. */
  get lacksOnlyAllowedWrites(): boolean {
    return !this.pageSize && this.missingWords.areAllowed;
  }

  /** Whether a pod keeps printing too few words, and it is not known yet whether it could print more. */
  get needsPageTest(): boolean {
    return this.printedBeforePageTest === undefined && this.stuckPod !== undefined;
  }

  /** A pod that has lost words prints one more after another write, but a full page of results stays as long. */
  beginPageTest(word: StoredWord): void {
    this.printedBeforePageTest = this.readings.get(this.stuckPod!)!.printed;
    this.expected = { ...this.expected, after: [...this.expected.after, word] };
    this.readings.clear();
  }

  /** Notes what a pod has printed. Returns whether that is every word, whatever the exit code is. */
  add(pod: ObjectName, answer: Answer, now: number): boolean {
    const found = wordsIn(answer.stdout, this.tried);
    const missing = this.words.filter(({ word }) => !found.has(word));
    const isRepeated = this.readings.get(pod)?.missing.length === missing.length;
    if (!isRepeated) this.changedAt = now;
    if (missing.length < (this.lacked.get(pod) ?? 0)) this.lastToCatchUp = { pod, at: now };
    this.lacked.set(pod, missing.length);
    this.readings.set(pod, { answer, missing, printed: found.size, isRepeated });
    return missing.length === 0;
  }

  /**
   * Explains why a server refuses every write, if its pods have lost the words from before the step. The table or
   * bucket of the words is then gone too, so the command of `--read` may fail as well.
   */
  adviceAboutRefusedWrites(step: string): string | undefined {
    const older = new Set(this.expected.older);
    const lacksAllOlder = ({ missing }: Reading) => missing.filter((word) => older.has(word)).length === older.size;
    const empty = [...this.readings].filter(([, reading]) => !isCutOff(reading.answer) && lacksAllOlder(reading));
    if (older.size === 0 || empty.length === 0) return undefined;
    const proven = empty.filter(([, reading]) => isComplete(reading));
    const names = enumerated((proven.length > 0 ? proven : empty).map(([{ name }]) => name));
    return proven.length > 0
      ? `the words from before this step are gone from ${names}, so ${adviceAboutEmptyPod(step)}`
      : `--read fails on ${names} too, and prints no word from before this step; if the table or other place of the words is gone, ${adviceAboutEmptyPod(step)}`;
  }

  private get stuckPod(): ObjectName | undefined {
    return this.unproven.find((pod) => {
      const reading = this.readings.get(pod);
      // A page has had room for all older words, because the pods have printed them before.
      return reading?.isRepeated && reading.printed >= Math.max(this.expected.older.length, 1);
    });
  }

  private get pageSize(): number | undefined {
    const size = this.printedBeforePageTest;
    return this.pods.every((pod) => this.readings.get(pod)?.printed === size) ? size : undefined;
  }

  private problemOf(object: ObjectName, { missing, answer }: Reading, missingWords: MissingWords): Problem {
    const output = outputOf('--read', answer);
    if (isCutOff(answer)) {
      return { object, message: 'cannot be reached by kubectl exec', output, isOfSetup: true };
    }
    const total = this.words.length;
    const share = total === 1 ? 'the word' : `${missing.length} of ${counted(total, 'word')}`;
    const named = missing.slice(0, NAMED_WORDS).map(described).join(', ');
    const others = missing.length > NAMED_WORDS ? `, and ${missing.length - NAMED_WORDS} more` : '';
    const counts = this.pods.length > 1 ? `; ${missingWords.countsOfPods}` : '';
    return {
      object,
      message: `does not print ${share} that the server had accepted: ${named}${others}${counts}`,
      fix: this.adviceAboutPages ?? (answer.exitCode === 0 ? missingWords.adviceFor(object) : undefined),
      output,
    };
  }

  private get adviceAboutPages(): string | undefined {
    if (!this.pageSize) return undefined;
    return `every pod prints exactly ${counted(this.pageSize, 'word')}, even after another write, so --read probably prints only one page of results; raise its limit to 10000, or let it fetch every page; otherwise --write exits with 0 although the word is not stored`;
  }
}

/** A command that was cut off, or that has only printed an error, does not show which words a pod lacks. */
function isComplete({ answer, missing, printed }: Reading): boolean {
  if (missing.length === 0 || answer.exitCode === 0) return true;
  return printed > 0 && answer.exitCode !== undefined && !isCutOff(answer);
}

function described({ word, step, acceptedBy }: StoredWord): string {
  return `${word} (${step}${acceptedBy ? `, by ${acceptedBy}` : ''})`;
}

/** Reads the output once, however many words there are. A word may have other letters next to it. */
function wordsIn(output: string, known: ReadonlySet<string>): Set<string> {
  const found = new Set<string>();
  for (const [letters] of output.matchAll(/[a-z]+/g)) {
    for (let end = WORD_LENGTH; end <= letters.length; end++) {
      const candidate = letters.slice(end - WORD_LENGTH, end);
      if (known.has(candidate)) found.add(candidate);
    }
  }
  return found;
}
