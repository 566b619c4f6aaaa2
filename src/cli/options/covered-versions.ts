/**
 * For the help of `--kubernetes-version`. Other versions from 1.27 on are accepted, but have not been tested.
 * The help loads no rule, so this repeats PROVED_MINORS, and a test compares the two.
 */
export const COVERED_VERSIONS = 'the rules cover 1.28 to 1.38';
