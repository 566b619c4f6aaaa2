import { github } from 'projen';
import { jobOfParts } from './part-jobs';
import { PARTS } from './test-parts';

/** Runs the parts of `npm run test:all` that `.ci/run` also runs for every change. */
export function addPackageChecks(gitHub: github.GitHub, nodeVersion: string): void {
  const parts = PARTS.filter(({ forEveryChange }) => forEveryChange);
  const workflow = gitHub.addWorkflow('package-checks');
  workflow.on({ push: { branches: ['main'] }, pullRequest: {}, workflowDispatch: {} });
  workflow.addJob('part', jobOfParts(parts, nodeVersion, 45));
}
