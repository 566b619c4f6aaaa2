import type { ApiObject } from 'cdk8s';
import type { JobOptions } from './job-options';
import type { JobPod } from './job-pod-spec';
import { POD_NAME_ENV, POD_ORDINAL_ENV } from '../../model/identity/labels';
import { JOB_HASH_LENGTH, MAX_LABEL, jobName } from '../../model/identity/names';
import { normalPath } from '../../model/objects/storage/mounts';
import { JOB_BEFORE_SOURCE } from '../../rules/rule';
import { ClaimTemplate } from '../claims/claim-template';
import type { DeclarationProblem } from '../stages/problem';
import type * as kube from '../values/kubernetes';

export interface DeclaredJob {
  /** The name of the StatefulSet. */
  readonly set: string;
  readonly selector: Readonly<Record<string, string>>;
  readonly ownLabels: Readonly<Record<string, string>>;
  readonly name: string;
  readonly options: JobOptions;
  readonly pod: JobPod;
}

type Mistake = Pick<DeclarationProblem, 'message' | 'fix'>;

/** Reports the mistakes in a call of `addJob()`. */
export function jobProblems(job: DeclaredJob): DeclarationProblem[] {
  const { initContainers = [], containers } = job.pod;
  const mistakes = [
    ...nameMistakes(job),
    ...deadlineMistakes(job.options),
    ...labelMistakes(job),
    ...volumeMistakes(job),
    ...[...initContainers, ...containers].flatMap((container) => [...containerMistakes(container)]),
  ];
  return mistakes.map((mistake) => ({ field: `addJob(${JSON.stringify(job.name)})`, ...mistake }));
}

/** The warning about a ConfigMap or Secret that a Job reads, but that depends on the Job. */
export function laterSourceProblem(job: string, { kind, name }: ApiObject): DeclarationProblem {
  return {
    ruleId: JOB_BEFORE_SOURCE,
    severity: 'warning',
    acknowledgeable: true,
    field: `addJob(${JSON.stringify(job)})`,
    message: `the Job reads the ${kind} ${JSON.stringify(name)}, which addDependency() puts after the Job, so kubectl applies the Job first, and it may complete with the old data`,
    fix: 'remove that dependency, or depend on workload.statefulSet instead of the whole workload, which includes its Jobs',
  };
}

function* nameMistakes({ set, name }: DeclaredJob): Iterable<Mistake> {
  const length = jobName(set, name).length + '-'.length + JOB_HASH_LENGTH;
  if (!/^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(name)) {
    yield {
      message: 'the name is not a DNS label, so the API server rejects the Job',
      fix: "use lowercase letters, digits and dashes, as in 'create-buckets'",
    };
  } else if (length > MAX_LABEL) {
    yield {
      message: `the name of the Job, ${jobName(set, name)}-<hash>, has ${length} characters, and the API server rejects more than ${MAX_LABEL}`,
      fix: `choose a name of at most ${name.length - (length - MAX_LABEL)} characters`,
    };
  }
}

function* deadlineMistakes({ deadline }: JobOptions): Iterable<Mistake> {
  if (deadline === undefined || deadline.toSeconds({ integral: false }) > 0) return;
  yield {
    message: 'the deadline is 0, so the Job fails before its command has run',
    fix: 'allow enough time for the workload to start, or leave deadline out',
  };
}

function* labelMistakes({ options, selector, ownLabels }: DeclaredJob): Iterable<Mistake> {
  for (const [key, value] of Object.entries(options.podLabels ?? {})) {
    if (selector[key] === value) {
      yield {
        message: `podLabels has the label ${key} of the workload's selector, so Services for the members could send traffic to the Job`,
        fix: 'leave that label out',
      };
    } else if (key in ownLabels && ownLabels[key] !== value) {
      yield { message: `podLabels cannot change ${key}, which identifies the Job`, fix: 'leave that label out' };
    }
  }
}

function* volumeMistakes({ options, pod }: DeclaredJob): Iterable<Mistake> {
  const mounts = [options, ...(options.initContainers ?? [])].flatMap(({ volumeMounts = [] }) => volumeMounts);
  for (const volume of new Set(mounts.map((mount) => mount.volume))) {
    if (!ClaimTemplate._isPlaceholder(volume)) continue;
    yield {
      message: `the Job mounts the volume claim template ${JSON.stringify(volume.name)}, but only the members have such PVCs, so it would get an empty directory`,
      fix: 'leave that mount out, and let the Job connect to the server; to prepare the files of a PVC, use addInitContainer()',
    };
  }
  const names = (pod.volumes ?? []).map(({ name }) => name);
  for (const name of new Set(names.filter((each, index) => names.indexOf(each) < index))) {
    yield {
      message: `two volumes are called ${JSON.stringify(name)}, so the API server rejects the Job`,
      fix: 'rename one of them, or use the same object for both mounts',
    };
  }
}

function* containerMistakes(container: kube.Container): Iterable<Mistake> {
  const { name, image, command, args, volumeMounts = [] } = container;
  if (!image && !command?.length && !args?.length) {
    yield {
      message: `container ${name} has no command, so it would start another server and never complete`,
      fix: 'set command or args, or an image that does the work by itself',
    };
  }
  const paths = volumeMounts.map(({ mountPath }) => normalPath(mountPath));
  for (const path of new Set(paths.filter((each, index) => paths.indexOf(each) < index))) {
    yield { message: `container ${name} mounts two volumes at ${path}`, fix: 'give each mount its own path' };
  }
  for (const variable of [POD_NAME_ENV, POD_ORDINAL_ENV].filter((each) => lacksVariable(container, each))) {
    yield {
      message: `container ${name} uses ${variable}, as self() and selfShell() do, but the Job is not a member and has no such variable`,
      fix: 'name a member with fqdn(0), or all members with peers()',
    };
  }
}

/** Whether a container reads a variable that neither its `env` nor its script can have set. */
function lacksVariable({ command, args, env, envFrom, volumeMounts }: kube.Container, variable: string): boolean {
  const texts = JSON.stringify([command, args, env, volumeMounts]);
  const isRead = new RegExp(`\\$[({]${variable}\\b`).test(texts);
  const mayBeSet = new RegExp(`(?<!\\$[({]?)${variable}\\b`).test(texts) || Boolean(envFrom?.length);
  return isRead && !mayBeSet;
}
