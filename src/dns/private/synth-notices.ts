// What a synth says about a DNS change that the manifests do not show.
import type { IConstruct } from 'constructs';
import { dnsAnswer, dnsDelivery } from './on-demand';
import { type ChangedFile, suggestedFolder } from './written-files';
import { errorLine } from '../../io/synth-messages';
import { shellWord } from '../../model/identity/shell-word';
import { HAND_OVER_STEPS } from '../../model/objects/hosts/cluster-dns-config';
import type { Advice } from '../advice/advice';
import type { Format } from '../advice/deliver';

/** The change of CoreDNS itself, or that of the NodeLocal DNSCache in front of it. */
export type Part = 'main' | 'front';

const COMPONENT = 'kustomization.yaml';

/** The property of `CoreDnsPatch` that is the closest to each default format. */
const PROPERTIES: Readonly<Partial<Record<Format, string>>> = {
  'json-patch': 'jsonPatch',
  'merge-patch': 'kustomizePatch',
  'eks-configuration-values': 'eksConfigurationValues',
  'helm-values': 'helmValues',
  'k0s': 'k0sConfig',
  'kops': 'kopsSpec',
  'kubespray': 'kubesprayVariables',
};

/** The error for an app that has taken neither files nor a string, if a part of the change is not in its manifests. */
export function undeliveredErrors(
  patch: IConstruct,
  advice: Advice,
  isOwner: boolean | undefined,
  taken: ReadonlySet<Part>,
): string[] {
  const missing = partsOutsideChart(advice, isOwner).filter((part) => !taken.has(part));
  if (missing.length === 0) return [];
  const format = defaultFormat(advice);
  const objects = dnsDelivery().wholeObjects(advice);
  const problem = missing.some((part) => objects[part])
    ? "the cluster's DNS needs a change, and with ownsConfiguration: false it is not in your manifests, so this patch has no effect"
    : `the cluster's DNS needs a change that ${advice.platform.title} does not accept as a manifest, so this patch has no effect`;
  const isInProperty = format === 'kops' || !missing.includes('front');
  const orProperty = isInProperty
    ? `, or pass its property ${PROPERTIES[format]} to the tool that manages the cluster`
    : '';
  const fix = `call writeFiles('${suggestedFolder(patch)}') on this CoreDnsPatch before app.synth()${orProperty}`;
  return [errorLine({ problem, fix })];
}

export function ignoredPatchErrors(): string[] {
  const problem = 'addJsonPatch() has no effect, because the chart holds no object with ownsConfiguration: false';
  return [errorLine({ problem, fix: "remove the call, and make that change in the manifests of the object's owner" })];
}

/** Prints the steps for each changed file that no apply of the manifests brings into the cluster. */
export function printHowToApply(
  patch: IConstruct,
  advice: Advice,
  isOwner: boolean | undefined,
  changed: readonly ChangedFile[],
): void {
  if (changed.length === 0) return;
  const names = filesToApply(advice, isOwner);
  for (const { path, file } of changed.filter((each) => names.includes(each.file.fileName))) {
    const when =
      file.fileName === COMPONENT
        ? 'is the same change as a Kustomize component, for an owner who keeps the object in Git'
        : 'takes effect only when you apply it';
    print(`info [${patch.node.path}] ${path} has changed, and ${when}:`, file.how(shellWord(path)));
  }
}

/** Prints why nothing changes: the cluster's DNS either needs no change or cannot be changed. */
export function printWhyNothingChanges(
  { node }: IConstruct,
  advice: Advice,
  isOwner: boolean | undefined,
  writesFiles: boolean,
): void {
  const { platform, reasons } = advice;
  if (platform.delivery === 'no-corefile') {
    print(
      `warning [${node.path}] nothing is written, because the cluster's DNS cannot be changed (${platform.title})`,
      [...reasons, 'remove this CoreDnsPatch; if members must find each other immediately, use addPeerServices()'],
    );
    return;
  }
  const withoutObject = writesFiles ? 'there is nothing to apply' : 'nothing is written';
  const isEmpty = node.children.length === 0;
  const result = isEmpty ? withoutObject : 'the patched object stays in the chart as it is';
  const mayHaveLeft = isOwner && isEmpty;
  print(`info [${node.path}] ${result}, because the cluster's DNS needs no change (${platform.title})`, [
    ...reasons,
    `currently, ${dnsAnswer().answer(advice).today}`,
    ...(mayHaveLeft
      ? [`if your manifests have held the object so far, keep it from being pruned: ${HAND_OVER_STEPS}`]
      : []),
  ]);
}

function defaultFormat({ platform }: Advice): Format {
  return dnsDelivery().formatsOf(platform.delivery)[0];
}

function partsOutsideChart(advice: Advice, isOwner: boolean | undefined): Part[] {
  const { edit, serverBlock, negativeTtl, nodeLocalEdit } = advice;
  const inChart = isOwner ? dnsDelivery().wholeObjects(advice) : {};
  const changed: Part[] = [];
  if (edit || serverBlock || negativeTtl !== undefined) changed.push('main');
  if (nodeLocalEdit) changed.push('front');
  return changed.filter((part) => inChart[part] === undefined);
}

function filesToApply(advice: Advice, isOwner: boolean | undefined): string[] {
  const { deliver, deliverToOwner } = dnsDelivery();
  if (partsOutsideChart(advice, isOwner).length === 0) return [];
  // The chart of an owner holds the ConfigMap of the node cache, so only the first file is left.
  const files = isOwner === false ? deliverToOwner(advice) : deliver(advice, defaultFormat(advice)).slice(0, 1);
  return files.map(({ fileName }) => fileName);
}

/** Each detail keeps its own line, so that a command can be copied. */
function print(headline: string, details: readonly string[]): void {
  process.stderr.write(`${[headline, ...details].join('\n  ')}\n`);
}
