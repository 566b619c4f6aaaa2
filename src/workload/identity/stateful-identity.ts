import { PeerSelection, PeersOptions } from './peers';
import { POD_INDEX_MINOR, POD_NAME_ENV, POD_ORDINAL_ENV } from '../../model/identity/labels';
import {
  Names,
  claimName,
  hostFqdn,
  peerFqdn,
  peerServiceName,
  peerShortNames,
  podName,
  serviceFqdn,
  serviceNames,
  shortNames,
  srvName,
} from '../../model/identity/names';
import { ordinals } from '../../model/identity/ordinals';
import { type OtherPeers, otherPeersInShell } from '../../model/identity/other-peers';
import { stableId, stableUuid } from '../../model/identity/stable-id';
import {
  Placeholders,
  fill,
  knownMember,
  ownByEnv,
  ownByShell,
  peerPlaceholder,
  templateProblems,
} from '../../model/identity/template';
import { IdentityWatch, IdentityProblem } from '../../model/identity/watch';
import { resolvedValue } from '../values/tokens';

/** Properties for `StatefulIdentity`. */
export interface StatefulIdentityProps {
  /** Name of the StatefulSet. */
  readonly setName: string;
  /** Name of the headless Service (`spec.serviceName` of the StatefulSet). */
  readonly serviceName: string;
  /**
   * Namespace of the StatefulSet.
   *
   * @default 'default'
   */
  readonly namespace?: string;
  /**
   * DNS domain of the cluster (`--cluster-domain` of the kubelet).
   *
   * @default 'cluster.local'
   */
  readonly clusterDomain?: string;
  /**
   * Ordinal of the first pod (`spec.ordinals.start`).
   *
   * @default 0
   */
  readonly start?: number;
  /** Number of pods, or the minimum number if the StatefulSet is autoscaled. */
  readonly replicas: number;
  /**
   * Maximum number of pods, if the StatefulSet is autoscaled.
   *
   * @default - replicas
   */
  readonly maxReplicas?: number;
  /**
   * Number of members when the cluster was first started.
   *
   * @default - replicas
   */
  readonly bootstrapSize?: number;
  /**
   * Whether peer lists contain only the initial members by default.
   *
   * @default false
   */
  readonly bootstrapTogether?: boolean;
  /**
   * Names of the volume claim templates (`volumeClaimTemplates`).
   *
   * @default - none
   */
  readonly claims?: string[];
  /**
   * Minor version of Kubernetes, for example 28 for 1.28. In 1.28 and later, each pod has a label with its ordinal.
   *
   * @default 28
   */
  readonly kubernetesMinor?: number;
  /**
   * Whether each pod also has its own Service, named `<statefulset>-<ordinal>-peer`.
   *
   * @default false
   */
  readonly peerServices?: boolean;
  /**
   * Template of each pod's DNS name outside the cluster, for example `kafka-{ordinal}.example.com`.
   *
   * @default - none
   */
  readonly externalHost?: string;
}

/** The names of a pod. They stay the same when the pod is replaced. */
export class PodIdentity {
  /** @internal */
  public static _of(identity: StatefulIdentity, ordinal: number): PodIdentity {
    return new PodIdentity(identity, ordinal);
  }

  /** Name of the pod: `<statefulset>-<ordinal>`. */
  public readonly name: string;
  /** Host name inside the pod. */
  public readonly hostname: string;
  /** Full DNS name of the pod: `<name>.<service>.<namespace>.svc.<cluster domain>`. */
  public readonly fqdn: string;
  /**
   * Shorter DNS names, shortest first. The first works in the same namespace, and the others work anywhere in the
   * cluster.
   */
  public readonly shortNames: string[];
  /** Names of the pod's PVCs: `<template>-<statefulset>-<ordinal>`. */
  public readonly claims: string[];

  private constructor(
    private readonly of: StatefulIdentity,
    /** Ordinal of the pod. */ public readonly ordinal: number,
  ) {
    this.name = podName(of.setName, ordinal);
    this.hostname = this.name;
    this.fqdn = hostFqdn(of._names, this.name);
    this.shortNames = shortNames(of._names, this.name);
    this.claims = of.claims.map((claim) => claimName(claim, of.setName, ordinal));
  }

