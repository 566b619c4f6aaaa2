import { type CheckedFinding } from './checked-finding';
import { Secrets, secretsAt, spansInYaml, wholeWords, withRandomTokens } from '../../../model/secrets';
import type { ShippedScripts } from '../../../model/secrets/searched-parts';
import { Span, firstEndingAfter, hideSpans, merged, within } from '../../../model/secrets/spans';
import type { Json } from '../../../model/values/json';
import { documents } from '../../../model/yaml/documents';
import type { Finding } from '../../../rules/finding';
import { Lines, Source } from '../input/source';
import { BUILD_FAILED } from '../kustomize/not-built';

/** A source line with its secrets redacted, and the finding's column in the redacted line. */
export interface Excerpt {
  readonly text: string;
  readonly column: number;
}

/** A message about the source text quotes at most this many characters on either side of its position. */
const NEAR = 60;
/** YAML splits a password that contains these characters into several tokens, and a message may quote one of them. */
const INDICATORS = /[\s,[\]{}*&!"']+/;
const SHORTEST_TOKEN = 3;

/** Takes the secrets out of findings, and out of the source lines that reports show with them. */
export class Redactor {
  private readonly secrets: Secrets;
  private readonly texts: ReadonlyMap<string | undefined, SearchedText>;

  constructor(sources: readonly Source[], objects: readonly Json[], shippedScripts?: ShippedScripts) {
    this.secrets = new Secrets(objects, shippedScripts);
    this.texts = new Map(sources.map(({ file, text }) => [file, new SearchedText(text)]));
  }

  finding(finding: CheckedFinding): CheckedFinding {
    const { field, alike } = finding;
    const written = field === undefined ? this.writtenNear(finding) : [];
    // Drop `subjects`, which holds unredacted values and which no report needs.
    const hidden = this.secrets.hideInFinding({ ...finding, subjects: undefined }, field, written);
    if (alike === undefined) return hidden;
    const { message: label } = this.secrets.hideInFinding({ message: alike.label }, field, written);
    return { ...hidden, alike: { ...alike, label } };
  }

  excerpt(finding: CheckedFinding): Excerpt {
    // The first line is seldom the cause of a failed build, and it may have a malformed literal of a Secret.
    if (finding.ruleId === BUILD_FAILED) return { text: '', column: 1 };
    const { field } = finding;
    const { text, spans } = this.lineOf(finding);
    const offset = (finding.column ?? 1) - 1;
    // The source line of a YAML anchor does not show that its value is used as a secret, but the parsed field does.
    const own = field === undefined || spans.length > 0 ? [] : wholeWords(text, secretsAt(field));
    const all = merged([...spans, ...own, ...this.secrets.repeatedIn(text)]);
    const caret = all.find(({ start, end }) => start <= offset && offset < end)?.start ?? offset;
    const before = hideSpans(
      text.slice(0, caret),
      all.filter(({ end }) => end <= caret),
    );
    return { text: hideSpans(text, all), column: before.length + 1 };
  }

  /** Whether there is a secret within the given number of non-blank characters from the start of a finding's line. */
  isBeforeSecret({ file, line = 1 }: Finding, characters: number): boolean {
    return this.texts.get(file)?.hasSecretFrom(line, characters) ?? false;
  }

  private writtenNear(finding: Finding): string[] {
    const { text, spans } = this.lineOf(finding);
    const { column = 1 } = finding;
    const values = spans
      .filter(({ start, end }) => start < column + NEAR && end > column - NEAR)
      .map(({ start, end }) => text.slice(start, end));
    return values.flatMap((value) => [
      value,
      ...value.split(INDICATORS).filter(({ length }) => length >= SHORTEST_TOKEN),
    ]);
  }

  private lineOf({ file, line }: Finding): SearchedLine {
    const text = this.texts.get(file);
    return text === undefined || line === undefined ? { text: '', spans: [] } : text.line(line);
  }
}

function secretsOf(yaml: string): Span[] {
  return [...withRandomTokens(yaml, [...spansInYaml(yaml), ...literalsOf(yaml)])];
}

/** The literals of a generated Secret have any keys. Broken YAML does not show where they end, so all pairs count. */
function literalsOf(yaml: string): Span[] {
  if (!/secretGenerator/i.test(yaml)) return [];
  return [...yaml.matchAll(/(?<==)[^\r\n]+/g)].map(({ index, 0: value }) => ({
    start: index!,
    end: index! + value.length,
  }));
}

interface SearchedLine {
  readonly text: string;
  readonly spans: readonly Span[];
}

/** A source in which each document is searched for secrets when a report first asks for one of its lines. */
class SearchedText {
  private readonly lines: Lines;
  private documents?: Array<Span & { secrets?: Span[] }>;

  constructor(private readonly text: string) {
    this.lines = new Lines(text);
  }

  line(number: number): SearchedLine {
    const text = this.lines.line(number);
    const start = this.lines.startOf(number);
    // A `---` line belongs to no document, so it is searched on its own.
    return {
      text,
      spans: text.startsWith('---') ? secretsOf(text) : this.secretsWithin({ start, end: start + text.length }),
    };
  }

  hasSecretFrom(line: number, characters: number): boolean {
    const start = this.lines.startOf(line);
    let end = start;
    for (let left = characters; left > 0 && end < this.text.length; end++) {
      if (!' \t\r'.includes(this.text[end])) left--;
    }
    return this.secretsWithin({ start, end }).length > 0;
  }

  private secretsWithin({ start, end }: Span): Span[] {
    this.documents ??= [...documents(this.text)].map((chunk) => ({
      start: chunk.start,
      end: chunk.start + chunk.text.length,
    }));
    const touched = this.documents.slice(
      firstEndingAfter(this.documents, start),
      firstEndingAfter(this.documents, end) + 1,
    );
    return touched.flatMap((document) => {
      document.secrets ??= secretsOf(this.text.slice(document.start, document.end));
      return within(document.secrets, { start: start - document.start, end: end - document.start });
    });
  }
}
