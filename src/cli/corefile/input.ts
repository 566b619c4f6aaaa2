import { Situation } from '../../dns/advice/advice';
import { Current, readCurrent } from '../../dns/advice/current';
import { likelyDomains } from '../../dns/advice/kubernetes-domain';
import { keyProblem } from '../../dns/advice/own-server-block';
import { Platform } from '../../dns/advice/platform';
import { PLATFORMS, platformOf } from '../../dns/advice/platforms';
import { readService, UncachedScope, serviceLines, ServiceName } from '../../dns/advice/service-name';
import { coreDnsVersion, kubernetesMinor } from '../../dns/advice/version';
import { parse } from '../../model/corefile/parse';
import { unreadable } from '../../model/corefile/refusal';
import { isDomain } from '../../model/identity/dns-names';
import { DEFAULT_CLUSTER_DOMAIN } from '../../model/identity/names';
import { invisibleAt, nameOf } from '../../text/invisible';
import { Terminal, UnusableInput } from '../process/output';

/** The options that `corefile explain` and `corefile patch` share. */
export interface CorefileOptions {
  readonly platform?: string;
  readonly kubernetesVersion?: string;
  readonly corednsVersion?: string;
  readonly clusterDomain?: string;
  /** The path of NodeLocal DNSCache's Corefile; false for `--no-node-local-dns`. */
  readonly nodeLocalDns?: string | false;
  readonly gardenerVersion?: string;
  readonly nodeLocalCorednsVersion?: string;
  readonly aboutToUpgrade?: boolean;
  readonly denialOnly?: boolean;
  readonly scope?: UncachedScope;
  readonly key?: string;
  readonly for: readonly string[];
  readonly forFile: readonly string[];
}

/** The parsed input of the `corefile` commands. */
export interface CorefileInput {
  readonly current?: Current;
  readonly nodeLocal?: Current;
  readonly platform?: Platform;
  readonly domain: string;
  readonly domainStated: boolean;
  readonly services: readonly ServiceName[];
}

/** Combines the input and the options into the argument of `advise`; undefined if no platform is given. */
export function situation(
  { platform: known, current, nodeLocal, services: stated }: CorefileInput,
  options: CorefileOptions,
): Situation | undefined {
  return (
    known && {
      platform: known,
      kubernetesVersion: options.kubernetesVersion,
      coreDnsVersion: options.corednsVersion,
      nodeLocalCoreDnsVersion: options.nodeLocalCorednsVersion,
      aboutToUpgrade: options.aboutToUpgrade ?? false,
      denialOnly: options.denialOnly ?? false,
      current,
      nodeLocal,
      withoutNodeLocal: options.nodeLocalDns === false,
      gardenerVersion: options.gardenerVersion,
      services: stated,
      domainStated: options.clusterDomain !== undefined,
      scope: options.scope ?? 'service',
      scopeStated: options.scope !== undefined,
      key: options.key,
    }
  );
}

export const STDIN = '-';

/** Control characters, which no valid input contains and which a terminal might interpret. */
// eslint-disable-next-line no-control-regex
const BINARY = /[\x00-\x08\x0e-\x1f]/;

async function read(terminal: Terminal, path: string): Promise<string> {
  const text = await rawText(terminal, path);
  if (BINARY.test(text)) {
    throw new UnusableInput(
      path === STDIN ? 'standard input' : path,
      'it is not UTF-8 text',
      'pass an uncompressed text file, saved as UTF-8',
    );
  }
  return text;
}

async function rawText(terminal: Terminal, path: string): Promise<string> {
  if (path === STDIN) return terminal.readStdin();
  try {
    return terminal.readFile(path);
  } catch (e) {
    throw new UnusableInput(
      path,
      `it cannot be read: ${(e as Error).message.split(',')[0]}`,
      'pass the path of a file, or - for stdin',
    );
  }
}

/** A hint for an error message if the input has an invisible character, which may be the cause; otherwise empty. */
function hidden(text: string): string {
  const at = invisibleAt(text);
  return at < 0 ? '' : `; line ${text.slice(0, at).split('\n').length} has a ${nameOf(text[at])}, which is invisible`;
}

