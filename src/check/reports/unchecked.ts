import { counted, listed } from './report';
import { groupBy } from '../../model/values/collections';
import { oneLine } from '../../text/printable';
import { CHECK_STDIN } from '../engine/input-rules';
import { buildCommand } from '../engine/kustomization';
import type { Summary } from '../engine/summary';

const OF_ARGO_CD = 'argocd app manifests APPLICATION';
const OF_HELM = 'helm template RELEASE CHART --values FILE';
const RENDER_COMMANDS: Readonly<Record<string, string>> = {
  HelmRelease: OF_HELM,
  HelmChart: OF_HELM,
  Application: OF_ARGO_CD,
  ApplicationSet: OF_ARGO_CD,
  Template: 'oc process --local -f FILE',
};

/** Says which parts of the input were not checked, so that a report without findings is not taken as a verdict on them. */
export function uncheckedNotes(summary: Summary): string[] {
  return [...kustomizeNote(summary), ...unrenderedNotes(summary), ...skippedNote(summary), ...policiesNote(summary)];
}

function kustomizeNote({ unbuiltKustomizations: folders = [] }: Summary): string[] {
  if (folders.length === 0) return [];
  const how =
    folders.length === 1
      ? `run ${oneLine(buildCommand(folders[0]))}`
      : `run ${buildCommand('DIRECTORY')} for each of these ${folders.length} directories: ${listed(folders, 5)}`;
  return [
    `Kustomize sources must be built for a full check, and findings that depend on the build were left out; ${how}`,
  ];
}

function unrenderedNotes({ unrendered = [] }: Summary): string[] {
  return [...groupBy(unrendered, ({ kind }) => kind)].map(([kind, objects]) => {
    const names = new Set(objects.map(({ namespace, name }) => (namespace ? `${namespace}/${name}` : name)));
    const what = `${counted(objects.length, kind)} ${objects.length === 1 ? 'was' : 'were'} not rendered`;
    const effect = `what ${objects.length === 1 ? 'it deploys' : 'they deploy'} may be wrong without a finding`;
    return `${what}, so ${effect}: ${listed([...names], 5)}; run ${RENDER_COMMANDS[kind]} | ${CHECK_STDIN}`;
  });
}

function skippedNote({ skippedDocuments = 0, filesWithSkippedDocuments = [] }: Summary): string[] {
  if (skippedDocuments === 0) return [];
  const what = skippedDocuments === 1 ? 'is not a Kubernetes object was' : 'are not Kubernetes objects were';
  return [`${counted(skippedDocuments, 'document')} that ${what} skipped, in ${listed(filesWithSkippedDocuments, 3)}`];
}

function policiesNote({ unreadPolicies = [] }: Summary): string[] {
  if (unreadPolicies.length === 0) return [];
  const subjectAndVerb = unreadPolicies.length === 1 ? 'policy was not read, so it' : 'policies were not read, so they';
  const effect = 'may block members or clients without a finding';
  return [`${unreadPolicies.length} network ${subjectAndVerb} ${effect}: ${listed(unreadPolicies)}`];
}
