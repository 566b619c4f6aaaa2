import { AKS_LOCAL_DNS } from './front-cache';
import { NODE_LOCAL_PLATFORM, Platform } from './platform';
import { DNS_PODS_ON_OTHER_PORTS } from '../../model/identity/dns-pods';

const base = { configMap: 'coredns', namespace: 'kube-system', port: 53, notes: [] };

const KUBEADM_KEEPS =
  'kubeadm upgrade replaces a Corefile that equals one of its old defaults, ignoring comments, and keeps any other Corefile; ' +
  'if it has to migrate the Corefile, it drops comments and all other keys of the ConfigMap';

const REGENERATED =
  'the Corefile is generated from this configuration, so any edit that you make only in the ConfigMap can be lost';

const CUSTOM_BECAUSE =
  'the platform reverts changes to the Corefile, and a cache in *.override would be a second cache in the server block, ' +
  'which prevents CoreDNS from starting: only a separate server block in coredns-custom works';

/** kubespray's default settings for NodeLocal DNSCache (nodelocaldns-config.yml.j2), as in the upstream manifest. */
const NODE_CACHE = `__PILLAR__DNS__DOMAIN__:53 {
    cache {
        success 9984 30
        denial 9984 5
    }
    forward . __PILLAR__CLUSTER__DNS__ {
        force_tcp
    }
}
`;

const self: Platform[] = [
  {
    ...base,
    id: 'kubeadm',
    title: 'kubeadm',
    delivery: 'config-map',
    bundle: 'kubeadm',
    kubeadmUpgrade: true,
    because: 'kubeadm keeps a changed Corefile in its ConfigMap',
    notes: [KUBEADM_KEEPS],
    source:
      'kubernetes 1.36.3 cmd/kubeadm/app/phases/addons/dns/dns.go:172-215,318-345; manifests.go of 1.28.15 to 1.36.3',
  },
  {
    ...base,
    id: 'kind',
    title: 'kind',
    delivery: 'config-map',
    bundle: 'kubeadm',
    because: "kind uses kubeadm's Corefile and ConfigMap",
    notes: ['a recreated cluster starts with the default Corefile again'],
    source: 'kubernetes-sigs/kind#803',
  },
  {
    ...base,
    id: 'minikube',
    title: 'minikube',
    delivery: 'config-map',
    bundle: 'kubeadm',
    because: "minikube uses kubeadm's Corefile and ConfigMap",
    notes: ['a recreated cluster starts with the default Corefile again'],
    source: 'kubernetes/minikube pkg/minikube/node/start.go:915-960',
  },
  {
    ...base,
    id: 'talos',
    title: 'Talos',
    delivery: 'config-map',
    because: 'Talos reads the Corefile from its ConfigMap',
    notes: ['whether Talos keeps a changed Corefile during an upgrade has not been tested'],
    source: 'siderolabs/talos#9606',
  },
  {
    ...base,
    id: 'self-managed',
    anyConfigMap: true,
    title: 'CoreDNS of your own',
    delivery: 'config-map',
    because: 'you manage the ConfigMap',
    notes: ['anything else that writes this ConfigMap undoes the change'],
    source: 'coredns/deployment kubernetes/coredns.yaml.sed:52-69',
  },
  {
    ...base,
    id: NODE_LOCAL_PLATFORM,
    anyConfigMap: true,
    title: 'NodeLocal DNSCache of your own',
    delivery: 'config-map',
    configMap: 'node-local-dns',
    because: 'you manage the ConfigMap',
    notes: [
      'if the addon manager reconciles the ConfigMap, it reverts the change',
      'this is only one of two caches: CoreDNS behind it has its own',
    ],
    source: 'kubernetes cluster/addons/dns/nodelocaldns/nodelocaldns.yaml',
  },
];

