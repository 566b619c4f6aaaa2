import { Cluster } from './cluster';
import { removeState, thisKeeper, writeStarting, writeState } from './cluster-state';
import { ClusterVersion } from '../build/programs';
import { stopOnSignals } from '../process/on-signal';

// The background process that keeps a cluster running after `up.ts` exits. Its arguments are the Kubernetes version
// and the number of node groups. If either this process or the cluster stops, so does the other.

async function main(): Promise<void> {
  let cluster: Cluster | undefined;
  stopOnSignals(async () => {
    writeStarting(undefined);
    await cluster?.stop();
    removeState(thisKeeper());
  });
  writeStarting(thisKeeper());
  cluster = await Cluster.start(process.argv[2] as ClusterVersion, Number(process.argv[3]), (line) =>
    console.log(line),
  ).finally(() => writeStarting(undefined));
  writeState(cluster.state);
  await cluster.ended;
  // The cluster stopped on its own, so its guards, folder and cgroups still need to be cleaned up.
  await cluster.stop();
  removeState(thisKeeper());
}

main().then(
  () => process.exit(0),
  (error) => {
    console.error(`error: ${error.message}`);
    process.exit(1);
  },
);
