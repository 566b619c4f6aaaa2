import { compileFunction } from 'vm';
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { codeBlocksOf } from './container-guide';
import { Members, StatefulWorkload, UpdatePolicy } from '../../../src';

export type GuideServer = 'consul' | 'nomad';

/** The example of a server in the guide to stable addresses. */
export function peerExample(server: GuideServer): string {
  return codeBlocksOf('cluster-dns.md').find((code) => code.startsWith(`const ${server} = `))!;
}

/** The same example as it would be without peer Services, so that each member announces the address of its pod. */
export function withPodAddresses(example: string): string {
  return example
    .replace(/^\w+\.addPeerServices\(\);$/m, '')
    .replace(/^address=.*$/m, () => 'address=$(hostname -i)')
    .replaceAll('{peerFqdn}', '{fqdn}');
}

export function declarePeerExample(chart: Chart, server: GuideServer, code = peerExample(server)): StatefulWorkload {
  const scope = { chart, kplus, Members, Size, StatefulWorkload, UpdatePolicy };
  return compileFunction(`${code}\nreturn ${server};`, Object.keys(scope))(...Object.values(scope));
}
