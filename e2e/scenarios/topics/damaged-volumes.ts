// The manual's advice for a server with one pod whose volume has turned read-only, or whose log is damaged.
import { appendFileSync, writeFileSync } from 'fs';
import { basename } from 'path';
import { runTool } from '../../harness/build/cached-folder';
import { localVolume } from '../../harness/cluster/local-volume';
import { Scenario } from '../runner/scenario';
import { crashAndChangeDisk } from '../servers/faults/disk-faults';
import { newestFile } from '../servers/faults/disks';
import { DRIVERS } from '../servers/faults/drivers';
import { faultScenario } from '../servers/faults/suite';
import { Fault, TestBed } from '../servers/faults/test-bed';
import { nodeNames } from '../support/nodes';

const PAGE = '../guides/lost-disk.md';
const LOCK_IS_READ_ONLY = /\.volume\.lock: Read-only file system/;

/** Binds the PVC of the first member to a block device, which the kubelet mounts and unmounts as it does a cloud disk. */
async function provideDevice(testBed: TestBed): Promise<string> {
  const { context } = testBed;
  const image = testBed.folder.file('device');
  runTool('mkfs.ext4', '-q', '-e', 'remount-ro', image, '1G');
  const device = runTool('losetup', '--find', '--show', image).trim();
  const name = testBed.render().declared.workload.identity.pod(0).claims[0];
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace: context.namespace, uid: context.namespace },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Ti' } } },
  };
  const volume = localVolume(claim, (await nodeNames(context))[0], device, 'Retain');
  volume.spec.claimRef = { name, namespace: context.namespace };
  await context.client.create(volume);
  context.atEnd(async () => {
    await testBed.destroy();
    await context.client.delete(`/api/v1/persistentvolumes/${volume.metadata.name}`);
    runTool('losetup', '--detach', device);
  });
  return device;
}

type Steps = (testBed: TestBed) => Promise<unknown>;
const deletePod: Steps = (testBed) => testBed.runPage('remount', { SERVER: testBed.driver.name }, PAGE);
const scaleToZero: Steps = (testBed) => testBed.runPage('stop-and-remount', { SERVER: testBed.driver.name }, PAGE);

/** @param symptom what the log of the pod shows until the volume is mounted again */
function readOnlyVolume(symptom: RegExp, remount: Steps, settings?: Record<string, string>): Fault {
  return {
    name: 'read-only',
    title: 'its volume turns read-only after an I/O error, and is mounted again',
    fresh: true,
    run: async (testBed) => {
      const device = await testBed.context.onHost(() => provideDevice(testBed));
      await testBed.create(settings && { settings });
      await testBed.verify();
      const pod = await testBed.set.pod(0);
      await testBed.risking('read-only', async () => {
        testBed.context.onHost(() => writeFileSync(`/sys/fs/ext4/${basename(device)}/trigger_fs_error`, 'a test'));
        await testBed.until(`the log to show ${symptom}`, async () => symptom.test(await testBed.log(pod.name)));
      });
      await remount(testBed);
    },
  };
}

const damagedLog: Fault = {
  name: 'damaged-log',
  title: 'its log ends in stale bytes, and `aof-load-corrupt-tail-max-size` is set and removed again',
  run: async (testBed) => {
    const pod = await testBed.leader();
    const folder = await testBed.folderOf(testBed.claimOf(pod.ordinal));
    const damage = async () =>
      testBed.context.onHost(() => appendFileSync(newestFile(folder, /\.incr\.aof$/), 'stale bytes\r\n'.repeat(100)));
    await crashAndChangeDisk(testBed, 'damaged-log', pod, damage);
    const [, bytes] = await testBed.until('the log to name the setting', async () => {
      return /aof-load-corrupt-tail-max-size\D+(\d+)/.exec(await testBed.log(pod.name)) ?? undefined;
    });
    await testBed.apply({ settings: { 'aof-load-corrupt-tail-max-size': `${Number(bytes) + 1}` } });
    await testBed.verify();
    await testBed.apply({ settings: undefined });
  },
};

function scenario(name: string, driverId: string, fault: Fault, mayLose?: Record<string, number>): Scenario {
  const driver = DRIVERS.find(({ id }) => id === driverId)!;
  const [system] = driver.title.split(',');
  return {
    ...faultScenario({ ...driver, mayLose, faults: [fault] }, [fault.name]),
    name,
    description: `a single ${system} keeps its data${mayLose ? ', apart from its last seconds,' : ''} when ${fault.title}`,
    system,
    slow: true,
  };
}

export const DAMAGED_VOLUMES: readonly Scenario[] = [
  scenario('postgres-read-only', 'postgres-single', readOnlyVolume(LOCK_IS_READ_ONLY, deletePod)),
  scenario('mariadb-read-only', 'mariadb-single', readOnlyVolume(LOCK_IS_READ_ONLY, scaleToZero)),
  scenario('redis-read-only', 'redis-single', readOnlyVolume(LOCK_IS_READ_ONLY, deletePod)),
  scenario(
    'redis-everysec-read-only',
    'redis-single',
    readOnlyVolume(/Error writing to the AOF file: Read-only file system/, deletePod, { appendfsync: 'everysec' }),
    { 'read-only': 2 },
  ),
  scenario('redis-damaged-log', 'redis-single', damagedLog),
];