const values: Platform[] = [
  {
    ...base,
    id: 'eks',
    title: 'the EKS add-on',
    delivery: 'eks-add-on',
    bundle: 'eks',
    probes: { health: 'the add-on', ready: 'the add-on (since v1.9.3-eksbuild.3 and v1.10.1-eksbuild.6)' },
    because: 'the add-on overwrites an edited ConfigMap, but accepts a whole Corefile as a configuration value',
    notes: ['you then manage the whole Corefile, and no longer get the defaults of later add-on versions', REGENERATED],
    source:
      'aws/containers-roadmap#1159, #1275, #1597, #2669; EKS user guide, Manage CoreDNS for DNS (readinessProbe); the Deployment of v1.10.1-eksbuild.4',
  },
  {
    ...base,
    id: 'rke2',
    title: 'RKE2',
    delivery: 'helm-chart-config',
    configMap: 'rke2-coredns-rke2-coredns',
    probes: {
      health: "RKE2's chart, unless its livenessProbe is off,",
      ready: "RKE2's chart, unless its readinessProbe is off,",
    },
    because:
      'RKE2 installs CoreDNS with its Helm chart, which cannot change a single plugin, so the whole servers list is written',
    notes: [REGENERATED],
    ownNodeCache: {
      unknown:
        "RKE2's own NodeLocal DNSCache (nodelocal.enabled) caches negative answers for another 5 s; the values of its chart cannot change that",
      given:
        "if this NodeLocal DNSCache is RKE2's own (nodelocal.enabled), its ConfigMap belongs to the chart, so a later run of the chart can undo a change to it: compare it again after each upgrade and after each change of the values",
    },
    source: 'rancher/rke2-charts packages/rke2-coredns; rancher/charts#2825',
  },
  {
    ...base,
    id: 'helm',
    anyConfigMap: true,
    title: 'the CoreDNS Helm chart',
    delivery: 'helm-values',
    probes: {
      health: 'the chart, unless its livenessProbe is off,',
      ready: 'the chart, unless its readinessProbe is off,',
    },
    because:
      'the chart renders the Corefile from its servers list and cannot change a single plugin, so the whole list is written',
    notes: [REGENERATED],
    source: 'coredns/helm charts/coredns/templates/configmap.yaml, values.yaml:145',
  },
  {
    ...base,
    id: 'kops',
    title: 'kOps',
    delivery: 'kops-cluster',
    probes: { health: 'kOps', ready: 'kOps' },
    because:
      'kOps overwrites an edited ConfigMap whenever its CoreDNS manifest changes, for example with a new kOps version, but accepts a whole Corefile in its cluster spec',
    notes: ['you then manage the whole Corefile, and no longer get the defaults of later kOps versions', REGENERATED],
    source:
      'kubernetes/kops channels/pkg/channels/channel_version.go (replaces), upup k8s-1.12.yaml.template:74-89,213-230',
  },
  {
    ...base,
    id: 'k0s',
    title: 'k0s',
    delivery: 'k0s-config',
    probes: { health: 'k0s', ready: 'k0s' },
    label: 'k0s.k0sproject.io/stack',
    since: {
      minor: 36,
      fix: 'upgrade to k0s 1.36.1 or later; or give each member its own Service (addPeerServices()); or run your own CoreDNS with --disable-components=coredns, and choose the platform self-managed',
    },
    because:
      'k0s applies its own ConfigMap again, for example when an upgrade changes it, but accepts a patch for it in its configuration',
    notes: [
      'this needs k0s 1.36.1 or later, which calls such patches experimental',
      'you then manage the whole Corefile, and no longer get the defaults of later k0s versions',
      REGENERATED,
    ],
    source:
      'k0sproject/k0s pkg/component/controller/coredns.go, pkg/applier/stack.go (Apply), internal/pkg/patches/patches.go, docs/configuration.md@dff90ce',
  },
  {
    ...base,
    id: 'kubespray',
    title: 'kubespray',
    delivery: 'kubespray-variable',
    kubeadmUpgrade: true,
    nodeCache: NODE_CACHE,
    probes: { health: 'kubespray', ready: 'kubespray' },
    because: 'kubespray rewrites the ConfigMap on every run, and takes the cache block from a variable',
    notes: [
      'the playbook generates the whole Corefile, so your own edits of the ConfigMap are lost; move them into the variables of kubespray first',
      'kubespray does not restart the CoreDNS pods (kubernetes-sigs/kubespray#12400)',
    ],
    source:
      'kubernetes-sigs/kubespray roles/kubernetes-apps/ansible/templates/coredns-config.yml.j2, nodelocaldns-config.yml.j2; ' +
      'roles/kubespray_defaults/defaults/main/main.yml:142 (enable_nodelocaldns); roles/kubernetes/control-plane/tasks/kubeadm-upgrade.yml',
  },
  {
    ...base,
    id: 'openshift',
    title: 'OpenShift',
    delivery: 'dns-operator',
    configMap: 'dns-default',
    ...DNS_PODS_ON_OTHER_PORTS.openshift,
    because:
      'the DNS operator rewrites its ConfigMap, but its own resource has a field for the TTL of negative answers',
    notes: [],
    source: 'openshift/cluster-dns-operator controller_dns_configmap.go:32-36,88,108',
  },
];