  /**
   * Name of the pod's own Service, `<statefulset>-<ordinal>-peer`.
   *
   * Pods in the same namespace can use it as a DNS name. In templates, write `{peer}`. The address of the Service
   * exists before the pod does, and stays the same when the pod is replaced.
   *
   * @throws if the StatefulSet has no peer Services; `StatefulWorkload.identity` reports this during the synth instead
   * @see StatefulWorkload.addPeerServices
   */
  public get peerName(): string {
    this.of._asksForPeers(`peerName of pod ${this.ordinal}`);
    return peerServiceName(this.name);
  }

  /**
   * Full DNS name of the pod's own Service, `<statefulset>-<ordinal>-peer.<namespace>.svc.<cluster domain>`.
   *
   * In templates, write `{peerFqdn}`.
   *
   * @throws if the StatefulSet has no peer Services; `StatefulWorkload.identity` reports this during the synth instead
   * @see StatefulWorkload.addPeerServices
   */
  public get peerFqdn(): string {
    this.of._asksForPeers(`peerFqdn of pod ${this.ordinal}`);
    return peerFqdn(this.of._names, this.name);
  }

  /**
   * A stable 22-character ID for the pod, for example to use as a Kafka directory ID.
   *
   * It consists of 128 bits that are derived from the pod's DNS name and encoded as base64url.
   */
  public get id(): string {
    return stableId(this.fqdn);
  }

  /** The same stable ID, formatted as a UUID. */
  public get uuid(): string {
    return stableUuid(this.fqdn);
  }

  /**
   * Returns a URL of the pod: `<scheme>://<fqdn>:<port>`.
   *
   * @param scheme for example `tcp` or `https`
   * @param port port number
   */
  public url(scheme: string, port: number): string {
    return `${scheme}://${this.fqdn}:${port}`;
  }

  /**
   * Replaces the placeholders in a template with the names of this pod. For the placeholders, see
   * `StatefulIdentity.peers`.
   *
   * @param template for example `{name}=https://{fqdn}:2380`
   * @throws if the template has an unknown placeholder; `StatefulWorkload.identity` reports this during the synth instead
   */
  public format(template: string): string {
    return this._format(template, 'format');
  }

  /** @internal */
  public _format(template: string, field: string): string {
    return this.of._fill(template, knownMember(this.of._names, this.ordinal), field);
  }
}

/**
 * The names that belong to a StatefulSet: pod names, DNS names, PVC names and peer lists.
 *
 * All of them are known before anything is deployed.
 */
export class StatefulIdentity {
  /** Name of the StatefulSet. */
  public readonly setName: string;
  /** Name of the headless Service. */
  public readonly serviceName: string;
  /** Namespace of the StatefulSet. */
  public readonly namespace: string;
  /** DNS domain of the cluster. */
  public readonly clusterDomain: string;
  /** Names of the volume claim templates. */
  public readonly claims: string[];
  /** Ordinals of the pods in ascending order. If the StatefulSet is autoscaled, only the pods that always exist. */
  public readonly ordinals: number[];
  /** Ordinals of the initial members, in ascending order. */
  public readonly bootstrapOrdinals: number[];
  /** @internal */
  public readonly _names: Names;
  /** Observes the use of names and collects mistakes for the synth. Without an observer, a mistake throws. @internal */
  public _watch?: IdentityWatch;
  /** The lowest ordinal. @internal */
  public readonly _start: number;
  /** Ordinals of the pods that may exist, ascending. @internal */
  public readonly _possible: readonly number[];
  private readonly listed: PeerSelection;
  private readonly ordinalEnv?: string;
  private readonly peerServices: boolean;
  private readonly externalHost?: string;

