import { Situation } from './advice';
import { Readings, readings } from './known-version';
import { memberName, ServiceName, zonesOf } from './service-name';
import { Corefile } from '../../model/corefile/cst';
import { parse } from '../../model/corefile/parse';

/** The user's input together with values derived from it, such as the parsed Corefiles. */
export interface Question {
  readonly situation: Situation;
  /** The Services without duplicates, sorted by name. */
  readonly services: readonly ServiceName[];
  readonly zones: readonly string[];
  /** The DNS name of one sample pod for each Service. */
  readonly names: readonly string[];
  readonly file?: Corefile;
  readonly nodeLocalFile?: Corefile;
  readonly readings: Readings;
  /** The Corefile of NodeLocal DNSCache: the provided one, or else the platform's default. */
  readonly front?: string;
}

export function question(situation: Situation): Question {
  const { current, nodeLocal, scope, platform, withoutNodeLocal } = situation;
  const byName = new Map(situation.services.map((service) => [memberName(service), service]));
  const names = [...byName.keys()].sort();
  const services = names.map((name) => byName.get(name)!);
  const read = readings(situation, services[0]?.domain);
  const front = nodeLocal?.corefile ?? (withoutNodeLocal ? undefined : platform.nodeCache);
  return {
    situation,
    services,
    zones: zonesOf(services, scope),
    names,
    readings: read,
    ...(front !== undefined && { front }),
    ...(current && { file: parse(current.corefile, read.coreDns) }),
    ...(nodeLocal && { nodeLocalFile: parse(nodeLocal.corefile, read.nodeLocal) }),
  };
}
