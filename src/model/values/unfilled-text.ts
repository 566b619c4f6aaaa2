import { parseImage } from '../../software/image';

/** What a text is, which decides how a word may occur in it. */
export type TextKind = 'image' | 'name' | 'argument' | 'text';

/** What languages write in place of a value that is missing: JavaScript, Python, Go. */
const MISSING = 'undefined|null|NaN|None';
/** Most texts hold none, and are read no further. */
const SUSPECT = new RegExp(`${MISSING}|<nil>|<no value>|\\[object |0x|\\.[A-Z][\\w$]*@`);

/** Objects as JavaScript, Python and Java print them. */
const OBJECT =
  '\\[object [A-Z]\\w*\\]|<[\\w.]+ object at 0x[0-9a-f]+>|\\b(?:[a-z]\\w*\\.){2,}[A-Z][\\w$]*@[0-9a-f]{5,8}(?![\\w.-])';
/** Marks that nobody writes by hand, save for a script that looks for them and has them in quotes. */
const MARK = `${OBJECT}|%!\\w\\(<nil>\\)`;
const MARKED = new RegExp(`(?<!["'\`])(?:${MARK})|(?:${MARK})(?!["'\`])`);
/** What a template of Go leaves; scripts look for it too, glued to other letters. */
const TEMPLATE = /<nil>|<no value>/;
/** A host that is called so, in a URL or in a name of the cluster, also within a script. */
const HOST = new RegExp(
  `(?<=\\w://(?:[^\\s/@]*@)?)(?:${MISSING})(?=[:/?#]|$)|(?<=[\\w)}-]\\.)(?:${MISSING})(?=\\.svc\\b)|(?<=\\.svc\\.)(?:${MISSING})(?![\\w-])`,
);

/** What the kubelet or a shell fills in. */
const VARIABLE = /\$\(\w+\)|\$\{\w+\}/g;
/** A sentence, a script or JSON: a word in it is the author's own. */
const PROSE = /[\s'"`()<>{}[\]|*!\\^$]|==|&&/;
/** One part of a text that was put together, such as `--port=undefined`, and a number after its separator. */
const PART = /(?<=^|[=:/,.@;&])undefined(?=$|[:/,.@;?&])|(?<=^|[=:,])NaN(?=$|[:/,;&])/;

/** A pointer as Go prints it: up to 48 bits, and a multiple of eight. */
const POINTER = /(?<=^|[=:/,@[&\s])0x[0-9a-f]{8,11}[08](?=$|[:/,\]\s])/g;
/** Masks and round numbers have few digits but 0 and f, an address has many. */
const isAddress = (hex: string) => new Set(hex.slice(2).replace(/[0f]/g, '')).size > 2;

/** A tag is put together from parts, such as `v${version}` and `${major}${suffix}`. */
const IN_TAG = new RegExp(`(?<=^v?|[-._]v?|[0-9])(?:${MISSING})(?=$|[-._])`);
/** Marks of an image's name with nothing before, between or after them; other signs belong to a template, as two `@` do. */
const EMPTY_PART = /^(?!\w+:\/\/)(?!.*@.*@)(?=[\w./:@+-]+$)(?:[/:@.-]|.*(?:[/:@.-][/:]|[/:@](?:[@.-]|$)))/;

const isMissing = (part: string) => new RegExp(`^(?:${MISSING})$`).test(part);

/**
 * The word in a text that is left of a missing value: `undefined` in `redis:undefined`, `[object Object]` in a list of hosts.
 * Undefined where there is none, and where a word may be meant: in a script, a sentence, `/dev/null`, `--default=null`.
 */
export function unfilledPart(value: string, kind: TextKind): string | undefined {
  if (!SUSPECT.test(value)) return undefined;
  const marked = MARKED.exec(value) ?? HOST.exec(value);
  if (marked) return marked[0];
  if (kind === 'image') return TEMPLATE.exec(value)?.[0] ?? inImage(value);
  if (kind === 'name') return isMissing(value) ? value : value.split(/[-.]/).find((part) => part === 'undefined');
  const pointer = kind === 'argument' ? value.match(POINTER)?.find(isAddress) : undefined;
  if (pointer !== undefined) return pointer;
  const template = TEMPLATE.exec(value);
  const rest = value.replace(template ? TEMPLATE : VARIABLE, 'x');
  return PROSE.test(rest) ? undefined : (template ?? PART.exec(rest))?.[0];
}

/** Whether an image's name lacks a part that its marks lead to, as `/redis:8.2` and `redis:` do: no runtime can read it. */
export function hasEmptyPart(image: string): boolean {
  return EMPTY_PART.test(image);
}

/** Whether a word that is left stands for an object that was put into the text in place of its value. */
export function isObject(word: string): boolean {
  return isPointer(word) || new RegExp(`^(?:${OBJECT})$`).test(word);
}

/** Whether a word that is left is an address of memory, which a number may look like. */
export function isPointer(word: string): boolean {
  return word.startsWith('0x');
}

/** The last part of a repository may be called anything but `undefined`. */
function inImage(image: string): string | undefined {
  const { registry, repository, tag } = parseImage(image);
  const owners = repository.split('/').slice(0, -1);
  return (
    [...registry.split(/[.:]/), ...owners].find(isMissing) ??
    IN_TAG.exec(tag)?.[0] ??
    repository.split(/[/-]/).find((part) => part === 'undefined')
  );
}
