import { ApiObject } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { inApiSpelling } from './api-spelling';
import type * as kube from '../renderers/kubernetes';
import { ServicePort } from '../renderers/service';
import type { Make } from '../synth/plain-object';
import type { DeclarationProblem } from '../validation/problem';

/** What a Service of cdk8s-plus asks of the set behind it. */
export interface Exposed {
  readonly name: string;
  readonly type: kplus.ServiceType;
  /** Ports that were asked for; what the containers declare when absent. */
  readonly ports?: readonly kplus.ServicePort[];
  readonly published: () => readonly ServicePort[];
  readonly report: (problem: DeclarationProblem) => void;
}

/**
 * A Service of cdk8s-plus in front of a set. Its object is one of the set, so that it has the set's labels, is checked with the
 * others and takes any JSON patch; selector and ports follow what is declared later.
 */
export class ExposedService extends kplus.Service {
  protected readonly apiObject: ApiObject;
  private ingress?: kplus.Ingress;

  public constructor(
    private readonly set: kplus.Workload,
    id: string,
    make: Make,
    private readonly exposed: Exposed,
  ) {
    super(set, id, { type: exposed.type, ports: exposed.ports && [...exposed.ports] });
    // The object of cdk8s-plus has a schema, and a name that hashes the path.
    const stock = 'Resource';
    this.node.tryRemoveChild(stock);
    this.apiObject = make(stock, 'v1', 'Service', { name: exposed.name }, () => this.spec(), this);
  }

  public get ports(): kplus.ServicePort[] {
    this.follow();
    return super.ports;
  }

  public get port(): number {
    return this.ports[0]?.port;
  }

  /** Further paths go into the Ingress of the first. */
  public exposeViaIngress(path: string, options: kplus.ExposeServiceViaIngressOptions = {}): kplus.Ingress {
    const ingress = options.ingress ?? (this.ingress ??= this.ownIngress());
    const problem = this.unreachable(path, ingress);
    if (problem === undefined) return super.exposeViaIngress(path, { ...options, ingress });
    this.exposed.report({ field: `exposeViaIngress(${JSON.stringify(path)})`, ...problem });
    // The synth fails anyway; a rule keeps the Ingress from reporting a second error.
    ingress.addRule(path, kplus.IngressBackend.fromResource(this), options.pathType);
    return ingress;
  }

  /** cdk8s-plus would hash the path into its name, and leave it in the namespace of the chart. */
  private ownIngress(): kplus.Ingress {
    const { name, namespace, labels } = this.metadata.toJson();
    return new kplus.Ingress(this, 'Ingress', { metadata: { name, namespace, labels } });
  }

  /** Why an Ingress cannot lead here. */
  private unreachable(path: string, ingress: kplus.Ingress): Pick<DeclarationProblem, 'message' | 'fix'> | undefined {
    const [here, there] = [this, ingress].map(({ metadata }) => JSON.stringify(metadata.namespace ?? 'default'));
    if (here !== there) {
      return {
        message: `the Ingress is in namespace ${there} and the Service in ${here}: an Ingress can route only to Services in its own namespace`,
        fix: 'declare the Ingress in the namespace of the StatefulSet',
      };
    }
    const { ports } = this;
    if (ports.length === 1) return undefined;
    return ports.length === 0
      ? {
          message: 'no container has declared a port yet, and an Ingress needs a port number',
          fix: 'call addContainer() with its ports first, or pass ports: [{ port: 8080 }]',
        }
      : {
          message: `the Service has the ports ${ports.map(({ name, port }) => (name ? `${port} (${name})` : port)).join(', ')}, but an Ingress routes to only one`,
          fix: `expose only the HTTP port, for example with exposeViaIngress(${JSON.stringify(path)}, { ports: [{ port: ${ports[0].port} }] }) on the workload`,
        };
  }

  /** cdk8s-plus copies labels and ports once. This adds the later ones, and is idempotent. */
  private follow(): void {
    this.select(this.set);
    if (this.exposed.ports) return;
    const bound = new Set(super.ports.map((port) => `${port.port}/${port.protocol ?? kplus.Protocol.TCP}`));
    for (const { number, name, protocol } of this.exposed.published()) {
      if (!bound.has(`${number}/${protocol}`)) {
        this.bind(number, { name, targetPort: number, protocol: protocol as kplus.Protocol });
      }
    }
  }

  private spec(): kube.ServiceSpec {
    const { ports, type } = this;
    // cdk8s-plus would throw; the declaration already reports this more clearly.
    if (ports.length === 0) return { type, selector: this.set.matchLabels };
    const { externalIPs: _none, ...spec } = inApiSpelling(this._toKube());
    return { ...spec, ports: spec.ports?.map((port, _, all) => this.named(port, all)) };
  }

  /** Names a port after the container's, unless another port of the Service has the same target. */
  private named(port: kube.ServiceSpecPort, all: readonly kube.ServiceSpecPort[]): kube.ServiceSpecPort {
    const target = (one: kube.ServiceSpecPort) => one.targetPort ?? one.port;
    const alone = all.filter((one) => target(one) === target(port)).length === 1;
    const known = alone ? this.exposed.published().find(({ number }) => number === target(port))?.name : undefined;
    return { protocol: kplus.Protocol.TCP, ...port, targetPort: target(port), name: port.name ?? known };
  }
}
