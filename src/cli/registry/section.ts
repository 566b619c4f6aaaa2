// Writes the answers of registries as the `images` section of the settings.
import type { ImageConfig } from './questions';
import { type Account, likelyUsers } from './users';
import { isKnownImage } from '../../facts/catalogs/image-users';
import { parseImage } from '../../facts/image';
import { readImages } from '../../facts/stated/read';
import { type StatedImages, repositoryKey } from '../../facts/stated/stated-images';
import { shown } from '../../model/values/json';
import { json, logged, oneLine } from '../../text/printable';

/** What a registry has told us about an image whose user the rules do not know. */
export interface Answer {
  readonly image: string;
  readonly config: ImageConfig;
  /** The entries of /etc/passwd, or why there are none. An image that starts with a user ID does not need them. */
  readonly accounts?: readonly Account[] | 'missing' | 'unread' | 'hardLink';
}

export interface Section {
  /** The YAML; empty if there is no entry. */
  readonly text: string;
  readonly problems: readonly string[];
}

const DATA_HINT = '# dataDirectories: []  # Fill in the directories that must be on a PVC.';
const MERGE_HINT = '# Your settings already have an entry for this image. Add these facts to it.';
const PLAIN = /^(?:[a-zA-Z/]|\d[\w.:-]*\/)[\w./:-]*(?<!:)$/;
const KEYWORD = /^(?:y|n|yes|no|on|off|true|false|null)$/i;

/**
 * The tags of a repository share one entry if they all agree. Otherwise each tag gets its own.
 *
 * @param others the images that have no answer here, for which the entry of a repository must not speak
 */
export function sectionOf(answers: readonly Answer[], others: readonly string[], stated: StatedImages): Section {
  const incomplete = new Set(others.map(repositoryKey));
  const entries = [...grouped(answers, repositoryKey)].flatMap(([repository, group]) =>
    agree(group) && !incomplete.has(repository) ? [[repository, group] as const] : [...grouped(group, taggedNameOf)],
  );
  const canBeStated = ([key, group]: readonly [string, readonly Answer[]]) => !key.includes('@') && agree(group);
  const lines = entries.filter(canBeStated).flatMap(([key, group]) => entryLines(key, group, stated));
  return {
    text: lines.length === 0 ? '' : ['images:', ...lines, ''].map(logged).join('\n'),
    problems: entries.filter((entry) => !canBeStated(entry)).flatMap(([, group]) => group.map(aboutDigest)),
  };
}

function aboutDigest({ image }: Answer): string {
  return (
    `${image}: only its digest tells it from another image of the repository, but facts are stated for a repository or a tag; ` +
    'write a tag of its own before the digest'
  );
}

function grouped(answers: readonly Answer[], keyOf: (image: string) => string): Map<string, Answer[]> {
  return Map.groupBy(answers, ({ image }) => keyOf(image));
}

/** The repository with the tag. A name that has only a digest is returned unchanged. */
function taggedNameOf(image: string): string {
  const { tag, digest } = parseImage(image);
  return tag === '' && digest !== '' ? image : `${repositoryKey(image)}:${tag || 'latest'}`;
}

function agree(answers: readonly Answer[]): boolean {
  return new Set(answers.map((answer) => factLines(answer).join('\n'))).size === 1;
}

function entryLines(key: string, answers: readonly Answer[], stated: StatedImages): string[] {
  const [{ image }] = answers;
  const origins = [...new Set(answers.map(originOf))];
  const lines = [`# Read from ${origins.join(', ')}.`, ...factLines(answers[0])];
  if (stated.entries.has(key)) lines.push(MERGE_HINT);
  else if (!stated.of(image) && !isKnownImage(image)) lines.push(DATA_HINT);
  return [`  ${scalar(key)}:`, ...lines.map((line) => `    ${oneLine(line)}`)];
}

function originOf({ image, config: { platform } }: Answer): string {
  const { tag, digest } = parseImage(image);
  const version = tag === '' && digest !== '' ? digest : `the tag ${tag || 'latest'}`;
  return platform === undefined ? version : `${version} (${platform})`;
}

function factLines(answer: Answer): string[] {
  const { user, volumes } = answer.config;
  const userLines = isAccepted({ user }) ? [`user: ${scalar(user)}`, runAsLine(answer)] : [leftOut('USER', user)];
  const isDirectory = (volume: string) => isAccepted({ volumes: [volume] });
  const others = volumes.filter((volume) => !isDirectory(volume)).map((volume) => leftOut('VOLUME', volume));
  const directories = volumes.filter(isDirectory).map(scalar);
  // An entry must have at least one fact.
  const needsList = directories.length > 0 || !isAccepted({ user });
  return [...userLines, ...(needsList ? [`volumes: [${directories.join(', ')}]`] : []), ...others];
}

/** Whether the settings accept these facts. An image can have any text in their place. */
function isAccepted(facts: object): boolean {
  return readImages({ image: facts }).problems.length === 0;
}

function leftOut(instruction: string, value: number | string): string {
  return `# ${instruction} ${shown(value)} is left out, because it is not valid in the settings.`;
}

function runAsLine({ config: { user }, accounts = 'unread' }: Answer): string {
  const unknown = (reason: string) => `# The ID for runAs is unknown, because ${reason}.`;
  if (typeof user === 'number') return `runAs: ${user}`;
  if (user === 'root') return `${unknown('the image starts as root')} ${aboutLikelyUsers(accounts)}`;
  if (typeof accounts === 'string') return unknown(WITHOUT_ACCOUNTS[accounts]);
  const id = accounts.find(({ name }) => name === user)?.id;
  if (id === undefined) return unknown('/etc/passwd does not list this user');
  return id === 0 ? `${unknown('this user is root under another name')} ${aboutLikelyUsers(accounts)}` : `runAs: ${id}`;
}

const WITHOUT_ACCOUNTS = {
  missing: 'the image has no /etc/passwd',
  unread: '/etc/passwd could not be read',
  hardLink: '/etc/passwd is a hard link, for which crane may export the wrong content',
};

function aboutLikelyUsers(accounts: NonNullable<Answer['accounts']>): string {
  if (accounts === 'missing') return 'It has no /etc/passwd.';
  if (accounts === 'unread') return 'Its /etc/passwd could not be read.';
  if (accounts === 'hardLink') return `Its ${WITHOUT_ACCOUNTS.hardLink}.`;
  const users = likelyUsers(accounts).map(({ name, id }) => `${id} (${shown(name)})`);
  return users.length === 0
    ? 'It has no user for a server.'
    : `Likely users, if it can start without root: ${users.join(', ')}.`;
}

/** A value as YAML. Text is quoted unless every YAML reader takes it for text. */
function scalar(value: number | string): string {
  return typeof value === 'string' && PLAIN.test(value) && !KEYWORD.test(value) ? value : json(value);
}
