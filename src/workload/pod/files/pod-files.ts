import type { ApiObject } from 'cdk8s';
import type * as kplus from 'cdk8s-plus-28';
import { MOST_DATA_BYTES, configMapWarnings } from './config-map-size';
import { braceProblems } from './pod-file-braces';
import { describeArgument } from '../../../io/describe-argument';
import { POD_NAME_ENV } from '../../../model/identity/labels';
import { POD_FILES_VOLUME, podFileKey, podFilesName, podName } from '../../../model/identity/names';
import { withOtherPeers } from '../../../model/identity/other-peers';
import { type Placeholders, fillFile, knownMember, peerPlaceholder } from '../../../model/identity/template';
import { normalPath } from '../../../model/objects/storage/mounts';
import { addNew } from '../../../model/values/collections';
import { POD_FILES_SIZE, POD_FILE_UNUSED } from '../../../rules/rule';
import type { StatefulIdentity } from '../../identity/stateful-identity';
import type { ObjectFactory } from '../../stages/plain-object';
import { AlreadyReported, type DeclarationProblem } from '../../stages/problem';
import type * as kube from '../../values/kubernetes';
import { resolvedValue, withoutTokenNumbers } from '../../values/tokens';
import type { PodFileOptions } from '../pod-options';

interface WorkloadWithFiles extends Pick<kplus.Workload, 'containers' | 'initContainers'> {
  readonly identity: StatefulIdentity;
  readonly statefulSet: ApiObject;
}

interface PodFile extends PodFileOptions {
  readonly path: string;
  readonly template: string;
}

/** The files of `addPodFile()`. One ConfigMap has a key for each pod and file, which the pod mounts with `subPathExpr`. */
export class PodFiles {
  /** Sorted by path, so that the order of the calls does not change the pod template. */
  private readonly files: PodFile[] = [];
  private readonly configMap: ApiObject;

  public constructor(
    private readonly owner: WorkloadWithFiles,
    make: ObjectFactory,
  ) {
    const metadata = { name: podFilesName(owner.identity.setName) };
    this.configMap = make('PodFiles', 'v1', 'ConfigMap', metadata, () => {
      const data = this.data();
      if (data === undefined) throw new AlreadyReported();
      return data;
    });
    // A new pod must find its key, or the kubelet mounts an empty directory in place of the file.
    owner.statefulSet.addDependency(this.configMap);
  }

