import * as kplus from 'cdk8s-plus-28';
import * as library from '../..';
import { Json, map } from '../../model/values/json';
import { compact } from '../../workload/values/compact';
import { Code, call, code, source } from '../code/code';

// The functions in this file return undefined for a value that is absent, or that the props cannot express. A value
// that cannot be expressed becomes a JSON patch later.

const SIZE_UNITS: Readonly<Record<string, string>> = {
  Ki: 'kibibytes',
  Mi: 'mebibytes',
  Gi: 'gibibytes',
  Ti: 'tebibytes',
};
const OPERATORS = new Map([
  ['In', 'in'],
  ['NotIn', 'notIn'],
  ['Exists', 'exists'],
  ['DoesNotExist', 'doesNotExist'],
  ['Gt', 'gt'],
  ['Lt', 'lt'],
]);

/** Generates a reference to the member of a cdk8s-plus enum that has this value in the installed version. */
export function plusEnum(name: keyof typeof kplus, value: unknown): Code | undefined {
  return member(`kplus.${name}`, kplus[name], value);
}

export function ownEnum(name: keyof typeof library, value: unknown): Code | undefined {
  return member(name, library[name], value);
}

function member(name: string, members: object | undefined, value: unknown): Code | undefined {
  const found = Object.entries(members ?? {}).find(([, held]) => held === value);
  return found && source(`${name}.${found[0]}`);
}

/** Maps the items with `express` and drops undefined results. Returns undefined instead of an empty list. */
export function each<T>(items: readonly Json[] | undefined, express: (item: Json) => T | undefined): T[] | undefined {
  const expressed = (items ?? []).map(express).filter((item) => item !== undefined);
  return expressed.length > 0 ? expressed : undefined;
}

export function duration(seconds: number | undefined): Code | undefined {
  if (seconds === undefined || seconds < 0) return undefined;
  return seconds > 60 && seconds % 60 === 0
    ? code`Duration.minutes(${seconds / 60})`
    : code`Duration.seconds(${seconds})`;
}

/** Generates a `Size` if the quantity has one of `units`, the units that the receiving prop renders without loss. */
export function binarySize(quantity: unknown, units: readonly string[]): Code | undefined {
  const [, amount, unit] = /^(\d+)(\w+)$/.exec(String(quantity)) ?? [];
  return units.includes(unit) ? call(source(`Size.${SIZE_UNITS[unit]}`), Number(amount)) : undefined;
}

export function size(quantity: unknown, units = ['Mi', 'Gi', 'Ti']): Code | undefined {
  if (quantity === undefined) return undefined;
  return binarySize(quantity, units) ?? code`ExactSize.of(${String(quantity)})`;
}

export function cpu(quantity: unknown): Code | undefined {
  const [, amount, milli] = /^(\d+)(m?)$/.exec(String(quantity)) ?? [];
  if (amount === undefined) return undefined;
  return call(milli ? code`kplus.Cpu.millis` : code`kplus.Cpu.units`, Number(amount));
}

export function fileMode(mode: unknown): Code | undefined {
  return typeof mode === 'number' && mode >= 0 ? new Code(`0o${mode.toString(8)}`) : undefined;
}

export function seccompProfile(profile: Json): object | undefined {
  const type = plusEnum('SeccompProfileType', profile?.type);
  return type && compact({ type, localhostProfile: profile.localhostProfile });
}

export function labelExpression(requirement: Json): Code | undefined {
  return expression('LabelExpression', requirement);
}

export function expression(type: 'LabelExpression' | 'NodeLabelQuery', requirement: Json): Code | undefined {
  const { key, operator, values } = map(requirement);
  const method = OPERATORS.get(operator);
  return method === undefined ? undefined : call(source(`kplus.${type}.${method}`), key, values);
}
