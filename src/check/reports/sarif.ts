import { createHash } from 'crypto';
import type { Log, Message, Notification, ReportingDescriptor, Result } from 'sarif';
import { LENGTH, lineHashes } from './line-hashes';
import { CheckReport, counted, sentenceOf, subject } from './report';
import { scalarLength } from './scalar-length';
import { uncheckedNotes } from './unchecked';
import type { Finding } from '../../rules/finding';
import { SEVERITIES } from '../../rules/rule';
import { json, oneLine } from '../../text/printable';
import { describe } from '../engine/catalogue';

const LEVELS = { error: 'error', warning: 'warning', info: 'note' } as const;
/** GitHub code scanning shows this many results of a run, and rejects a file with five times as many. */
const SHOWN = 5000;
/** The maximum number of characters of a value that a result highlights. */
const LONGEST = 1000;
/** The maximum length of a rule description in GitHub code scanning. */
const DESCRIPTION = 1024;

/**
 * SARIF 2.1.0, as code scanning reads it.
 *
 * @see https://docs.oasis-open.org/sarif/sarif/v2.1.0/sarif-v2.1.0.html
 */
export function sarifReport(report: CheckReport): string {
  const { version } = report;
  const findings = shown(report.findings);
  const left = leftOut(report.findings);
  const notifications = [
    ...(left === undefined ? [] : [notification('warning', left)]),
    ...uncheckedNotes(report.summary).map((note) => notification('note', note)),
  ];
  const ids = [...new Set(findings.map(({ ruleId }) => ruleId))].sort();
  const index = new Map(ids.map((id, i) => [id, i]));
  const hashOf = hashes(findings, report);
  const log: Log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name: 'cdk8s-stateful',
            version,
            informationUri: 'https://github.com/cdk8s-stateful/cdk8s-stateful',
            rules: ids.map((id) => descriptor(id, report)),
          },
        },
        ...(notifications.length > 0 && {
          invocations: [{ executionSuccessful: true, toolExecutionNotifications: notifications }],
        }),
        results: findings
          .map((finding) =>
            result(
              finding,
              index.get(finding.ruleId)!,
              report.lineOf(finding).slice(report.columnOf(finding) - 1),
              hashOf(finding),
            ),
          )
          .map((each) => (report.summary.baseline === undefined ? each : { ...each, baselineState: 'new' })),
        columnKind: 'utf16CodeUnits',
      },
    ],
  };
  return `${json(log)}\n`;
}

/** A message about the findings that exceed code scanning's limit; undefined if all of them fit. */
export function leftOut(findings: readonly Finding[]): string | undefined {
  if (findings.length <= SHOWN) return undefined;
  const kept = new Set(shown(findings));
  const left = findings.filter((finding) => !kept.has(finding));
  const counts = SEVERITIES.map((severity) => ({
    severity,
    count: left.filter((finding) => finding.severity === severity).length,
  })).filter(({ count }) => count > 0);
  return (
    `code scanning only shows ${SHOWN} results of a run, so these are the most severe of ${findings.length}; ` +
    `left out: ${counts.map(({ severity, count }) => counted(count, severity)).join(', ')}`
  );
}

/** The findings to include: all of them, or the most severe ones if there are too many. */
function shown(findings: readonly Finding[]): readonly Finding[] {
  return findings.length <= SHOWN
    ? findings
    : SEVERITIES.flatMap((severity) => findings.filter((finding) => finding.severity === severity)).slice(0, SHOWN);
}

function notification(level: Notification.level, text: string): Notification {
  return { level, message: messageOf(text) };
}

/** In a message, single braces enclose a placeholder. See section 3.11.5 of the standard. */
function messageOf(text: string): Message {
  return { text: text.replace(/[{}]/g, '$&$&') };
}

function descriptor(id: string, { pageOf, rules }: CheckReport): ReportingDescriptor {
  const { title, severity, docsUrl } = describe(id, rules);
  const page = pageOf?.(id) ?? '';
  const why = /^## Why\n+([^]*?)(?=\n\n|$)/.exec(page)?.[1].replace(/\s+/g, ' ') ?? '';
  const more = docsUrl === undefined ? '' : `\n\nMore: ${docsUrl}`;
  return {
    id,
    shortDescription: { text: title },
    fullDescription: { text: why === '' ? title : why.slice(0, DESCRIPTION) },
    help: { text: `${page === '' ? title : page}${more}`, markdown: `${page === '' ? title : page}${more}` },
    ...(docsUrl !== undefined && { helpUri: docsUrl }),
    defaultConfiguration: { level: LEVELS[severity] },
  };
}

function result(finding: Finding, ruleIndex: number, rest: string, hash: string | undefined): Result {
  const { ruleId, severity, file, line = 1, column = 1 } = finding;
  const about = subject(finding);
  const isAboutWholeFile = file !== undefined && finding.line === undefined;
  const endColumn = column + scalarLength(rest.slice(0, LONGEST));
  const region = { startLine: line, startColumn: column, endLine: line, endColumn };
  return {
    ruleId,
    ruleIndex,
    level: LEVELS[severity as keyof typeof LEVELS],
    message: messageOf(`${about && `${about}: `}${sentenceOf(finding)}`),
    locations: [
      {
        physicalLocation: {
          artifactLocation: { uri: uri(file) },
          ...(isAboutWholeFile ? {} : { region }),
        },
        ...(about && {
          logicalLocations: [{ fullyQualifiedName: `${about} ${oneLine(finding.path)}`.trim(), kind: 'object' }],
        }),
      },
    ],
    partialFingerprints: {
      ...(hash !== undefined && { primaryLocationLineHash: hash }),
      'field/v1': fingerprint(finding),
    },
  };
}

/** The line hash of each finding; undefined for one without a source, and where it covers a secret, which could be guessed from it. */
function hashes(
  findings: readonly Finding[],
  { textOf, isBeforeSecret }: CheckReport,
): (finding: Finding) => string | undefined {
  const lines = new Map<string, Set<number>>();
  for (const { file, line } of findings) {
    if (file !== undefined && line !== undefined && lines.get(file)?.add(line) === undefined) {
      lines.set(file, new Set([line]));
    }
  }
  const found = new Map([...lines].map(([file, wanted]) => [file, lineHashes(textOf(file), wanted)]));
  return (finding) => {
    const { file, line } = finding;
    return file === undefined || line === undefined || isBeforeSecret(finding, LENGTH)
      ? undefined
      : found.get(file)?.get(line);
  };
}

/** Identifies a finding regardless of its line and wording. */
function fingerprint({ file, ruleId, apiVersion, kind, namespace, name, path }: Finding): string {
  return createHash('sha256')
    .update(JSON.stringify([uri(file), ruleId, apiVersion, kind, namespace, name, path]))
    .digest('hex')
    .slice(0, 32);
}

/** The URI of a file. Relative paths stay relative to the working directory, as code scanning expects. */
function uri(file: string | undefined): string {
  // Code scanning requires a location, even for a finding about an argument.
  if (file === undefined) return 'arguments';
  if (file === '-') return 'stdin';
  const path = file.replace(/\\/g, '/').replace(/^\.\//, '');
  return (path.startsWith('/') ? 'file://' : '') + encodeURI(path).replace(/[?#]/g, encodeURIComponent);
}
