import type { FieldPath } from '../../rules/rule';
import { type FieldChange, hazard } from '../change';

/** Collects what a change does to the data of one set. */
export class Outcome {
  readonly hazards: FieldChange[] = [];
  readonly notJudged = new Set<string>();

  /** @param identity see `FieldChange` */
  hazard(ruleId: string, path: FieldPath, message: string, identity: FieldChange['identity'], page?: string): void {
    if (this.hazards.some((known) => known.message === message)) return;
    this.hazards.push({
      ...hazard(ruleId, message),
      path,
      before: path,
      from: undefined,
      to: undefined,
      identity,
      page,
    });
  }
}
