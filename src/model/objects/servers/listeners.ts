import { meets } from './server-conditions';
import type { ServerConfig } from './server-config';
import type { Listener, LoopbackDefault } from '../../../facts/startup';
import { type Json, list, map } from '../../values/json';
import type { Value } from '../containers/container-inputs';
import { projectedFile } from '../storage/file-access';
import { mountHolding } from '../storage/mounts';

/** An address and port that a server listens on. */
export interface Binding {
  readonly port: number;
  /** If the address is certainly a loopback address, the setting or default that makes it one. */
  readonly loopback?: Value | LoopbackDefault;
  /** If TLS is certainly enabled, the setting, file or default that enables it. */
  readonly tls?: string;
}

const LOOPBACK = /^-?(localhost|127\.\d+\.\d+\.\d+|\[?::1\]?|_local_)$/;
const OFF = /^(|false|off|no|0|http|socket)$/i;
/** The parameters that may follow the address in nginx's `listen` directive. */
const PARAMETER = /^(ssl|http2|default_server|default|reuseport|deferred|\w+=.*)$/;

/** The bindings of a server whose ports are known. */
export function bindingsOf(config: ServerConfig): Binding[] {
  return (config.startup.listeners ?? [])
    .flatMap((listener): Binding[] => {
      const port = portOf(config, listener);
      const ofPort = config.valuesOf(listener.ofPort);
      const values = ofPort?.length === 0 ? config.valuesOf(listener) : ofPort;
      const overridden = config.valuesOf(listener.overriddenBy)?.some(({ value }) => value !== 'false') ?? true;
      if (!values?.length) {
        const loopback = values && !overridden ? loopbackDefault(config, listener) : undefined;
        return [{ port, loopback, tls: tlsOf(config, listener) }];
      }
      return values.flatMap((value) =>
        addressesIn(value.value).map((address) => ({
          port: address.port ?? port,
          loopback:
            LOOPBACK.test(address.host) && !overridden && !isOpenedByImage(config, listener, value) ? value : undefined,
          tls: address.tls ? value.name : tlsOf(config, listener, value),
        })),
      );
    })
    .filter(({ port }) => Number.isInteger(port));
}

/** The number of a port that a probe or a Service gives by name or number. */
export function portNumber(container: Json, port: unknown): unknown {
  return typeof port === 'string'
    ? list(container.ports)
        .map(map)
        .find(({ name }) => name === port)?.containerPort
    : port;
}

/**
 * A listener's port, or NaN if it has none. If the setting cannot be read, the default is assumed, which is safe
 * because rules only report ports that the manifest uses.
 */
function portOf(config: ServerConfig, { port, portSetting }: Listener): number {
  return Number(config.valuesOf(portSetting)?.at(-1)?.value ?? port);
}

function addressesIn(value: string): Array<{ host: string; port?: number; tls: boolean }> {
  const words = value
    .replace(/^\[(.*)\]$/, '$1')
    .split(/[\s,]+/)
    .filter(Boolean);
  return words
    .filter((word) => !PARAMETER.test(word))
    .map((word) => {
      const address = word.replace(/^\w+:\/\/|\/$/g, '');
      const [, host = address, port] = /^(?:(\[.*\]|[^:]*):)?(\d+|\$.*)$/.exec(address) ?? [];
      const hasPort = port !== undefined && (host !== address || !port.startsWith('$'));
      return {
        host,
        port: hasPort ? Number(port) : undefined,
        tls: word.startsWith('https://') || words.includes('ssl'),
      };
    });
}

function loopbackDefault(config: ServerConfig, { loopback = [] }: Listener): LoopbackDefault | undefined {
  return [loopback].flat().find((each) => {
    if (!config.official || !config.hasTag(each.tag)) return false;
    if (each.withoutEntryPoint && config.startedBy !== 'command') return false;
    if (each.withoutFile && !mountHolding(config.holder, each.withoutFile)) return false;
    if (each.given && !config.valuesOf(each.given)?.length) return false;
    return meets(config.set, each);
  });
}

function isOpenedByImage({ holder }: ServerConfig, { openedBy }: Listener, { block }: Value): boolean {
  return openedBy !== undefined && block !== undefined && !mountHolding(holder, openedBy);
}

function tlsOf(config: ServerConfig, { tls }: Listener, address?: Value): string | undefined {
  if (tls === undefined) return undefined;
  if (tls === 'always') return 'it is its HTTPS port';
  const isOn = ({ value }: Value) => !OFF.test(value);
  if (config.valuesOf(tls.off)?.some((off) => isOn(off) && (!address || off.block === address.block))) return undefined;
  if (tls.unless && meets(config.set, { matches: tls.unless })) return undefined;
  const switches = config.valuesOf(tls.on);
  const last = switches?.at(-1);
  if (last) return isOn(last) && !last.value.startsWith('$') ? last.name : undefined;
  const certificate = tls.certificate && config.pathOf(tls.certificate);
  if (certificate && projectedFile(config.set, config.holder, certificate)?.listed) return certificate;
  const isDefault =
    tls.when && switches && config.official && config.startedBy === 'entry point' && meets(config.set, tls.when);
  return isDefault ? 'the default of its image' : undefined;
}
