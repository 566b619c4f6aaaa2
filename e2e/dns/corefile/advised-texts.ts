import { readFileSync } from 'fs';
import { join } from 'path';
import { parseAllDocuments } from 'yaml';
import { Trial } from './trials';
import { Advice, Situation } from '../../../src/dns/advice/advice';
import { advise } from '../../../src/dns/advice/advise';
import { bundledCoreDns } from '../../../src/dns/advice/bundled-coredns';
import { Format, formatsOf } from '../../../src/dns/advice/deliver';
import { Platform } from '../../../src/dns/advice/platform';
import { PLATFORMS } from '../../../src/dns/advice/platforms';
import { SCOPES, ServiceName } from '../../../src/dns/advice/service-name';
import { atLeast, coreDnsVersion, DISABLE_SINCE, CoreDnsRelease } from '../../../src/dns/advice/version';
import { parse } from '../../../src/model/corefile/parse';
import { DEFAULTS, NODE_LOCAL, text as currentOf } from '../../../test/dns/advice/situations';
import { kubeadm } from '../../../test/model/corefile/corefiles';
import { COREDNS_VERSIONS, CoreDnsVersion } from '../../harness/build/programs';
import { Applied, applied } from '../../harness/core-dns/applied';
import { ServerText } from '../../harness/core-dns/server-text';

/** A Corefile that the advisor generates, and the CoreDNS versions that must start with it. */
export interface AdvisedText extends ServerText {
  readonly name: string;
  readonly versions: readonly CoreDnsVersion[];
  /**
   * Additional zones that must be served on the port of the main server block.
   *
   * @default - none
   */
  readonly ownZones?: readonly string[];
}

/** Everything that the advisor generates for one platform. */
export interface Advised {
  readonly platform: Platform;
  readonly texts: readonly AdvisedText[];
  /** How often each kind of advice was given. */
  readonly kinds: Readonly<Partial<Record<Advice['kind'], number>>>;
}

const SERVICES: readonly ServiceName[] = [{ service: 'db', namespace: 'prod', domain: 'cluster.local' }];
/** A Corefile that a user has edited, which a platform does not replace during an upgrade. */
const CUSTOMISED = kubeadm('cache 30');

/** The versions that the advisor may be told: none, that of Kubernetes, or that of CoreDNS. */
const KNOWN: ReadonlyArray<Pick<Situation, 'kubernetesVersion' | 'coreDnsVersion'>> = [
  {},
  { kubernetesVersion: '1.22' },
  { kubernetesVersion: '1.28' },
  { kubernetesVersion: '1.33' },
  ...COREDNS_VERSIONS.map((version) => ({ coreDnsVersion: version })),
];
const FRONTS: ReadonlyArray<Pick<Situation, 'nodeLocal' | 'nodeLocalCoreDnsVersion'>> = [
  {},
  ...[undefined, ...COREDNS_VERSIONS].map((version) => ({
    nodeLocal: currentOf(NODE_LOCAL),
    nodeLocalCoreDnsVersion: version,
  })),
];
const BOOLEANS = [false, true];

function from(since: CoreDnsRelease): readonly CoreDnsVersion[] {
  return COREDNS_VERSIONS.filter((version) => atLeast(coreDnsVersion(version)!, since));
}

/** The current Corefiles to try for a platform: its default, an edited one, or none. */
function currents({ id, delivery }: Platform): Array<string | undefined> {
  const own = DEFAULTS[id];
  return [
    own,
    ...(delivery === 'config-map' ? [CUSTOMISED] : []),
    ...(delivery === 'own-server-block' || own === undefined ? [undefined] : []),
  ];
}

/** A platform with the ConfigMap coredns-custom gets the default key, and one that the user names. */
function situations(platform: Platform): Situation[] {
  const usual = situationsWithoutKey(platform);
  if (platform.delivery !== 'own-server-block') return usual;
  const gardenerVersion = platform.id === 'gardener' ? '1.145' : undefined;
  return usual.flatMap((each) => [undefined, 'shop'].map((key) => ({ ...each, key, gardenerVersion })));
}

function situationsWithoutKey(platform: Platform): Situation[] {
  return currents(platform).flatMap((corefile) =>
    KNOWN.flatMap((known) =>
      FRONTS.flatMap((front) =>
        SCOPES.flatMap((scope) =>
          BOOLEANS.flatMap((denialOnly) =>
            (platform.kubeadmUpgrade ? BOOLEANS : [false]).map((aboutToUpgrade) => ({
              platform,
              ...(corefile !== undefined && { current: currentOf(corefile) }),
              ...known,
              ...front,
              scope,
              denialOnly,
              aboutToUpgrade,
              services: SERVICES,
            })),
          ),
        ),
      ),
    ),
  );
}

/**
 * The CoreDNS versions that must accept a Corefile. These are the given version, or those that the Kubernetes version
 * implies, or else all that support its options.
 */
function versions(
  text: string,
  reported: string | undefined,
  bundled: CoreDnsRelease | undefined,
): readonly CoreDnsVersion[] {
  if (reported !== undefined) return from([0, 0, 0]).filter((version) => version === reported);
  return bundled ? from(bundled) : /^\s*disable /m.test(text) ? from(DISABLE_SINCE) : COREDNS_VERSIONS;
}

/** The CoreDNS version that the platform ships with this Kubernetes version. */
function bundledWith({ platform: { bundle }, kubernetesVersion }: Situation): CoreDnsRelease | undefined {
  return bundle && kubernetesVersion ? bundledCoreDns(bundle, Number(kubernetesVersion.split('.')[1])) : undefined;
}

