// Turns the scrapes of a real exporter into series for promtool.
import { Series } from './promtool';
import { waitFor } from '../../harness/process/wait';

/** The timeout in seconds. */
export const LIMIT = 120;

/** The value of each series that an exporter serves, with the labels that the PodMonitor adds. */
type Scrape = ReadonlyMap<string, number>;

export async function scrape(port: number): Promise<Scrape> {
  const get = async () => (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
  const lines = (await waitFor('the exporter', LIMIT, get, 250)).matchAll(/^(\w+)(?:\{(.*)\})? ([\d.e+]+)$/gm);
  return new Map(
    [...lines].map(([, metric, labels = '', value]) => [
      `${metric}{namespace="prod",pod="db-0",${labels}}`,
      Number(value),
    ]),
  );
}

export function heldFor20Minutes(scrapes: readonly Scrape[]): Series {
  const held = (name: string) => scrapes.map((each) => (each.has(name) ? `${each.get(name)}x19` : '_x20')).join(' ');
  return Object.fromEntries([...scrapes.at(-1)!.keys()].map((name) => [name, held(name)]));
}
