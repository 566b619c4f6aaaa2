import { deepStrictEqual, notStrictEqual, strictEqual } from 'assert';
import { elasticsearchImage } from './image';
import { ElasticsearchChart } from '../../../../examples/elasticsearch/main';
import { JAVA_PACKAGES } from '../../../harness/build/java-libraries';
import { Scenario } from '../../runner/scenario';
import { showLess, showScale } from '../../support/columns';
import { loseDisk } from '../../support/disk';
import { example, startExample } from '../../support/example';
import { Ledger } from '../../support/ledger';

export const elasticsearchCluster: Scenario = {
  name: 'elasticsearch-cluster',
  description:
    'Elasticsearch stays one cluster with all documents when node 0 loses its disk, when the list of first masters is removed, and when it grows to four nodes and shrinks to two by voting exclusions',
  system: 'Elasticsearch',
  images: () => [elasticsearchImage()],
  packages: JAVA_PACKAGES,
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await startExample(context, ElasticsearchChart);
    const { client } = context;
    const url = (path: string, pod = 'es-0') => context.path(`pods/${pod}:9200/proxy/${path}`);
    const green = (nodes: number) =>
      context.eventually(`${nodes} nodes with all shards`, async () => {
        const health = await client.get(url('_cluster/health'));
        deepStrictEqual([health.status, health.number_of_nodes], ['green', nodes]);
      });
    const state = (pod?: string) => client.get(url('_cluster/state/metadata,nodes?local=true', pod));
    const uuids = () => Promise.all(set.identity.pods.map(async ({ name }) => (await state(name)).cluster_uuid));
    const members = async () => Object.values<any>((await client.get(url('_nodes/settings'))).nodes);
    const founders = async () => (await members()).map(({ settings }) => settings.cluster.initial_master_nodes);
    const ledger = new Ledger(context, set, {
      add: (word) => client.post(url(`words/_doc/${word}?refresh=true`), {}),
      read: async (pod) =>
        (await client.get(url('words/_search?size=100&preference=_only_local', pod))).hits.hits.map(
          ({ _id }: any) => _id,
        ),
    });
    await green(3);
    const [uuid] = await uuids();
    context.runs('elasticsearch', (await members())[0].version);
    notStrictEqual(uuid, '_na_');
    // Keep a replica on every node, so that each node's own copy can be checked.
    await client.post(url('_index_template/words'), {
      index_patterns: ['words'],
      template: { settings: { auto_expand_replicas: '0-all' } },
    });
    await ledger.replicate('first');

    await loseDisk(context, set, await set.pod(0));
    await ledger.replicate('disk-lost');
    deepStrictEqual(await uuids(), [uuid, uuid, uuid]);
    deepStrictEqual(await founders(), Array(3).fill(['es-0', 'es-1', 'es-2']));

    await context.apply(example(context, ElasticsearchChart, { bootstrapped: true }));
    await ledger.showUpdate();
    deepStrictEqual(await founders(), [undefined, undefined, undefined]);
    await ledger.showKill(await set.pod(1));
    await ledger.showDrain(await set.pod(2));

    const votes = async (name: string): Promise<boolean> => {
      const { nodes, metadata } = await state();
      return metadata.cluster_coordination.last_committed_config.some((id: string) => nodes[id]?.name === name);
    };
    // These two requests go through kubectl, because they must have no body.
    const exclude = async (name: string) => {
      await context.kubectl.run([
        'create',
        '--raw',
        url(`_cluster/voting_config_exclusions?node_names=${name}`),
        '--filename=-',
      ]);
      strictEqual(await votes(name), false);
    };
    const goesOnWith = async (nodes: number) => {
      await context.eventually('the exclusion to be cleared', () =>
        context.kubectl.run(['delete', '--raw', url('_cluster/voting_config_exclusions')]),
      );
      await ledger.replicate(`${nodes}-nodes`);
      await green(nodes);
    };
    await showScale(
      set,
      async ({ name }) => {
        await ledger.replicate('4-nodes');
        await green(4);
        await exclude(name);
      },
      () => goesOnWith(3),
    );
    deepStrictEqual(await uuids(), [uuid, uuid, uuid]);

    // Only three of four nodes are voters, so removing the fourth may not have tested an exclusion. The third is
    // certainly a voter.
    strictEqual(await votes('es-2'), true);
    await exclude('es-2');
    await showLess(set, () => goesOnWith(2));
  },
};
