/**
 * The entries that cannot run on the machine that tests this release, each with the reason. A release does not wait for
 * them, and docs/measured/parts.md lists them. An entry is named as `npm run test:all -- --stale` prints it.
 */
export const CANNOT_RUN: Readonly<Record<string, string>> = {};
