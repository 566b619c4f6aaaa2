export const STEP_TITLES = {
  'start': 'first start',
  'delete-first-pod': 'deleted first pod',
  'rolling-restart': 'rolling restart',
  'stop-and-start': 'stop of all pods',
  'lost-disk': 'lost disk',
  'update': 'update',
  'stop-after-update': 'stop after the update',
} as const;

export type StepId = keyof typeof STEP_TITLES;

/** All other steps need the first start. */
export const SKIPPABLE_STEPS = (Object.keys(STEP_TITLES) as StepId[]).filter((id) => id !== 'start');

/** The table of a report shows titles, so `--skip` takes those as well as ids. */
export function skippableStep(name: string): StepId | undefined {
  return SKIPPABLE_STEPS.find((id) => id === name || STEP_TITLES[id] === name);
}
