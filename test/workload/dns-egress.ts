function rule(namespace: string, port: number): object {
  return {
    to: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } } }],
    ports: ['UDP', 'TCP'].map((protocol) => ({ port, protocol })),
  };
}

/** The rules with which every policy that allows DNS ends. */
export const TO_OTHER_DNS_PODS = [rule('openshift-dns', 5353), rule('kube-system', 8053)];
