import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import type { AppObjects } from './app-objects';
import type { DeclarationProblem } from './problem';
import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import { servicesNamedInDefault } from '../../model/objects/hosts/service-hosts';
import type { Json } from '../../model/values/json';
import { assumedNamespace, namespaceExplicit } from '../../rules/identity/namespace-explicit';
import type { CheckedConstruct, NamespaceCheck } from '../synth/checked-construct';
import { currentManifest } from '../synth/current-manifest';
import { isDnsPatch } from '../synth/dns-patch';
import { attempt } from '../synth/plain';

/**
 * Extends the rule `namespace-explicit` to the whole app. The rule itself sees neither other charts, nor custom
 * resources, nor the containers of a cdk8s-plus workload, which is where `connect()` writes a host name.
 */
export class DefaultNamespaceUse implements NamespaceCheck {
  private named?: ReadonlySet<string>;

  /** @param rendered the manifests that are known already */
  public constructor(
    private readonly rendered: ReadonlyMap<ApiObject, Json>,
    private readonly app: AppObjects,
  ) {}

  /** Warns if a workload has no namespace, and any object of the app names one of its Services in `default`. */
  public problems(workload: CheckedConstruct, statefulSet: Json): DeclarationProblem[] {
    if (statefulSet.metadata?.namespace !== undefined) return [];
    const named = (this.named ??= servicesNamedInDefault(this.contentsOf(workload.node.root)));
    const services = workload._internals.objects.filter(({ kind }) => kind === 'Service').map(({ name }) => name);
    const service = [statefulSet.spec?.serviceName, ...services].find(
      (name) => named.has(name) && !this.app.namespacesOf(workload, 'Service', name).includes(DEFAULT_NAMESPACE),
    );
    if (service === undefined) return [];
    const { message, fix } = assumedNamespace(service);
    return [
      {
        ruleId: namespaceExplicit.id,
        severity: 'warning',
        acknowledgeable: true,
        field: 'metadata.namespace',
        message: String(message),
        fix,
      },
    ];
  }

  private contentsOf(root: IConstruct): Json[] {
    return root.node.findAll().map((construct) => {
      // A CoreDnsPatch creates its objects only after the rules have run.
      if (isDnsPatch(construct)) return attempt(() => construct._coveredZones());
      if (!ApiObject.isApiObject(construct)) return undefined;
      return this.rendered.get(construct) ?? attempt(() => currentManifest(construct));
    });
  }
}
