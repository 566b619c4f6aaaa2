import { type Json, list, map } from '../../model/values/json';

const OWN_POD = /^(\w+:\/\/)?(localhost|127\.0\.0\.1|\[::1\])([:/]|$)/;

/** Whether a `prometheus.yml` makes Prometheus connect to anything outside its own pod. */
export function hasRemoteTargets(config: Json = {}): boolean {
  const jobs = [...list(config.scrape_configs), ...list(map(config.alerting).alertmanagers)].map(map);
  const discovers = jobs.some((job) => Object.keys(job).some((key) => key.endsWith('_sd_configs')));
  const addresses = [
    ...jobs.flatMap((job) => list(job.static_configs)).flatMap((group) => list(map(group).targets)),
    ...[...list(config.remote_write), ...list(config.remote_read)].map((storage) => map(storage).url),
  ];
  return (
    discovers || list(config.scrape_config_files).length > 0 || addresses.some((address) => !OWN_POD.test(address))
  );
}
