export {
  GIT_ATTRIBUTES,
  PNPM_FILE,
  RENOVATE_FILE,
  WORKFLOW_FILE,
  appFiles,
  nextSteps,
  workflowFor,
  type AppFile,
  type AppPlan,
  type Library,
} from './app';
export { chartModule, declaration } from './example';
export { TEMPLATES, appName, serverNamed, templateNamed } from './names';
export type { TemplateServer } from './server';
export { SERVERS, WORKLOAD } from './servers';
