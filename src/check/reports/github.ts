import { CheckReport, position as positionOf, sentenceOf, subject } from './report';
import { textReport } from './text';
import { logged, oneLine, printable } from '../../text/printable';

const LEVELS: Readonly<Record<string, string>> = { error: 'error', warning: 'warning', info: 'notice' };

/**
 * Workflow commands that GitHub shows beside the changed lines.
 *
 * @see https://docs.github.com/actions/reference/workflow-commands-for-github-actions
 */
export function githubReport(report: CheckReport): string {
  const { pathInRepository: pathOf = (file) => file.replace(/^\.\//, '') } = report;
  const commands = report.findings.map((finding) => {
    const { severity, ruleId, file, line, column } = finding;
    const position = line === undefined ? [] : [`line=${line}`, `col=${column}`];
    const path = file === undefined || file === '-' ? undefined : pathOf(file);
    const place = path === undefined ? [] : [`file=${property(printable(path))}`, ...position];
    // GitHub shows only ten annotations of each level, and its log has only their messages.
    const inLog = file === undefined ? '' : oneLine(positionOf({ file: path ?? file, line, column }));
    const message = `${[inLog, subject(finding), sentenceOf(finding)].filter(Boolean).join(': ')} (${oneLine(ruleId)})`;
    return `::${LEVELS[severity]} ${[...place, `title=${property(ruleId)}`].join(',')}::${data(logged(message))}\n`;
  });
  return commands.join('') + textReport({ ...report, findings: [] });
}

function data(text: string): string {
  return text.replace(/%/g, '%25').replace(/\r/g, '%0D').replace(/\n/g, '%0A');
}

function property(text: string): string {
  return data(text).replace(/:/g, '%3A').replace(/,/g, '%2C');
}
