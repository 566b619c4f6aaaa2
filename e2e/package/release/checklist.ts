import { readdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import type { Chart } from 'cdk8s';
import type { Library } from './released-sources';

/** The edits that the changelog tells users of the last release to make, as far as its examples need them. */
const EDITS: ReadonlyArray<readonly [pattern: RegExp, replacement: string]> = [
  // A workload with several copies must say whether its pods may share a node.
  [/members: Members\.\w+\(\{[^}]*copies: 2\b.*\n/, "$&spread: require('cdk8s-stateful').Spread.soft(),\n"],
];

/** The errors that a program of the last release can get. The changelog says how to mend or to acknowledge them. */
const NEW_ERRORS: readonly string[] = [];
/** The declarations combine their options freely, so some have no trial restore or no NetworkPolicy. */
const ERRORS_OF_DECLARATIONS = ['server-backup-untested', 'server-port-open'];

/** Acknowledges those errors for each server that has one. */
export function acknowledgeNewErrors(chart: Chart, { StatefulServer }: Library): void {
  const servers = chart.node.root.node.findAll().filter((each) => each instanceof StatefulServer);
  const accepted = [...NEW_ERRORS, ...ERRORS_OF_DECLARATIONS];
  for (const { workload } of servers) {
    const errors = workload.findings.filter(
      ({ ruleId, severity }) => severity === 'error' && accepted.includes(ruleId),
    );
    for (const { ruleId } of errors) workload.acknowledge(ruleId, 'as in the last release');
  }
}

/** Edits every TypeScript file below a folder. */
export function applyChecklist(folder: string): void {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  for (const file of files) {
    const path = join(folder, file);
    const edited = EDITS.reduce((text, edit) => text.replace(...edit), readFileSync(path, 'utf8'));
    writeFileSync(path, edited);
  }
}
