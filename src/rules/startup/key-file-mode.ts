/* eslint-disable no-bitwise -- file modes are bits */
import type { KeyFile } from '../../facts/startup';
import { meets } from '../../model/objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import {
  type FileOwner,
  type ProjectedFile,
  projectedFile,
  securityField,
} from '../../model/objects/storage/file-access';
import { type FieldPath, list } from '../../model/values/json';
import { explained } from '../../text/message';
import { POD, SECURITY_CONTEXT, SETTINGS } from '../constraints/rows';
import { FILE_OWNERS } from '../fields/gated-fields';
import type { Problem, Rule } from '../rule';

const OWNER_READ = 0o400;
const GROUP_READ = 0o040;
const OTHERS_READ = 0o004;
/** The permission bits that the kubelet adds to the files of a read-only volume if `fsGroup` is set. */
const FS_GROUP_BITS = 0o440;

const REFUSES = 'refuses such open permissions and exits';
const COPY_KEY =
  "copy it to an emptyDir in an init container, make the server's user the owner of the copy with mode 0400, and use the copy";

export const keyFileMode: Rule = {
  id: 'key-file-mode',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a key file from a Secret has a mode that the server accepts and can read',
  source: 'kubernetes#57923, #63570; modes: src/facts, each with its source',
  dependsOn: [SETTINGS, SECURITY_CONTEXT, `${POD}.volumes`],
  set: (set, report, target) => {
    for (const config of serverConfigs(set)) {
      for (const key of config.startup.keyFiles ?? []) {
        const name = config.pathOf(key);
        const file = name === undefined ? undefined : projectedFile(set, config.holder, name);
        if (!file || !meets(set, key)) continue;
        const hasFsGroup = securityField(set, config.holder, 'fsGroup') !== undefined;
        const mode = hasFsGroup ? file.mode | FS_GROUP_BITS : file.mode;
        const mounted: MountedKey = { config, key, name: name!, file, mode, hasFsGroup };
        const owner = file.owner?.user && target.minor >= FILE_OWNERS ? file.owner : undefined;
        const problem = owner ? problemOfOwnedKey(mounted, owner) : problemOfRootsKey(mounted);
        if (problem) report({ object: set.object, ...problem });
      }
    }
  },
};

interface MountedKey {
  readonly config: ServerConfig;
  readonly key: KeyFile;
  readonly name: string;
  readonly file: ProjectedFile;
  /** The mode after `fsGroup` is applied. */
  readonly mode: number;
  readonly hasFsGroup: boolean;
}

type KeyProblem = Pick<Problem, 'path' | 'message' | 'fix'>;

function problemOfRootsKey(mounted: MountedKey): KeyProblem | undefined {
  const { config, key, file, mode, hasFsGroup } = mounted;
  const isRefused = (mode & key.refusedBits) !== 0;
  if (!isRefused && (hasFsGroup || mayRead(config, key, mode))) return undefined;
  const why = isRefused ? REFUSES : 'does not run as root, cannot read it and exits';
  return { path: file.path, message: describe(mounted, 'root', why), fix: key.fix ?? fixFor(key, file, hasFsGroup) };
}

/** Without `runAsUser`, the owner is taken to be the user of the image. */
function problemOfOwnedKey(mounted: MountedKey, owner: FileOwner): KeyProblem | undefined {
  const { config, key, file, mode, hasFsGroup } = mounted;
  const user = securityField(config.set, config.holder, 'runAsUser');
  const isOwn = !user || user === owner.user;
  const problem = (path: FieldPath, why: string, fix: string): KeyProblem => ({
    path,
    message: describe(mounted, `user ${owner.user}`, why),
    fix: key.fix ?? fix,
  });
  const refusedBits = key.refusedBitsOfOwner ?? key.refusedBits;
  const makePrivate = `set ${file.path.at(-1)} to 256, which is 0400`;
  if (hasFsGroup && refusedBits & GROUP_READ) {
    // A server that lets the group read a key of root needs no copy.
    const ofRoot = `remove ${owner.path.at(-1)}, so that the file belongs to root, and ${makePrivate}`;
    return problem(owner.path, REFUSES, key.refusedBits & GROUP_READ ? COPY_KEY : ofRoot);
  }
  if (mode & refusedBits) return problem(file.path, REFUSES, makePrivate);
  if (isOwn) return mode & OWNER_READ ? undefined : problem(file.path, 'cannot read it and exits', makePrivate);
  if (hasFsGroup || mayRead(config, key, mode)) return undefined;
  return problem(owner.path, `runs as user ${user}, cannot read it and exits`, `set ${owner.path.at(-1)} to ${user}`);
}

function describe({ config, name, file, mode }: MountedKey, owner: string, why: string): Problem['message'] {
  const cause = mode === file.mode ? '' : ', since fsGroup lets the group read it';
  return explained(
    `key file ${name} belongs to ${owner} and has mode 0${mode.toString(8)}${cause}`,
    `${config.software.title} ${why}`,
  );
}

function fixFor({ refusedBits }: KeyFile, { path }: ProjectedFile, hasFsGroup: boolean): string {
  if (refusedBits & GROUP_READ) return COPY_KEY;
  return `set ${path.at(-1)} to 288, which is 0440${hasFsGroup ? '' : ", and set fsGroup in the pod's securityContext"}`;
}

/** Whether the server can read a file with this mode that belongs to another user and the group root. */
function mayRead({ set, holder, official, startedBy }: ServerConfig, { dropsRoot }: KeyFile, mode: number): boolean {
  if (mode & OTHERS_READ) return true;
  const user = securityField(set, holder, 'runAsUser');
  if (!user) return !(dropsRoot && official && startedBy === 'entry point');
  // Without runAsGroup, a user that the image does not know is in group 0.
  const groups = [
    securityField(set, holder, 'runAsGroup') ?? 0,
    ...list(securityField(set, holder, 'supplementalGroups')),
  ];
  return (mode & GROUP_READ) !== 0 && groups.includes(0);
}
