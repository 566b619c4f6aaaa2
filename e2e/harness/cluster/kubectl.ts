import { spawnSync } from 'child_process';
import { runningCluster } from './cluster-state';
import { entering } from './entering';
import { kubernetesBinary } from '../build/kubernetes-binary';

// Runs kubectl against the cluster that `npm run e2e:up` started.

const state = runningCluster();
if (state) {
  const [program, ...args] = entering(state, [
    kubernetesBinary('kubectl', state.version),
    `--kubeconfig=${state.kubeconfig}`,
    ...process.argv.slice(2),
  ]);
  process.exitCode = spawnSync(program, args, { stdio: 'inherit' }).status ?? 1;
} else {
  console.error('error: no cluster of this checkout runs; npm run e2e:up starts one');
  process.exitCode = 1;
}