  /** @param props names and number of pods */
  public constructor(props: StatefulIdentityProps) {
    this.setName = props.setName;
    this.serviceName = props.serviceName;
    this.namespace = props.namespace ?? 'default';
    this.clusterDomain = props.clusterDomain ?? 'cluster.local';
    this.claims = [...(props.claims ?? [])];
    this._names = {
      set: this.setName,
      service: this.serviceName,
      namespace: this.namespace,
      domain: this.clusterDomain,
    };
    const start = (this._start = props.start ?? 0);
    this.ordinals = ordinals(start, props.replicas);
    this._possible = ordinals(start, Math.max(props.replicas, props.maxReplicas ?? 0));
    this.bootstrapOrdinals = ordinals(start, props.bootstrapSize ?? props.replicas);
    this.listed = props.bootstrapTogether ? PeerSelection.bootstrap() : PeerSelection.all();
    this.ordinalEnv = (props.kubernetesMinor ?? POD_INDEX_MINOR) >= POD_INDEX_MINOR ? POD_ORDINAL_ENV : undefined;
    this.peerServices = props.peerServices ?? false;
    this.externalHost = props.externalHost;
  }

  /** Full DNS name of the headless Service, `<service>.<namespace>.svc.<cluster domain>`. It resolves to the addresses of all pods that are published. */
  public get serviceFqdn(): string {
    return serviceFqdn(this._names);
  }

  /** All pods in ascending order. If the StatefulSet is autoscaled, all pods up to the maximum number of replicas. */
  public get pods(): PodIdentity[] {
    return this._possible.map((ordinal) => PodIdentity._of(this, ordinal));
  }

  /**
   * Returns the names of one pod.
   *
   * @param ordinal ordinal of the pod, from `start` to `start` + `replicas` − 1
   * @throws if the StatefulSet has no pod with that ordinal; `StatefulWorkload.identity` reports this during the synth
   * instead
   */
  public pod(ordinal: number): PodIdentity {
    return this._pod(ordinal, `identity.pod(${ordinal})`);
  }

  /** @internal */
  public _pod(ordinal: number, field: string): PodIdentity {
    this.expect(ordinal, field, 'so the name never resolves');
    return PodIdentity._of(this, ordinal);
  }

  /** Whether a pod of this ordinal exists, may exist or existed at the first start. @internal */
  public _has(ordinal: number): boolean {
    const count = Math.max(this._possible.length, this.bootstrapOrdinals.length);
    return Number.isInteger(ordinal) && ordinal >= this._start && ordinal < this._start + count;
  }

  /**
   * Returns the DNS name of the SRV records of a port: `_<port>._<protocol>.<service fqdn>`. `StatefulWorkload.identity` also checks that a container has
   * the port.
   *
   * @param port name of the container port
   * @param protocol `TCP` by default
   */
  public srv(port: string, protocol: string = 'TCP'): string {
    this._watch?.srv(port, protocol);
    return srvName(this._names, port, protocol);
  }

  /**
   * Returns the list of members in the format that your software expects. The template is the entry for one member.
   *
   * | Placeholder | Value |
   * |---|---|
   * | `{name}` | the name of the pod |
   * | `{fqdn}`, `{host}` | its full DNS name, and the short form `<pod>.<service>` |
   * | `{ordinal}`, `{ordinal+1}` | its ordinal, optionally with an offset |
   * | `{service}`, `{serviceFqdn}`, `{namespace}` | the headless Service and the namespace |
   * | `{id}`, `{uuid}` | a stable id, computed from the DNS name |
   * | `{peer}`, `{peerFqdn}` | the pod's own Service, see `StatefulWorkload.addPeerServices` |
   *
   * Other braces stay as they are.
   *
   * | Software | Template | Separator |
   * |---|---|---|
   * | etcd | `{name}=https://{fqdn}:2380` | `,` |
   * | ZooKeeper | `server.{ordinal+1}={fqdn}:2888:3888;2181` | newline |
   * | Kafka | `{ordinal}@{fqdn}:9093` | `,` |
   * | Elasticsearch | `{name}` and `{fqdn}:9300` | `,` |
   * | MongoDB | `{"_id":{ordinal},"host":"{fqdn}:27017"}` | `,` |
   * | Redis Cluster | `{fqdn}:6379` | space |
   *
   * @param template entry for one member
   * @param options separator and selection
   * @throws if the template is empty or has an unknown placeholder, if the selection is empty or contains an unknown
   * ordinal, or if the StatefulSet has no pods; `StatefulWorkload.identity` reports this during the synth instead
   */
  public peers(template: string, options: PeersOptions = {}): string {
    return this.list('peers', template, options).join(options.separator ?? ',');
  }

