import { CHECK_STDIN } from './input-rules';
import type { Located } from './load';
import { markedAsFreeOfInput } from '../../../model/yaml/input-problem';
import { causing } from '../../../text/message';

/** Captures the folder of a Helm chart from the path of a file below its `templates` folder. */
const CHART = /^(?:(.*?)[\\/])?templates[\\/]/;

/** The folder of the chart that a file would be a template of; undefined if it is below no `templates` folder. */
export function chartOf(file: string): string | undefined {
  const match = CHART.exec(file);
  return match === null ? undefined : (match[1] ?? '.');
}

/** Merges the problems of all templates in a Helm chart into one, because a single command renders them all. */
export function oncePerChart(problems: readonly Located[]): Located[] {
  const charts = new Map<string, Located[]>();
  const ofNone = problems.filter((located) => {
    const chart = located.problem.id === 'yaml-template' ? chartOf(located.source.file) : undefined;
    if (chart === undefined) return true;
    const found = charts.get(chart);
    if (found) found.push(located);
    else charts.set(chart, [located]);
    return !found;
  });
  const folded = new Map([...charts].map(([chart, all]) => [all[0], { ...all[0], problem: ofChart(chart, all) }]));
  return ofNone.map((located) => folded.get(located) ?? located);
}

function ofChart(chart: string, all: readonly Located[]): Located['problem'] {
  const files = new Set(all.map(({ source }) => source)).size - 1;
  const more = files > 0 ? `, and so ${files === 1 ? 'is 1 more file' : `are ${files} more files`} of the chart` : '';
  return markedAsFreeOfInput({
    ...all[0].problem,
    message: causing(
      `this is a template, not the YAML that is applied${more}`,
      'its names and values are not known yet',
    ),
    fix:
      `render the chart first: helm template RELEASE ${chart} | ${CHECK_STDIN}; ` +
      'add --api-versions GROUP/VERSION for each API that your cluster has and Helm does not know',
  });
}
