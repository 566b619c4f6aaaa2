import { basename } from 'path';
import { ApiObject, ApiObjectMetadata, JsonPatch } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { parseImage } from '../../../facts/image';
import { backupsName } from '../../../model/identity/backups';
import { CLASS_ANNOTATION, NEVER_SUBSTITUTED, VERSION_ANNOTATION } from '../../../model/identity/labels';
import { serviceFqdn, serviceNames } from '../../../model/identity/names';
import { CONFIG_MAP_SIZE } from '../../../rules/rule';
import { fullImageName, inMirror, pinned } from '../../../workload/defaults/images';
import { withDefaultMetadata } from '../../../workload/defaults/metadata';
import { type Defaults, defaultsOf } from '../../../workload/defaults/scopes';
import { serverName } from '../../../workload/identity/set-name';
import { configMapWarnings } from '../../../workload/pod/files/config-map-size';
import type { DeclarationProblem } from '../../../workload/stages/problem';
import { removedSourceProblems } from '../../../workload/stages/removed-objects';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import type { StatefulWorkloadProps } from '../../../workload/stateful-workload-props';
import { compact } from '../../../workload/values/compact';
import type * as kube from '../../../workload/values/kubernetes';
import { containsToken } from '../../../workload/values/tokens';
import { Endpoint } from '../../endpoint';
import { SCRIPTS, TLS, renderedAsset } from '../definition/containers';
import type { Access, AnyServerProps, ServerDefinition } from '../definition/definition';
import { userOf } from '../definition/facts';
import { type VolumeContent, roomFor } from '../definition/helper-sizes';
import { TokenValues } from '../tokens/token-values';
import { userText } from '../tokens/user-text';
import { mirrorWarnings } from '../validation/image-warnings';
import { namespaceCheck } from '../validation/placement-warnings';
import { OWN_WORKLOAD_PROPS, digestProblems, serverProblems } from '../validation/server-problems';
import { tokenChecks } from '../validation/token-warnings';

/**
 * The Secret keeps its copy of the CA until the certificate is renewed. By default, cert-manager renews a CA 30 days
 * before it expires, so a certificate of the default 90 days is renewed after 20. A shorter certificate would do that
 * too, but would fire the common alerts about certificates that expire soon.
 */
const RENEW_BEFORE = '1680h';
const ONLY_MEMBER = 'the server has one member, which a drain has to stop';
const NO_OTHER_POD = 'the server has one member, which clients must also reach while it is busy';

/** A container whose image is that of the server unless it names another. */
export type ServerContainer = kplus.ContainerOpts & { readonly image?: string };

/** The fields besides apiVersion, kind and metadata, by kind. cdk8s-plus has no types for the custom resources. */
interface ObjectBodies extends Record<'Certificate' | 'PodMonitor' | 'PrometheusRule', { spec: object }> {
  ConfigMap: { data: Readonly<Record<string, string | undefined>> };
  CronJob: { spec: kube.CronJobSpec };
  Deployment: { spec: kube.DeploymentSpec };
  NetworkPolicy: { spec: kube.NetworkPolicySpec };
  Service: { spec: kube.ServiceSpec };
  ServiceAccount: Record<string, never>;
}

/** The parts that every server class is built from. A class calls `addServer()` first and `publish()` last. */
export class ServerSet {
  /** The user's props, with any digest removed from `version`, and with the default registry and StorageClass. */
  public readonly props: AnyServerProps;
  public readonly defaults: Defaults;
  public readonly workload: StatefulWorkload;
  public readonly tokens: TokenValues;
  /** A token if the prop `image` is one. */
  public readonly image: string;
  /** The defaults of the class, overridden by the user's settings. */
  public readonly settings: Readonly<Record<string, string>>;
  public readonly password?: kplus.EnvValue;
  public readonly tlsSecret?: kplus.ISecret;
  /** Each list has one mount, or is empty if the server has no such volume. */
  public readonly mounts: Readonly<Record<'data' | 'scripts' | 'tls', kplus.VolumeMount[]>>;
  /** The content of the ConfigMap `<server>-scripts`. */
  public readonly scriptFiles: Record<string, string> = {};
  /** The names that `addDatabase()` has been called with. */
  public readonly addedDatabases: string[] = [];
  /** The objects beside the workload, including those that the user has removed. */
  public readonly objects: ApiObject[] = [];
  public access!: Access;
  /** How the administrator logs in. This differs from `access` if the server has the prop `database`. */
  public administrator!: Access;
  private readonly services: string[] = [];
  private readonly volumeContents = new Map<string, VolumeContent>();

