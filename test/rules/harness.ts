import { parseAllDocuments } from 'yaml';
import type { Finding } from '../../src/rules/finding';
import type { Rule } from '../../src/rules/rule';
import { judge } from '../../src/rules/runner/run';
import { lacksOnlyProof } from '../../src/rules/runner/severity';

/** A valid set of three members: every rule is silent on it. Tests change one thing. */
export const VALID = `
apiVersion: v1
kind: Service
metadata: { name: web, namespace: prod }
spec:
  clusterIP: None
  selector: { app: web }
  ports: [{ name: http, port: 80, targetPort: 80 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: web, namespace: prod }
spec:
  replicas: 3
  serviceName: web
  podManagementPolicy: OrderedReady
  selector: { matchLabels: { app: web } }
  updateStrategy: { type: RollingUpdate }
  template:
    metadata: { labels: { app: web } }
    spec:
      securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, seccompProfile: { type: RuntimeDefault }, sysctls: [{ name: net.ipv4.ip_unprivileged_port_start, value: "0" }] }
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: web } } }
      containers:
        - name: web
          image: acme/nginx-slim:0.24
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /, port: http } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: data, mountPath: /usr/share/nginx/html }]
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], volumeMode: Filesystem, resources: { requests: { storage: 1Gi } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web, namespace: prod }
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: { matchLabels: { app: web } }
`;

export interface ValidSet {
  service: any;
  set: any;
  /** `set.spec.template.spec`. */
  pod: any;
  /** The only container. */
  container: any;
  /** The only claim template. */
  claim: any;
  budget: any;
  /** All objects in the order in which they are judged; push further ones. */
  objects: any[];
}

/** Stands for the name of the set in `TEMPLATE`. */
const NAME = '\u0001';
/** Parsed once: tests ask for thousands of copies. */
const TEMPLATE = JSON.stringify(parse(VALID.replace(/(metadata: \{ name|app|serviceName): web/g, `$1: "${NAME}"`)));

/** A fresh copy of the valid set; under a unique name it has nothing to do with one of another name. */
export function validSet(name = 'web'): ValidSet {
  const objects = JSON.parse(TEMPLATE.replaceAll(JSON.stringify(NAME), JSON.stringify(name)));
  const [service, set, budget] = objects;
  return {
    service,
    set,
    budget,
    objects,
    pod: set.spec.template.spec,
    container: set.spec.template.spec.containers[0],
    claim: set.spec.volumeClaimTemplates[0],
  };
}

/** The documents of a YAML text. */
export function parse(yaml: string): any[] {
  return parseAllDocuments(yaml).map((doc) => (doc as any).toJS());
}

/** The findings of one rule for these objects. */
export function findings(rule: Rule, objects: any[], minor = 28, clusterDomain = 'cluster.local'): Finding[] {
  return judge(objects, [rule], { minor, clusterDomain }).map((judged) => judged.finding);
}

/** The end of a fix for a pod that does not start, in a StatefulSet with OrderedReady and a rolling update. */
export const DELETE_ONLY_POD =
  '; if a pod already fails, delete it once you have applied the fix, because with OrderedReady it does not get a new template until it is ready';
/** The same for the several pods of `validSet()`, whose update strategy can bring the old template back. */
export const DELETE_POD = `${DELETE_ONLY_POD}; first also set updateStrategy.rollingUpdate.partition: 0, or the deleted pod can come back with the old template`;

/** Matches an error that has become a warning because the input does not prove its harm. */
export const UNPROVEN = { severity: 'warning', severityChanges: [{ step: 'no-proof', from: 'error' }] };

/** The severity of a finding, or `unproven` for an error that has become a warning for lack of proof. */
export function severityOf(finding: Finding): string {
  return lacksOnlyProof(finding) ? 'unproven' : finding.severity;
}

/** What one rule says of the valid set after `change`. */
export function afterChange(rule: Rule, change: (s: ValidSet) => void, minor = 28): Finding[] {
  const s = validSet();
  change(s);
  return findings(rule, s.objects, minor);
}

/** Gives a StatefulSet the marks by which the rules recognize the output of our constructs. */
export function markAsDeclared(set: any): void {
  set.metadata.labels = { 'app.kubernetes.io/managed-by': 'cdk8s' };
  const [container] = set.spec.template.spec.containers;
  container.env = [
    { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    { name: 'POD_ORDINAL', valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } } },
    ...(container.env ?? []),
  ];
}
