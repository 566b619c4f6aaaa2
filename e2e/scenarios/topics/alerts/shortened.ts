import { ok } from 'assert';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';

interface Rule {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
}

/** Replaces every wait. It must be longer than the restart of a primary on a busy machine. */
const WAIT = '60s';
/** The time without a success after which the CronJob, which runs every minute, is overdue. */
export const OVERDUE_SECONDS = 150;

/** The durations in the queries for which the scenario would have to wait, with their replacements. */
const IN_QUERIES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  ServerOutOfMemory: { '[1h]': '[1m]', '< 3600': '< 60' },
  ServerDatabasesOverdue: { '> 3660': `> ${OVERDUE_SECONDS}`, '61m': `${OVERDUE_SECONDS}s` },
};

/** The groups of a PrometheusRule, with shorter durations and no other change. */
export function shortenedGroups({ spec }: KubernetesObject): object[] {
  return spec.groups.map((group: { rules: Rule[] }) => ({ ...group, rules: group.rules.map(shortened) }));
}

function shortened(rule: Rule): Rule {
  let { expr } = rule;
  for (const [real, short] of Object.entries(IN_QUERIES[rule.alert] ?? {})) {
    ok(expr.includes(real), `the query of ${rule.alert} does not contain the duration ${real}`);
    expr = expr.replaceAll(real, short);
  }
  return { ...rule, expr, for: rule.for === '0m' ? rule.for : WAIT };
}
