import { faultsOf } from '../faults';
import type { Driver } from '../test-bed';

const NO_OTHER_MEMBER = 'there is no other member';
const ONLY_COPY = 'no other member has the data, so only a backup can bring it back (see `restore`)';

/** The faults that need a second member, both common ones and those of a particular server. */
const SKIPPED: Readonly<Record<string, string>> = Object.fromEntries([
  ...['empty-first', 'empty-cold', 'older-disk', 'older-disk-cold', 'older-than-flush'].map((name) => [
    name,
    ONLY_COPY,
  ]),
  ...[
    'empty-other',
    'log-gone',
    'broken-replica',
    'partition',
    'stale-names',
    'lost-packets',
    'roll-back',
    'cold-without-replica',
    'newer-returns',
    'newer-away',
    'newer-frozen',
    'declared-port',
    'furthest-ahead',
    'long-read',
    'same-ids',
  ].map((name) => [name, NO_OTHER_MEMBER]),
]);

/** New titles for the faults that take different steps with one member. */
const TITLES: Readonly<Record<string, string>> = {
  'change-password': 'the password is changed',
  'scale': '1 → 3 → 1 members',
};

/** The same server with `replicas: 1` and no further prop. */
export function withOneMember(driver: Driver): Driver {
  return {
    ...driver,
    id: `${driver.id}-single`,
    title: `${driver.title}, one member`,
    replicas: 1,
    mayLose: undefined,
    skip: { ...SKIPPED, ...driver.skip },
    faults: faultsOf(driver).map((fault) => ({ ...fault, title: TITLES[fault.name] ?? fault.title })),
  };
}