  public constructor(
    public readonly scope: Construct,
    given: AnyServerProps,
    public readonly definition: ServerDefinition,
  ) {
    this.defaults = defaultsOf(scope);
    const { props, digest } = splitDigest(withDefaults(given, this.defaults));
    // Props that an app shares between its servers can bring this one to a class that does not have it.
    this.props = definition.hasServiceProps ? props : { ...props, publishNotReadyAddresses: undefined };
    const named = serverName(scope, props);
    this.workload = new StatefulWorkload(scope, 'Workload', this.workloadProps(named.name));
    this.tokens = new TokenValues(this.workload.statefulSet);
    this.image = this.serverImage(digest);
    const isPinned = `${pinned(scope, this.image, this.defaults.imageDigests)}`.includes('@');
    this.report(
      ...named.problems,
      ...serverProblems(this.props, definition, isPinned),
      ...digestProblems(digest, props, definition),
    );
    this.workload._internals.checkAtSynth(namespaceCheck(this.workload, props), ...tokenChecks(this));
    this.workload._internals.checkAtSynth((app) => removedSourceProblems(scope, this.objects, app));
    this.annotate();
    const settings = Object.entries({ ...definition.defaultSettings, ...props.settings });
    this.settings = Object.fromEntries(settings.map(([name, value]) => [name, String(value)]));
    this.password = props.credentials?.password;
    if (props.tls) {
      this.tlsSecret = kplus.Secret.fromSecretName(
        scope,
        'TlsSecret',
        props.tls._issuer ? `${this.name}-tls` : props.tls._name,
      );
    }
    this.mounts = { data: this.addClaim(), scripts: this.scriptsMount(), tls: this.tlsMount() };
    if (props.arbitraryUser && definition.dataMount) {
      this.workload.statefulSet.addJsonPatch(JsonPatch.remove('/spec/template/spec/securityContext/fsGroup'));
    }
  }

  public get name(): string {
    return this.workload.name;
  }

  /** The lowest ordinal. */
  public get first(): number {
    return this.workload.identity._start;
  }

  /** Records problems, which the synth reports together with all others. */
  public report(...problems: DeclarationProblem[]): void {
    this.workload._internals.report(...problems);
  }

  /** Escapes a user's string for a command, argument or variable, so that the kubelet passes it on unchanged. */
  public literal(text: string): string {
    return userText(text);
  }

  /** A default image, from the user's registry if there is one. */
  public mirrored(image: string): string {
    if (this.props.registry !== undefined) {
      this.report(...mirrorWarnings(image, this.props.registry));
      return inMirror(this.scope, image, this.props.registry);
    }
    // CRI-O 1.34 can reject a name without a registry, for example on OpenShift and OKE.
    return parseImage(image).registry === '' ? fullImageName(image) : image;
  }

  /** A default image with its digest, for a container in a client's pod. Our own pods get their digests when they are rendered. */
  public forClient(image: string): string {
    return pinned(this.scope, this.mirrored(image), this.defaults.imageDigests);
  }

  /** Adds the container of the server, with the user's resources. */
  public addServer(container: Omit<ServerContainer, 'name'>): kplus.Container {
    const name = this.definition.software.serverClass.container;
    const resources = { ...container.resources, ...this.props.resources };
    return this.workload.addContainer(this.withMounts({ name, ...container, resources }));
  }

