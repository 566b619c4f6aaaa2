import { Chart, Testing } from 'cdk8s';
import { KubernetesObject } from '../../../../harness/control-plane/resource-paths';

/** Returns manifests in the namespace `name`, whose own names begin with it too. */
export type Manifests = (name: string) => KubernetesObject[];

/** Manifests that are applied one after the other. */
export interface History {
  readonly what: string;
  readonly steps: readonly Manifests[];
  /** Set if the steps follow the advice of `diff`. None may then fail, or get that advice again. */
  readonly isCure?: boolean;
  /** The index of a step that is applied server-side, whatever the others use. */
  readonly serverSideStep?: number;
  /** Set if Flux changes the manifests before it applies them, so that the forecast for kubectl holds for both kinds. */
  readonly isOnlyOfKubectl?: boolean;
}

export function inBothDirections(what: string, one: Manifests, other: Manifests): History[] {
  return [
    { what, steps: [one, other] },
    { what: `${what}, undone`, steps: [other, one] },
  ];
}

export function rendered(declare: (chart: Chart, name: string) => void): Manifests {
  // A synth costs more than an apply, so each program runs once.
  const placeholder = 'qzq';
  let text: string | undefined;
  return (name) => {
    if (text === undefined) {
      const chart = new Chart(Testing.app(), placeholder, { namespace: placeholder });
      declare(chart, placeholder);
      text = JSON.stringify(Testing.synth(chart));
    }
    return JSON.parse(text.replaceAll(placeholder, name));
  };
}

export function asCure(history: History): History {
  return { ...history, what: `the cure for ${history.what}`, isCure: true };
}

/** Lists a table that has the edits of each prop, or the reason why it has none. */
export function editsIn<Edit>(
  table: Record<string, readonly Edit[] | string>,
): Array<[what: string, prop: string, edit: Edit]> {
  return Object.entries(table).flatMap(([prop, edits]) =>
    typeof edits === 'string' ? [] : edits.map((edit, i): [string, string, Edit] => [`${prop} ${i + 1}`, prop, edit]),
  );
}
