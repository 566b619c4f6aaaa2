import { SERVERS } from '../../../src/cli/templates/servers';

/** The version of a server class that the README and the manual advise, and that `init` writes into a new app. */
export function advisedVersion(className: string): string {
  const server = SERVERS.find((each) => each.className === className);
  if (!server) throw new Error(`init has no template with the class ${className}`);
  return server.version;
}
