import { deepStrictEqual, ok, rejects, strictEqual } from 'assert';
import { Items } from './items';
import { SEAWEEDFS, addMasters, addVolumeServers } from './workloads';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { startClient } from '../../support/client-pod';
import { LiveSet } from '../../support/live-set';
import { followProcedure, printedProcedure } from '../../support/printed-procedure';
import { seaweedImage } from '../../topics/rehearse/images';

/**
 * The functions that the steps of `diff` ask for. `weed shell` exits with 0 after an error, so each result is read back.
 * All copies of a volume are made read-only before one is moved. Otherwise some items got only one copy.
 */
function functionsIn(namespace: string): string {
  return String.raw`address() { echo "$1.volume.${namespace}.svc.cluster.local:8080"; }
weed_shell() { printf 'lock\n%s\nunlock\n' "$1" | kubectl exec -i master-0 -n ${namespace} -- weed shell; }
ask_master() { kubectl exec master-0 -n ${namespace} -- wget -qO- "http://localhost:9333/$1"; }
holders() { ask_master "dir/lookup?volumeId=$1" | grep -o '"url":"[^"]*' | cut -d'"' -f4; }
seal() {
  weed_shell "$(for id; do for holder in $(holders "$id"); do echo "volume.mark -node $holder -volumeId $id -readonly"; done; done)"
}
move_data() {
  for attempt in 1 2 3; do
    seal $(kubectl exec "$1" -n ${namespace} -- ls /data | sed -n 's/[.]dat$//p')
    weed_shell "volumeServer.evacuate -node $(address "$1") -apply"
    if is_empty "$1"; then weed_shell "volumeServer.leave -node $(address "$1") -apply"; return; fi
  done
  return 1
}
is_empty() { kubectl exec "$1" -n ${namespace} -- sh -c 'cd /data && ! ls | grep "[.]dat$"'; }
has_all_copies() {
  volumes=$(ask_master cluster/status | grep -o '"MaxVolumeId":[0-9]*' | cut -d: -f2) || return
  for volume in $(seq "$volumes"); do
    [ "$(holders "$volume" | wc -l)" -ge 2 ] || return
  done
}
`;
}

export const seaweedShards: Scenario = {
  name: 'seaweedfs-shards',
  description:
    'Volume servers with two copies grow from three pods to five while they take writes; a plain scale-down then makes items unreadable, but the steps of `diff` keep both copies of every acknowledged item readable',
  system: 'SeaweedFS',
  images: () => [seaweedImage()],
  slow: true,
  run: async (context) => {
    const functions = functionsIn(context.namespace);
    const shell = (line: string) => context.kubectl.shell(functions + line, '.', 600);
    const [three, five] = [3, 5].map((replicas) =>
      context.synth((chart) => addVolumeServers(chart, replicas, addMasters(chart, 1))),
    );
    const servers = await LiveSet.start(context, three);
    await whenRegistered(context, 3);
    context.runs('weed', /\d+\.\d+/.exec(await context.exec('master-0', ['weed', 'version']))![0]);
    const items = await Items.write(context, await startClient(context, SEAWEEDFS), 'http://master-0.master:9333');
    const assertReadable = () => items.assertTwoCopies();
    await assertReadable();

    context.step('growing to five pods');
    await (await LiveSet.apply(context, five)).whenComplete();
    await whenRegistered(context, 5);
    await giveToNewPods(context, await items.firstVolume(), shell);
    await assertReadable();

    context.step('a plain scale-down, which shows that the test notices a loss');
    await servers.scale(3);
    await servers.whenComplete();
    await whenRegistered(context, 3);
    const unreadable = (await items.copies()).filter((count) => count === 0).length;
    context.step(`${unreadable} acknowledged items are unreadable`);
    ok(unreadable > 0, 'the removed pods held no data of their own');

    const { steps, back } = printedProcedure(five, three);
    context.step('the last step refuses to delete the PVCs while copies are missing');
    await rejects(shell(steps.at(-1)!.command));
    context.step('the rollback brings the items back');
    await shell(`${back[0].command} && ${back[0].check}`);
    await whenRegistered(context, 5);
    await assertReadable();

    context.step('no step removes a pod or a PVC before the data has been moved');
    for (const { command } of [steps[1], steps[3], steps[4], steps[5]]) await rejects(shell(command));
    strictEqual((await servers.object()).spec.replicas, 5);

    await followProcedure(context, five, three, { functions, afterEachStep: assertReadable });
    const claims = ['data-master-0', 'data-volume-0', 'data-volume-1', 'data-volume-2'];
    deepStrictEqual(Object.keys(await servers.volumes()), claims);
    context.step(`${items.acknowledged} writes were acknowledged, and ${items.refused} were refused`);
  },
};

function askMaster(context: Context, path: string): Promise<string> {
  return context.exec('master-0', ['wget', '-qO-', `http://localhost:9333/${path}`]);
}

function whenRegistered(context: Context, count: number): Promise<void> {
  return context.eventually(`the master to know ${count} volume servers`, async () => {
    strictEqual((await askMaster(context, 'dir/status')).match(/"Url"/g)?.length, count);
  });
}

/** Moves both copies of a volume with items to the new pods. The server's own balancing does that only by chance. */
async function giveToNewPods(
  context: Context,
  volume: string,
  shell: (line: string) => Promise<string>,
): Promise<void> {
  const holders = async (): Promise<string[]> => {
    const { locations } = JSON.parse(await askMaster(context, `dir/lookup?volumeId=${volume}`));
    return locations.map(({ url }: { url: string }) => url.split('.')[0]).sort();
  };
  await shell(`seal ${volume}`);
  for (const [i, source] of (await holders()).entries()) {
    const move = `volume.move -volumeId ${volume} -source $(address ${source}) -target $(address volume-${3 + i})`;
    await shell(`weed_shell "${move}"`);
  }
  await context.eventually('the new pods to hold both copies of a volume', async () =>
    deepStrictEqual(await holders(), ['volume-3', 'volume-4']),
  );
}
