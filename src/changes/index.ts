export { needsManualSteps, type Change } from './change';
export { compareTexts, type ComparedTexts } from './compare-texts';
export { CHANGE_REPORTS } from './reports';
export { problemsOf } from './text-problems';
export { Texts } from '../checker/texts';
export { parseMinor, versionsOf } from '../rules/runner/target';
