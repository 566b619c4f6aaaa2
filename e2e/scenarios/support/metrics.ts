import { Context } from '../runner/context';

/** Waits until a pod's metrics match all these patterns. The request goes to the pod's IP address, like a scrape. */
export function whenScraped(context: Context, pod: string, port: number, ...lines: readonly RegExp[]): Promise<void> {
  return context.eventually(`the metrics of ${pod}`, async () => {
    const metrics = await context.kubectl.run(['get', '--raw', context.path(`pods/${pod}:${port}/proxy/metrics`)]);
    const missing = lines.filter((line) => !line.test(metrics));
    if (missing.length > 0) throw new Error(`no line matches ${missing.join(', ')}`);
  });
}
