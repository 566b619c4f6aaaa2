import type { SetView } from '../../model/objects/set-view';
import { listingOf } from '../../model/objects/storage/file-access';
import { parentOf } from '../../model/objects/storage/mounts';
import { type MissingFile, missingFiles, pathOfKey } from '../../model/paths/missing-files';
import { shown } from '../../model/values/json';
import { abridged } from '../../model/values/up-to-three';
import { explained } from '../../text/message';
import { CONTAINER, POD, SETTINGS } from '../constraints/rows';
import type { Problem, Rule } from '../rule';

/** Directories with files that the image or the kubelet provides, which a mount would hide. */
const SYSTEM_DIRECTORY = /^(\/(etc|usr|usr\/local|usr\/local\/etc|var|opt|tmp))?$|\/s?bin$|^(\/var)?\/run(\/secrets)?$/;

interface Explained extends Pick<Problem, 'path' | 'fix' | 'correction'> {
  /** What keeps the file from being at the named path. */
  readonly cause: string;
}

export const namedFileMounted: Rule = {
  id: 'named-file-mounted',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a file of a ConfigMap or Secret is mounted at the path that the command or a variable names',
  source:
    'CloudPirates-io/helm-charts#534; kubernetes v1.28.15 pkg/kubelet/kubelet_pods.go (makeMounts): a missing subPath is created as a directory',
  dependsOn: [SETTINGS, `${CONTAINER}.volumeMounts`, `${POD}.volumes`],
  set: (set, report) => {
    for (const holder of set.containers) {
      for (const missing of missingFiles(set, holder)) {
        const { path, source, setting } = missing.named;
        const { cause, ...rest } = explain(set, missing);
        const namer = source === 'variable' ? `the variable ${setting}` : `the ${source}`;
        report({
          object: set.object,
          message: explained(
            `in container ${shown(holder.container.name)}, ${namer} names ${path}, but ${cause}`,
            source === 'probe' ? 'the probe never succeeds' : 'the program fails to start, or runs without that file',
          ),
          ...rest,
        });
      }
    }
  },
};

function explain(set: SetView, missing: MissingFile): Explained {
  const { kind, named, volume, key, mount } = missing;
  const name = shown(volume.name);
  switch (kind) {
    case 'not mounted':
      return {
        path: named.origin,
        cause: `the container does not mount that file of ${key!.of} from volume ${name}`,
        fix:
          key!.file === undefined ? `add ${key!.key} to the items of volume ${name}, and mount it` : mountFix(missing),
      };
    case 'elsewhere': {
      const actual = pathOfKey(mount!, key!);
      if (actual === undefined) return explain(set, { ...missing, kind: 'not mounted' });
      return {
        path: [...mount!.path, 'mountPath'],
        cause: `volume ${name} puts that file at ${actual}`,
        fix: `name ${actual} instead, or ${mountFix(missing)}`,
      };
    }
    case 'other name':
      return { path: named.origin, ...explainOtherName(set, missing) };
    case 'directory':
      return explainDirectory(set, missing);
  }
}

function mountFix({ named: { path, landing }, volume, key }: MissingFile): string {
  const name = shown(volume.name);
  const file = key!.file!;
  const directory = path.endsWith(`/${file}`) ? path.slice(0, -file.length - 1) : parentOf(path);
  const ofFile = `with mountPath: ${path} and subPath: ${file}`;
  // A mount of the whole volume would hide what another volume has in that directory.
  const isOccupied =
    SYSTEM_DIRECTORY.test(directory) || (landing.mount !== undefined && landing.mount.name !== volume.name);
  if (isOccupied || `${directory}/${file}` !== path) return `mount volume ${name} ${ofFile}`;
  return `mount volume ${name} at ${directory}, or mount only this file ${ofFile}`;
}

function explainOtherName(set: SetView, missing: MissingFile): Pick<Explained, 'cause' | 'fix'> {
  const { volume, key } = missing;
  const name = shown(volume.name);
  if (key === undefined) {
    return {
      cause: `volume ${name}, which is mounted there, has only ${filesIn(set, missing)}`,
      fix: 'name one of those files instead, or add the missing key',
    };
  }
  if (key.file === undefined) {
    return {
      cause: `the items of volume ${name} leave out that key of ${key.of}`,
      fix: `add { key: ${key.key}, path: ${key.key} } to those items`,
    };
  }
  return {
    cause: `the items of volume ${name} give that key of ${key.of} the name ${key.file}`,
    fix: `write path: ${key.key} in that item, or name the file ${key.file} instead`,
  };
}

function explainDirectory(set: SetView, missing: MissingFile): Explained {
  const { volume, key, mount, named } = missing;
  const name = shown(volume.name);
  const { subPath } = mount!.mount;
  const files = listingOf(set, volume).keys.flatMap(({ file }) => file ?? []);
  const file = key?.file ?? (files.length === 1 ? files[0] : undefined);
  return {
    path: [...mount!.path, subPath ? 'subPath' : 'mountPath'],
    cause: subPath
      ? `that is an empty directory, because volume ${name} has no file ${shown(subPath)} for the subPath`
      : `that is a directory, because the whole volume ${name} is mounted there`,
    fix:
      file === undefined ? `set subPath to the key that holds ${named.path}` : `write subPath: ${file} in this mount`,
    correction: file === undefined ? undefined : { set: { subPath: file } },
  };
}

function filesIn(set: SetView, { volume }: MissingFile): string {
  return abridged(listingOf(set, volume).keys.flatMap(({ file }) => file ?? []));
}
