// The Renovate configuration that `init` writes. It offers the updates that `imageStep()` in src/diff calls a patch.
import { SOFTWARE } from '../../src/facts';

/** Keeps the rules away from other dependencies with the same image, such as those in a Compose file. */
const DEP_TYPE = 'cdk8s-stateful';
const OF_SERVERS = { matchDepTypes: [DEP_TYPE] };
const WITHOUT_SUFFIX = '!/-/';
const ONLY_MAJOR = '/^v?\\d+(-|$)/';

const SERVERS = SOFTWARE.flatMap(({ serverClass, upgrades }) =>
  serverClass ? [{ ...serverClass, noMinors: upgrades().noMinors }] : [],
);

function imagesOf(isChosen: (server: (typeof SERVERS)[number]) => unknown): string[] {
  return SERVERS.filter(isChosen).map(({ repository }) => repository);
}

/** Finds the version in the line after a comment. Each pattern is applied to the match of the one before it. */
function manager(prefix: string): object {
  const images = imagesOf(({ tagPrefix = '' }) => tagPrefix === prefix).map((image) => image.replace(/\./g, '\\.'));
  // Renovate needs the whole tag to look up a digest, but the prop has no prefix.
  const withPrefix = {
    currentValueTemplate: `${prefix}{{currentValue}}`,
    autoReplaceStringTemplate: `{{replace '^${prefix}' '' newValue}}{{#if newDigest}}@{{newDigest}}{{/if}}`,
  };
  return {
    description: `Finds the version of a server in the line after the comment "renovate: image=NAME"${prefix && `, if its tags begin with ${prefix}`}.`,
    customType: 'regex',
    managerFilePatterns: ['/\\.(ts|py)$/'],
    matchStringsStrategy: 'recursive',
    matchStrings: [
      `renovate: image=(?<depName>${images.join('|')})[ \\r]*\\n[^\\n'"]*['"]\\d[^\\n'"]*['"]`,
      `['"].+`,
      '(?<currentValue>\\d[\\w.-]*)(@(?<currentDigest>sha256:[0-9a-f]{64}))?',
    ],
    datasourceTemplate: 'docker',
    versioningTemplate: 'docker',
    depTypeTemplate: DEP_TYPE,
    autoReplaceStringTemplate: '{{newValue}}{{#if newDigest}}@{{newDigest}}{{/if}}',
    ...(prefix && withPrefix),
  };
}

function packageRules(): object[] {
  const withoutMinors = imagesOf(({ noMinors }) => noMinors);
  return [
    {
      description: 'Offers a patch release of a server even if there is a newer minor version.',
      ...OF_SERVERS,
      separateMinorPatch: true,
      prBodyNotes: ['Run `npm run synth` on this branch, and commit `dist/`. The update restarts the pods.'],
    },
    {
      description: 'A new major or minor version can change the data, so you upgrade to it yourself.',
      ...OF_SERVERS,
      matchUpdateTypes: ['major', 'minor', 'replacement'],
      enabled: false,
    },
    {
      description: 'The second number of these versions counts patch releases.',
      ...OF_SERVERS,
      matchDepNames: withoutMinors,
      matchUpdateTypes: ['minor'],
      enabled: true,
    },
    {
      description: 'For the other servers, a new digest of a tag such as 8 can be a new minor version.',
      ...OF_SERVERS,
      matchDepNames: withoutMinors.map((image) => `!${image}`),
      matchCurrentValue: ONLY_MAJOR,
      enabled: false,
    },
    {
      description: 'If the tag names no distribution, an update can bring another one and invalidate text indexes.',
      ...OF_SERVERS,
      matchDepNames: imagesOf(({ versions }) => versions.suffix),
      matchCurrentValue: WITHOUT_SUFFIX,
      enabled: false,
    },
    {
      description: 'The class runs a variant of this image, so the digest of the plain tag would be wrong.',
      ...OF_SERVERS,
      matchDepNames: imagesOf(({ variant }) => variant),
      matchCurrentValue: WITHOUT_SUFFIX,
      pinDigests: false,
    },
  ];
}

export function renovateConfig(): object {
  const prefixes = new Set(SERVERS.map(({ tagPrefix = '' }) => tagPrefix).sort());
  return {
    $schema: 'https://docs.renovatebot.com/renovate-schema.json',
    extends: ['config:recommended'],
    customManagers: [...prefixes].map(manager),
    packageRules: packageRules(),
  };
}
