import { AdviceRefusal, Situation } from './advice';
import { gardenerRefusals } from './gardener';
import { answerRefusals, domainRefusals, nodeCacheRefusals } from './kubernetes-domain';
import { isNodeCacheImage, nodeCacheName, nodeCacheVersion, NodeCacheVersion } from './node-cache-image';
import { keyProblem } from './own-server-block';
import { Delivery, NODE_LOCAL_PLATFORM } from './platform';
import { Question } from './question';
import { provenBy } from './remedy';
import { isService, serviceText } from './service-name';
import { atLeast, coreDnsVersion, DISABLE_SINCE, kubernetesMinor, versionText } from './version';
import { Corefile } from '../../model/corefile/cst';
import { Token } from '../../model/corefile/lexer';
import { unreadable } from '../../model/corefile/refusal';
import { directives } from '../../model/corefile/server-block';
import { startProblems } from '../../model/corefile/start-problem';

/** Appended to the fix for an error that older CoreDNS versions do not have. */
const OLDER = '; or, if an older CoreDNS runs with it, specify its version (--coredns-version, coreDnsVersion)';
/** The name of NodeLocal DNSCache's Corefile in messages. */
export const NODE_CACHE = 'NodeLocal DNSCache, Corefile';
const BY_HAND =
  'let the members retry until their peers answer, or give each member its own Service, whose name exists before the pod does';
/** The delivery methods that are generated from the whole Corefile, and therefore need the current one. */
const NEEDS_TEXT: ReadonlySet<Delivery> = new Set<Delivery>([
  'config-map',
  'eks-add-on',
  'helm-chart-config',
  'helm-values',
  'kops-cluster',
  'k0s-config',
  'kubespray-variable',
]);

type Refuse = (code: string, where: string, message: string, fix: string) => void;
type Versions = Pick<Situation, 'kubernetesVersion' | 'coreDnsVersion' | 'nodeLocalCoreDnsVersion'>;

function collector(refusals: AdviceRefusal[]): Refuse {
  return (code, where, message, fix) => refusals.push({ code, where, message, fix });
}

function services({ services: stated }: Question, refuse: Refuse): void {
  if (stated.length === 0) {
    refuse(
      'no-service',
      'services',
      'there is no headless Service whose names could be excluded from the caches',
      'specify one, as <service>.<namespace>',
    );
  }
  for (const service of stated.filter((each) => !isService(each))) {
    refuse(
      'service-name',
      'services',
      `"${serviceText(service)}" in the domain ${service.domain} is not a valid Service name`,
      "write <service>.<namespace> as DNS labels, and use the kubelet's --cluster-domain as the domain",
    );
  }
}

function plainVersion(text: string): NodeCacheVersion | undefined {
  const version = coreDnsVersion(text);
  return version && { version };
}

/** Rejects a CoreDNS version that is invalid, or too old for an option in the Corefile. */
function checkVersion(
  refuse: Refuse,
  field: string,
  text: string,
  found: NodeCacheVersion | undefined,
  file: Corefile | undefined,
): void {
  if (found === undefined) {
    return refuse(
      'coredns-version',
      field,
      `"${text}" is not a valid CoreDNS version`,
      'write a version such as 1.11.3',
    );
  }
  const later = provenBy(file);
  if (later === undefined || atLeast(found.version, DISABLE_SINCE)) return undefined;
  return refuse(
    'coredns-version',
    field,
    `${nodeCacheName(found)} does not start with ${later.text} on line ${later.line}, which requires ${versionText(DISABLE_SINCE)} or later`,
    'specify the version that the cluster runs, or provide a Corefile without this option',
  );
}

/**
 * Rejects versions that are invalid or that the Corefiles contradict.
 *
 * @param ofNodeCache whether `file` is the Corefile of NodeLocal DNSCache rather than of CoreDNS
 */