/** Whether the current Corefile uses options that need a later CoreDNS than the given version. */
function contradicts({ current, coreDnsVersion: reported }: Situation): boolean {
  return (
    reported !== undefined &&
    /^\s*disable /m.test(current?.corefile ?? '') &&
    !atLeast(coreDnsVersion(reported)!, DISABLE_SINCE)
  );
}

/** The distinct Corefiles generated for one platform, each with all CoreDNS versions for which it is advised. */
class Texts {
  private readonly all = new Map<string, AdvisedText>();
  private readonly files = new Map<string, ReadonlyArray<readonly [format: Format, texts: Applied]>>();

  public constructor(private readonly platform: Platform) {}

  public get list(): readonly AdvisedText[] {
    return [...this.all.values()];
  }

  public addAdvice(situation: Situation, advice: Advice): void {
    const { scope, denialOnly, coreDnsVersion: reported, nodeLocalCoreDnsVersion } = situation;
    const bundled = bundledWith(situation);
    const name = `${this.platform.id} for the ${scope}${denialOnly ? ', denial only' : ''}`;
    for (const [format, { coreDns, nodeLocal }] of this.applied(situation, advice)) {
      const ownZones = coreDns?.custom && { ownZones: advice.serverBlock!.zones };
      if (coreDns) {
        this.add(`${name}, ${format}`, { ...coreDns, ...ownZones }, versions(coreDns.corefile, reported, bundled));
      }
      if (nodeLocal !== undefined) {
        this.add(
          `${name}, ${format}, NodeLocal`,
          { corefile: nodeLocal },
          versions(nodeLocal, nodeLocalCoreDnsVersion, undefined),
        );
      }
    }
  }

  /** Renders the advice in every format. The result is cached, since many situations get the same advice. */
  private applied({ current }: Situation, advice: Advice) {
    // If the advisor was given no Corefile, use the platform's default.
    const corefile = current?.corefile ?? DEFAULTS[this.platform.id] ?? '';
    const { edit, nodeLocalEdit, serverBlock, negativeTtl } = advice;
    const key = JSON.stringify([corefile, edit?.text, nodeLocalEdit?.text, serverBlock, negativeTtl]);
    const found =
      this.files.get(key) ??
      formatsOf(this.platform.delivery).map((format) => [format, applied(advice, format, corefile)] as const);
    this.files.set(key, found);
    return found;
  }

  private add(name: string, text: Omit<AdvisedText, 'name' | 'versions'>, given: readonly CoreDnsVersion[]): void {
    const key = JSON.stringify([text.corefile, text.custom]);
    const before = this.all.get(key) ?? { name, ...text, versions: [] };
    this.all.set(key, {
      ...before,
      versions: COREDNS_VERSIONS.filter((version) => [...before.versions, ...given].includes(version)),
    });
  }
}

/** Every Corefile that the advisor generates for each platform, for all combinations of its inputs. */
export function advised(platforms: readonly Platform[] = PLATFORMS): readonly Advised[] {
  return platforms.map((platform) => {
    const texts = new Texts(platform);
    const kinds: Partial<Record<Advice['kind'], number>> = {};
    for (const situation of situations(platform).filter((each) => !contradicts(each))) {
      const advice = advise(situation);
      kinds[advice.kind] = (kinds[advice.kind] ?? 0) + 1;
      if (advice.kind !== 'nothing' && advice.kind !== 'refused') texts.addAdvice(situation, advice);
    }
    return { platform, texts: texts.list, kinds };
  });
}

/** The Corefiles of the example before and after its patch. */
export function exampleTexts(): readonly AdvisedText[] {
  const folder = join(__dirname, '../../..', 'examples', 'coredns-negative-cache');
  const read = (file: string) => readFileSync(join(folder, file), 'utf8');
  const [after] = parseAllDocuments(read('manifests/cluster-dns.k8s.yaml'))
    .map((document) => document.toJS())
    .filter(({ kind }) => kind === 'ConfigMap');
  return [
    { name: 'example, before', corefile: read('corefile.before'), versions: COREDNS_VERSIONS },
    { name: 'example, after', corefile: after.data.Corefile, versions: from(DISABLE_SINCE) },
  ];
}

/** Lists the platforms that can be patched, but for which no test case has produced a Corefile. */
export function withoutTexts(all: readonly Advised[]): string[] {
  const takesNone = ({ delivery }: Platform) => delivery === 'no-setting' || delivery === 'no-corefile';
  return all
    .filter(({ platform, texts }) => texts.length === 0 && !takesNone(platform))
    .map(
      ({ platform: { id }, kinds }) => `${id} takes a change, and there is no text for it: ${JSON.stringify(kinds)}`,
    );
}

/** The zones that CoreDNS must list as served when it starts. */
function served({ corefile, ownZones = [] }: AdvisedText): string[] {
  const keys = parse(corefile).blocks.flatMap(({ keys: own }) => own.map(({ text }) => text.replace(/\.?:/, '.:')));
  const [port] = keys.map((key) => key.replace(/^.*:/, ''));
  return [...keys, ...ownZones.map((zone) => `${zone}.:${port}`)];
}

/** One trial for each Corefile and each CoreDNS version that it is advised for. */
export function adviceTrials(texts: readonly AdvisedText[]): Trial[] {
  return texts.flatMap((each) =>
    each.versions.map((version) => ({
      name: each.name,
      version,
      text: each.corefile,
      files: Object.fromEntries(Object.entries(each.custom ?? {}).map(([key, text]) => [`custom/${key}`, text])),
      env: {},
      ofCluster: true,
      expected: { served: served(each) },
    })),
  );
}
