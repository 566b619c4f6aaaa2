import { dnsLabel, exact, exactWords, filled, innerPath, range, some } from './allow';
import type { Allow, AllowWhole } from './shape';
import { ValueCheck, typed } from './typed';
import { isDnsLabel } from '../../model/identity/dns-names';
import { list as listOf, map, text as textOf } from '../../model/values/json';

const LUN = range(0, 255);
const PARTITION = range(0, 255);
const NAMED_SECRET = typed('LocalObjectReference', {}, ['name']);

/** Accepts the globally unique name of an iSCSI initiator or target, in iqn, eui or naa format. */
const iqn = exact(
  'a name such as iqn.2001-04.org.example:storage, eui. with 16 or naa. with 32 letters and digits',
  (value) =>
    value.startsWith('iqn')
      ? /iqn\.\d{4}-\d{2}\.[-.0-9A-Za-z]+:[^,;*&$|\t\n\f\r ]+$/.test(value)
      : /^(eui.[0-9A-Za-z]{16}|naa.[0-9A-Za-z]{32})$/.test(value),
);

const withSecret: AllowWhole = (value) => {
  const { chapAuthDiscovery, chapAuthSession, secretRef } = map(value);
  return (chapAuthDiscovery || chapAuthSession) && !secretRef
    ? { path: ['secretRef'], expected: 'secretRef, which CHAP authentication needs' }
    : undefined;
};

/** With an initiatorName, `<volume name>:<targetPortal>` identifies the iSCSI session and is limited to 64 bytes. */
export const initiated: AllowWhole = (volume) => {
  const { initiatorName, targetPortal } = map(map(volume).iscsi);
  const length = Buffer.byteLength(`${textOf(map(volume).name) ?? ''}:${textOf(targetPortal) ?? ''}`);
  return typeof initiatorName === 'string' && length > 64
    ? {
        path: ['name'],
        expected: `a shorter name; with initiatorName set, the name, ":" and the targetPortal can have at most 64 characters, and they have ${length}`,
      }
    : undefined;
};

const ways: AllowWhole = (value) => {
  const { targetWWNs, wwids, lun } = map(value);
  const [targets, ids] = [listOf(targetWWNs).length > 0, listOf(wwids).length > 0];
  if (targets === ids) return { path: ['targetWWNs'], expected: 'either targetWWNs or wwids' };
  if (!targets) return undefined;
  return (lun ?? undefined) === undefined
    ? { path: ['lun'], expected: 'lun, which targetWWNs need' }
    : LUN(lun, 0) && { path: ['lun'], expected: LUN(lun, 0)! };
};

const dataset: AllowWhole = (value) =>
  !map(value).datasetName === !map(value).datasetUUID ? 'either datasetName or datasetUUID' : undefined;

const KINDS_OF_DISKS = ['Shared', 'Dedicated', 'Managed'];
const disk: AllowWhole = (value) => {
  const { kind, diskURI } = map(value);
  if (!diskURI || (kind && !KINDS_OF_DISKS.includes(kind))) return undefined;
  const begins = kind === 'Managed' ? '/subscriptions/' : 'https://';
  return String(diskURI).startsWith(begins)
    ? undefined
    : {
        path: ['diskURI'],
        expected: `an address that begins with ${begins}, because the kind is ${kind ?? 'Shared by default'}`,
      };
};

/** Matches the `host:port` strings that Go's net.SplitHostPort accepts. */
const ADDRESS = /^(\[[^[\]]*\]|[^:[\]]*):[^:[\]]*$/;
const registry: AllowWhole = (value) => {
  const { tenant, registry: addresses } = map(value);
  if (Buffer.byteLength(String(tenant ?? '')) > 64) {
    return { path: ['tenant'], expected: 'a UUID of at most 64 characters' };
  }
  return !addresses ||
    String(addresses)
      .split(',')
      .every((each) => ADDRESS.test(each))
    ? undefined
    : { path: ['registry'], expected: 'host:port, or several of them separated by commas' };
};

const ownOptions: Allow = (value) => {
  const reserved = Object.keys(value).find((key) =>
    /\.(kubernetes|k8s)\.io$/.test(`.${key.split('/', 1)[0].toLowerCase()}`),
  );
  return reserved === undefined ? undefined : `options without ${reserved}, whose prefix belongs to Kubernetes`;
};

/** In-tree sources that CSI drivers have replaced; the API server still validates them. */
export const IN_TREE_SOURCES: Readonly<Record<string, ValueCheck>> = {
  awsElasticBlockStore: typed('AWSElasticBlockStoreVolumeSource', { partition: PARTITION }, ['volumeID']),
  azureDisk: typed(
    'AzureDiskVolumeSource',
    { cachingMode: exactWords('None', 'ReadOnly', 'ReadWrite'), kind: exactWords(...KINDS_OF_DISKS) },
    ['diskName', 'diskURI'],
    disk,
  ),
  azureFile: typed('AzureFileVolumeSource', {}, ['secretName', 'shareName']),
  cephfs: typed('CephFSVolumeSource', { monitors: some }, ['monitors']),
  cinder: typed('CinderVolumeSource', { secretRef: NAMED_SECRET }, ['volumeID']),
  fc: typed('FCVolumeSource', {}, [], ways),
  flexVolume: typed('FlexVolumeSource', { options: ownOptions }, ['driver']),
  flocker: typed(
    'FlockerVolumeSource',
    { datasetName: filled('a name without "/"', (value) => !value.includes('/')) },
    [],
    dataset,
  ),
  gcePersistentDisk: typed('GCEPersistentDiskVolumeSource', { partition: PARTITION }, ['pdName']),
  gitRepo: typed('GitRepoVolumeSource', { directory: innerPath }, ['repository']),
  glusterfs: typed('GlusterfsVolumeSource', {}, ['endpoints', 'path']),
  iscsi: typed('ISCSIVolumeSource', { iqn, lun: LUN, initiatorName: iqn }, ['targetPortal', 'iqn'], withSecret),
  photonPersistentDisk: typed('PhotonPersistentDiskVolumeSource', {}, ['pdID']),
  portworxVolume: typed('PortworxVolumeSource', {}, ['volumeID']),
  quobyte: typed('QuobyteVolumeSource', {}, ['registry', 'volume'], registry),
  rbd: typed('RBDVolumeSource', { monitors: some }, ['monitors', 'image']),
  scaleIO: typed('ScaleIOVolumeSource', {}, ['gateway', 'system', 'volumeName']),
  storageos: typed(
    'StorageOSVolumeSource',
    { volumeName: dnsLabel, volumeNamespace: filled('a DNS label', isDnsLabel), secretRef: NAMED_SECRET },
    ['volumeName'],
  ),
  vsphereVolume: typed('VsphereVirtualDiskVolumeSource', {}, ['volumePath']),
};
