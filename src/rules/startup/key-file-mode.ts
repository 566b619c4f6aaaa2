/* eslint-disable no-bitwise -- file modes are bits */
import type { KeyFile } from '../../facts/startup';
import { meets } from '../../model/objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import { type ProjectedFile, projectedFile, securityField } from '../../model/objects/storage/file-access';
import { list } from '../../model/values/json';
import { explained } from '../../text/message';
import { POD, SECURITY_CONTEXT, SETTINGS } from '../constraints/rows';
import type { Rule } from '../rule';

const GROUP_READ = 0o040;
const OTHERS_READ = 0o004;
/** The permission bits that the kubelet adds to the files of a read-only volume if `fsGroup` is set. */
const FS_GROUP_BITS = 0o440;

export const keyFileMode: Rule = {
  id: 'key-file-mode',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a key file from a Secret has a mode that the server accepts and can read',
  source: 'kubernetes#57923, #63570; modes: src/facts, each with its source',
  dependsOn: [SETTINGS, SECURITY_CONTEXT, `${POD}.volumes`],
  set: (set, report) => {
    for (const config of serverConfigs(set)) {
      for (const key of config.startup.keyFiles ?? []) {
        const name = config.pathOf(key);
        const file = name === undefined ? undefined : projectedFile(set, config.holder, name);
        if (!file || !meets(set, key)) continue;
        const hasFsGroup = securityField(set, config.holder, 'fsGroup') !== undefined;
        const mode = hasFsGroup ? file.mode | FS_GROUP_BITS : file.mode;
        const isRefused = (mode & key.refusedBits) !== 0;
        if (!isRefused && (hasFsGroup || mayRead(config, key, mode))) continue;
        const { title } = config.software;
        report({
          object: set.object,
          path: file.path,
          message: explained(
            `key file ${name} belongs to root and has mode 0${mode.toString(8)}${mode === file.mode ? '' : ', since fsGroup lets the group read it'}`,
            isRefused
              ? `${title} refuses such open permissions and exits`
              : `${title} does not run as root, cannot read it and exits`,
          ),
          fix: key.fix ?? fixFor(key, file, hasFsGroup),
        });
      }
    }
  },
};

function fixFor({ refusedBits }: KeyFile, { path }: ProjectedFile, hasFsGroup: boolean): string {
  if (refusedBits & GROUP_READ) {
    return "copy it to an emptyDir in an init container, make the server's user the owner of the copy with mode 0400, and use the copy";
  }
  return `set ${path.at(-1)} to 288, which is 0440${hasFsGroup ? '' : ", and set fsGroup in the pod's securityContext"}`;
}

/** Whether the server can read a file with this mode that is owned by root:root. */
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
