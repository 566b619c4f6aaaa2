// What a synth says about a DNS change that the manifests do not show.
import type { IConstruct } from 'constructs';
import { dnsAnswer, dnsDelivery } from './on-demand';
import { type ChangedFile, suggestedFolder } from './written-files';
import { errorLine } from '../../io/synth-messages';
import { shellWord } from '../../model/identity/shell-word';
import type { Advice } from '../advice/advice';
import type { Format } from '../advice/deliver';
import type { Rendered } from '../advice/delivery/rendered';

/** The properties of `CoreDnsPatch` for the default formats that are not Kubernetes objects. */
const PROPERTIES: Readonly<Partial<Record<Format, string>>> = {
  'eks-configuration-values': 'eksConfigurationValues',
  'helm-values': 'helmValues',
  'k0s': 'k0sConfig',
  'kops': 'kopsSpec',
  'kubespray': 'kubesprayVariables',
};

/** The error for an app that has taken neither files nor a string, if the change cannot be applied as a manifest. */
export function undeliveredErrors(patch: IConstruct, advice: Advice): string[] {
  if (fileToApplyByHand(advice) === undefined) return [];
  const property = PROPERTIES[defaultFormat(advice)];
  return [
    errorLine({
      problem: `the cluster's DNS needs a change that ${advice.platform.title} does not accept as a manifest, so this patch has no effect`,
      fix: `call writeFiles('${suggestedFolder(patch)}') on this CoreDnsPatch before app.synth(), or pass its property ${property} to the tool that manages the cluster`,
    }),
  ];
}

/** Prints the steps for each changed file that no apply of the manifests brings into the cluster. */
export function printHowToApply(patch: IConstruct, advice: Advice, changed: readonly ChangedFile[]): void {
  const name = changed.length > 0 ? fileToApplyByHand(advice)?.fileName : undefined;
  for (const { path, file } of changed.filter((each) => each.file.fileName === name)) {
    print(
      `info [${patch.node.path}] ${path} has changed, and takes effect only when you apply it:`,
      file.how(shellWord(path)),
    );
  }
}

/** Prints why nothing changes: the cluster's DNS either needs no change or cannot be changed. */
export function printWhyNothingChanges({ node }: IConstruct, advice: Advice, writesFiles: boolean): void {
  const { platform, reasons } = advice;
  if (platform.delivery === 'no-corefile') {
    print(
      `warning [${node.path}] nothing is written, because the cluster's DNS cannot be changed (${platform.title})`,
      [...reasons, 'remove this CoreDnsPatch; if members must find each other immediately, use addPeerServices()'],
    );
    return;
  }
  const withoutObject = writesFiles ? 'there is nothing to apply' : 'nothing is written';
  const inChart =
    platform.delivery === 'helm-chart-config'
      ? 'HelmChartConfig stays in the chart'
      : 'ConfigMap stays in the Helm chart';
  const result = node.children.length === 0 ? withoutObject : `the patched ${inChart} as it is`;
  print(`info [${node.path}] ${result}, because the cluster's DNS needs no change (${platform.title})`, [
    ...reasons,
    `currently, ${dnsAnswer().answer(advice).today}`,
  ]);
}

function defaultFormat({ platform }: Advice): Format {
  return dnsDelivery().formatsOf(platform.delivery)[0];
}

function fileToApplyByHand(advice: Advice): Rendered | undefined {
  const files = dnsDelivery().deliver(advice, defaultFormat(advice));
  return files.find(({ object }) => object === undefined);
}

/** Each detail keeps its own line, so that a command can be copied. */
function print(headline: string, details: readonly string[]): void {
  process.stderr.write(`${[headline, ...details].join('\n  ')}\n`);
}
