// Finds the scripts that take the host name for the name of the pod. Other uses, such as a line in a log, are harmless.
import { environmentOf } from '../../model/objects/containers/container-commands';
import { commandLine, mountedFiles } from '../../model/objects/containers/container-inputs';
import { isScript } from '../../model/objects/containers/container-scripts';
import type { ContainerView, SetView } from '../../model/objects/set-view';

/** The program `hostname`, unless it prints an address or a domain, and the other ways to read the same name. */
const READS_HOST_NAME =
  /(?<=\$\(|`)\s*(?:hostname(?: -[sf]| --short| --fqdn)?|uname -n|cat \/etc\/hostname)\s*(?=[)`|])/g;
const VARIABLE = /\$(?:(\w+)|\{(\w+)\}|\{(\w+)(?=[#%:/]))/g;
/** Stands for the host name in a line. */
const HOST = '\u0001';
const ALIAS = new RegExp(`(?:^|[\\s;])(\\w+)="?(?:\\$\\(|\`)?${HOST}[)\`]?"?(?=[\\s;]|$)`, 'g');
/** `${HOSTNAME##*-}`, `${HOSTNAME: -1}`, a regular expression for digits, or a program that cuts the name at a hyphen. */
const TAKES_ORDINAL = new RegExp(
  `${HOST}(?:##?[^}]*-\\}|: -1|/[^}]*-)|${HOST}[^;&]*?(?:=~|\\|)[^;&]*?(?:0-9\\]|\\[:digit:\\]|\\\\d|-[dF] ?['"]?-|\\.\\*-)`,
);

/** Whether a script of a container takes the name or the ordinal of its pod from the host name. */
export function readsPodNameFromHost(set: SetView, holder: ContainerView): boolean {
  const scripts = [
    ...commandLine(holder).map(({ word }) => word),
    ...mountedFiles(set, holder)
      .filter(isScript)
      .map(({ content }) => content),
  ];
  // A variable that the container declares, for example from the downward API, replaces that of the runtime.
  const variables = environmentOf(set, holder).has('HOSTNAME') ? [] : ['HOSTNAME'];
  return scripts.some((script) => readsPodName(script, new Set(variables), set));
}

/** @param variables those that hold the host name at the start of the script */
function readsPodName(script: string, variables: Set<string>, set: SetView): boolean {
  for (const written of script.split('\n').filter((line) => !line.trimStart().startsWith('#'))) {
    for (const statement of written.split(/;|&&/)) {
      const line = statement
        .replace(READS_HOST_NAME, HOST)
        .replace(VARIABLE, (whole, bare, braced, cut) => (variables.has(bare ?? braced ?? cut) ? HOST : whole));
      if (line.includes(HOST) && (TAKES_ORDINAL.test(line) || isUsedAsPodName(line, set))) return true;
      for (const [, name] of line.matchAll(/(?:^|\s)(\w+)=/g)) variables.delete(name);
      for (const [, name] of line.matchAll(ALIAS)) variables.add(name);
    }
  }
  return false;
}

/** Whether the host name is put before the name of the Service, or compared with the name of a pod. */
function isUsedAsPodName(line: string, { serviceName, name, start }: SetView): boolean {
  const domains = line
    .split(HOST)
    .slice(1)
    .map((rest) => /^[)`"]*\.([\w-]+)/.exec(rest)?.[1]);
  const isCompared =
    /\s(==?|!=|in)\s/.test(line) &&
    [`${name}-${start}`, `*-${start}`].some((pod) => line.replace(/["']/g, '').includes(pod));
  return isCompared || (serviceName !== undefined && domains.includes(serviceName));
}
