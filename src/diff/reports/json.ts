import type { ChangesReport } from './report';
import { json } from '../../text/printable';

/** The JSON report: the changes with their positions, restart forecasts, procedures and changes to review. */
export function jsonChanges({
  changes,
  forecasts,
  notices,
  notJudged,
  procedures,
  minor,
  leadingNotes = [],
}: ChangesReport): string {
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
      fix,
      procedure,
      noProcedure,
      accept,
      accepted,
      file,
      line,
      column,
      builds,
      copy,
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
      fix,
      procedure,
      noProcedure,
      accept,
      accepted,
      file,
      line,
      column,
      builds,
      copy,
    }),
  );
  const steps = procedures.map(({ quoted: _, keptClaims: _claims, ...procedure }) => procedure);
  return `${json({ changes: rows, forecasts, notices: [...leadingNotes, ...notices], notJudged, procedures: steps, kubernetesVersion: `1.${minor}` })}\n`;
}
