import { Scenario } from './scenario';

export interface Choice {
  /** Words separated by commas. A scenario is chosen if its name contains one of the words. */
  readonly only?: string;
  /** Also chooses slow scenarios, and scenarios that disturb other users of the cluster. */
  readonly all?: boolean;
  /** Chooses only the scenarios that run a real server, including the slow ones. */
  readonly systems?: boolean;
}

export interface Chosen {
  readonly scenarios: readonly Scenario[];
  /** The skipped scenarios, each with the reason. */
  readonly left: readonly { readonly scenario: string; readonly why: string }[];
}

/**
 * Selects the scenarios that the command line asks for.
 *
 * @param ours whether the cluster is our own test cluster
 */
export function choose(
  scenarios: readonly Scenario[],
  { only, systems = false, all = systems }: Choice,
  ours: boolean,
): Chosen {
  const candidates = scenarios.filter(({ system }) => !systems || system !== undefined);
  const words = only?.split(',') ?? [''];
  const unknown = words.filter((word) => candidates.every(({ name }) => !name.includes(word)));
  if (unknown.length > 0) {
    throw new Error(
      `no scenario has "${unknown.join('" or "')}" in its name; there are ${candidates.map(({ name }) => name).join(', ') || 'none'}`,
    );
  }
  const named = candidates.filter(({ name }) => words.some((word) => name.includes(word)));
  const whyNot = ({ slow = false, disturbs = false, ours: needsOurs = false }: Scenario) => {
    if (needsOurs && !ours) return 'it stops or changes a node, which is done on our own cluster alone';
    if (disturbs && !ours && !all) return 'it disturbs others of this cluster; --all runs it';
    return slow && only === undefined && !all ? 'it is slow; --all runs it' : undefined;
  };
  return {
    scenarios: named.filter((each) => whyNot(each) === undefined),
    left: named.flatMap((each) => (whyNot(each) === undefined ? [] : [{ scenario: each.name, why: whyNot(each)! }])),
  };
}
