import { ApiObject } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { withDefaultMetadata } from '../defaults/metadata';
import { defaultsOf } from '../defaults/scopes';
import { ServicePort } from '../pod/ports';
import type { ObjectFactory } from '../stages/plain-object';
import type { DeclarationProblem } from '../stages/problem';
import { inApiSpelling } from '../values/api-spelling';
import type * as kube from '../values/kubernetes';

/** The options of an `ExposedService`, and its callbacks into the workload. */
export interface Exposed {
  readonly name: string;
  readonly type: kplus.ServiceType;
  /** The ports that the user listed. Defaults to the container ports. */
  readonly ports?: readonly kplus.ServicePort[];
  readonly sourceRanges?: string[];
  readonly published: () => readonly ServicePort[];
  readonly report: (problem: DeclarationProblem) => void;
}

/**
 * A cdk8s-plus Service for a StatefulSet. Its API object belongs to the workload, so it gets the workload's labels, is
 * checked by the rules and accepts any JSON patch. Its selector and ports include those that are declared later.
 */
export class ExposedService extends kplus.Service {
  protected readonly apiObject: ApiObject;
  private ingress?: kplus.Ingress;

  public constructor(
    private readonly set: kplus.Workload,
    id: string,
    make: ObjectFactory,
    private readonly exposed: Exposed,
  ) {
    super(set, id, {
      type: exposed.type,
      ports: exposed.ports && [...exposed.ports],
      loadBalancerSourceRanges: exposed.sourceRanges,
    });
    // Replace the API object of cdk8s-plus: its schema restricts patches, and its name hashes the construct path.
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

  /** Later calls add their paths to the Ingress that the first call created. */
  public exposeViaIngress(path: string, options: kplus.ExposeServiceViaIngressOptions = {}): kplus.Ingress {
    const ingress = options.ingress ?? (this.ingress ??= this.ownIngress());
    const problem = this.unreachable(path, ingress);
    if (problem === undefined) return super.exposeViaIngress(path, { ...options, ingress });
    this.exposed.report({ field: `exposeViaIngress(${JSON.stringify(path)})`, ...problem });
    // The synth fails anyway. Without any rule, the Ingress would report a second error.
    ingress.addRule(path, kplus.IngressBackend.fromResource(this), options.pathType);
    return ingress;
  }

  /** The default Ingress of cdk8s-plus would have a hashed name, and the chart's namespace instead of the Service's. */
  private ownIngress(): kplus.Ingress {
    const { name, namespace, labels } = this.metadata.toJson();
    const ingress = new kplus.Ingress(this, 'Ingress', { metadata: { name, namespace, labels } });
    return withDefaultMetadata(ingress, defaultsOf(this));
  }

  /** Returns the reason why the Ingress cannot route to this Service, if there is one. */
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

  /**
   * Adds the labels and ports that were declared later, since cdk8s-plus copies them only once. Safe to call
   * repeatedly.
   */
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
