import { EXITS, type Present, type Requirement, type StoredAddresses, bitnamiPassword } from '.';

const RUN = 'run of redis-server 8.8.0';

function directive(...names: string[]): Present {
  return { settings: names.map((name) => `--${name}`), keys: names };
}

const REPLICA = { ...directive('replicaof', 'slaveof'), value: /^(?!no\b)/i };
const TLS_PORT = { ...directive('tls-port'), value: /^[1-9]/ };

/** The settings that Redis requires. Valkey has the same directives. */
export const REDIS_REQUIRES: readonly Requirement[] = [
  {
    what: 'password for its primary, although it requires a password itself',
    given: [REPLICA, directive('requirepass')],
    anyOf: [directive('masterauth', 'primaryauth')],
    outcome: 'a primary that also requires a password answers NOAUTH, so the replica never gets the data',
    fix: 'set masterauth to the password of the primary',
    source: RUN,
  },
  {
    what: 'certificate for its TLS port',
    given: [TLS_PORT],
    anyOf: [directive('tls-cert-file')],
    outcome: EXITS,
    fix: 'mount a certificate, and set tls-cert-file, tls-key-file and tls-ca-cert-file',
    source: RUN,
  },
  {
    what: 'TLS for replication, although it only accepts TLS itself',
    given: [REPLICA, TLS_PORT, { ...directive('port'), value: /^0$/ }],
    anyOf: [{ ...directive('tls-replication'), value: /^yes$/i }],
    outcome: 'it connects to its primary without TLS, and a primary that accepts only TLS never sends the data',
    fix: 'set tls-replication yes',
    source: RUN,
  },
];

export const BITNAMI_REDIS_PASSWORD = bitnamiPassword(
  ['REDIS_PASSWORD'],
  'bitnami/bitnami-docker-redis libredis.sh@9c7daa0',
);

export const CLUSTER_ADDRESSES: StoredAddresses = {
  matches: /cluster-enabled\W+yes/,
  // A script that resolves the members' names can run CLUSTER MEET again, or correct nodes.conf.
  unless: /cluster\W+meet|getent|nslookup|\bdig\b|dns_lookup/i,
  file: 'nodes.conf',
  fix: 'in a postStart hook, look up the addresses of the headless Service and run CLUSTER MEET for each',
  source:
    'valkey-io/valkey-operator issue 275 and pull request 333; run of redis-server 8.8.0: with cluster-announce-hostname too, three members at new addresses stay failed until CLUSTER MEET',
};