  /** Adds the mounts for the data, the scripts and the certificate to a container of the members. */
  public withMounts(container: ServerContainer): kplus.ContainerProps {
    const { data, scripts, tls } = this.mounts;
    const hasShell = container.image !== undefined || !this.definition.noShell;
    return {
      image: this.image,
      ...container,
      volumeMounts: [...data, ...(hasShell ? scripts : []), ...tls, ...(container.volumeMounts ?? [])],
    };
  }

  /** Puts further files of assets/ into /scripts, for a server that has scripts. That restarts no pod. */
  public addScripts(...paths: string[]): void {
    for (const path of paths) this.scriptFiles[basename(path)] = renderedAsset(path);
  }

  /**
   * A folder that lasts as long as the pod.
   *
   * @param content what a default size limit must leave room for
   */
  public emptyDir(
    name: string,
    path: string,
    content: VolumeContent = 'small',
    medium?: kplus.EmptyDirMedium,
  ): kplus.VolumeMount {
    this.volumeContents.set(name, content);
    return { path, volume: kplus.Volume.fromEmptyDir(this.scope, `Volume-${name}`, name, { medium }) };
  }

  /** A volume with only `ca.crt` from a TLS Secret, for pods that must not get the private key. */
  public caVolume(scope: Construct, name: string, secret: kplus.ISecret): kplus.Volume {
    return kplus.Volume.fromSecret(scope, `Volume-${name}`, secret, { name, items: { 'ca.crt': { path: 'ca.crt' } } });
  }

  /** Adds the Service `<server>-<suffix>`, which selects all members, or only the one with `ordinal`. */
  public addService(
    suffix: string,
    port: { readonly name: string; readonly number: number },
    ordinal?: number,
  ): Endpoint {
    const name = `${this.name}-${suffix}`;
    const { publishNotReadyAddresses } = this.props;
    this.workload.addClientService({ name, ports: [port.name], ordinal, publishNotReadyAddresses });
    this.services.push(name);
    return new Endpoint(this.serviceHost(name), port.number);
  }

  public serviceHost(service: string): string {
    return serviceFqdn({ ...this.workload.identity._names, service });
  }

  /** Adds an object with the namespace and the labels of the server. */
  public addObject<Kind extends keyof ObjectBodies>(
    id: string,
    apiVersion: string,
    kind: Kind,
    metadata: ApiObjectMetadata,
    body: ObjectBodies[Kind],
  ): ApiObject {
    const { namespace, labels } = this.workload.service.metadata.toJson();
    const object = new ApiObject(this.scope, id, {
      apiVersion,
      kind,
      metadata: { ...metadata, namespace, labels: { ...labels, ...metadata.labels } },
      ...body,
    });
    this.objects.push(withDefaultMetadata(object, this.defaults));
    if (kind === 'ConfigMap') {
      this.report(
        ...configMapWarnings(CONFIG_MAP_SIZE, { apiVersion, kind, metadata: object.metadata.toJson(), ...body }),
      );
    }
    return object;
  }

  /**
   * Adds a ConfigMap that the members mount. It is written before the StatefulSet, because kubectl applies objects in
   * order, and a new pod would otherwise act on the previous content.
   */
  public addMemberConfigMap(id: string, metadata: ApiObjectMetadata, data: ObjectBodies['ConfigMap']['data']): void {
    this.workload.statefulSet.addDependency(this.addObject(id, 'v1', 'ConfigMap', metadata, { data }));
  }

  /** Completes the server: records how clients reach it, and adds the Certificate now that all DNS names are known. */
  public publish(access: Access, administrator: Access = access): void {
    this.access = access;
    this.administrator = administrator;
    this.workload._internals.services.memberPorts = access.memberPorts ?? [];
    this.addCertificate();
    this.declareAppProtocols();
    this.props.workload?.containers?.forEach((container) => this.workload.addContainer(container));
  }

  public tlsNames(): string[] {
    const { identity } = this.workload;
    const ofServices = this.services.flatMap((service) => serviceNames({ ...identity._names, service }));
    return [
      ...new Set([
        ...identity.tlsNames(),
        ...ofServices,
        ...(this.access.tlsNames ?? []),
        ...(this.props.tls?._issuer?.dnsNames ?? []),
      ]),
    ];
  }

