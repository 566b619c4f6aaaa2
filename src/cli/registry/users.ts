// The users of an image: the one that it starts as, and those in its /etc/passwd.
import { isId } from '../../facts/stated/read';

const MOST_SUGGESTIONS = 5;
/** Accounts that come with the base images of Debian, Ubuntu, Alpine and Red Hat, or with common packages. */
const OF_THE_SYSTEM =
  /^(_.*|systemd-.*|adm|at|backup|bin|cron|cyrus|daemon|dbus|ftp|games|gnats|guest|halt|irc|list|lp|mail|man|messagebus|news|nobody|ntp|operator|postmaster|proxy|shutdown|smmsp|squid|sshd|sync|sys|tss|uucp|vpopmail|xfs)$/;

export interface Account {
  readonly name: string;
  readonly id: number;
}

/** The user in a `USER` instruction, without its group: an ID, a name, or `root`. */
export function userOf(instruction: string): number | string {
  const [user] = instruction.split(':');
  const id = idOf(user);
  return user === '' || id === 0 ? 'root' : (id ?? user);
}

/** The entries of an /etc/passwd. Lines that have no valid ID are left out. */
export function parsePasswd(passwd: string): Account[] {
  return passwd.split('\n').flatMap((line) => {
    const [name, , field = ''] = line.trim().split(':');
    const id = idOf(field);
    return id === undefined || name === '' || name.startsWith('#') ? [] : [{ name, id }];
  });
}

/** The accounts that a server may be meant to run as. The newest come first, since a server is installed last. */
export function likelyUsers(accounts: readonly Account[]): Account[] {
  const added = accounts.filter(({ name, id }) => id !== 0 && !OF_THE_SYSTEM.test(name));
  return added.slice(-MOST_SUGGESTIONS).reverse();
}

function idOf(text: string): number | undefined {
  return /^\d+$/.test(text) && isId(Number(text)) ? Number(text) : undefined;
}
