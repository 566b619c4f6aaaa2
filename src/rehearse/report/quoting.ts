import { entriesOf } from '../../model/objects/containers/config-sources';
import { HIDDEN, Secrets, hideInText, wholeWords } from '../../model/secrets';
import { hideSpans } from '../../model/secrets/spans';
import type { Json } from '../../model/values/json';

const MOST_LINES = 15;
const LONGEST_LINE = 400;
/** The sequences with which servers colour their logs. One of them inside a secret would keep it from being found. */
// eslint-disable-next-line no-control-regex
const COLOURS = /\u001b\[[\d;]*m/g;

/** Prepares the text of logs, events and commands for a report. */
export class Quoting {
  private readonly secrets: Secrets;
  private readonly secretValues: readonly string[];

  /** @param hideValues whether to quote nothing at all */
  constructor(
    private readonly objects: readonly Json[],
    readonly hideValues: boolean,
  ) {
    this.secrets = new Secrets(objects);
    this.secretValues = objects
      .filter(({ kind }) => kind === 'Secret')
      .flatMap((secret) => [...entriesOf(secret).values()].map(({ content }) => content.trim()))
      .filter((value) => value !== '');
  }

  /** Also hides the Secrets among these objects, which a Job may have created. */
  including(objects: readonly Json[]): Quoting {
    return objects.length === 0 ? this : new Quoting([...this.objects, ...objects], this.hideValues);
  }

  lastLines(text: string): string[] {
    return this.lines(text).slice(-MOST_LINES);
  }

  /** Secrets are hidden first, because a secret that is cut off would not be recognized. */
  lines(text: string): string[] {
    if (text.trim() === '') return [];
    if (this.hideValues) return [HIDDEN];
    const plain = text.replace(COLOURS, '').replace(/\r\n/g, '\n');
    // Unlike a manifest, a log gives no hint whether a short or ordinary word is the value of a Secret.
    const known = [...this.secrets.repeatedIn(plain), ...wholeWords(plain, this.secretValues)];
    return hideInText(hideSpans(plain, known))
      .trim()
      .split('\n')
      .map((line) => (line.length > LONGEST_LINE ? `${line.slice(0, LONGEST_LINE)}…` : line.trimEnd()));
  }
}
