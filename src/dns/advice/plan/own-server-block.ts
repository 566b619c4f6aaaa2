import { NEEDS_NO_CHANGE, hasEffectAlready, nothing, DeliveryPlan, refused } from './plan';
import { lostOptions, lostPlugins, serverBlock, serverBlockRefusals } from '../own-server-block';
import { Question } from '../question';
import { remedy } from '../remedy';
import { serviceText } from '../service-name';

const WATCH_COST =
  'a second kubernetes plugin watches the API: requests at the start of CoreDNS rise from 9 to 18, and memory from 66-70 to 79-83 MiB with 3000 Services of 3 endpoints, ' +
  'measured with CoreDNS 1.15.0';
const UNCHECKED =
  'the Corefile was not provided, so it was not checked that it imports *.server and has no server block for one of the zones; ' +
  'options of its kubernetes plugin, such as endpoint, kubeconfig or namespaces, are not copied either';
const OVERRIDES = 'the *.override keys of coredns-custom no longer apply to these names';
const ONE_KEY =
  'CoreDNS does not start if two keys have a server block for the same zone: list each Service in only one key';
const SHARED =
  'coredns-custom is shared: use server-side apply with your own field manager; a client-side apply by a second owner, ' +
  "or a server-side apply with the same field manager, deletes the first owner's keys; Argo CD and Flux use one field manager for all apps, so let a single app " +
  'manage all keys and read the Service names of the other apps from files';
const NAMED_AFTER =
  'the key and the field manager are named after the first Service in alphabetical order: if that Service changes, the old key remains, and its zones are then served ' +
  'twice; choose a stable key (--key, key)';

/** Plans a separate server block for the zones, for platforms on which the main block cannot be changed. */
export function ownServerBlock(question: Question): DeliveryPlan {
  const {
    situation: { platform, key },
    services,
    zones,
    file,
    situation,
  } = question;
  if (hasEffectAlready(file, question, { ...remedy(situation, zones, file), disables: true })) {
    return nothing(NEEDS_NO_CHANGE);
  }
  const refusals = file ? serverBlockRefusals(file, zones) : [];
  if (refusals.length > 0) return refused(refusals);
  const domains = [...new Set(services.map(({ domain }) => domain))];
  const lost = lostPlugins(file, zones);
  const options = lostOptions(file, zones);
  return {
    kind: 'own-server-block',
    serverBlock: {
      key: `${key ?? serviceText(services[0])}.server`,
      text: serverBlock(zones, domains, file, platform.port),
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
      OVERRIDES,
      ...(file ? [] : [UNCHECKED]),
      ONE_KEY,
      ...(key === undefined ? [NAMED_AFTER] : []),
      SHARED,
    ],
    refusals,
  };
}
