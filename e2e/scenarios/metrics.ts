import { Context } from './context';

/** Waits until a pod serves metrics with all these lines, at its own address as a scraper asks for them. */
export function whenScraped(context: Context, pod: string, port: number, ...lines: readonly RegExp[]): Promise<void> {
  return context.eventually(`the metrics of ${pod}`, async () => {
    const metrics = await context.kubectl.run(['get', '--raw', context.path(`pods/${pod}:${port}/proxy/metrics`)]);
    const missing = lines.filter((line) => !line.test(metrics));
    if (missing.length > 0) throw new Error(`no line matches ${missing.join(', ')}`);
  });
}
