import { parseImage } from '../../facts/image';
import { memoizedForFiles } from '../../text/memoized';

/** The role of a string, which determines where a word such as `undefined` is suspicious. */
export type TextKind = 'image' | 'name' | 'argument' | 'text';

/** The words that JavaScript, Python and Java print for a missing value. */
const MISSING = 'undefined|null|NaN|None';
/** A cheap pre-check that rules out most strings. */
const SUSPECT = new RegExp(`${MISSING}|<nil>|<no value>|\\[object |0x|\\.[A-Z][\\w$]*@`);

/** Objects as JavaScript, Python and Java print them. */
const OBJECT =
  '\\[object [A-Z]\\w*\\]|<[\\w.]+ object at 0x[0-9a-f]+>|\\b(?:[a-z]\\w*\\.){2,}[A-Z][\\w$]*@[0-9a-f]{5,8}(?![\\w.-])';
/** Output such as `[object Object]`, which nobody writes by hand except in quotes, in a script that searches for it. */
const MARK = `${OBJECT}|%!\\w\\(<nil>\\)`;
const MARKED = new RegExp(`(?<!["'\`])(?:${MARK})|(?:${MARK})(?!["'\`])`);
/** Output of a Go template for a missing value. Scripts may also search for it, as part of a longer string. */
const TEMPLATE = /<nil>|<no value>/;
/** A missing value in a host name, such as `http://undefined/` or `db.undefined.svc`, even inside a script. */
const HOST = new RegExp(
  `(?<=\\w://(?:[^\\s/@]*@)?)(?:${MISSING})(?=[:/?#]|$)|(?<=[\\w)}-]\\.)(?:${MISSING})(?=\\.svc\\b)|(?<=\\.svc\\.)(?:${MISSING})(?![\\w-])`,
);

/** A variable reference that the kubelet or a shell expands. */
const VARIABLE = /\$\(\w+\)|\$\{\w+\}/g;
/** Characters that indicate prose, a script or JSON, where a word such as `undefined` is probably intentional. */
const PROSE = /[\s'"`()<>{}[\]|*!\\^$]|==|&&/;
/** `undefined` or `NaN` between separators, as in `--port=undefined` or `db:NaN`. */
const PART = /(?<=^|[=:/,.@;&])undefined(?=$|[:/,.@;?&])|(?<=^|[=:,])NaN(?=$|[:/,;&])/;

/** A pointer as Go prints it: up to 48 bits, and a multiple of eight. */
const POINTER = /(?<=^|[=:/,@[&\s])0x[0-9a-f]{8,11}[08](?=$|[:/,\]\s])/g;
/** A memory address has several distinct digits besides 0 and f, unlike a bit mask or a round number. */
const isAddress = (hex: string) => new Set(hex.slice(2).replace(/[0f]/g, '')).size > 2;

/** A missing value in an image tag that was built from parts, such as `v${version}` or `${major}${suffix}`. */
const IN_TAG = new RegExp(`(?<=^v?|[-._]v?|[0-9])(?:${MISSING})(?=$|[-._])`);
/** An image reference with an empty part next to a separator. Other characters, or two `@`, indicate a template. */
const EMPTY_PART = /^(?!\w+:\/\/)(?!.*@.*@)(?=[\w./:@+-]+$)(?:[/:@.-]|.*(?:[/:@.-][/:]|[/:@](?:[@.-]|$)))/;

const markIn = memoizedForFiles((value) => (MARKED.exec(value) ?? HOST.exec(value))?.[0]);
const isMissing = (part: string) => new RegExp(`^(?:${MISSING})$`).test(part);

/**
 * Finds the trace of a missing value, such as `undefined` in `redis:undefined` or `[object Object]` in a host list.
 * Ignores words that may be intentional: in a script, a sentence, `/dev/null` or `--default=null`.
 */
export function unfilledPart(value: string, kind: TextKind): string | undefined {
  if (!SUSPECT.test(value)) return undefined;
  const marked = markIn(value);
  if (marked !== undefined) return marked;
  if (kind === 'image') return TEMPLATE.exec(value)?.[0] ?? inImage(value);
  if (kind === 'name') return isMissing(value) ? value : value.split(/[-.]/).find((part) => part === 'undefined');
  const pointer = kind === 'argument' ? value.match(POINTER)?.find(isAddress) : undefined;
  if (pointer !== undefined) return pointer;
  const template = TEMPLATE.exec(value);
  const rest = value.replace(template ? TEMPLATE : VARIABLE, 'x');
  return PROSE.test(rest) ? undefined : (template ?? PART.exec(rest))?.[0];
}

/** Whether an image reference has an empty part, as in `/redis:8.2` or `redis:`. No container runtime accepts that. */
export function hasEmptyPart(image: string): boolean {
  return EMPTY_PART.test(image);
}

/** Whether a result of `unfilledPart()` is a printed object or pointer, such as `[object Object]`. */
export function isObject(word: string): boolean {
  return isPointer(word) || new RegExp(`^(?:${OBJECT})$`).test(word);
}

/** Whether a result of `unfilledPart()` looks like a memory address. It could also be a hexadecimal number. */
export function isPointer(word: string): boolean {
  return word.startsWith('0x');
}

/** Finds a missing value in an image reference. In the last part of the repository, only `undefined` counts. */
function inImage(image: string): string | undefined {
  const { registry, repository, tag } = parseImage(image);
  const owners = repository.split('/').slice(0, -1);
  return (
    [...registry.split(/[.:]/), ...owners].find(isMissing) ??
    IN_TAG.exec(tag)?.[0] ??
    repository.split(/[/-]/).find((part) => part === 'undefined')
  );
}
