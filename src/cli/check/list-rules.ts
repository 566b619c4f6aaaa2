import { DEFAULT_SETTINGS, PROVED_MINORS, catalogue, parseMinor } from '../../check/engine';
import { ownRules } from '../options/settings-file';
import { UsageError } from '../process/usage-error';

/** Lists all rules as text or JSON, including the custom rules from the settings. */
export function listRules(format: string, version: string | undefined, config?: string): string {
  const minor = version === undefined ? DEFAULT_SETTINGS.target.minor : parseMinor(version);
  if (minor === undefined) {
    throw new UsageError(
      `--kubernetes-version ${version} is not a Kubernetes version of 1.27 or later; write a version such as 1.31`,
    );
  }
  if (format !== 'text' && format !== 'json') throw new UsageError(`--format ${format} is neither text nor json`);
  const rules = catalogue(minor, ownRules(config));
  if (format === 'json') return `${JSON.stringify({ kubernetesVersion: `1.${minor}`, rules }, undefined, 2)}\n`;
  const width = Math.max(...rules.map(({ id }) => id.length));
  const rows = rules.map(
    ({ id, severity, title, rejected }) =>
      `${id.padEnd(width)}  ${severity.padEnd(7)}  ${title}${rejected ? ' *' : ''}`,
  );
  return `${rows.join('\n')}\n\n${rules.length} rules; * marks what the API server of Kubernetes 1.${minor} also rejects${untestedVersionNote(minor)}\n`;
}

/** A caveat to append if the rules were not tested against this Kubernetes version; otherwise empty. */
export function untestedVersionNote(minor: number): string {
  const [first, last] = PROVED_MINORS;
  return minor < first || minor > last ? `, based on tests with 1.${first} to 1.${last}` : '';
}
