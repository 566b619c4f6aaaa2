import { Flavor, MARIADB, MYSQL } from './flavor';
import { Source, judge } from './judge';
import { LOAD_CASES } from './loads';
import { MYSQL_5_SOURCE, SOURCES } from './sources';
import { judgeWriters } from './writers';

type Case = [title: string, run: () => Promise<void>];

function casesOf(flavor: Flavor, sources: readonly Source[]): Case[] {
  return [
    ...sources.map((source): Case => [`${flavor.title}, ${source.name}`, () => judge(flavor, source)]),
    [`${flavor.title}, clients block the copy unless they cannot write`, () => judgeWriters(flavor)],
  ];
}

const CASES = [...casesOf(MYSQL, [...SOURCES, MYSQL_5_SOURCE]), ...casesOf(MARIADB, SOURCES), ...LOAD_CASES];

/** The cases whose titles contain this text. Each starts its own servers. */
export function copyCases(text = ''): Record<string, () => Promise<void>> {
  const chosen = CASES.filter(([title]) => title.includes(text));
  if (chosen.length === 0) throw new Error(`no case of mysql-copies has "${text}" in its title`);
  return Object.fromEntries(chosen);
}
