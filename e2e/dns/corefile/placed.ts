import { CoreDns } from '../../harness/core-dns/core-dns';
import { freePort } from '../../harness/process/ports';
import { Run } from '../../harness/process/run';

/** The CoreDNS version that the rule pages describe. */
const VERSION = '1.15.0';

/** Replaces port 53 in a Corefile with the given port. */
export function atPort(text: string, port: number): string {
  return text.replace(/:53\b/g, `:${port}`);
}

/**
 * Adapts Corefiles, which may be invalid, so that CoreDNS can try them on this machine. They get a free port, an API
 * server, and an upstream server that is never queried.
 */
function placed(files: Readonly<Record<string, string>>, port: number, endpoint: string): Record<string, string> {
  return Object.fromEntries(
    Object.entries(files).map(([name, text]) => [
      name,
      atPort(text, port)
        .replace(/forward \. \/etc\/resolv\.conf/g, 'forward . 127.0.0.1:1')
        // Add the option to the existing line, so that the line numbers in CoreDNS's errors stay the same.
        .replace(/^(\s*kubernetes [^\n{]*\{)(?=\r?$)/gm, `$1 endpoint ${endpoint}`),
    ]),
  );
}

/**
 * Starts CoreDNS with files that may be invalid, keeping their line numbers. Zones without a port get the same port as
 * those on port 53.
 */
export async function startPlaced(
  run: Run,
  files: Readonly<Record<string, string>>,
  endpoint: string,
): Promise<CoreDns> {
  const port = await freePort();
  return CoreDns.start(run, CoreDns.folder(run, VERSION), {
    version: VERSION,
    files: placed(files, port, endpoint),
    port,
  });
}