  /** Reports and skips a file whose path cannot be used. */
  public add(file: PodFile): DeclarationProblem[] {
    const { path } = file;
    const refusal = (message: string, fix: string): DeclarationProblem[] => [{ field: callOf(file), message, fix }];
    if (typeof path !== 'string' || path === '/' || normalPath(path) !== path || /[{$]/.test(path)) {
      return refusal(
        'the path is not the absolute path of a file, so the file cannot be mounted',
        "write a path without placeholders, such as '/etc/app/app.conf', and then the template",
      );
    }
    const other = this.sharingKeys(file).find((each) => shareContainer(each, file));
    if (other !== undefined) {
      return refusal(
        `the file would have the same keys in the ConfigMap as ${JSON.stringify(other.path)}, which was added before`,
        'choose another path; or list different containers for the two files; or use overrides to give one pod a different text',
      );
    }
    this.files.push(file);
    const place = (each: PodFile) => `${each.path}\0${firstContainer(each) ?? ''}`;
    this.files.sort((a, b) => (place(a) < place(b) ? -1 : 1));
    return [];
  }

  public problems(): DeclarationProblem[] {
    return [
      ...this.files.flatMap((file) => [...this.problemsOf(file), ...braceProblemsOf(file)]),
      ...this.sizeProblems(),
    ];
  }

  /**
   * What restarts the pods when it changes. It does not depend on the number of pods. Each template also appears filled
   * in for one fixed ordinal, which covers a change of the cluster domain.
   */
  public hashed(): string {
    const texts = (file: PodFile, template: string): string[] => [textOf(template), this.filled(file, template, 0)];
    const written = this.files.map((file) => {
      const overrides = [...(file.overrides ?? [])].sort((a, b) => a.ordinal - b.ordinal);
      return [
        file.path,
        texts(file, file.template),
        overrides.map(({ ordinal, template }) => [ordinal, texts(file, template)]),
      ];
    });
    return withoutTokenNumbers(JSON.stringify(written));
  }

  /** Adds the volume and its mounts to a pod spec. */
  public mountedIn(spec: kube.PodSpec): kube.PodSpec {
    const withMounts = (container: kube.Container): kube.Container => {
      const mounts = this.files
        .filter(({ containers }) => containers?.some(({ name }) => name === container.name) ?? true)
        .map((file) => ({
          name: POD_FILES_VOLUME,
          mountPath: file.path,
          subPathExpr: podFileKey(`$(${POD_NAME_ENV})`, file.path, this.containerInKey(file)),
          readOnly: true,
        }));
      return mounts.length === 0
        ? container
        : { ...container, volumeMounts: [...(container.volumeMounts ?? []), ...mounts] };
    };
    return {
      ...spec,
      containers: spec.containers.map(withMounts),
      initContainers: spec.initContainers?.map(withMounts),
      volumes: [...(spec.volumes ?? []), { name: POD_FILES_VOLUME, configMap: { name: this.configMap.name } }],
    };
  }

  /** The other files whose paths give the same key. */
  private sharingKeys(file: PodFile): PodFile[] {
    return this.files.filter((each) => each !== file && podFileKey('', each.path) === podFileKey('', file.path));
  }

  /** Only files that would share a key have a container in it. */
  private containerInKey(file: PodFile): string | undefined {
    return this.sharingKeys(file).length > 0 ? firstContainer(file) : undefined;
  }

  /** The data of the ConfigMap, or undefined if it is too large. */
  private data(): Record<string, string> | undefined {
    const { setName, _possible: ordinals } = this.owner.identity;
    const data: Record<string, string> = {};
    let bytes = 0;
    for (const file of this.files) {
      const overrides = new Map(file.overrides?.map(({ ordinal, template }) => [ordinal, template]));
      const container = this.containerInKey(file);
      for (const ordinal of ordinals) {
        const content = this.filled(file, overrides.get(ordinal) ?? file.template, ordinal);
        bytes += Buffer.byteLength(content);
        if (bytes > MOST_DATA_BYTES) return undefined;
        data[podFileKey(podName(setName, ordinal), file.path, container)] = content;
      }
    }
    return data;
  }

  private filled(file: PodFile, template: string, ordinal: number): string {
    const { identity } = this.owner;
    const member = knownMember(identity._names, ordinal);
    const value: Placeholders['value'] = (word, offset) => {
      const peer = peerPlaceholder(`{${word}}`);
      if (peer !== undefined) identity._asksForPeers(`${peer} in ${callOf(file)}`);
      return member.value(word, offset);
    };
    const lists = identity._watch?.otherPeerLists ?? [];
    const text = withOtherPeers(textOf(template), lists, podName(identity.setName, ordinal));
    return fillFile(text, { ...member, value }, file.literals);
  }

  /** No message quotes a template, because it may contain a password. */
  private *problemsOf(file: PodFile): Iterable<DeclarationProblem> {
    const { identity, containers, initContainers } = this.owner;
    const { overrides = [] } = file;
    const field = callOf(file);
    for (const { template } of [file, ...overrides]) {
      if (typeof resolvedValue(template) === 'string') continue;
      yield {
        field,
        message: `expected a string as the template, got ${describeArgument(resolvedValue(template))}`,
        fix: 'pass the text of the file',
      };
    }
    const seen = new Set<number>();
    for (const { ordinal } of overrides) {
      if (!addNew(seen, ordinal)) {
        yield {
          field,
          message: `ordinal ${ordinal} has two overrides, so one of them would be ignored`,
          fix: 'keep one of them',
        };
      } else if (!identity._has(ordinal) && identity._possible.length > 0) {
        yield {
          ruleId: POD_FILE_UNUSED,
          severity: 'warning',
          acknowledgeable: true,
          field,
          message: `the StatefulSet has no pod with ordinal ${ordinal}, so no pod would get that override`,
          fix: 'write the ordinal of an existing pod, or remove the override, which restarts all pods',
        };
      }
    }
    const isOwn = (container: kplus.Container): boolean =>
      containers.includes(container) || initContainers.includes(container);
    if (file.containers && (file.containers.length === 0 || !file.containers.every(isOwn))) {
      yield {
        field,
        message: 'containers is empty or has a container of another workload, which would not get the file',
        fix: 'list containers of this workload, or leave the option out to give the file to all of them',
      };
    }
  }

  private sizeProblems(): DeclarationProblem[] {
    const data = this.data();
    const { apiVersion, kind, metadata } = this.configMap;
    if (data !== undefined) {
      return [...configMapWarnings(POD_FILES_SIZE, { apiVersion, kind, metadata: metadata.toJson(), data })];
    }
    return [
      {
        field: 'addPodFile',
        message: `the files of all ${this.owner.identity._possible.length} pods have more than ${MOST_DATA_BYTES} bytes together, so the API server would reject their ConfigMap`,
        fix: 'keep only the lines that differ between pods in the template, and mount the rest from a ConfigMap of your own, in another directory or file by file with subPath; or lower replicas or autoscale.max',
      },
    ];
  }
}

function shareContainer({ containers: some }: PodFile, { containers: others }: PodFile): boolean {
  return !some || !others || some.some(({ name }) => others.some((other) => other.name === name));
}

function firstContainer({ containers }: PodFile): string | undefined {
  return containers?.map(({ name }) => name).sort()[0];
}

function braceProblemsOf(file: PodFile): DeclarationProblem[] {
  const templates = [file, ...(file.overrides ?? [])].map(({ template }) => textOf(template));
  return braceProblems(callOf(file), templates, file.literals);
}

function callOf({ path }: PodFile): string {
  // If the arguments are swapped, the path is the text of the file, which may contain a password.
  return /^[\w./{}$()-]*$/.test(path) ? `addPodFile(${JSON.stringify(path)})` : 'addPodFile';
}

function textOf(template: string): string {
  return String(resolvedValue(template));
}