async function corefile(terminal: Terminal, path: string): Promise<Current> {
  const text = await read(terminal, path);
  const found = readCurrent(text);
  const where = path === STDIN ? 'standard input' : path;
  if ('unusable' in found) throw new UnusableInput(where, `${found.unusable}${hidden(text)}`, found.fix);
  const problem = unreadable(parse(found.corefile));
  if (problem) throw new UnusableInput(`${where}: Corefile line ${problem.line}`, problem.message, problem.fix);
  return found;
}

function platform(id: string | undefined): Platform | undefined {
  if (id === undefined) return undefined;
  const found = platformOf(id.toLowerCase());
  if (!found) {
    throw new UnusableInput(
      '--platform',
      `"${id}" is not a known platform`,
      `write one of ${PLATFORMS.map((each) => each.id).join(', ')}; ` +
        'if yours is not among them and lets you edit the ConfigMap of CoreDNS, write self-managed',
    );
  }
  return found;
}

function version(flag: string, stated: string | undefined, parsed: (text: string) => unknown, example: string): void {
  if (stated !== undefined && parsed(stated) === undefined) {
    throw new UnusableInput(flag, `"${stated}" is not a version`, `write a version such as ${example}`);
  }
}

async function services(
  terminal: Terminal,
  { for: named, forFile }: CorefileOptions,
  domain: string,
): Promise<ServiceName[]> {
  const texts = named.map((text) => ({ text, where: '--for' }));
  for (const path of forFile) {
    texts.push(
      ...serviceLines(await read(terminal, path)).map(({ text, line }) => ({ text, where: `${path} line ${line}` })),
    );
  }
  return texts.map(({ text, where }) => {
    const service = readService(text, domain);
    if (!service) {
      throw new UnusableInput(
        where,
        `"${text}" is not the name of a Service`,
        `write ${/^([^.]+\.[^.]+)\.svc(\.|$)/.exec(text)?.[1] ?? '<service>.<namespace>'}`,
      );
    }
    return service;
  });
}

/** Validates the options and reads the files that they name. `path` is undefined if no Corefile is given. */
export async function readInput(
  terminal: Terminal,
  path: string | undefined,
  options: CorefileOptions,
): Promise<CorefileInput> {
  const known = platform(options.platform);
  version('--kubernetes-version', options.kubernetesVersion, kubernetesMinor, '1.31');
  version('--coredns-version', options.corednsVersion, coreDnsVersion, '1.11.3');
  version('--node-local-coredns-version', options.nodeLocalCorednsVersion, coreDnsVersion, '1.11.3');
  const wrongKey = known && options.key !== undefined ? keyProblem(options.key, known) : undefined;
  if (wrongKey) throw new UnusableInput('--key', wrongKey.message, wrongKey.fix);
  version('--gardener-version', options.gardenerVersion, coreDnsVersion, '1.145');
  const nodeLocalPath = options.nodeLocalDns || undefined;
  const inputs = [path, nodeLocalPath, ...options.forFile].filter((each) => each === STDIN);
  if (inputs.length > 1) {
    throw new UnusableInput(STDIN, 'stdin can only be read once', 'pass the other inputs as files');
  }
  const current = path === undefined ? undefined : await corefile(terminal, path);
  const nodeLocal = nodeLocalPath === undefined ? undefined : await corefile(terminal, nodeLocalPath);
  const domain =
    options.clusterDomain ?? (current && likelyDomains(parse(current.corefile))[0]) ?? DEFAULT_CLUSTER_DOMAIN;
  if (!isDomain(domain)) {
    throw new UnusableInput(
      '--cluster-domain',
      `"${domain}" is not a domain`,
      "write the kubelet's --cluster-domain, for example cluster.local",
    );
  }
  return {
    current,
    nodeLocal,
    platform: known,
    domain,
    domainStated: options.clusterDomain !== undefined,
    services: await services(terminal, options, domain),
  };
}
