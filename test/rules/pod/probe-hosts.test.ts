import { probeHostLoopback } from '../../../src/rules/pod/probe-host-loopback';
import { afterChange } from '../harness';

function reported(container: object, pod: object = {}): string[] {
  return afterChange(probeHostLoopback, (valid) => {
    Object.assign(valid.container, container);
    Object.assign(valid.pod, pod);
  }).map(({ severity, path }) => `${severity} ${path?.replace('spec.template.spec.containers[0].', '')}`);
}

const LOCAL = { host: 'localhost', port: 'http' };
const withPort = (port: object) => ({
  readinessProbe: { httpGet: LOCAL },
  ports: [{ name: 'http', containerPort: 80, ...port }],
});

describe('probe-host-loopback', () => {
  test.each(['localhost', 'LocalHost', '127.0.0.1', '127.0.1.1', '::1', '0.0.0.0'])(
    'warns about the host %s',
    (host) => {
      expect(reported({ readinessProbe: { httpGet: { host, port: 80 } } })).toEqual([
        'warning readinessProbe.httpGet.host',
      ]);
    },
  );

  test.each([
    ['livenessProbe.tcpSocket.host', { livenessProbe: { tcpSocket: LOCAL } }],
    ['startupProbe.httpGet.host', { startupProbe: { httpGet: LOCAL } }],
    ['lifecycle.postStart.httpGet.host', { lifecycle: { postStart: { httpGet: LOCAL } } }],
    ['lifecycle.preStop.httpGet.host', { lifecycle: { preStop: { httpGet: LOCAL } } }],
  ])('warns about %s', (path, container) => {
    expect(reported(container)).toEqual([`warning ${path}`]);
  });

  test.each([{ hostPort: 8080 }, { hostPort: 80, protocol: 'UDP' }, { hostPort: 80, hostIP: '192.0.2.1' }])(
    'warns although the port has %j',
    (port) => {
      expect(reported(withPort(port))).toEqual(['warning readinessProbe.httpGet.host']);
    },
  );

  test.each([
    ['hostNetwork', withPort({}), { hostNetwork: true }],
    ['a matching hostPort', withPort({ hostPort: 80 }), {}],
    ['another host', { readinessProbe: { httpGet: { host: 'localhost.example.com', port: 80 } } }, {}],
    [
      'a Host header',
      { readinessProbe: { httpGet: { port: 80, httpHeaders: [{ name: 'Host', value: 'localhost' }] } } },
      {},
    ],
    ['a command', { readinessProbe: { exec: { command: ['curl', 'localhost'] } } }, {}],
  ])('accepts %s', (_, container, pod) => {
    expect(reported(container, pod)).toEqual([]);
  });
});
