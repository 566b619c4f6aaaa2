import type { Result } from './result';
import { CLUSTER_VERSIONS } from '../../harness/build/programs';
import type { ClusterState } from '../../harness/cluster/cluster-state';
import { SCENARIOS_SECTION } from '../../harness/ledger/ledger';
import type { Recorder } from '../../harness/ledger/recorder';
import { writeFaultsPage } from '../../harness/tables/faults-table';
import { writeRehearsalsPage } from '../../harness/tables/rehearsals-table';
import { writeScenariosPage } from '../../harness/tables/scenario-lists';
import { SCENARIOS } from '../core';

/** Why a run tests something else than the entries of the ledger stand for, or undefined if it counts. */
export function whyNotRecorded(ours: Pick<ClusterState, 'version'> | undefined, defaults = false): string | undefined {
  if (ours === undefined) return 'it uses your own cluster';
  if (ours.version !== CLUSTER_VERSIONS[0]) return `it uses Kubernetes ${ours.version}`;
  if (process.env.E2E_RELEASE) return 'E2E_RELEASE chooses the scripts of a release';
  return defaults ? '--defaults changes the manifests' : undefined;
}

/** The scenarios of the fault suite have no entry of their own, because each of their faults has one. */
export async function recordScenario(recorder: Recorder, { scenario, passed, seconds }: Result): Promise<void> {
  if (!isListed(scenario)) return;
  const date = new Date(Date.now() - seconds * 1000).toISOString();
  await recorder.add(SCENARIOS_SECTION, scenario, { passed, date, seconds: Math.round(seconds) }, isListed);
}

export function writePages(): void {
  writeScenariosPage();
  writeRehearsalsPage();
  writeFaultsPage();
}

function isListed(name: string): boolean {
  return SCENARIOS.some((scenario) => scenario.name === name);
}
