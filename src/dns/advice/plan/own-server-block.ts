import { NEEDS_NO_CHANGE, hasEffectAlready, nothing, DeliveryPlan, refused } from './plan';
import { unknownGardenerRefusals } from '../gardener';
import { lostOptions, lostPlugins, narrowerBlockRefusals, serverBlock, serverBlockRefusals } from '../own-server-block';
import { Question } from '../question';
import { remedy } from '../remedy';
import { servicesZone } from '../service-name';

/**
 * The key of every app that states none. Its zone is the same for every list of Services, and no key with a stated name
 * has that zone, so no sequence of applies can leave two server blocks for one zone.
 */
const SHARED_KEY = 'cdk8s-stateful';

const WATCH_COST =
  'a second kubernetes plugin watches the API: requests at the start of CoreDNS rise from 9 to 18, and memory from 66-70 to 79-83 MiB with 3000 Services of 3 endpoints, ' +
  'measured with CoreDNS 1.15.0';
const UNCHECKED =
  'the Corefile was not provided, so it was not checked that it imports *.server and has no server block for one of the zones; ' +
  'options of its kubernetes plugin, such as endpoint, kubeconfig or namespaces, are not copied either';
const OVERRIDES = 'the *.override keys of coredns-custom no longer apply to these names';
const ONE_KEY =
  'CoreDNS does not start if two keys have a server block for the same zone: list each Service in only one key';
const ALL_SERVICES =
  'the server block answers for all Services of the cluster, without a cache and with a TTL of 5 s, so it stays the same when you add or remove one';

/** Plans a separate server block, for platforms on which the main block cannot be changed. */
export function ownServerBlock(question: Question): DeliveryPlan {
  const { services, file, situation } = question;
  const { platform, key } = situation;
  if (hasEffectAlready(file, question, { ...remedy(situation, question.zones, file), disables: true })) {
    return nothing(NEEDS_NO_CHANGE);
  }
  const isShared = key === undefined;
  const domains = [...new Set(services.map(({ domain }) => domain))];
  const zones = isShared ? domains.map(servicesZone) : question.zones;
  const refusals = [
    ...(file ? [...serverBlockRefusals(file, zones), ...narrowerBlockRefusals(file, zones, question.names)] : []),
    ...unknownGardenerRefusals(situation),
  ];
  if (refusals.length > 0) return refused(refusals);
  const lost = lostPlugins(file, zones, domains);
  const options = lostOptions(file, zones);
  return {
    kind: 'own-server-block',
    serverBlock: {
      key: `${key ?? SHARED_KEY}.server`,
      text: serverBlock(zones, domains, file, platform, isShared),
      zones,
      isShared,
    },
    reasons: [platform.because, 'the server block has no cache, so neither positive nor negative answers are cached'],
    costs: [
      WATCH_COST,
      ...(lost.length > 0
        ? [`these names are no longer handled by these plugins of the main server block: ${lost.join(', ')}`]
        : []),
      ...(options.length > 0
        ? [`these options of the kubernetes plugin in the main server block are not copied: ${options.join(', ')}`]
        : []),
      isShared ? ALL_SERVICES : OVERRIDES,
      ...(file ? [] : [UNCHECKED]),
      ...(isShared ? [] : [ONE_KEY]),
    ],
    refusals,
  };
}
