import { github } from 'projen';
import { jobOfParts } from './part-jobs';
import { jobOnSystem } from './system-jobs';
import { PARTS } from './test-parts';

/** Runs the parts of `npm run test:all` that every change needs, and the README on macOS and Windows. */
export function addPackageChecks(gitHub: github.GitHub, nodeVersion: string): void {
  const parts = PARTS.filter(({ forEveryChange }) => forEveryChange);
  const workflow = gitHub.addWorkflow('package-checks');
  workflow.on({ push: { branches: ['main'] }, pullRequest: {}, workflowDispatch: {} });
  workflow.addJob('part', jobOfParts(parts, nodeVersion, 45));
  workflow.addJob('macos', jobOnSystem('macos-15', nodeVersion, ['npm run synth', 'npm test']));
  // The unit tests need a POSIX shell.
  workflow.addJob('windows', jobOnSystem('windows-2025', nodeVersion, ['npm run synth']));
}
