export { needsManualSteps, type Change } from './change';
export { compareTexts, type ComparedTexts } from './compare-texts';
export { CHANGE_REPORTS } from '../reports';
export { problemsOf, type ProblemOptions } from './text-problems';
export { hintsOn } from '../reports/called-programs';
export { APPLIED_BY_CHOICES, isAppliedBy } from '../../check/engine/applied-by';
export { DEFAULT_SETTINGS } from '../../check/engine/settings';
export { Texts } from '../../check/engine/texts';
export { parseMinor, versionsOf } from '../../rules/runner/target';
