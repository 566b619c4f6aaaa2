// Acme's rules for every manifest. A team can override the defaults, and a Helm chart never gets them.
const { labels, storageBudgets, storageClasses } = require('./policy.json');

const [TEAM] = labels;

/** @type {import('cdk8s-stateful').ManifestRule} */
const storageClass = {
  id: 'acme/storage-class',
  severity: 'error',
  title: 'every claim is of a class that is backed up',
  help: `Only ${storageClasses.join(' and ')} are backed up. Ask the platform team for another class.`,
  set: (set, report) => set.claims.forEach((claim, i) => {
    const name = claim.spec?.storageClassName;
    if (storageClasses.includes(name)) return;
    report({
      object: set.object,
      path: ['spec', 'volumeClaimTemplates', i, 'spec', 'storageClassName'],
      message: `the class is ${name ?? 'not said'}, which nobody backs up; the data is gone with its disk`,
      fix: `write storageClassName: ${storageClasses[0]}`,
    });
  }),
};

/** @type {import('cdk8s-stateful').ManifestRule} */
const mandatoryLabels = {
  id: 'acme/mandatory-labels',
  severity: 'error',
  title: 'every object says whose it is, and who pays',
  help: 'On-call finds the team by these labels, and the bill is split by them. TeamChart sets them.',
  all: ({ objects }, report) => {
    for (const object of objects) {
      const missing = labels.filter((label) => !object.metadata?.labels?.[label]);
      if (missing.length === 0) continue;
      report({
        object,
        path: ['metadata', 'labels'],
        message: `there is no label ${missing.join(', ')}; nobody is called when it fails`,
        fix: 'declare it in a TeamChart, or write the labels',
      });
    }
  },
};

const GIBIBYTES = { Mi: 1 / 1024, Gi: 1, Ti: 1024 };

/** What all claims of a set ask for, in GiB. */
function storageOf({ claims, replicas }) {
  const sizes = claims.map(({ spec }) => /^(\d+)([MGT]i)$/.exec(spec?.resources?.requests?.storage) ?? []);
  return replicas * sizes.reduce((sum, [, size = 0, unit = 'Gi']) => sum + size * GIBIBYTES[unit], 0);
}

/** @type {import('cdk8s-stateful').ManifestRule} */
const storageBudget = {
  id: 'acme/storage-budget',
  severity: 'error',
  title: 'the claims of a team stay within its budget, in each environment',
  help: 'Budgets stand in policy.json, in GiB. A larger one is a pull request that the platform team approves.',
  all: ({ sets }, report) => {
    for (const [team, budget] of Object.entries(storageBudgets)) {
      const own = sets.filter((set) => set.labels[TEAM] === team).sort((a, b) => storageOf(b) - storageOf(a));
      const sum = own.reduce((total, set) => total + storageOf(set), 0);
      if (sum <= budget) continue;
      report({
        object: own[0].object,
        path: ['spec', 'volumeClaimTemplates'],
        message: `the sets of ${team} ask for ${sum} GiB, and its budget is ${budget}; the rest is not paid for`,
        fix: `ask for less, or for a larger budget in policy.json; this set alone has ${storageOf(own[0])} GiB`,
      });
    }
  },
};

module.exports = [storageClass, mandatoryLabels, storageBudget];
