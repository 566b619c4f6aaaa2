/** The ids of findings that no longer exist. Settings, baselines and acknowledgements may still name them, without any effect. */
export const RETIRED_IDS: readonly string[] = [
  'container-props-shared',
  'corrections-after-v1',
  'corrections-missing',
  'deletion-protection-deprecated',
  'prop-changed',
  'server-helper-settings',
  'software-cache-size',
  'software-crash-loss',
  'software-empty-member',
  'software-fills-up',
  'software-incomplete-setup',
  'software-stale-replica',
  'software-without-password',
];