  private workloadProps(nameOfSet: string): StatefulWorkloadProps {
    const {
      definition,
      props: { workload = {}, replicas, disruption, arbitraryUser, publishNotReadyAddresses },
    } = this;
    const allowed = Object.entries(workload).filter(
      ([name, value]) => value !== undefined && !(name in OWN_WORKLOAD_PROPS),
    );
    const reason = 'the platform assigns the user and fsGroup';
    const hasChosenBudget = (disruption ?? workload.disruption) !== undefined;
    return {
      untracked: true,
      runAs: arbitraryUser ? undefined : userOf(definition.software),
      ...definition.workload,
      ...Object.fromEntries(allowed),
      // `replicas: 0` is reported elsewhere. Using it here would add an error for every reference to a member.
      ...compact({ replicas: replicas || 3, disruption }),
      // The user's containers are added last, since kubectl takes the first one by default.
      containers: undefined,
      metadata: { ...workload.metadata, name: nameOfSet },
      _ofServer: {
        roomOf: (volume) => roomFor(this, this.volumeContents.get(volume) ?? 'small'),
        mirrored: (image) => this.mirrored(image),
        backupClaim: this.props.backup?.storage && backupsName(nameOfSet),
      },
      acknowledge: {
        ...definition.workload.acknowledge,
        ...(arbitraryUser && { 'run-as-user-known': reason, 'fs-group-set': reason }),
        ...(replicas === 1 && !hasChosenBudget && { 'pdb-single-replica': ONLY_MEMBER }),
        ...(publishNotReadyAddresses && { 'client-service-hides-not-ready': NO_OTHER_POD }),
        ...workload.acknowledge,
      },
    };
  }

  /**
   * Records the class and version for `diff`, which cannot rely on the image name. The annotations are on the
   * StatefulSet, because on the pod template they would restart the pods.
   */
  private annotate(): void {
    const { metadata } = this.workload.statefulSet;
    metadata.addAnnotation(CLASS_ANNOTATION, this.definition.software.serverClass.name);
    metadata.addAnnotation(VERSION_ANNOTATION, `${this.props.version}`);
  }

  private serverImage(ofVersion?: string): string {
    const { image, version } = this.props;
    const { repository, tagPrefix = '', variant } = this.definition.software.serverClass;
    const usualTag = `${tagPrefix}${version}${variant && !/-/.test(version) ? `-${variant}` : ''}`;
    const pin = ofVersion === undefined ? '' : `@${ofVersion}`;
    if (image === undefined) return this.mirrored(`${repository}:${usualTag}`) + pin;
    const withTag = (name: string) => {
      const { tag, digest } = parseImage(name);
      return tag || digest ? name : `${name}:${usualTag}${pin}`;
    };
    if (!containsToken(image)) return withTag(image);
    // The workload cannot pin a token, because it does not know its value.
    return this.tokens.derive(image, (name) => pinned(this.scope, withTag(name.trim()), this.defaults.imageDigests));
  }

  private addClaim(): kplus.VolumeMount[] {
    const {
      props: { storage, growTo, storageClassName },
      definition: { dataMount },
    } = this;
    if (dataMount === undefined) return [];
    const claim = this.workload.claim('data', { storage: storage!, growTo, storageClassName });
    return [{ path: dataMount, volume: claim.asVolume() }];
  }

