// Writes what the cases of `npm run test:all -- gitops` assert into docs/guides/gitops.md and docs/guides/growing-a-volume.md.
import { Guide, guideWith, markdownTable } from './guide-section';
import { bringFiles } from '../../scripts/owned-files';
import { KUBERNETES_VERSIONS } from '../build/programs';
import { APPS } from '../gitops/apps';
import { claimCases, HAPPENINGS, Promised } from '../gitops/claim-cases';
import { Delivery, GROWTH_CASES } from '../gitops/growth';
import { TOOLS } from '../gitops/tools';
import { Case, casesOn } from '../procedures/cases';

const COMMAND = 'npx ts-node -T -P e2e/tsconfig.json e2e/tables/gitops-table.ts';

/** What each tool does to the claims and pods of a set, with or without `untracked: true`. */
export function claimsTable(untracked: boolean): string {
  const title = untracked ? 'a set with `untracked: true`' : 'a set with the default labels';
  const rows = HAPPENINGS.map((happening) => {
    const cells = TOOLS.map(({ tracksByLabel }) => {
      const found = claimCases(tracksByLabel).find(
        (each) => each.happening === happening && each.untracked === untracked,
      );
      return inWords(found!.promised);
    });
    return [happening.what, ...cells];
  });
  return markdownTable([title, ...TOOLS.map(({ column }) => column)], rows);
}

function inWords({ claims, pods }: Promised): string {
  const ofClaims = claims === 'kept' ? 'claims kept' : `**claims ${claims}**`;
  return pods === undefined ? ofClaims : `${ofClaims}, pods ${pods}`;
}

/** What each procedure must keep, which is the same under all tools. */
export function proceduresTable(cases: readonly Case[]): string {
  return markdownTable(
    ['a procedure of `diff`, and its way back', 'storage', 'pods'],
    cases.map((each) => [each.what, storageAfter(each), podsAfter(each)]),
  );
}

function setsOf({ old, now }: Case): any[] {
  return [old, now].map((objects) => objects.find(({ kind }) => kind === 'StatefulSet'));
}

function storageAfter(procedure: Case): string {
  const [old, now] = setsOf(procedure);
  if (old.spec.volumeClaimTemplates === undefined) return 'none';
  const isMoved = old.metadata.name !== now.metadata.name || old.metadata.namespace !== now.metadata.namespace;
  return isMoved && !procedure.keepsPods ? 'volumes kept' : 'claims kept';
}

function podsAfter(procedure: Case): string {
  const [old, now] = setsOf(procedure);
  if (!procedure.keepsPods) return 'replaced';
  if (now.spec.replicas === 0) return 'stopped';
  return now.spec.replicas < old.spec.replicas ? 'remaining ones kept' : 'kept';
}

/** What each app must be after its installation, which is the same under all tools. */
export function appsTable(): string {
  return markdownTable(
    ['installed with a storage class that waits', 'the tool reports', 'scripts and pod templates', 'variables of Flux'],
    APPS.map(({ subject, uses }) => [subject, 'healthy', 'unchanged', uses.length > 0 ? 'replaced' : 'none']),
  );
}

export function gitOpsGuide(): Guide {
  const tables = [claimsTable(false), claimsTable(true), proceduresTable(casesOn(KUBERNETES_VERSIONS[0])), appsTable()];
  return guideWith('gitops.md', 'generated', tables.join('\n'));
}

const OUTCOMES = {
  grown: 'PVCs grow',
  kept: 'PVCs kept',
  refused: 'sync fails, PVCs kept',
  deleted: '**PVCs deleted**',
};

/** What each tool does to the PVCs that `growTo` renders. */
export function growthGuide(): Guide {
  const deliveries: Delivery[] = ['Argo CD', 'Flux', 'kubectl'];
  const rows = GROWTH_CASES.map(({ what, under, outcome }) => [
    what,
    ...deliveries.map((delivery) => (under.includes(delivery) ? OUTCOMES[outcome] : '')),
  ]);
  return guideWith('growing-a-volume.md', 'generated', markdownTable(['What happens', ...deliveries], rows));
}

if (require.main === module) {
  process.exitCode = bringFiles([gitOpsGuide(), growthGuide()], COMMAND, process.argv.includes('--check'));
}
