import { takesNodePort } from '../../model/objects/containers/container-ports';
import type { SetView } from '../../model/objects/set-view';
import { antiAffinityTerms, spreadsItself } from '../../rules/readers/spread-terms';
import { manualPage } from '../../text/manual';
import type { DeclarationProblem } from '../stages/problem';
import type { StatefulWorkloadProps } from '../stateful-workload-props';

/** Asks a workload with copies on PVCs to say where they may run, because the synth knows neither nodes nor disks. */
export function sharedNodeProblems(
  set: SetView,
  { members, spread }: StatefulWorkloadProps,
  hasClaims: boolean,
): DeclarationProblem[] {
  const copies = members?.copies ?? 1;
  const hasSeveralCopies = Number.isInteger(copies) && copies >= 2;
  if (!hasSeveralCopies || !hasClaims || spread !== undefined || hasSeparateNodes(set)) return [];
  return [
    {
      field: 'spread',
      message: `the pods may share a node, so all ${copies} copies of an item can be on one node, and with local disks they are lost with it`,
      fix:
        'require a node for each pod with scheduling.spread({ topology: kplus.Topology.HOSTNAME }), which leaves a pod Pending if it has none; ' +
        'or accept shared nodes with spread: Spread.soft(), if the disks outlive their nodes or the server keeps its copies apart; ' +
        `see ${manualPage('guides/volumes.md#keep-copies-apart')}`,
    },
  ];
}

function hasSeparateNodes(set: SetView): boolean {
  return takesNodePort(set) || antiAffinityTerms(set).some((term) => term.required && spreadsItself(set, term));
}
