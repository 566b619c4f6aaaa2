// How each tool takes an existing Deployment to the strategy Recreate, and whether `diff` predicts that.
import { App, Controller } from './controller';
import { failed, Named, Result, result } from './result';
import { Tool } from './tools';
import { DEFAULT_SETTINGS } from '../../../src/check/engine';
import { compare } from '../../../src/diff/pipeline/compare';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';

export interface RecreateCase extends Named {
  /** The strategy in each commit. The last one is Recreate. */
  readonly strategies: ReadonlyArray<object | undefined>;
  readonly isRejected: boolean;
  /** Set if the last two commits do not show the rejection, so that `diff` only lists it for review. */
  readonly isOnlyReviewed?: boolean;
  /** The sync options of Argo CD, if they are not `ServerSideApply=true`. Such a case does not run under Flux. */
  readonly syncOptions?: string;
}

const RECREATE = { type: 'Recreate' };
const NO_SURGE = { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } };
const DEFAULTS = { rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } };

export const RECREATE_CASES: readonly RecreateCase[] = [
  { name: 'at-once', what: 'in one commit', strategies: [undefined, RECREATE], isRejected: true },
  {
    name: 'null',
    what: 'with rollingUpdate: null',
    strategies: [undefined, { ...RECREATE, rollingUpdate: null }],
    isRejected: true,
  },
  {
    name: 'type-stated',
    what: 'after type: RollingUpdate',
    strategies: [{ type: 'RollingUpdate' }, RECREATE],
    isRejected: true,
  },
  { name: 'advice', what: 'in two commits', strategies: [undefined, NO_SURGE, RECREATE], isRejected: false },
  {
    name: 'one-field',
    what: 'after only maxSurge',
    strategies: [{ rollingUpdate: { maxSurge: 0 } }, RECREATE],
    isRejected: false,
  },
  {
    name: 'defaults',
    what: 'after a commit that states the defaults',
    strategies: [undefined, DEFAULTS, RECREATE],
    isRejected: true,
    isOnlyReviewed: true,
  },
  {
    name: 'client-side',
    what: 'in one commit, with client-side apply',
    strategies: [undefined, RECREATE],
    isRejected: false,
    syncOptions: 'Validate=false',
  },
  {
    name: 'client-side-advice',
    what: 'in two commits, with client-side apply',
    strategies: [undefined, NO_SURGE, RECREATE],
    isRejected: false,
    syncOptions: 'Validate=false',
  },
  {
    name: 'replace',
    what: 'with Replace=true',
    strategies: [undefined, RECREATE],
    isRejected: false,
    syncOptions: 'ServerSideApply=true,Replace=true',
  },
].map((each) => ({ ...each, name: `strategy-${each.name}`, subject: 'a Deployment that gets the strategy Recreate' }));

export function recreateCases({ family }: Tool): RecreateCase[] {
  return RECREATE_CASES.filter(({ syncOptions }) => family === 'Argo CD' || syncOptions === undefined);
}

function deployment({ name, syncOptions = 'ServerSideApply=true' }: RecreateCase, strategy?: object): KubernetesObject {
  const labels = { app: 'db' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'db', image: 'example.com/db:1.0' }] } };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'db', namespace: name, annotations: { 'argocd.argoproj.io/sync-options': syncOptions } },
    spec: { ...(strategy && { strategy }), selector: { matchLabels: labels }, template },
  };
}

function wrongPredictions(each: RecreateCase, { family }: Tool): string[] {
  const [old, next] = each.strategies.slice(-2).map((strategy) => [deployment(each, strategy)]);
  const settings = { ...DEFAULT_SETTINGS, appliedBy: family === 'Flux' ? 'flux' : 'argo-cd' } as const;
  const { changes, notJudged } = compare(old, next, { minor: 34, settings });
  const isPredicted = each.isOnlyReviewed ? notJudged.length > 0 : changes.some(({ effect }) => effect === 'rejected');
  return isPredicted === each.isRejected ? [] : ['diff predicts the opposite'];
}

/** A rejected case goes on with the advice, so every case must end with Recreate on the same Deployment. */
export async function runRecreateCase(
  { client }: ControlPlane,
  tool: Tool,
  controller: Controller,
  each: RecreateCase,
): Promise<Result> {
  const stored = () => client.get<KubernetesObject>(`/apis/apps/v1/namespaces/${each.name}/deployments/db`);
  const merge = async (app: App, strategy?: object): Promise<void> => {
    await app.commit([deployment(each, strategy)]);
    await app.whenSettled();
  };
  try {
    const app = await controller.create(each.name, [deployment(each, each.strategies[0])]);
    await app.whenSettled();
    const { uid } = (await stored()).metadata;
    for (const strategy of each.strategies.slice(1, -1)) await merge(app, strategy);
    if (each.isRejected) {
      await app.commit([deployment(each, each.strategies.at(-1))]);
      await app.whenRefused();
      await merge(app, NO_SURGE);
    }
    await merge(app, each.isRejected ? RECREATE : each.strategies.at(-1));

    const { metadata, spec } = await stored();
    return result(each, each.isRejected ? 'rejected, and then applied in two commits' : 'applied', [
      ...wrongPredictions(each, tool),
      ...(spec.strategy.type === 'Recreate' ? [] : ['the strategy has not changed']),
      ...(metadata.uid === uid ? [] : ['the Deployment was created again']),
    ]);
  } catch (error) {
    return failed(each, error as Error);
  }
}
