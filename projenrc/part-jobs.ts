import { github } from 'projen';
import { setUpNode } from './set-up-node';
import { Need, Part } from './test-parts';

/** GitHub's runners have cgroup v2 only, and can fetch only the public part of the corpus. */
const MISSING_ON_RUNNERS: readonly Need[] = ['cgroup v1', 'unpublished files'];

/** A matrix has the key `root` only if one of its parts needs that, and a condition must not name a key that is missing. */
function runSteps(someNeedRoot: boolean): github.workflows.JobStep[] {
  const run = 'npm run test:all -- "$PART"';
  if (!someNeedRoot) return [{ run }];
  return [
    { if: '${{ !matrix.root }}', run },
    { if: '${{ matrix.root }}', run: `sudo --preserve-env env "PATH=$PATH" ${run}` },
  ];
}

/** A job with one run for each of these parts of `npm run test:all` that GitHub's runners allow. */
export function jobOfParts(all: readonly Part[], nodeVersion: string, timeoutMinutes: number): github.workflows.Job {
  const parts = all.filter(({ needs = [] }) => !needs.some((need) => MISSING_ON_RUNNERS.includes(need)));
  const asRoot = parts.filter(({ needs }) => needs?.includes('root'));
  const withFiles = parts.filter(({ reads }) => reads !== undefined);
  return {
    runsOn: ['ubuntu-24.04'],
    permissions: { contents: github.workflows.JobPermission.READ },
    timeoutMinutes,
    strategy: {
      failFast: false,
      matrix: {
        domain: { part: parts.map(({ name }) => name) },
        include: [
          ...asRoot.map(({ name }) => ({ part: name, root: true })),
          ...withFiles.map(({ name, reads }) => ({ part: name, reads: reads! })),
        ],
      },
    },
    env: { PART: '${{ matrix.part }}' },
    steps: [
      // `compat` compiles the released commits.
      github.WorkflowSteps.checkout({ with: { fetchDepth: 0 } }),
      setUpNode(nodeVersion),
      { uses: 'actions/setup-go@v7.0.0', with: { 'go-version': '1.27', 'cache': false } },
      { uses: 'mamba-org/setup-micromamba@v2', with: { 'init-shell': 'none' } },
      { run: 'npm ci' },
      { if: '${{ matrix.reads }}', run: 'npm run corpus:fetch -- ${{ matrix.reads }}' },
      ...runSteps(asRoot.length > 0),
    ],
  };
}
