/* eslint-disable no-bitwise -- file modes are bits */
import { scriptOf } from '../../model/objects/containers/container-commands';
import { commandLine } from '../../model/objects/containers/container-inputs';
import { dataPlaces, lastingVolumes } from '../../model/objects/servers/data-place';
import { meets } from '../../model/objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { mountHolding, mountsOf } from '../../model/objects/storage/mounts';
import { list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER, SECURITY_CONTEXT, SETTINGS } from '../constraints/rows';
import type { Rule } from '../rule';

/** The permission bits that the kubelet adds to every file of a writable volume if `fsGroup` is set. */
const FS_GROUP_BITS = 0o060;
/** Matches commands that may restore a file's permissions or cause the file to be recreated. */
const RESTORES_MODE = /\bchmod\b|\binstall\b.* -m|\brm\b.*(cookie|key)/;
/** Matches a script that repeats its commands. */
const REPEATS = /\b(while|until|watch|inotify\w*|crond?)\b/;
/** Stolon starts Postgres without the entry point of its image. */
const STOLON = /(^|\/)stolon[:@]/;
/** The option and the variable that name the file in which Traefik keeps its certificates. */
const ACME_OPTION = /--certificatesresolvers\.[\w-]+\.acme\.storage[= ]([^\s"']+)/gi;
const ACME_VARIABLE = /^TRAEFIK_CERTIFICATESRESOLVERS_\w+_ACME_STORAGE$/i;

/** A path on a volume that the server rejects unless its permissions are restrictive. */
interface PrivatePath {
  readonly server: string;
  readonly what: string;
  readonly volume: string;
  /** The container of the server. */
  readonly holder: ContainerView;
}

export const fsGroupKeepsPrivate: Rule = {
  id: 'fs-group-keeps-private',
  severity: 'warning',
  title: 'fsGroup does not open a file on a PVC that the server wants to be private',
  source:
    'groundhog2k/helm-charts#718 and CloudPirates-io/helm-charts#1397 (RabbitMQ), CrunchyData/postgres-operator#3023 (Postgres), longhorn/longhorn#1991 (Stolon), ' +
    'traefik/traefik#6972 (Traefik); docker-library/postgres docker-entrypoint.sh restores the mode of PGDATA',
  dependsOn: [SETTINGS, SECURITY_CONTEXT, `${CONTAINER}.volumeMounts`],
  set: (set, report) => {
    const { fsGroup, fsGroupChangePolicy } = map(set.pod.securityContext);
    if (!Number.isInteger(fsGroup) || fsGroupChangePolicy === 'OnRootMismatch') return;
    const claims = lastingVolumes(set);
    const opened = [
      ...serverConfigs(set).flatMap(privatePathsOf),
      ...ofStolon(set),
      ...set.containers.flatMap(ofTraefik),
    ].find(({ volume, holder }) => claims.has(volume) && !restoresModeAtEachStart(set, holder));
    if (opened === undefined) return;
    const once = set.containers.find((each) => RESTORES_MODE.test(commandsOf(set, each)));
    report({
      object: set.object,
      path: set.podPath('securityContext', 'fsGroup'),
      message: explained(
        `fsGroup lets the group read and write ${opened.what} each time that volume ${shown(opened.volume)} is mounted`,
        once === undefined
          ? `the first pod starts, but ${opened.server} refuses these permissions in the next one`
          : `a restart of the kubelet does this again but does not rerun container ${shown(once.container.name)}, so ${opened.server} refuses these permissions when its own container restarts`,
      ),
      fix: 'write fsGroupChangePolicy: OnRootMismatch beside it; if a pod already fails, also run chmod go-rwx on that path once',
    });
  },
};

function privatePathsOf(config: ServerConfig): PrivatePath[] {
  const { set, holder, software, startup } = config;
  const keyFiles = (startup.keyFiles ?? [])
    .filter((key) => key.refusedBits & FS_GROUP_BITS && meets(set, key))
    .flatMap((key) => config.pathOf(key) ?? []);
  const skipsEntryPoint = software.id === 'postgres' && config.official && config.startedBy === 'command';
  const directories = skipsEntryPoint ? dataPlaces(set, holder).map(({ directory }) => directory) : [];
  return [...keyFiles, ...directories].flatMap((what) => {
    const volume = mountHolding(holder, what)?.name;
    return volume === undefined ? [] : { server: software.title, what, volume, holder };
  });
}

function ofStolon(set: SetView): PrivatePath[] {
  return set.containers
    .filter(({ container, init }) => !init && STOLON.test(text(container.image) ?? ''))
    .flatMap((holder) =>
      mountsOf(holder).map(({ name }) => ({ server: 'Postgres', what: 'the data directory', volume: name, holder })),
    );
}

function ofTraefik(holder: ContainerView): PrivatePath[] {
  const line = commandLine(holder)
    .map(({ word }) => word)
    .join(' ');
  const variables = list(holder.container.env)
    .map(map)
    .filter(({ name }) => ACME_VARIABLE.test(text(name) ?? ''));
  const files = [
    ...[...line.matchAll(ACME_OPTION)].map(([, file]) => file),
    ...variables.flatMap(({ value }) => text(value) ?? []),
  ];
  return files.flatMap((what) => {
    const volume = what.startsWith('/') ? mountHolding(holder, what)?.name : undefined;
    return volume === undefined ? [] : { server: 'Traefik', what, volume, holder };
  });
}

/**
 * A kubelet that restarts applies `fsGroup` again, but restarts no container. So the mode must be restored by the
 * server's own container, or again and again by one that keeps running.
 */
function restoresModeAtEachStart(set: SetView, server: ContainerView): boolean {
  return set.containers.some((holder) => {
    if (holder.init && !holder.sidecar) return false;
    const commands = commandsOf(set, holder);
    return RESTORES_MODE.test(commands) && (holder === server || REPEATS.test(commands));
  });
}

function commandsOf(set: SetView, holder: ContainerView): string {
  const line = commandLine(holder).map(({ word }) => word);
  return `${line.join(' ')}\n${scriptOf(set, holder)?.word ?? ''}`;
}
