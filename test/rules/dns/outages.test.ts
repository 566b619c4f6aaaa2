import { ApiObject, Testing } from 'cdk8s';
import { found } from '../../../src/dns/advice/answer';
import { explain } from '../../../src/dns/advice/explain';
import { DNS_RULES } from '../../../src/rules/dns';
import { corefileCustomConflict } from '../../../src/rules/dns/corefile-custom-conflict';
import { corefileForwardAddress } from '../../../src/rules/dns/corefile-forward-address';
import { corefileKubernetesReached } from '../../../src/rules/dns/corefile-kubernetes-reached';
import { judge } from '../../../src/rules/runner/run';
import { corefile, platforms } from '../../model/corefile/corefiles';
import * as cases from '../../model/corefile/plugin-cases';
import { chart, db, ruleIds } from '../../support';
import { configMap, holdsForPage, ofKeys } from '../page';

const coredns = (Corefile: string) => configMap('coredns', { Corefile });
const withLines = (lines: string) => coredns(cases.besideKubernetes(lines));
const custom = (data: Record<string, string>) => configMap('coredns-custom', data);
/** The key of coredns-custom for lines of a server block, or for lines that begin another block. */
const keyWith = (lines: string) =>
  custom(lines.startsWith('}') ? { 'a.server': `${lines.slice(1)}\n}\n` } : { 'a.override': lines });
const verdict = (...objects: object[]) =>
  judge(objects, DNS_RULES, { minor: 28, clusterDomain: 'cluster.local' }).map(
    ({ finding }) => `${finding.severity} ${finding.ruleId}`,
  );

test.each(platforms)('the default Corefile of %s has no finding', (platform) => {
  const name = platform === 'NodeLocal' ? 'node-local-dns' : 'coredns';
  expect(verdict(configMap(name, { Corefile: corefile(platform, 'cache 30') }))).toEqual([]);
});

describe('corefile-custom-conflict', () => {
  const CONFLICT = 'error corefile-custom-conflict';
  const IMPORT = 'import custom/*.override';

  holdsForPage(corefileCustomConflict, {
    path: 'data["nas.override"]',
    message:
      'line 1, column 1: nas.override is read inside a server block that already has hosts from the Corefile, and only one is allowed: CoreDNS exits at its next start',
  });

  test.each(Object.entries(cases.ONLY_ONCE).filter(([plugin]) => !['cache', 'kubernetes'].includes(plugin)))(
    'reports %s in an override if the Corefile or another override has it, and not otherwise',
    (_, line) => {
      expect(verdict(withLines(`${line}\n${IMPORT}`), keyWith(line))).toEqual([CONFLICT]);
      expect(verdict(withLines(IMPORT), custom({ 'a.override': line, 'b.override': line }))).toEqual([CONFLICT]);
      expect(verdict(withLines(IMPORT), keyWith(line))).toEqual([]);
      expect(verdict(withLines(line), keyWith(line))).toEqual([]);
    },
  );

  test.each(Object.entries(cases.REPEATABLE))('accepts %s in an override, because it may be repeated', (_, line) => {
    expect(verdict(withLines(`${line}\n${IMPORT}`), keyWith(line))).toEqual([]);
    expect(verdict(keyWith(line))).toEqual([]);
  });

  test.each(['errors', 'kubernetes', 'loop', 'prometheus', 'ready'])(
    "assumes that the platform's Corefile has %s, as that of every platform with coredns-custom does",
    (plugin) => {
      expect(verdict(keyWith(cases.ONLY_ONCE[plugin]))).toEqual([CONFLICT]);
      for (const platform of ['AKS', 'k3s', 'DOKS', 'Gardener'] as const) {
        expect(verdict(coredns(corefile(platform, 'cache')), keyWith(cases.ONLY_ONCE[plugin]))).toEqual([CONFLICT]);
      }
    },
  );

  test('warns about hosts in an override if the platform is unknown, because only k3s has one already', () => {
    const key = keyWith(cases.ONLY_ONCE.hosts);
    expect(verdict(key)).toEqual(['warning corefile-custom-conflict']);
    expect(verdict(coredns(corefile('k3s', 'cache')), key)).toEqual([CONFLICT]);
    expect(verdict(coredns(corefile('AKS', 'cache')), key)).toEqual([]);
  });

  test.each(['.:53', '.', 'dns://.:53', 'a.test .:53', '.:8053'])('reports a server block for %s in a key', (zones) => {
    expect(verdict(custom({ 'a.server': `${zones} {\nwhoami\n}\n` }))).toEqual([CONFLICT]);
  });

  test.each(['.:5300 {\nwhoami\n}', 'a.test:53 {\nwhoami\n}', '.:53 {\nview a {\nexpr true\n}\n}'])(
    'accepts the server block %j in a key',
    (block) => expect(verdict(custom({ 'a.server': block }))).toEqual([]),
  );
});

