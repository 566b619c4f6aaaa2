import { github } from 'projen';
import { jobOfParts } from './part-jobs';
import { PARTS } from './test-parts';

/** Runs each part of `npm run test:all` that GitHub's runners allow: once a week, before a release, and on request. */
export function addScheduledTests(gitHub: github.GitHub, nodeVersion: string): github.GithubWorkflow {
  const workflow = gitHub.addWorkflow('test-all');
  workflow.on({ schedule: [{ cron: '17 3 * * 1' }], workflowCall: {}, workflowDispatch: {} });
  workflow.addJob('part', jobOfParts(PARTS, nodeVersion, 180));
  return workflow;
}
