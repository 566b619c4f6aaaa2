import { SOFTWARE } from '../../facts';
import { dataOfChart } from '../../facts/catalogs/charts';

/** The names of the server classes, such as `Postgres`. */
export function classNames(): string[] {
  return SOFTWARE.flatMap(({ serverClass }) => serverClass?.name ?? []);
}

/** The parts of the known servers' data directories, such as `var`, `lib` and `postgresql`. */
export function directoryNames(): string[] {
  const paths = SOFTWARE.flatMap(({ data = [], directories = [] }) => [
    ...data.flatMap(({ directory }) => directory ?? []),
    ...directories,
  ]);
  return paths.flatMap((path) => path.split('/'));
}

/** Whether a value is a single word from our list of charts, such as `postgresql`. */
export function isKnownChart(value: unknown): boolean {
  return typeof value === 'string' && !value.includes('-') && dataOfChart(value) !== undefined;
}
