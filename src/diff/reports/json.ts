import type { ChangesReport } from './report';
import { json } from '../../text/printable';

/** One JSON object: the changes with their places, the forecast and the procedure for each set that changes, and what was not looked at. */
export function jsonChanges({ changes, forecasts, notices, notJudged, procedures, minor }: ChangesReport): string {
  const rows = changes.map(
    ({
      ruleId,
      severity,
      effect,
      kind,
      namespace,
      name,
      path,
      from,
      to,
      message,
      procedure,
      accept,
      accepted,
      file,
      line,
      column,
    }) => ({
      ruleId,
      severity,
      effect,
      kind,
      namespace,
      name,
      path,
      from,
      to,
      message,
      procedure,
      accept,
      accepted,
      file,
      line,
      column,
    }),
  );
  return `${json({ changes: rows, forecasts, notices, notJudged, procedures, kubernetesVersion: `1.${minor}` })}\n`;
}
