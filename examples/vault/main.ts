import { ApiObject, App, Chart, ChartProps, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, Spread, StatefulWorkload, UpdatePolicy } from 'cdk8s-stateful';

const JOIN = `  retry_join {
    leader_api_addr     = "https://{fqdn}:8200"
    leader_ca_cert_file = "/vault/tls/ca.crt"
  }`;

const settings = (peers: string) => `disable_mlock = true
service_registration "kubernetes" {}
listener "tcp" {
  address       = "0.0.0.0:8200"
  tls_cert_file = "/vault/tls/tls.crt"
  tls_key_file  = "/vault/tls/tls.key"
}
storage "raft" {
  path = "/vault/data"
${peers}
}
`;

/** Three Vault servers with integrated storage (Raft) and TLS. You initialize and unseal them yourself. */
export class VaultChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'vault', ...props });
    const serviceAccount = new kplus.ServiceAccount(this, 'Account', { metadata: { name: 'vault' } });
    const workload = (this.workload = new StatefulWorkload(this, 'vault', {
      replicas: 3,
      runAs: 100,
      members: Members.quorum({ bootstrapTogether: true }),
      // You replace the standbys before the leader, and unseal each new pod.
      updatePolicy: UpdatePolicy.onDelete(),
      spread: Spread.perHost(),
      serviceAccount,
      automountServiceAccountToken: true,
    }));

    const server = workload.addContainer({
      name: 'vault',
      image: 'hashicorp/vault:1.21.4',
      command: ['vault', 'server', '-config=/vault/config/server.hcl'],
      envVariables: {
        VAULT_RAFT_NODE_ID: kplus.EnvValue.fromValue(workload.self('{name}')),
        VAULT_API_ADDR: kplus.EnvValue.fromValue(workload.self('https://{fqdn}:8200')),
        VAULT_CLUSTER_ADDR: kplus.EnvValue.fromValue(workload.self('https://{fqdn}:8201')),
        VAULT_K8S_POD_NAME: kplus.EnvValue.fromValue(workload.self('{name}')),
        VAULT_K8S_NAMESPACE: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAMESPACE),
        // The command `vault` reads these two when you run it with kubectl exec.
        VAULT_ADDR: kplus.EnvValue.fromValue(workload.self('https://{fqdn}:8200')),
        VAULT_CACERT: kplus.EnvValue.fromValue('/vault/tls/ca.crt'),
      },
      ports: [
        { name: 'https', number: 8200 },
        { name: 'cluster', number: 8201 },
      ],
      readiness: kplus.Probe.fromHttpGet('/v1/sys/health?standbyok=true', {
        port: 8200,
        scheme: kplus.ConnectionScheme.HTTPS,
      }),
      resources: { cpu: { request: kplus.Cpu.millis(250) }, memory: { request: Size.mebibytes(512) } },
    });
    workload.claim('data', { storage: Size.gibibytes(10) }).mount(server, '/vault/data');
    workload.addPodFile('/vault/config/server.hcl', settings(workload.peers(JOIN, { separator: '\n' })));

    // Each server keeps the label vault-active of its own pod up to date.
    const pods = workload.identity.pods.map(({ name }) => ({ apiGroup: '', resourceType: 'pods', resourceName: name }));
    const rules = [{ verbs: ['get', 'update', 'patch'], resources: pods }];
    new kplus.Role(this, 'Labels', { metadata: { name: 'vault' }, rules }).bind(serviceAccount);
    workload.addClientService({ name: 'vault-active', ports: ['https'], podLabels: { 'vault-active': 'true' } });

    new ApiObject(this, 'Certificate', {
      apiVersion: 'cert-manager.io/v1',
      kind: 'Certificate',
      metadata: { name: 'vault' },
      spec: { secretName: 'vault-tls', issuerRef: { name: 'internal' }, dnsNames: workload.certificateNames() },
    });
    const tls = kplus.Secret.fromSecretName(this, 'Tls', 'vault-tls');
    server.mount('/vault/tls', kplus.Volume.fromSecret(this, 'TlsVolume', tls, { name: 'tls', defaultMode: 0o440 }));
  }
}

if (require.main === module) {
  const app = new App();
  new VaultChart(app, 'vault');
  app.synth();
}
