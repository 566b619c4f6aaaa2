import { hostFqdn, podName } from '../../model/identity/names';
import { Json, isMap } from '../../model/values/json';
import { Code, code, joined, literal } from '../code/code';
import { templateLiteral } from '../code/strings';

/** Matches a host name, excluding any trailing dot. */
const HOST = /[\w-]+(\.[\w-]+)*/g;
const MEMBER = /^([^.]+)-(\d+)\.[^.]+\.([^.]+)\./;

/** Replaces the DNS names of pods in strings with `fqdn()` calls, where the call returns exactly the same name. */
export class MemberNames {
  private readonly sets = new Map<string, { readonly set: Json; readonly variable: Code }>();

  constructor(private readonly domain: string) {}

  /** Registers a StatefulSet and the variable that holds its workload in the generated code. */
  add(set: Json, variable: Code): void {
    const { name, namespace = 'default' } = set.metadata;
    this.sets.set(`${namespace}/${name}`, { set, variable });
  }

  inText(text: string): Code {
    const texts: string[] = [];
    const calls: Code[] = [];
    let end = 0;
    for (const { 0: host, index } of text.includes('.svc.') ? text.matchAll(HOST) : []) {
      const found = this.callFor(host);
      if (found === undefined) continue;
      texts.push(text.slice(end, index));
      calls.push(found);
      end = index + host.length;
    }
    texts.push(text.slice(end));
    if (calls.length === 0) return literal(text);
    if (texts.every((part) => part === '')) return calls[0];
    return new Code(
      templateLiteral(
        texts,
        calls.map((one) => one.text),
      ),
      joined(calls, '').uses,
    );
  }

  inJson(value: Json): Json {
    if (typeof value === 'string') return this.inText(value);
    if (Array.isArray(value)) return value.map((item) => this.inJson(item));
    return isMap(value)
      ? Object.fromEntries(Object.entries(value).map(([key, held]) => [key, this.inJson(held)]))
      : value;
  }

  private callFor(host: string): Code | undefined {
    const [, name, digits, namespace] = MEMBER.exec(host) ?? [];
    const known = this.sets.get(`${namespace}/${name}`);
    if (known === undefined) return undefined;
    const ordinal = Number(digits);
    const { serviceName: service, replicas = 1, ordinals: { start = 0 } = {} } = known.set.spec;
    const isMember = ordinal >= start && ordinal < start + replicas;
    return isMember && host === hostFqdn({ service, namespace, domain: this.domain }, podName(name, ordinal))
      ? code`${known.variable}.fqdn(${ordinal})`
      : undefined;
  }
}
