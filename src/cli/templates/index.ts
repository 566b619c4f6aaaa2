export { RENOVATE_FILE, appFiles, nextSteps, type AppFile, type AppPlan, type Library } from './app';
export { chartModule, declaration } from './example';
export { appName, serverNamed } from './names';
export type { TemplateServer } from './server';
export { SERVERS } from './servers';
