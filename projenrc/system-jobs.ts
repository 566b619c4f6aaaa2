import { github } from 'projen';
import { setUpNode } from './set-up-node';

/** Follows the README on a runner of another system than Linux. */
export function jobOnSystem(runner: string, nodeVersion: string, inClone: readonly string[]): github.workflows.Job {
  const inApp = [
    'npm install',
    'npm run build',
    'npx --no cdk8s-stateful check dist',
    'npx --no cdk8s-stateful diff dist dist',
    'npx --no cdk8s-stateful adopt dist --out ../adopted',
  ];
  const createApp = ['node bin/cdk8s-stateful init workload --out ../my-app', 'npm pack --pack-destination ../my-app'];
  return {
    runsOn: [runner],
    permissions: { contents: github.workflows.JobPermission.READ },
    timeoutMinutes: 45,
    // Each command is a step, because PowerShell continues after a program has failed.
    steps: [
      github.WorkflowSteps.checkout(),
      setUpNode(nodeVersion),
      ...['npm ci', ...inClone, ...createApp].map((run) => ({ run })),
      ...inApp.map((run) => ({ run, workingDirectory: '../my-app' })),
    ],
  };
}
