import { type ProbeView, probesOf } from '../../model/objects/containers/probes';
import { bindingsOf, portNumber } from '../../model/objects/servers/listeners';
import { serverConfigs } from '../../model/objects/servers/server-config';
import { type FieldPath, type Json, list, map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { SETTINGS } from '../constraints/rows';
import type { Rule } from '../rule';

interface PlainRequest {
  readonly port: unknown;
  readonly path: FieldPath;
  readonly fix: string;
  /** Whether the request comes from inside the container, and so can also reach loopback addresses. */
  readonly local: boolean;
}

export const probeSchemeMatches: Rule = {
  id: 'probe-scheme-matches',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a probe does not send plain HTTP to a port with TLS',
  source: 'influxdata/helm-charts#764; grafana/grafana#91966; settings: src/facts, each with its source',
  dependsOn: [SETTINGS],
  set: (set, report) => {
    for (const config of serverConfigs(set)) {
      const { container } = config.holder;
      for (const probe of probesOf(config.holder)) {
        const request = plainRequest(container, probe);
        if (!request) continue;
        const reached = bindingsOf(config).filter(
          ({ port, loopback }) => port === request.port && (request.local || !loopback),
        );
        if (reached.length === 0 || reached.some(({ tls }) => !tls)) continue;
        report({
          object: set.object,
          path: request.path,
          message: explained(
            `${probe.kind} of container ${shown(container.name)} sends plain HTTP to port ${request.port}, where ${config.software.title} expects TLS (${reached[0].tls})`,
            `it always fails, so ${probe.kind === 'readinessProbe' ? 'the pod never becomes ready' : 'the container is restarted again and again'}`,
          ),
          fix: request.fix,
        });
      }
    }
  },
};

function plainRequest(container: Json, { probe, path }: ProbeView): PlainRequest | undefined {
  if (probe.httpGet) {
    const { scheme, host, port } = map(probe.httpGet);
    if ((scheme || 'HTTP') !== 'HTTP' || host) return undefined;
    const fix =
      'add scheme: HTTPS; if the server demands a client certificate, probe a port without TLS or use tcpSocket';
    return { port: portNumber(container, port), path: [...path, 'httpGet', 'scheme'], fix, local: false };
  }
  const command = list(map(probe.exec).command).join(' ');
  const port = /(?:http:\/\/|\s)(?:localhost|127\.0\.0\.1):(\d+)/.exec(command)?.[1];
  // Without --fail, curl succeeds even if the server responds with an HTTP error.
  const failsOnError =
    /\bwget\b/.test(command) || (/\bcurl\b/.test(command) && / -[a-zA-Z]{0,5}f|--fail|\bgrep\b/.test(command));
  if (port === undefined || !failsOnError || command.includes('https')) return undefined;
  return { port: Number(port), path: [...path, 'exec', 'command'], fix: 'use https:// in the command', local: true };
}
