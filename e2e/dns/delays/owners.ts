import { failed, Result } from './result';
import { advise } from '../../../src/dns/advice/advise';
import { deliver } from '../../../src/dns/advice/deliver';
import { KubernetesObject } from '../../../src/dns/advice/delivery/rendered';
import { platformOf } from '../../../src/dns/advice/platforms';
import { ApiClient } from '../../harness/control-plane/api-client';

/** Two Git repositories that each manage one key of the ConfigMap coredns-custom. */
const OWNERS = ['shop', 'search'] as const;
/**
 * The default field manager of `kubectl apply --server-side` (kubectl pkg/cmd/apply/apply.go). Argo CD and Flux also
 * use one name for all their apps.
 */
const SHARED = 'kubectl';
const PATH = '/api/v1/namespaces/kube-system/configmaps/coredns-custom';

/** The object that a repository renders, and the field manager that it is advised to use. */
interface Owned {
  readonly object: KubernetesObject;
  readonly manager: string;
}

function owned(key: string): Owned {
  const advice = advise({
    platform: platformOf('aks')!,
    services: [{ service: 'redis', namespace: key, domain: 'cluster.local' }],
    scope: 'service',
    key,
  });
  const [{ object, how, fileName }] = deliver(advice, 'coredns-custom');
  const steps = how(fileName);
  const [, manager] = /--field-manager (\S+)/.exec(steps.join('\n')) ?? [];
  if (!object || !manager) throw new Error(`the advice tells no field manager: ${steps.join('; ')}`);
  return { object, manager };
}

/** The keys that remain after both repositories have applied their key, and the first one has applied it again. */
async function keysAfter(client: ApiClient, manager: (own: Owned) => string): Promise<string> {
  const [first, second] = OWNERS.map(owned);
  for (const own of [first, second]) await client.apply([own.object], { fieldManager: manager(own), force: false });
  const between = Object.keys((await client.get(PATH)).data).sort();
  await client.apply([first.object], { fieldManager: manager(first), force: false });
  const after = Object.keys((await client.get(PATH)).data).sort();
  await client.delete(PATH);
  return `${between.join(' ')}, then ${after.join(' ')}`;
}

const CASES: ReadonlyArray<{ readonly fix: string; readonly manager: (own: Owned) => string; readonly keys: string }> =
  [
    { fix: 'one field manager', manager: () => SHARED, keys: 'search.server, then shop.server' },
    {
      fix: 'a field manager each',
      manager: ({ manager }) => manager,
      keys: 'search.server shop.server, then search.server shop.server',
    },
  ];

export const OWNERS_TEXT = 'coredns-custom of two owners';

/**
 * Tests server-side apply by two repositories. If they share a field manager, each apply removes the key of the other.
 */
export async function ownersOfKeys(client: ApiClient): Promise<Result[]> {
  const results: Result[] = [];
  for (const { fix, manager, keys } of CASES) {
    const named = { text: OWNERS_TEXT, version: '-', fix };
    try {
      const found = await keysAfter(client, manager);
      if (found === keys) {
        results.push({ text: OWNERS_TEXT, coreDns: '-', fix, bounds: keys, others: '', passed: true });
      } else {
        results.push(failed(named, new Error(`the keys are ${found}, and not ${keys}`)));
      }
    } catch (error) {
      results.push(failed(named, error as Error));
    }
  }
  return results;
}
