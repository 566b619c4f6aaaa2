import { readFileSync } from 'fs';
import { join } from 'path';
import type { Server } from './servers';

const QUERY = readFileSync(join(__dirname, 'facts.sql'), 'utf8');
const DATABASES = "SELECT datname FROM pg_database WHERE datallowconn AND datname <> 'template1'";

/** One property of a database, or one privilege that a role has in it. */
interface Fact {
  readonly database: string;
  /** The object whose owner determines this fact, if there is one. */
  readonly object: string | null;
  readonly role: string | null;
  readonly aspect: string;
  readonly value: string | null;
}

export type Facts = ReadonlyMap<string, Fact>;

export async function factsOf(server: Server): Promise<Facts> {
  const facts = new Map<string, Fact>();
  for (const database of (await server.sql('template1', DATABASES)).split('\n')) {
    for (const line of (await server.sql(database, QUERY)).split('\n')) {
      const [object, role, aspect, value] = JSON.parse(line);
      facts.set(`in ${database}, ${aspect}${role ? ` for ${role}` : ''}`, { database, object, role, aspect, value });
    }
  }
  return facts;
}

/** The facts of `before` that are different in `after`, unless the log has listed their change. */
export function unlistedChanges(before: Facts, after: Facts, log: string): string[] {
  const lines = linesOf(log);
  return [...before]
    .filter(([key, fact]) => after.get(key)?.value !== fact.value && !lines.some((line) => explains(line, fact)))
    .map(([key, { value }]) => `${key}: ${value} has become ${after.get(key)?.value}`);
}

function explains(line: string, { database, object, role }: Fact): boolean {
  if (line.startsWith(`The copy leaves out the database ${database},`)) return true;
  if (line.startsWith(`The role ${role} is no longer a superuser`)) return true;
  if (object === null) return role !== null && line.startsWith(`The role ${role} `);
  // A role gets the rights of its new group on every object.
  if (line.startsWith(`The role ${role} is now a member`)) return true;
  if (!line.startsWith(`In ${database}, `) || !/ (moves|gets) /.test(line)) return false;
  const words = line.replace(/[,.](?= |$)/g, '').split(' ');
  // The schema public belongs to whoever owns the database.
  const namesObject = words.includes(object) || (object === 'public' && line.includes(', the database '));
  return namesObject && (role === null || words.includes(role));
}

/** The objects that the log reports as moved, each with its kind. */
export function movedObjects(log: string): string[] {
  return [
    ...linesOf(log)
      .join('\n')
      .matchAll(/^In \S+, the (.+) moves? from /gm),
  ]
    .map(([, object]) => object)
    .sort();
}

/** psql puts a prefix before what the server reports during a load. */
function linesOf(log: string): string[] {
  return log.split('\n').map((line) => line.replace(/^WARNING: +/, ''));
}
