import { AppFile, AppPlan, appFiles } from './app';
import { SERVERS } from './servers';

/** A program that `adopt` wrote, with what the snapshots of its app hold. */
export interface AdoptedProgram {
  readonly program: string;
  readonly identities: string;
  readonly manifests: readonly any[];
}

export const STEPS_AFTER_ADOPTING = `\
  npm install              installs cdk8s, jest and the library
  npm test                 compares pod names, PVCs and start order with the snapshot
  npm run synth            checks the manifests and writes them to dist/
  kubectl diff -f dist/    must show no change under spec.template
  kubectl apply -f dist/   takes over the existing objects
`;

/** The app of `init`, with the program, snapshots and next steps of an adoption in place of those of a server. */
export function adoptedAppFiles(
  plan: Omit<AppPlan, 'server'>,
  { program, identities, manifests }: AdoptedProgram,
): AppFile[] {
  const claims = JSON.stringify(
    manifests.flatMap(({ spec }) => spec?.volumeClaimTemplates ?? []).map(({ spec }) => spec),
  );
  const server = { ...SERVERS[0], identities, claims };
  const own: Record<string, string> = { 'main.ts': program, 'help': STEPS_AFTER_ADOPTING };
  return appFiles({ ...plan, server }).map(({ fileName, text }) => ({ fileName, text: own[fileName] ?? text }));
}