describe('corefile-kubernetes-reached', () => {
  const TAKEN = 'error corefile-kubernetes-reached';

  holdsForPage(corefileKubernetesReached, {
    fix: 'write fallthrough, without zones, as the last line in the block of hosts',
  });

  test.each(cases.INTERCEPTING)('reports %j in the Corefile and in coredns-custom', (lines) => {
    expect(verdict(withLines(lines))).toEqual([TAKEN]);
    expect(verdict(keyWith(lines))).toContain(TAKEN);
  });

  test.each(cases.NOT_INTERCEPTING)('accepts %j in the Corefile and in coredns-custom', (lines) => {
    expect(verdict(withLines(lines))).toEqual([]);
    expect(verdict(keyWith(lines))).not.toContain(TAKEN);
  });

  test.each([
    'hosts {\nimport more/*\n}',
    'hosts extra.hosts {$ZONE}',
    '}\nlocal:5300 {\nforward . 10.0.0.1',
    '}\nlocal:53 {\nbind 10.0.0.2\nforward . 10.0.0.1',
  ])('accepts %j, which is not known to get the queries of the pods', (lines) => {
    expect(verdict(withLines(lines))).not.toContain(TAKEN);
  });

  test('takes the cluster domain from the kubernetes plugin', () => {
    expect(verdict(coredns('. {\nkubernetes in-addr.arpa k8s.example\nhosts a.hosts example\n}'))).toContain(TAKEN);
  });

  test('reports hosts in the server block in which NodeLocal DNSCache forwards the cluster domain', () => {
    const Corefile = corefile('NodeLocal', 'hosts');
    expect(ofKeys(corefileKubernetesReached, 'node-local-dns', { Corefile })).toHaveLength(1);
  });

  test('makes corefile explain say that no peer is found', () => {
    const service = { service: 'db', namespace: 'prod', domain: 'cluster.local' };
    const explanation = explain(cases.besideKubernetes('hosts'), undefined, [service]);
    expect(found(explanation)).toBe('no peer is found at all, because another plugin answers in place of kubernetes');
    expect(explanation.sentences).toEqual([expect.stringMatching(/^line 4: hosts takes every query for svc\.cluster/)]);
  });
});

describe('corefile-forward-address', () => {
  const ofUpstream = (upstream: string) => verdict(withLines(`forward . ${upstream}`));

  holdsForPage(corefileForwardAddress, { fix: 'separate the addresses with spaces only' });

  test.each(cases.INVALID_UPSTREAMS)('reports the upstream server %s as an error', (upstream) => {
    expect(ofUpstream(upstream)).toEqual(['error corefile-forward-address']);
  });

  test.each(cases.NAMED_UPSTREAMS)('warns about the host name in %s', (upstream) => {
    expect(ofUpstream(upstream)).toEqual(['warning corefile-forward-address']);
  });

  test.each([
    ...cases.VALID_UPSTREAMS,
    '/etc/resolv.conf',
    '{$UPSTREAM}',
    '${UPSTREAM}',
    '__PILLAR__CLUSTER__DNS__',
    'UPSTREAMNAMESERVER',
    'dns.corp.test {\nresolver 10.0.0.1\n}',
  ])('accepts %j', (upstream) => expect(ofUpstream(upstream)).toEqual([]));
});

test.each([
  ['corefile-custom-conflict', keyWith('errors')],
  ['corefile-forward-address', withLines('forward . 10.0.0.1,10.0.0.2')],
  ['corefile-kubernetes-reached', withLines('hosts')],
])('a synth fails with %s', (ruleId, object) => {
  const scope = chart();
  const { workload } = db({}, scope);
  new ApiObject(scope, 'dns', object);
  expect(ruleIds(workload)).toContain(ruleId);
  expect(() => Testing.synth(scope)).toThrow(ruleId);
});
