import { Advice, AdviceKind, AdviceRefusal, Situation } from './advice';
import { WaitExplanation, explain } from './explain';
import { FrontCache, frontCacheSentences } from './front-cache';
import { copiedBlocks } from './gardener';
import { inputRefusals } from './input-refusals';
import {
  autopathNotes,
  bundleNotes,
  configMapNotes,
  domainNotes,
  foreignNotes,
  nodeCacheNotes,
  ownerNotes,
  platformNotes,
  probeNotes,
  restoredNotes,
  templateNotes,
} from './notes';
import { IMPORT_OF_OVERRIDES } from './own-server-block';
import { nodeLocalPlan } from './plan/node-local';
import { operatorField } from './plan/operator-field';
import { ownServerBlock } from './plan/own-server-block';
import { nothing, DeliveryPlan } from './plan/plan';
import { wholeText } from './plan/whole-text';
import { Question, question } from './question';
import { liveSentences } from './reload';
import { shortened } from './remedy';
import { patchCache } from '../../model/corefile/edit';

const OWNER =
  'only one repository can own a Corefile: if several repositories need names in it, let one of them render it, ' +
  'and have the others give it a list of their Services, with one `<service>.<namespace>` per line';

function plan(asked: Question): DeliveryPlan {
  const { platform } = asked.situation;
  switch (platform.delivery) {
    case 'no-corefile':
      return nothing(platform.because, ...platform.notes);
    case 'own-server-block':
      return ownServerBlock(asked);
    case 'dns-operator':
      return operatorField(asked);
    default:
      return wholeText(asked);
  }
}

function explained({ situation: { current }, services, front, readings }: Question): WaitExplanation | undefined {
  return current && explain(current.corefile, front, services, readings);
}

/** Computes the cache delays that remain after the planned change. */
function effect(
  { situation, services, zones, readings, ...asked }: Question,
  own: DeliveryPlan,
  nodeLocalText?: string,
): WaitExplanation | undefined {
  const { current } = situation;
  const copied = own.serverBlock && copiedBlocks(situation, asked.nodeLocalFile, own.serverBlock.zones);
  const front = nodeLocalText ?? (copied === undefined ? asked.front : `${asked.front}\n${copied}`);
  if (own.serverBlock) {
    // The overrides cannot add a cache: the main block imports them too, and CoreDNS allows it only one.
    const block = own.serverBlock.text.replace(IMPORT_OF_OVERRIDES, '');
    return explain(`${current?.corefile ?? ''}\n${block}`, front, services, readings);
  }
  if (!current) return undefined;
  if (own.negativeTtl === undefined) return explain(own.edit?.text ?? current.corefile, front, services, readings);
  // Simulate the Corefile that the DNS operator renders for `negativeTTL`.
  const result = patchCache(current.corefile, shortened(zones, own.negativeTtl), readings.coreDns);
  return result.refusal ? undefined : explain(result.text, front, services, readings);
}

/** Adds the cache to an explanation that only covers the Corefiles. */
function behind(cache: FrontCache | undefined, explanation?: WaitExplanation): WaitExplanation | undefined {
  return explanation && { ...explanation, sentences: [...explanation.sentences, ...frontCacheSentences(cache)] };
}

function refused(asked: Question, refusals: readonly AdviceRefusal[], before?: WaitExplanation): Advice {
  const {
    situation: { platform },
    services,
    zones,
  } = asked;
  return {
    kind: 'refused',
    platform,
    services,
    zones,
    reasons: [],
    costs: [],
    notes: [],
    live: [],
    ...(before && { before }),
    refusals,
  };
}

function notes({ situation, file, nodeLocalFile, services }: Question, after: WaitExplanation | undefined): string[] {
  const domain = services[0]?.domain;
  return [
    ...nodeCacheNotes(situation),
    ...autopathNotes(after),
    ...(situation.domainStated ? [] : domainNotes(file, domain)),
    ...templateNotes(file, domain),
    ...probeNotes(situation.platform, file),
    ...configMapNotes(situation),
    ...restoredNotes(situation, file),
    ...ownerNotes(situation),
    ...bundleNotes(situation, file),
    ...foreignNotes(file, nodeLocalFile),
  ];
}

/** Decides how to change a cluster's DNS caching. Uses only its input, and never contacts the cluster. */
export function advise(situation: Situation): Advice {
  const asked = question(situation);
  const wrong = inputRefusals(asked);
  if (wrong.length > 0) return refused(asked, wrong);
  const today = explained(asked);
  const own = plan(asked);
  const front = nodeLocalPlan(asked);
  const refusals = [...own.refusals, ...front.refusals];
  if (refusals.length > 0) return refused(asked, refusals, today);
  const kind: AdviceKind = own.kind === 'nothing' && front.edit ? 'edit' : own.kind;
  const changes = kind !== 'nothing';
  const after = behind(situation.platform.frontCache, changes ? effect(asked, own, front.edit?.text) : today);
  const before = changes ? today : after;
  return {
    ...own,
    kind,
    platform: situation.platform,
    services: asked.services,
    zones: asked.zones,
    reasons: [...own.reasons, ...front.reasons],
    costs: [
      ...own.costs,
      ...front.costs,
      ...(changes ? platformNotes(situation) : []),
      ...(kind === 'edit' ? [OWNER] : []),
    ],
    notes: notes(asked, after),
    live: changes ? liveSentences(asked.file, situation.platform.live) : [],
    ...(before && { before }),
    ...(after && { after }),
    ...(front.edit && { nodeLocalEdit: front.edit }),
    refusals,
  };
}
