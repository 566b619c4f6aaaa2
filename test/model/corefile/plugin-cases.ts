// e2e/dns/corefile/plugin-behaviour.ts tries every case of this file in CoreDNS 1.15.0.

/** A line for each plugin that a server block may have only once. */
export const ONLY_ONCE: Readonly<Record<string, string>> = {
  // It may be repeated, but not with the same address.
  bind: 'bind 127.0.0.1',
  cache: 'cache 30',
  dnssec: 'dnssec a.test',
  errors: 'errors',
  grpc: 'grpc a.test 127.0.0.1:1',
  hosts: 'hosts {\n10.0.0.1 a.test\nfallthrough\n}',
  kubernetes: 'kubernetes cluster.local {\n}',
  loop: 'loop',
  nsid: 'nsid',
  pprof: 'pprof 127.0.0.1:0',
  prometheus: 'prometheus 127.0.0.1:0',
  ready: 'ready 127.0.0.1:0',
  shed: 'shed',
  tsig: 'tsig a.test',
  view: 'view all {\nexpr true\n}',
};

/** A line for each plugin that may be repeated. Together with those above, these are all that the platforms use. */
export const REPEATABLE: Readonly<Record<string, string>> = {
  acl: 'acl a.test {\nblock\n}',
  bufsize: 'bufsize 1232',
  chaos: 'chaos',
  forward: 'forward . 127.0.0.1:1',
  health: 'health 127.0.0.1:0',
  loadbalance: 'loadbalance',
  log: 'log',
  proxyproto: 'proxyproto',
  reload: 'reload',
  rewrite: 'rewrite name a.test b.test',
  template: 'template ANY ANY a.test {\nrcode NXDOMAIN\n}',
};

/** Lines of the main server block with which the name of a pod does not resolve. */
export const INTERCEPTING: readonly string[] = [
  'hosts',
  'hosts {\n10.0.0.9 nas.lan\n}',
  'hosts extra.hosts',
  'hosts extra.hosts local',
  'hosts extra.hosts lan Cluster.Local.',
  'hosts extra.hosts svc.cluster.local',
  'hosts {\n10.0.0.9 nas.lan\nfallthrough lan\n}',
  'hosts {\nfallthrough\nfallthrough lan\n}',
  'template ANY ANY {\nrcode NXDOMAIN\n}',
  'template IN A local {\nanswer "{{ .Name }} 60 IN A 192.0.2.1"\n}',
  'template IN A {\nanswer "{{ .Name }} 60 IN A 192.0.2.1"\nfallthrough\n}',
  'template IN A {\nmatch ^nas[.]lan[.]$\nanswer "{{ .Name }} 60 IN A 192.0.2.1"\n}',
  'template IN ANY . {\nmatch .*\nrcode NXDOMAIN\nfallthrough\n}',
  'acl {\nblock\n}',
  'acl cluster.local {\nfilter type A\n}',
  'acl {\nallow type AAAA\nblock type * net *\n}',
  'k8s_external cluster.local',
  'k8s_external',
  '}\nlocal:53 {\nforward . 127.0.0.1:1',
  '}\na.test:53 cluster.local:53 {\nhosts {\n10.0.0.9 nas.cluster.local\n}',
  '}\nsvc.cluster.local {\nforward . 127.0.0.1:1',
  '}\ndb.prod.svc.cluster.local:53 {\nkubernetes cluster.local {\n}\nhosts',
];

/** Similar lines with which it resolves. */
export const NOT_INTERCEPTING: readonly string[] = [
  'hosts extra.hosts lan',
  'hosts extra.hosts corp.local',
  'hosts {\n10.0.0.9 nas.lan\nfallthrough cluster.local\n}',
  'template ANY AAAA {\nrcode NOERROR\n}',
  'template CH A {\nrcode NXDOMAIN\n}',
  'template IN A {\nmatch ^nas[.]lan[.]$\nanswer "{{ .Name }} 60 IN A 192.0.2.1"\nfallthrough\n}',
  'acl {\nblock type AAAA\n}',
  'acl {\nblock net 192.0.2.0/24\n}',
  'acl {\nallow net 127.0.0.0/8\nblock\n}',
  'k8s_external a.test',
  'k8s_external {\nfallthrough\n}',
  'forward cluster.local 127.0.0.1:1',
  'bind 127.0.0.1\nbind 127.0.0.2',
  'whoami',
  'local',
  'any',
  '}\ncorp.local:53 {\nforward . 127.0.0.1:1',
  '}\ncluster.local:53 {\nkubernetes cluster.local {\n}',
];

/** Upstream servers of `forward` with which no CoreDNS starts. */
export const INVALID_UPSTREAMS: readonly string[] = [
  '127.0.0.1,127.0.0.2',
  '127.0.0.1, 127.0.0.2',
  '127.0.0.256',
  '127.0.1',
  '127.0.0.01:5300',
];

/** Host names, with which CoreDNS 1.15.0 does not start if they do not resolve. */
export const NAMED_UPSTREAMS: readonly string[] = ['dns.corp.test', 'tls://dns.corp.test:853', '127.0.0.1 unbound'];

export const VALID_UPSTREAMS: readonly string[] = [
  '127.0.0.1 127.0.0.2:5300',
  'tls://127.0.0.1',
  'dns://127.0.0.1:1',
  '::1',
  '[::1]:1',
  'resolv.conf',
];

/** A Corefile whose main server block has the kubernetes plugin and these lines. */
export function besideKubernetes(lines: string): string {
  return `.:53 {\nkubernetes cluster.local in-addr.arpa {\n}\n${lines}\n}\n`;
}