export function versionRefusals(
  situation: Versions,
  file: Corefile | undefined,
  nodeLocalFile: Corefile | undefined,
  ofNodeCache = false,
): AdviceRefusal[] {
  const refusals: AdviceRefusal[] = [];
  const refuse = collector(refusals);
  const { kubernetesVersion } = situation;
  if (kubernetesVersion !== undefined && kubernetesMinor(kubernetesVersion) === undefined) {
    refuse(
      'kubernetes-version',
      'kubernetesVersion',
      `"${kubernetesVersion}" is not a valid Kubernetes version, so the CoreDNS version cannot be derived`,
      'write a version such as 1.29',
    );
  }
  const { coreDnsVersion: own, nodeLocalCoreDnsVersion: ofNode } = situation;
  if (own !== undefined && !ofNodeCache && isNodeCacheImage(own)) {
    refuse(
      'coredns-version',
      'coreDnsVersion',
      `"${own}" is a NodeLocal DNSCache image, and its tag does not tell which version the cluster's CoreDNS has`,
      'specify the image tag of the CoreDNS pods, and pass this one as the version of NodeLocal DNSCache (--node-local-coredns-version, nodeLocalCoreDnsVersion)',
    );
  } else if (own !== undefined) {
    // `coreDnsVersion` applies to NodeLocal DNSCache's Corefile only if `nodeLocalCoreDnsVersion` is not set.
    checkVersion(
      refuse,
      'coreDnsVersion',
      own,
      ofNodeCache ? nodeCacheVersion(own) : plainVersion(own),
      ofNodeCache && ofNode !== undefined ? undefined : file,
    );
  }
  if (ofNode !== undefined) {
    checkVersion(
      refuse,
      'nodeLocalCoreDnsVersion',
      ofNode,
      nodeCacheVersion(ofNode),
      ofNodeCache ? file : nodeLocalFile,
    );
  }
  return refusals;
}

function platform({ situation: { platform: stated, current, nodeLocal } }: Question, refuse: Refuse): void {
  if (stated.delivery === 'no-setting') refuse('no-setting', stated.title, stated.because, BY_HAND);
  if (stated.delivery === 'no-corefile' && current) {
    refuse(
      'no-corefile',
      stated.title,
      'a Corefile was given, but the platform has none',
      'leave it out, or choose the platform that it comes from',
    );
  }
  if (stated.delivery === 'no-corefile' && nodeLocal) {
    refuse(
      'no-node-cache',
      stated.title,
      'a Corefile for NodeLocal DNSCache was given, but on GKE it cannot be changed',
      `leave it out; or, if you run your own NodeLocal DNSCache, choose the platform ${NODE_LOCAL_PLATFORM} and provide this as its Corefile`,
    );
  }
  if (NEEDS_TEXT.has(stated.delivery) && !current) {
    refuse(
      'corefile-needed',
      stated.title,
      stated.firstText?.message ?? 'a Corefile can only be replaced as a whole, and the current one was not provided',
      stated.firstText?.fix ?? 'provide the current Corefile, or its ConfigMap',
    );
  }
  if (stated.id === NODE_LOCAL_PLATFORM && nodeLocal) {
    refuse(
      'node-local-twice',
      stated.title,
      'NodeLocal DNSCache was given both as the platform and as the cache in front of it: both changes would edit the same ConfigMap, and one would undo the other',
      'leave it out, or choose the platform of CoreDNS and provide its Corefile',
    );
  }
}

/** Refuses a scope that the key of coredns-custom cannot have. */
function scopeOfKey({ situation }: Question, refuse: Refuse): void {
  if (situation.platform.delivery !== 'own-server-block') return;
  const { key, scope, scopeStated } = situation;
  if (key !== undefined && scope === 'cluster') {
    refuse(
      'scope',
      'scope',
      'a separate server block for the cluster domain would take over all names from the main block, so they would lose all its plugins',
      'leave out the key, because the default key covers all Services; or choose the scope service or namespace',
    );
  }
  if (key === undefined && scopeStated && scope !== 'cluster') {
    refuse(
      'scope-without-key',
      'scope',
      `the scope ${scope} needs a key of its own in coredns-custom, because the default key covers all Services of the cluster`,
      'leave out the scope; or specify a key (--key, key), and if coredns-custom already has one for these Services, use its name without .server, ' +
        'because CoreDNS does not start with two keys for one zone',
    );
  }
}

