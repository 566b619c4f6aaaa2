import { CORRECTIONS_AFTER_V1, CORRECTIONS_MISSING } from '../../rules/rule';
import { Corrections } from '../corrections';
import { type Declarer, acknowledgementOf } from '../validation/advice';
import type { DeclarationProblem } from '../validation/problem';

/** All sets of corrections, from the oldest to the newest. */
const SETS = Object.values(Corrections);

/** Decides which corrections a workload gets, and remembers the faults that its pods keep. See docs/decisions/0008. */
export class ChosenCorrections {
  private readonly keptFaults = new Set<string>();

  public constructor(private readonly chosen: Corrections | undefined) {}

  /**
   * Whether to apply a correction. If not, the user gets a warning, so call this only if the correction would change
   * the pods.
   *
   * @param since the first set of corrections that includes it
   * @param fault what goes wrong without the correction, as a clause for the warning
   */
  public corrects(since: Corrections, fault: string): boolean {
    const corrected = this.includes(since);
    if (!corrected) this.keptFaults.add(fault);
    return corrected;
  }

  /** Whether the user has chosen this set of corrections or a later one. */
  public includes(set: Corrections): boolean {
    return this.chosen !== undefined && SETS.indexOf(this.chosen) >= SETS.indexOf(set);
  }

  public problems(declarer: Declarer): DeclarationProblem[] {
    const newest = `corrections: Corrections.${SETS[SETS.length - 1].toUpperCase()}`;
    if (this.chosen !== undefined && !SETS.includes(this.chosen)) {
      const message = `${JSON.stringify(this.chosen)} is not a valid value for corrections in this release`;
      return [{ field: 'corrections', message, fix: `write ${newest}` }];
    }
    if (this.keptFaults.size === 0) return [];
    // A separate rule ID, so that an old acknowledgement does not hide faults that were found later.
    const ruleId = this.chosen === undefined ? CORRECTIONS_MISSING : CORRECTIONS_AFTER_V1;
    const state = this.chosen === undefined ? 'not set' : `Corrections.${this.chosen.toUpperCase()}`;
    return [
      {
        ruleId,
        severity: 'warning',
        acknowledgeable: true,
        field: 'corrections',
        message: `corrections is ${state}, so the pods have these known problems: ${[...this.keptFaults].join('; ')}`,
        fix: `write ${newest}, which restarts running pods once; or accept it: ${acknowledgementOf(ruleId, declarer)}`,
      },
    ];
  }
}