  /**
   * Returns the list of members without the pod that reads it. For placeholders see `peers`.
   *
   * The result works in a POSIX shell script, outside single quotes, and in a template of `StatefulWorkload.addPodFile`.
   *
   * @param template entry for one member
   * @param options separator and selection
   */
  public otherPeers(template: string, options: PeersOptions = {}): string {
    const members = this.entries('otherPeers', template, options);
    const peers = { members, separator: options.separator ?? ',' };
    const result = otherPeersInShell(peers, POD_NAME_ENV);
    this._watch?.otherPeers(result, peers);
    return result;
  }

  /**
   * Returns the members as a list of strings. For placeholders see `peers`.
   *
   * @param template entry for one member
   * @param options selection
   */
  public peerList(template: string, options: PeersOptions = {}): string[] {
    return this.list('peerList', template, options);
  }

  /**
   * Returns the members as a JSON list. For placeholders see `peers`.
   *
   * @param template entry for one member
   * @param options selection
   */
  public peersJson(template: string, options: PeersOptions = {}): string {
    return JSON.stringify(this.list('peersJson', template, options));
  }

  /**
   * Returns a string that contains the pod's own name, for use in `command`, `args` and `env`.
   *
   * `{name}` becomes `$(POD_NAME)`, which the kubelet expands without a shell. `{ordinal}` requires Kubernetes 1.28 or
   * later, because older versions have no pod label with the ordinal. On those versions, use `selfShell`.
   *
   * @param template for example `https://{fqdn}:2380`
   * @throws if the template contains something that the kubelet cannot fill in; `StatefulWorkload.identity` reports this during the synth instead
   */
  public self(template: string): string {
    this._watch?.ownByKubelet();
    return this._fill(template, ownByEnv(this._names, POD_NAME_ENV, this.ordinalEnv), 'self');
  }

  /**
   * Returns a string that contains the pod's own name, for use in a POSIX shell script.
   *
   * `{name}` becomes `${POD_NAME}`, and the shell calculates expressions such as `{ordinal+1}`. This works with every
   * version of Kubernetes.
   *
   * @param template for example `server-id={ordinal+100}`
   * @throws if the template contains something that a shell cannot fill in; `StatefulWorkload.identity` reports this during the synth instead
   */
  public selfShell(template: string): string {
    const result = this._fill(template, ownByShell(this._names, POD_NAME_ENV), 'selfShell');
    this._watch?.ownInShell(result);
    return result;
  }

  /**
   * Returns the DNS names (subject alternative names) that the members need in a TLS certificate to connect to each other.
   *
   * The list contains the names of the headless Service and of each pod, and the names of any peer Services and
   * external addresses. It lacks the client Services, so use `StatefulWorkload.certificateNames` for a certificate that
   * clients also see.
   *
   * It lists every name instead of a wildcard, because some servers, such as etcd, verify a wildcard with a reverse
   * lookup of the peer's address. The pod names are needed even with peer Services, because connections come from the
   * pod's own address.
   */
  public tlsNames(): string[] {
    this._watch?.derived('the names of a certificate');
    this._watch?.certificate();
    const own = (pod: PodIdentity) =>
      this.peerServices ? [...peerShortNames(this._names, pod.name), pod.peerFqdn] : [];
    const external = new Set(
      this.pods.flatMap((pod) =>
        this.externalHost === undefined ? [] : pod._format(this.externalHost, 'externalHost'),
      ),
    );
    return [
      ...serviceNames(this._names),
      ...this.pods.flatMap((pod) => [pod.name, ...pod.shortNames, pod.fqdn, ...own(pod)]),
      ...external,
    ];
  }

