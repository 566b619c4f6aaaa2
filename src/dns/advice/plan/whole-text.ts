import { NEEDS_NO_CHANGE, hasEffectAlready, nothing, DeliveryPlan, refused, unreadReasons } from './plan';
import { editText, TextEdit } from './text-edit';
import { parse } from '../../../model/corefile/parse';
import { AdviceRefusal } from '../advice';
import { inexpressibleRefusals, isPatchedInValues } from '../complete';
import { chartOf, filesBeside, helmValues, lostComments, lostFiles } from '../helm-servers';
import { kubernetesDomains, missesFallThrough } from '../kubernetes-domain';
import { probeProblems } from '../notes';
import { Question } from '../question';
import { remedy, upgradeRefusals } from '../remedy';

const FALLTHROUGH_COST =
  'the kubernetes plugin has fallthrough for these names: each miss goes to the following plugins, and upstream if one of them forwards';

/** Checks whether the platform's format can hold the new Corefile, and lists anything that it would lose. */
function deliverable(
  { situation: { platform, current }, file }: Question,
  { edit, blocks }: TextEdit,
): { refusals: AdviceRefusal[]; costs: string[] } {
  // EKS keeps a custom Corefile across add-on upgrades, and newer pods may have probes that the current ones lack.
  const problems = platform.delivery === 'eks-add-on' ? probeProblems(platform, file) : [];
  if (problems.length > 0) {
    return { costs: [], refusals: problems.map((problem) => ({ code: 'no-probe', where: 'Corefile', ...problem })) };
  }
  const beside = platform.delivery === 'eks-add-on' ? filesBeside(file!) : [];
  if (beside.length > 0) {
    return {
      refusals: [],
      costs: [
        `the add-on mounts only the Corefile key, but the Corefile also reads ${beside.join(', ')}: that content is lost; move it into the Corefile`,
      ],
    };
  }
  if (platform.delivery === 'kubespray-variable' && blocks.filter(({ outcome }) => outcome === 'edited').length > 1) {
    return {
      costs: [],
      refusals: [
        {
          code: 'several-server-blocks',
          where: 'Corefile',
          message: 'several server blocks answer for the names, but the variable affects only the main one',
          fix: 'change the others by hand in coredns_external_zones',
        },
      ],
    };
  }
  if (platform.delivery !== 'helm-values' && platform.delivery !== 'helm-chart-config') {
    return { refusals: [], costs: [] };
  }
  const values = helmValues(edit!.text, chartOf(platform.delivery, kubernetesDomains(file!)));
  if ('code' in values) return { refusals: [values], costs: [] };
  const comments = lostComments(edit!.text, values);
  return {
    refusals: [],
    costs: [
      ...(comments.length > 0 ? [`the Helm values cannot hold these comments: ${comments.join(' ')}`] : []),
      ...lostFiles(current!, file!),
      'servicePort, nodePort and hostPort of your own servers list are not in the Corefile: add them again',
    ],
  };
}

/** The plan for a Corefile that stays as it is. If an earlier patch is in the platform's values, they must still be written. */
function noChange(question: Question, reasons: readonly string[] = []): DeliveryPlan {
  const refusals = isPatchedInValues(question.situation) ? inexpressibleRefusals(question) : [];
  return refusals.length > 0 ? refused(refusals) : nothing(NEEDS_NO_CHANGE, ...reasons);
}

/** Plans replacing the whole Corefile with a copy that has new cache settings. */
export function wholeText(question: Question): DeliveryPlan {
  const { situation, zones, names, file } = question;
  const { platform, current } = situation;
  const wantedChange = remedy(situation, zones, file);
  const clears = wantedChange.request.withoutDisable ?? false;
  const stopped = clears ? [] : upgradeRefusals(situation, file);
  if (stopped.length > 0) return refused(stopped);
  if (!clears && hasEffectAlready(file, question, wantedChange)) return noChange(question);
  const found = editText(
    current!,
    wantedChange,
    { what: 'Corefile', configMap: platform.configMap, namespace: platform.namespace },
    question.readings.coreDns,
  );
  if (found.refusals.length > 0) return refused(found.refusals);
  const left = clears
    ? upgradeRefusals(situation, found.edit ? parse(found.edit.text, question.readings.coreDns) : file)
    : [];
  if (left.length > 0) return refused(left);
  if (!found.edit) return noChange(question, unreadReasons(found.unread));
  const { refusals, costs } = deliverable(question, found);
  if (refusals.length > 0) return refused(refusals);
  const fallsThrough = wantedChange.disables && names.some((name) => missesFallThrough(file!, name));
  return {
    kind: 'edit',
    edit: found.edit,
    reasons: [wantedChange.reason, platform.because, ...unreadReasons(found.unread)],
    costs: [...wantedChange.costs, ...(fallsThrough ? [FALLTHROUGH_COST] : []), ...costs],
    refusals,
  };
}
