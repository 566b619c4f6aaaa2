import { Corefile } from '../../../model/corefile/cst';
import { Unread } from '../../../model/corefile/edit';
import { SHORTEST_TTL } from '../../../model/corefile/own-cache-lines';
import { Advice, AdviceRefusal } from '../advice';
import { wait } from '../chain';
import { positiveWait } from '../explain';
import { Question } from '../question';
import { Remedy } from '../remedy';
import { memberName } from '../service-name';

/** The planned change to CoreDNS for one delivery method. */
export interface DeliveryPlan extends Partial<Pick<Advice, 'edit' | 'serverBlock' | 'negativeTtl'>> {
  readonly kind: Advice['kind'];
  readonly reasons: readonly string[];
  readonly costs: readonly string[];
  readonly refusals: readonly AdviceRefusal[];
}

export function nothing(reason: string, ...reasons: readonly string[]): DeliveryPlan {
  return { kind: 'nothing', reasons: [reason, ...reasons], costs: [], refusals: [] };
}

export const NEEDS_NO_CHANGE = 'CoreDNS already expires these names soon enough: its Corefile needs no change';

export function refused(refusals: readonly AdviceRefusal[]): DeliveryPlan {
  return { kind: 'refused', reasons: [], costs: [], refusals };
}

/** Warns about imported files that were not read, since their server blocks or plugins may answer first. */
export function unreadReasons({ between, inside }: Unread): string[] {
  return [
    ...(between.length === 0
      ? []
      : [`not read: ${between.join(', ')}; a server block in one of them may answer instead`]),
    ...(inside.length === 0 ? [] : [`not read: ${inside.join(', ')}; plugins in one of them may answer first`]),
  ];
}

/** Whether the Corefile is certain to have the effect of the remedy already, so that it needs no change. */
export function hasEffectAlready(
  file: Corefile | undefined,
  { services, situation }: Question,
  { disables }: Remedy,
): boolean {
  if (!file || file.errors.length > 0) return false;
  const longest = disables ? 0 : SHORTEST_TTL;
  return services.every((service) => {
    const name = memberName(service);
    const negative = wait(file, undefined, name, 'denial');
    if (!negative.exact || negative.seconds === undefined || negative.seconds > longest) return false;
    if (!disables || situation.denialOnly) return true;
    // Names expanded by the search list are outside a Service's zone, so only the wider scopes can cover them.
    const positive =
      situation.scope === 'service' ? wait(file, undefined, name, 'success') : positiveWait(file, undefined, service);
    return positive.exact && positive.seconds === 0;
  });
}
