import { isDeclared } from '../../model/objects/declared';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { type Json, list, shown, text } from '../../model/values/json';
import { manualPage } from '../../text/manual';
import { causing } from '../../text/message';
import { CONTAINER } from '../constraints/rows';
import type { Problem, Rule } from '../rule';

/** The labels that Kubernetes copies from a node to its pods. */
const NODE_LABELS = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region'];
/** The first version in which it does so by default. */
const COPIED_SINCE = 35;

export const zoneVariableGuarded: Rule = {
  id: 'zone-variable-guarded',
  severity: 'warning',
  title: 'a container does not start with an empty variable in place of its zone',
  source:
    'KEP-4742 (PodTopologyLabelsAdmission, on by default from 1.35); runs of Kubernetes v1.34.3 with and without that gate',
  dependsOn: [`${CONTAINER}.{env[].name,volumeMounts}`],
  set: (set, report, target) => {
    for (const holder of set.containers) {
      list(holder.container.env).forEach((variable, i) => {
        const label = labelReadBy(variable);
        if (label === undefined || label in set.templateLabels) return;
        const isGuarded = set.containers.some((other) => startsFirst(other, holder, set) && needsValue(other, label));
        const isCopied = target.minor >= COPIED_SINCE;
        if (isGuarded && isCopied) return;
        const read = `${shown(variable.name)} reads the pod's label ${label}`;
        const problem = isCopied
          ? withoutGuard(read, String(variable.name), set)
          : withoutLabel(read, target.minor, isGuarded);
        report({ object: set.object, path: [...holder.path, 'env', i, 'valueFrom'], ...problem });
      });
    }
  },
};

function labelReadBy(variable: Json): string | undefined {
  return NODE_LABELS.find((label) => variable?.valueFrom?.fieldRef?.fieldPath === `metadata.labels['${label}']`);
}

/** Whether a container cannot start unless the other one can. */
function startsFirst(other: ContainerView, holder: ContainerView, { containers }: SetView): boolean {
  if (other === holder) return true;
  return other.init && (!holder.init || containers.indexOf(other) < containers.indexOf(holder));
}

/** The kubelet does not start a container if a variable in the `subPathExpr` of one of its mounts is empty. */
function needsValue({ container }: ContainerView, label: string): boolean {
  const references = list(container.env).flatMap((each) => (labelReadBy(each) === label ? `$(${each.name})` : []));
  return list(container.volumeMounts).some((mount) =>
    references.some((each) => text(mount?.subPathExpr)?.includes(each)),
  );
}

function withoutGuard(read: string, name: string, set: SetView): Pick<Problem, 'message' | 'fix'> {
  const subPathExpr = `subPathExpr: '$(${name})'`;
  const mount = isDeclared(set)
    ? `call container.mount('/run/zone', kplus.Volume.fromEmptyDir(chart, 'Zone', 'zone'), { ${subPathExpr} })`
    : `mount an emptyDir in this container with ${subPathExpr}`;
  return {
    message: causing(
      `${read}, which is missing if the node lacks it`,
      'the container then starts with an empty value, and a server may put all copies of an item into one zone',
    ),
    fix: `check that all nodes have this label, and ${mount}, so that the container does not start without a value`,
  };
}

function withoutLabel(read: string, minor: number, isGuarded: boolean): Pick<Problem, 'message' | 'fix'> {
  return {
    message: causing(
      `${read}, but Kubernetes 1.${minor} does not copy that label from the node`,
      `unless something else sets it, the container ${isGuarded ? 'does not start' : 'starts with an empty value'}`,
    ),
    fix: `use Kubernetes 1.${COPIED_SINCE} or later, as described in ${manualPage('guides/volumes.md#tell-a-server-its-zone')}, or let an init container read the label of the Node`,
  };
}