  /**
   * A stable ID for the StatefulSet, for example to use as a Kafka cluster ID.
   *
   * It consists of 128 bits that are derived from the StatefulSet's name and encoded as base64url.
   */
  public get clusterId(): string {
    return stableId(`${this.setName}.${this.serviceFqdn}`);
  }

  /** @internal */
  public _fill(rawTemplate: string, placeholders: Placeholders, field: string): string {
    const template = this.textOf(rawTemplate, field);
    const problems = templateProblems(template, placeholders);
    if (problems.length > 0) {
      this.template(field, `template ${JSON.stringify(template)}: ${problems.join('; ')}`, 'correct the template');
    }
    const asked = peerPlaceholder(template);
    if (asked !== undefined) this._asksForPeers(`${asked} in template ${JSON.stringify(template)}`);
    return fill(template, placeholders);
  }

  /**
   * Records a use of peer Services. A workload can add them later, but a standalone identity without them throws.
   *
   * @internal
   */
  public _asksForPeers(what: string): void {
    this._watch?.peer(what);
    if (this._watch || this.peerServices) return;
    throw new Error(
      `${what}: StatefulSet ${this.setName} has no peer Services, so the name never resolves; set peerServices: true and create the Services`,
    );
  }

  private list(field: string, template: string, options: PeersOptions): string[] {
    return this.entries(field, template, options).map(({ entry }) => entry);
  }

  private entries(field: string, rawTemplate: string, options: PeersOptions): OtherPeers['members'] {
    const template = this.textOf(rawTemplate, field);
    const {
      pick,
      named = [],
      otherwise = 'so the name never resolves',
      bootstrap = false,
      problem,
    } = (options.members ?? this.listed)._choice;
    this._watch?.derived(`the peer list ${JSON.stringify(template)}`);
    if (template.trim() === '') {
      this.template(
        field,
        'the template is empty, so the list would contain only separators',
        'write the entry for one member, for example {fqdn}',
      );
    }
    if (problem) {
      this.template(field, `${problem}: the list would be empty or incomplete`, 'select at least one member');
    }
    if (this.ordinals.length === 0) {
      this.refuse({
        ruleId: 'peer-list-empty',
        field,
        message: `StatefulSet ${this.setName} has no pods, so the peer list would be empty`,
        fix: 'write replicas: 1 or more; to stop a StatefulSet temporarily, scale it to 0 in the cluster and leave your code as it is',
      });
    } else {
      for (const ordinal of named) this.expect(ordinal, field, otherwise);
    }
    const entries = pick(this.ordinals, this.bootstrapOrdinals).map((ordinal) => {
      const pod = PodIdentity._of(this, ordinal);
      return { pod: pod.name, entry: pod._format(template, field) };
    });
    if (bootstrap) this._watch?.listedAtBootstrap(entries.slice(-1).flatMap(({ pod, entry }) => [pod, entry]));
    return entries;
  }

  /** Reports a template that is missing or not a string, and substitutes one so that the other checks can continue. */
  private textOf(template: unknown, field: string): string {
    const known = resolvedValue(template);
    if (typeof known === 'string') return known;
    this.template(
      field,
      `the template is ${known === undefined ? 'missing' : 'not a string'}`,
      'write the entry for one member, for example {fqdn}',
    );
    return '{name}';
  }

  private template(field: string, message: string, fix: string): void {
    this.refuse({ ruleId: 'peer-template', field, message, fix });
  }

  private expect(ordinal: number, field: string, otherwise: string): void {
    if (this._has(ordinal)) return;
    const [first, last] = [this._possible[0], this._possible[this._possible.length - 1]];
    this.refuse({
      ruleId: 'ordinal-unknown',
      field,
      message: `StatefulSet ${this.setName} has no pod with ordinal ${ordinal}: it has ${first === undefined ? 'no pods' : `ordinals ${first} to ${last}`}, ${otherwise}`,
      fix: first === undefined ? 'write replicas: 1 or more' : `write an ordinal from ${first} to ${last}`,
    });
  }

  private refuse(refusal: IdentityProblem): void {
    if (!this._watch) throw new Error(`${refusal.message}; ${refusal.fix}`);
    this._watch.refused(refusal);
  }
}