/** Refuses a version of the platform in which no change lasts. */
function platformVersion({ situation: { platform: stated, kubernetesVersion } }: Question, refuse: Refuse): void {
  const minor = kubernetesVersion === undefined ? undefined : kubernetesMinor(kubernetesVersion);
  if (!stated.since || minor === undefined || minor >= stated.since.minor) return;
  refuse(
    'no-setting',
    stated.title,
    `version 1.${minor} has no setting for the Corefile, and can undo an edit of the ConfigMap`,
    stated.since.fix,
  );
}

/** Finds a zone that is still a Go or Jinja template expression, such as `{{ domain }}`. */
function unfilled({ blocks }: Corefile): Token | undefined {
  const words = blocks.flatMap((block) => [
    ...block.keys.map(({ token }) => token),
    ...directives(block, 'kubernetes').flatMap(({ args }) => args),
  ]);
  return words.find(({ text }) => text.includes('{{'));
}

/** Rejects a Corefile that is an unfilled template, that CoreDNS cannot start with, or that it would misread. */
export function textRefusals(file: Corefile | undefined, nodeLocalFile: Corefile | undefined): AdviceRefusal[] {
  const refusals: AdviceRefusal[] = [];
  for (const [what, text] of [
    ['Corefile', file],
    [NODE_CACHE, nodeLocalFile],
  ] as const) {
    const unread = text && unreadable(text);
    const word = text && unfilled(text);
    if (word) {
      refusals.push({
        code: 'template',
        where: `${what} line ${word.line}`,
        message: 'the Corefile is a template whose placeholders are not filled in',
        fix: 'provide the Corefile from the cluster, or the rendered template',
      });
    } else if (unread) {
      refusals.push({
        code: unread.code,
        where: `${what} line ${unread.line}`,
        message: unread.message,
        fix: unread.fix,
      });
    } else if (text) {
      refusals.push(
        ...startProblems(text).map(({ code, token, message, fix, until }) => ({
          code,
          where: `${what} line ${token.line}`,
          message,
          fix: `${fix}${until && !text.reading.version ? OLDER : ''}`,
        })),
      );
    }
  }
  return refusals;
}

function keys({ situation: { key, platform: stated } }: Question, refuse: Refuse): void {
  const problem = key === undefined ? undefined : keyProblem(key, stated);
  if (problem) refuse('key', 'key', problem.message, problem.fix);
}

/** Checks that the Corefiles really belong to this cluster's CoreDNS and NodeLocal DNSCache, respectively. */
function roles({ situation: { platform: stated }, file, nodeLocalFile, services: names }: Question): AdviceRefusal[] {
  const isNodeCache = stated.id === NODE_LOCAL_PLATFORM;
  const domains = file ? domainRefusals(file, names) : [];
  const own =
    file && domains.length === 0
      ? isNodeCache
        ? nodeCacheRefusals(file, names, 'Corefile')
        : answerRefusals(file, names)
      : domains;
  return [...own, ...(nodeLocalFile ? nodeCacheRefusals(nodeLocalFile, names, NODE_CACHE) : [])];
}

/** Validates the user's input, and returns all problems at once. */
export function inputRefusals(question: Question): AdviceRefusal[] {
  const refusals: AdviceRefusal[] = [];
  const refuse = collector(refusals);
  services(question, refuse);
  refusals.push(
    ...versionRefusals(
      question.situation,
      question.file,
      question.nodeLocalFile,
      question.situation.platform.id === NODE_LOCAL_PLATFORM,
    ),
  );
  platform(question, refuse);
  scopeOfKey(question, refuse);
  platformVersion(question, refuse);
  keys(question, refuse);
  refusals.push(
    ...gardenerRefusals(question.situation, question.nodeLocalFile),
    ...textRefusals(question.file, question.nodeLocalFile),
  );
  return refusals.length === 0 ? roles(question) : refusals;
}
