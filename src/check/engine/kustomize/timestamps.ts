// Kustomize reads an unquoted timestamp in the configuration of a plugin as a time, and prints it in the form of RFC 3339.

const TIMESTAMP =
  /^(?<date>\d{4}-\d\d?-\d\d?)(?:(?<separator>[Tt]| +)(?<time>\d\d?:\d\d?:\d\d?)(?<fraction>\.\d{1,9})?(?<zone>Z|[+-]\d\d:\d\d)?)?$/;

/** The text that Kustomize makes of an unquoted value; undefined if that is not a timestamp. */
export function timestampIn(plain: string): string | undefined {
  const parts = TIMESTAMP.exec(plain)?.groups;
  if (parts === undefined) return undefined;
  const { date, separator = ' ', time = '0:0:0', fraction = '', zone } = parts;
  // A time needs a zone after the letter T, and must have none after a space.
  if (separator.startsWith(' ') !== (zone === undefined)) return undefined;
  const local = `${date}T${time}`.replace(/\d+/g, (digits) => digits.padStart(2, '0'));
  if (!exists(local)) return undefined;
  const isUtc = zone === undefined || zone.endsWith('00:00');
  return `${local}${fraction.replace(/\.?0+$/, '')}${isUtc ? 'Z' : zone}`;
}

function exists(local: string): boolean {
  const [year, month, day, hour, minute, second] = local.split(/\D/).map(Number);
  const isLeapYear = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const daysOfMonths = [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  return day >= 1 && day <= (daysOfMonths[month - 1] ?? 0) && hour < 24 && minute < 60 && second < 60;
}
