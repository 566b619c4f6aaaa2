import { github } from 'projen';
import { SERVER_CLASSES } from './server-classes';
import { setUpNode } from './set-up-node';

const KUBECONFIG = '${{ runner.temp }}/kubeconfig';
const LOGS = '${{ runner.temp }}/smoke-logs';

/** The files that decide what runs in a server's pods, and the suite itself. */
const PATHS = [
  'assets/**',
  'src/io/**',
  'src/model/**',
  'src/servers/**',
  'src/facts/**',
  'src/workload/**',
  // The suite runs commands from these pages.
  'docs/software/**',
  'e2e/harness/build/**',
  'e2e/harness/control-plane/**',
  'e2e/harness/process/**',
  'e2e/scenarios/**',
  'e2e/servers/smoke/**',
  'package-lock.json',
  'projenrc/server-classes.ts',
  '.github/workflows/smoke.yml',
];

/** Runs each server class with its published images, on a kind cluster with one node. */
export function addSmokeTests(gitHub: github.GitHub, nodeVersion: string): github.GithubWorkflow {
  const workflow = gitHub.addWorkflow('smoke');
  workflow.on({
    push: { branches: ['main'], paths: PATHS },
    pullRequest: { paths: PATHS },
    workflowCall: {},
    workflowDispatch: {},
  });
  workflow.addJob('class', {
    runsOn: ['ubuntu-24.04'],
    permissions: { contents: github.workflows.JobPermission.READ },
    timeoutMinutes: 45,
    strategy: { failFast: false, matrix: { domain: { class: [...SERVER_CLASSES] } } },
    steps: [
      github.WorkflowSteps.checkout(),
      setUpNode(nodeVersion),
      { run: 'npm ci' },
      {
        uses: 'helm/kind-action@v1.14.0',
        // This version of kind starts Kubernetes 1.35.0. The action puts kubectl on the PATH.
        with: { version: 'v0.31.0', kubectl_version: 'v1.35.0', kubeconfig: KUBECONFIG, wait: '300s' },
      },
      { run: `npm run test:smoke -- --kubeconfig "${KUBECONFIG}" --logs "${LOGS}" --classes \${{ matrix.class }}` },
      github.WorkflowSteps.uploadArtifact({
        if: '${{ failure() }}',
        with: { name: 'smoke-logs-${{ matrix.class }}', path: LOGS },
      }),
    ],
  });
  return workflow;
}
