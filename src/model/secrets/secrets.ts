import { spansInCredentials } from './credential-files';
import { QUOTATION, quotedPieces, wholeWords } from './fragments';
import { ManifestField, masked, secretsIn } from './in-objects';
import { spansInText } from './in-text';
import { KnownValues } from './known-values';
import { withRandomTokens } from './random-tokens';
import type { ShippedScripts } from './searched-parts';
import { HIDDEN, Span, hideSpans, merged } from './spans';
import { mapParts } from '../../text/message';
import { Json, shown, valueAt } from '../values/json';

/** The fields of a finding that may quote a manifest. Other fields identify the finding, for example in a baseline. */
const SENTENCES = ['message', 'fix'];
/** The sentences, and the structured data that repeats them. */
const QUOTING_FIELDS = [...SENTENCES, 'explanation', 'correction'];

/** Hides the manifests' secrets in findings and other output. The manifests are searched only on first use. */
export class Secrets {
  private known?: KnownValues;
  private readonly messages = new Map<string, string>();
  private readonly ofFields = new Map<Json, Map<string, readonly string[]>>();

  /** @param shippedScripts without them, the scripts of the server classes are searched like any other file */
  constructor(
    private readonly objects: readonly Json[],
    private readonly shippedScripts?: ShippedScripts,
  ) {}

  /** Finds the manifests' secret values in `text`. */
  repeatedIn(text: string): Span[] {
    this.known ??= new KnownValues(this.objects, this.shippedScripts);
    return this.known.spansIn(text);
  }

  /** Hides the secrets in the old or new value of a field. */
  hideInValue(value: Json, field: ManifestField): Json {
    return masked(value, field, (text) => this.repeatedIn(text));
  }

  /** Hides everything but names and ordinary values in a file with credentials, and lists what it has hidden. */
  hideInCredentials(text: string, fileName: string): { readonly text: string; readonly hidden: readonly string[] } {
    const spans = withRandomTokens(text, [...spansInCredentials(text, fileName), ...spansInText(text)]);
    return { text: hideSpans(text, spans), hidden: merged(spans).map(({ start, end }) => text.slice(start, end)) };
  }

  /**
   * Hides secrets in a suggested command. It quotes only names and addresses and must still run, so plain words stay.
   */
  hideInCommand(command: string): string {
    return hideSpans(
      command,
      this.repeatedIn(command).filter(({ start, end }) => !/^[A-Z]?[a-z]+$/.test(command.slice(start, end))),
    );
  }

  /** Hides secrets in a message, which may quote any of the manifests. */
  hideInMessage(message: string): string {
    let hidden = this.messages.get(message);
    if (hidden === undefined) {
      const repeated = this.repeatedIn(message).filter((span) => !isOwnWord(message, span));
      // Random tokens are hidden as known values, because a quoted string alone could just as well be a checksum.
      hidden = hideSpans(message, repeated).replace(QUOTATION, (whole, quoted) =>
        whole.replace(quoted, () => hideSpans(quoted, spansInText(quoted))),
      );
      this.messages.set(message, hidden);
    }
    return hidden;
  }

  /**
   * Hides secrets in a finding, including fragments of the secrets in the reported field.
   *
   * @param written the secrets at the finding's position in the source text
   */
  hideInFinding<T extends object>(finding: T, field?: ManifestField, written: readonly string[] = []): T {
    const own = [...written, ...(field === undefined ? [] : this.secretsOf(field))];
    const hide = (sentence: string) =>
      this.hideInMessage(hideOwn(field === undefined ? sentence : this.hideInJson(sentence, field), own));
    const hidden: Json = { ...finding };
    const { message, explanation, fix } = hidden;
    for (const key of SENTENCES) {
      if (typeof hidden[key] === 'string') hidden[key] = hide(hidden[key]);
    }
    if (explanation !== undefined && hidden.message !== message) hidden.explanation = mapParts(explanation, hide);
    // The corrected line would reveal the secret that was just hidden in the fix.
    if (hidden.fix !== fix) delete hidden.correction;
    return hidden;
  }

  /** Like `hideInFinding`, but searches the manifests only when somebody reads the finding's text. */
  hideWhenRead<T extends object>(finding: T, field?: ManifestField): T {
    let hidden: Json;
    const copy = { ...finding };
    for (const key of QUOTING_FIELDS.filter((each) => each in finding)) {
      const get = (): unknown => (hidden ??= this.hideInFinding(finding, field))[key];
      Object.defineProperty(copy, key, { get, enumerable: true });
    }
    return copy;
  }

  /** Searches each field once, because a long file in a ConfigMap may have thousands of findings. */
  private secretsOf(field: ManifestField): readonly string[] {
    const byPath = this.ofFields.get(field.object) ?? new Map<string, readonly string[]>();
    const path = JSON.stringify(field.path);
    const secrets = byPath.get(path) ?? secretsAt(field);
    this.ofFields.set(field.object, byPath.set(path, secrets));
    return secrets;
  }

  /** If a message quotes the field's whole list or mapping as JSON, replaces it with a masked copy. */
  private hideInJson(message: string, field: ManifestField): string {
    if (!/\{"|\["/.test(message)) return message;
    const value = valueAt(field.object, field.path);
    return message.replace(shown(value), () => shown(this.hideInValue(value, field)));
  }
}

/** The secrets that are the value of a field, a part of it, or one of its items. */
export function secretsAt(field: ManifestField): string[] {
  const value = valueAt(field.object, field.path);
  const near = value !== null && typeof value === 'object' ? withoutNested(value) : value;
  return secretsIn(near, field).map((secret) => secret.value);
}

function withoutNested(value: object): Json {
  if (Array.isArray(value)) return value.filter((item) => typeof item !== 'object');
  return Object.fromEntries(Object.entries(value).filter(([, item]) => typeof item !== 'object'));
}

function hideOwn(message: string, secrets: readonly string[]): string {
  if (secrets.length === 0) return message;
  const whole = wholeWords(message, secrets).filter((span) => !isOwnWord(message, span));
  const rest = hideSpans(message, whole);
  const pieces = quotedPieces(rest, secrets).filter(({ start, end }) => !HIDDEN.includes(rest.slice(start, end)));
  return hideSpans(rest, pieces);
}

/** Whether a match is an unquoted plain word of the message, such as "primary", that equals a secret by chance. */
function isOwnWord(message: string, { start, end }: Span): boolean {
  const isQuoted = message.slice(0, start).split(/(?<!\\)"/).length % 2 === 0;
  return !isQuoted && /^ ?[a-z]{1,12}$/.test(message.slice(Math.max(0, start - 1), end));
}
