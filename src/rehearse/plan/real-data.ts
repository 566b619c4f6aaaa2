// Finds what could lead the pods of a rehearsal to data or servers that the rehearsal has not created.
import type { Refusal } from './refusal';
import { type Version, claimsIn, workloadsIn } from './version';
import { FETCH_CONTAINER } from '../../model/identity/backups';
import { DEFAULT_CLUSTER_DOMAIN, serviceNames } from '../../model/identity/names';
import { isOfServerClass } from '../../model/objects/declared';
import { type Helper, bucketOf, helpersOf, remotesOf } from '../../model/objects/network/helper-connections';
import { serviceViews } from '../../model/objects/network/services';
import type { SetView } from '../../model/objects/set-view';
import { storageClassOf } from '../../model/objects/storage/storage-class';
import { type Json, formatPath, isSet, list, map } from '../../model/values/json';
import { titleOfObject } from '../names';

/** The volume sources that begin empty, or whose content is in the manifests or in an image. */
const OWN_VOLUMES = ['configMap', 'secret', 'projected', 'downwardAPI', 'emptyDir', 'image'];
const CLAIMED_VOLUMES = ['persistentVolumeClaim', 'ephemeral'];
const HOST_NAMESPACES = ['hostNetwork', 'hostPID', 'hostIPC'];
/** The capabilities that reach the files, devices, kernel or clock of a node. */
const NODE_CAPABILITIES = [
  'ALL',
  'BPF',
  'DAC_READ_SEARCH',
  'MAC_ADMIN',
  'MAC_OVERRIDE',
  'PERFMON',
  'SYS_ADMIN',
  'SYS_BOOT',
  'SYS_MODULE',
  'SYS_RAWIO',
  'SYS_TIME',
  'SYSLOG',
];

const EXISTING_DATA: ReadonlyArray<readonly [field: string, effect: string]> = [
  ['volumeName', 'binds an existing volume'],
  ['selector', 'binds an existing volume'],
  ['dataSource', 'copies existing data'],
  ['dataSourceRef', 'copies existing data'],
];

const IN_TEST_VARIANT = 'in a test variant of the manifests';

export function realDataRefusals({ applied }: Version): Refusal[] {
  return [
    ...claimsIn(applied).flatMap(({ claim, owner }) => claimRefusals(claim, owner)),
    ...workloadsIn(applied).flatMap((pods) => [...volumeRefusals(pods), ...nodeRefusals(pods)]),
    ...applied.sets.flatMap(bucketRefusals),
    ...helpersOf(applied).flatMap(restoreRefusals),
  ];
}

/** The StatefulSet of the rehearsal that the `restoreFrom` of a server class copies. */
export function copiedSet(helper: Helper): SetView | undefined {
  const { all, namespace } = helper.pods;
  const hosts = remotesOf(helper).flatMap(({ address }) => address?.host ?? []);
  if (hosts.length !== 1 || bucketOf(helper.pods)) return undefined;
  const host = hosts[0].replace(/\.$/, '');
  return serviceViews(all).find((service) => {
    const [short, ...others] = serviceNames({ ...service, service: service.name, domain: DEFAULT_CLUSTER_DOMAIN });
    return others.includes(host) || (host === short && service.namespace === namespace);
  })?.set;
}

function claimRefusals(claim: Json, owner: Json): Refusal[] {
  const where = titleOfObject(owner);
  const subject = claim === owner ? 'it' : `the volume claim template ${map(claim.metadata).name ?? 'of a volume'}`;
  const refusals = EXISTING_DATA.filter(([field]) => isGiven(map(claim.spec)[field])).map(([field, effect]) => ({
    where,
    message: `${subject} has spec.${field}, which ${effect}`,
    fix: `leave that field out ${IN_TEST_VARIANT}, so that the cluster creates an empty volume`,
  }));
  if (storageClassOf(claim) !== '') return refusals;
  const message = `${subject} has an empty storageClassName, so it can only bind an existing volume`;
  return [...refusals, { where, message, fix: 'pass --storage-class with a StorageClass of the test cluster' }];
}

function volumeRefusals({ object, volumes }: SetView): Refusal[] {
  const isForeign = (source: string) => !['name', ...OWN_VOLUMES, ...CLAIMED_VOLUMES].includes(source);
  return volumes.flatMap((volume) =>
    Object.keys(volume)
      .filter((source) => isForeign(source) && isSet(volume[source]))
      .map((source) => ({
        where: titleOfObject(object),
        message: `the volume ${volume.name} has the source ${source}, which can hold real data`,
        fix: `use a volume claim template, an emptyDir or a Secret in its place ${IN_TEST_VARIANT}`,
      })),
  );
}

function nodeRefusals(pods: SetView): Refusal[] {
  const fields = [
    ...HOST_NAMESPACES.filter((field) => pods.pod[field]).map((field) => pods.podPath(field)),
    ...privilegesIn(pods.pod).map((field) => pods.podPath(...field)),
    ...pods.containers.flatMap(({ container, path }) => privilegesIn(container).map((field) => [...path, ...field])),
  ];
  return fields.map((path) => ({
    where: titleOfObject(pods.object),
    message: `${formatPath(path)} lets the pods read or change their node`,
    fix: `leave it out ${IN_TEST_VARIANT}, and prepare the nodes of the test cluster yourself if the server needs that`,
  }));
}

function privilegesIn({ securityContext }: Json): string[][] {
  const isPrivilege = (capability: unknown) =>
    NODE_CAPABILITIES.includes(String(capability).toUpperCase().replace(/^CAP_/, ''));
  return [
    ...(securityContext?.privileged ? [['securityContext', 'privileged']] : []),
    ...(list(securityContext?.capabilities?.add).some(isPrivilege) ? [['securityContext', 'capabilities', 'add']] : []),
    ...(securityContext?.windowsOptions?.hostProcess ? [['securityContext', 'windowsOptions', 'hostProcess']] : []),
  ];
}

/** The CronJobs of the backups are not applied, so only the members that restore themselves would use the bucket. */
function bucketRefusals(set: SetView): Refusal[] {
  const restoresItself = set.containers.some(({ container, init }) => !init && container.name === FETCH_CONTAINER);
  if (!isOfServerClass(set) || !restoresItself) return [];
  return [
    {
      where: titleOfObject(set.object),
      message: 'an empty server reads the bucket of its backups, and may restore real data from it',
      fix: `leave out the prop backup ${IN_TEST_VARIANT}`,
    },
  ];
}

function restoreRefusals(helper: Helper): Refusal[] {
  const [remote] = remotesOf(helper);
  if (remote === undefined || copiedSet(helper) !== undefined) return [];
  const source = bucketOf(helper.pods) ? 'a bucket' : remote.address ? 'another server' : 'its download container';
  return [
    {
      where: titleOfObject(helper.server.object),
      message: `restoreFrom would fetch real data from ${source}, which is not a part of the rehearsal`,
      fix: `leave out the prop restoreFrom ${IN_TEST_VARIANT}`,
    },
  ];
}

function isGiven(value: unknown): boolean {
  return isSet(value) && value !== '';
}