  /**
   * The scripts and the member list are in a ConfigMap, so that neither a corrected script nor scaling restarts a pod.
   */
  private scriptsMount(): kplus.VolumeMount[] {
    const paths = [...(this.definition.scripts ?? [])];
    if (this.props.backup) paths.push('common/backup-files.sh');
    if (this.props.restoreFrom) paths.push(...restoreScripts(this.props, this.definition));
    if (this.props.backup || this.props.restoreFrom) paths.push('common/flush.sh', 'common/pvc-origins.sh');
    if (paths.length === 0) return [];
    paths.push('common/messages.sh');
    if (this.definition.dataMount) paths.push('common/volume-lock.sh', 'common/namespace-guard.sh');
    const name = `${this.name}-scripts`;
    this.scriptFiles.members = this.workload.identity.pods.map((pod) => `${pod.name}\n`).join('');
    this.addScripts(...paths);
    this.addMemberConfigMap('Scripts', { name, annotations: NEVER_SUBSTITUTED }, this.scriptFiles);
    const volume = kplus.Volume.fromConfigMap(this.scope, 'Volume-scripts', { name } as kplus.IConfigMap, {
      name: 'scripts',
      defaultMode: 0o555,
    });
    return [{ path: SCRIPTS, volume, readOnly: true }];
  }

  private tlsMount(): kplus.VolumeMount[] {
    if (!this.tlsSecret) return [];
    // The server reads the private key through fsGroup. Postgres rejects a world-readable key.
    return [
      {
        path: TLS,
        volume: kplus.Volume.fromSecret(this.scope, 'Volume-tls', this.tlsSecret, { name: 'tls', defaultMode: 0o440 }),
        readOnly: true,
      },
    ];
  }

  /**
   * Without `appProtocol`, a service mesh waits for the client's first bytes, but on some ports the server sends first.
   */
  private declareAppProtocols(): void {
    const httpPorts = ['metrics', ...(this.definition.httpPorts ?? [])];
    for (const { name } of this.workload.containers.flatMap(({ ports }) => ports)) {
      if (name !== undefined) {
        this.workload._internals.pod.setAppProtocol(name, httpPorts.includes(name) ? 'http' : 'tcp');
      }
    }
  }

  private addCertificate(): void {
    const { tls } = this.props;
    if (!tls?._issuer) return;
    const { kind = 'ClusterIssuer', group, duration } = tls._issuer;
    this.addObject(
      'Certificate',
      'cert-manager.io/v1',
      'Certificate',
      { name: this.name },
      {
        spec: {
          secretName: this.tlsSecret!.name,
          issuerRef: { name: tls._name, kind, group },
          commonName: this.name,
          dnsNames: this.tlsNames(),
          ...(duration ? { duration: `${duration.toSeconds()}s` } : { renewBefore: RENEW_BEFORE }),
          // Members are each other's clients too.
          usages: ['digital signature', 'key encipherment', 'server auth', 'client auth'],
          // Java reads private keys in PKCS #8.
          privateKey: { encoding: 'PKCS8' },
        },
      },
    );
  }
}

function withDefaults(props: AnyServerProps, { registry, storageClassName }: Defaults): AnyServerProps {
  if (registry === undefined && storageClassName === undefined) return props;
  const { backup } = props;
  return {
    ...props,
    registry: props.registry ?? registry,
    storageClassName: props.storageClassName ?? storageClassName,
    backup: backup && { ...backup, storageClassName: backup.storageClassName ?? storageClassName },
  };
}

/** The files of assets/ that a server with `restoreFrom` needs besides its own. */
function restoreScripts({ restoreFrom }: AnyServerProps, { sourceScript }: ServerDefinition): string[] {
  const isCopy = restoreFrom?._source.server && sourceScript;
  const ofCopy = isCopy ? ['restore/copy.sh', 'restore/earlier-copy.sh', 'restore/get.sh', sourceScript] : [];
  return ['restore/restore-once.sh', ...ofCopy];
}

/** The props of a server, with the digest of `version` taken out of it. */
interface PinnedProps {
  readonly props: AnyServerProps;
  /** The part of `version` after `@`, if any. */
  readonly digest?: string;
}

/** Renovate pins a version as `17.10@sha256:…`. Only the name of the image needs that digest. */
function splitDigest(props: AnyServerProps): PinnedProps {
  const at = typeof props.version === 'string' ? props.version.indexOf('@') : -1;
  if (at < 0) return { props };
  return { props: { ...props, version: props.version.slice(0, at) }, digest: props.version.slice(at + 1) };
}