const AKS_AUTOMATIC =
  'a new AKS Automatic cluster may refuse this ConfigMap, because it forbids changes in kube-system: ' +
  'there, give each member its own Service (addPeerServices()), whose address never changes';

const custom: Platform[] = (
  [
    ['aks', 'AKS', 53, [AKS_AUTOMATIC], 'Azure/AKS#3661, coredns/coredns#7090; AKS documentation, Configure LocalDNS'],
    [
      'k3s',
      'k3s',
      53,
      ['this needs a k3s version that imports *.server (k3s-io/k3s#4397)'],
      'k3s-io/k3s manifests/coredns.yaml, #4397, #7583',
    ],
    ['doks', 'DigitalOcean Kubernetes', 53, [], 'DigitalOcean documentation, Customize CoreDNS'],
    [
      'gardener',
      'Gardener',
      DNS_PODS_ON_OTHER_PORTS.gardener.port,
      [],
      'gardener/gardener#11526, pkg/component/networking/nodelocaldns/resources.go; gardener/coredns-config-adapter main.go',
    ],
  ] as const
).map(([id, title, port, notes, source]) => ({
  ...base,
  id,
  title,
  port,
  notes,
  source,
  delivery: 'own-server-block',
  because: CUSTOM_BECAUSE,
  ...(id === 'aks' && { frontCache: AKS_LOCAL_DNS }),
}));

const BY_HAND_REASON = 'it has no known cache setting';

const managed: Platform[] = [
  {
    ...base,
    id: 'gke-kube-dns',
    title: 'GKE with kube-dns',
    delivery: 'no-corefile',
    found:
      'a peer that was looked up too early is found up to 5 s late if NodeLocal DNSCache is enabled, which is the default, and at once if it is disabled; ' +
      'that cache alone delays finding a restarted peer by up to 30 s',
    because: 'kube-dns has no Corefile, and its dnsmasq runs with --no-negcache, so it does not cache negative answers',
    notes: [
      'NodeLocal DNSCache, which GKE runs in front of it by default in Autopilot and, from 1.34.1-gke.3720000, in Standard clusters, caches a negative answer for up to 5 s ' +
        'and an address for up to 30 s, and cannot be changed',
      'how long its dnsmasq returns the old address of a restarted member has not been measured',
    ],
    source:
      'kubernetes cluster/addons/dns/kube-dns/kube-dns.yaml.base:190; GKE documentation, Set up NodeLocal DNSCache',
  },
  {
    ...base,
    id: 'gke-cloud-dns',
    title: 'GKE with Cloud DNS',
    delivery: 'no-setting',
    because: `Cloud DNS has no Corefile, and ${BY_HAND_REASON}`,
    notes: [],
    source: 'GKE documentation, Using Cloud DNS for GKE',
  },
];

const AUTO_PAGE = 'the page "Customize the CoreDNS Corefile on EKS Auto Mode nodes" of the EKS user guide';

const node: Platform[] = [
  {
    ...base,
    id: 'eks-auto',
    anyConfigMap: true,
    title: 'EKS Auto Mode',
    delivery: 'config-map',
    configMap: 'auto-mode-coredns',
    because:
      'each node runs its own CoreDNS, with either a built-in Corefile or the Corefile from a ConfigMap in kube-system that its NodeClass refers to',
    notes: [
      `it has not been verified which NodeClass field refers to the ConfigMap, which key holds the Corefile, and what the node agent requires of it: see ${AUTO_PAGE}`,
      'the agent on each node rejects or rolls back a Corefile that it considers invalid, and reports this in a node event',
      'you then manage the whole Corefile, which applies only to the nodes of that NodeClass',
    ],
    firstText: {
      message:
        'until their NodeClass refers to your own ConfigMap, the nodes use a built-in Corefile, which no command prints',
      fix: `begin with the Corefile in ${AUTO_PAGE}`,
    },
    live: 'the agent on each node watches the ConfigMap; how long it takes to load a change has not been measured',
    apply: `if the ConfigMap does not exist yet, first create it from the Corefile that you provided; refer to it in the NodeClass of the nodes, as described in ${AUTO_PAGE}`,
    source:
      'EKS user guide, Customize the CoreDNS Corefile on EKS Auto Mode nodes (its beginning; the steps were not read)',
  },
];

/** Every known platform, in display order. */
export const PLATFORMS: readonly Platform[] = [...self, ...values, ...custom, ...managed, ...node];

const byId = new Map(PLATFORMS.map((platform) => [platform.id, platform]));

export function platformOf(id: string): Platform | undefined {
  return byId.get(id);
}
