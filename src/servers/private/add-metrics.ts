import type * as kplus from 'cdk8s-plus-28';
import { requests } from './containers';
import { blockedScrape } from './policy-warnings';
import type { ServerSet } from './server-set';
import type { Metrics } from '../metrics';

/** Adds the exporter, admits the scrapers, and tells Prometheus where to find the members. */
export function addMetrics(set: ServerSet, metrics: Metrics, port: number, exporter?: kplus.ContainerProps): void {
  const { workload } = set;
  const { image, resources, scrapers = [], labels, interval } = metrics._options;
  if (exporter) {
    workload.addContainer({
      name: 'metrics',
      ...exporter,
      image: image ?? set.mirrored(exporter.image),
      ports: [{ name: 'metrics', number: port }],
      resources: { ...requests(10, 32), ...exporter.resources, ...resources },
    });
  }
  for (const scraper of scrapers) workload._admit(scraper, ['metrics']);
  if (scrapers.length === 0) workload._checkPolicies(blockedScrape(metrics, port));
  if (metrics._discovery === 'annotations') {
    workload.podMetadata.addAnnotation('prometheus.io/scrape', 'true');
    workload.podMetadata.addAnnotation('prometheus.io/port', `${port}`);
    return;
  }
  set.addObject(
    'PodMonitor',
    'monitoring.coreos.com/v1',
    'PodMonitor',
    { name: set.name, labels },
    {
      spec: {
        selector: { matchLabels: workload.matchLabels },
        podMetricsEndpoints: [{ port: 'metrics', interval: interval && `${interval.toSeconds()}s` }],
      },
    },
  );
}
