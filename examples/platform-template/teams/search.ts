import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload } from 'cdk8s-stateful';
import { Construct } from 'constructs';
import { Environment } from '../platform/environments';
import { TeamChart, resources } from '../platform/team-chart';

export class SearchChart extends TeamChart {
  public constructor(scope: Construct, environment: Environment) {
    super(scope, 'search', '4200', environment);
    const index = new StatefulWorkload(this, 'index', { replicas: environment.replicas, runAs: 1000 });
    const server = index.addContainer({
      image: 'registry.acme.example/search/index:4.2.0',
      args: ['--peers', index.peers('{fqdn}:7700')],
      ports: [{ name: 'http', number: 7700 }],
      readiness: kplus.Probe.fromHttpGet('/ready', { port: 7700, periodSeconds: Duration.seconds(5) }),
      resources: resources(500, 2048),
    });
    index.claim('index', { storage: Size.gibibytes(100) }).mount(server, '/var/lib/index');
    index.addNetworkPolicy({ clients: [kplus.Pods.all(this, 'Clients')] });
  }
}
