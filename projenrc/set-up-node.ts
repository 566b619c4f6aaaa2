import { github } from 'projen';

/** The step of a workflow that installs Node. */
export function setUpNode(version: string): github.workflows.JobStep {
  return { uses: 'actions/setup-node@v7.2.0', with: { 'node-version': version } };
}
