import { AppFile, AppPlan, RENOVATE_FILE, appFiles } from './app';
import { SERVERS } from './servers';

/** The code that `adopt` generated, with the data for the app's test snapshot. */
export interface AdoptedProgram {
  readonly program: string;
  readonly identities: string;
}

export const STEPS_AFTER_ADOPTING = `\
  npm install              installs cdk8s, jest and the library
  npm test                 compares names, volumes and start order with the snapshot
  npm run synth            checks the manifests and writes them to dist/
  kubectl diff -f dist/    must show no change under spec.template
  kubectl apply -f dist/   takes over the existing objects
`;

/** The files of an adopted app: those of `init`, with a different main.ts, snapshot and help text. */
export function adoptedAppFiles(plan: Omit<AppPlan, 'server'>, { program, identities }: AdoptedProgram): AppFile[] {
  const server = { ...SERVERS[0], identities };
  const own: Record<string, string> = { 'main.ts': program, 'help': STEPS_AFTER_ADOPTING };
  // The rules for Renovate apply to server classes, which `adopt` does not write.
  const files = appFiles({ ...plan, server }).filter(({ fileName }) => fileName !== RENOVATE_FILE);
  return files.map(({ fileName, text }) => ({ fileName, text: own[fileName] ?? text }));
}
