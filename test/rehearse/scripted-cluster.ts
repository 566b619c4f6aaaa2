// The objects of a cluster, for the scripted kubectl. Every pod starts and stops on time.
import { livePod, object } from './fixtures';
import { type Json, list } from '../../src/model/values/json';
import { mapSelects } from '../../src/model/values/selector';
import { isReady } from '../../src/rehearse/checks/live';

const STOP_MILLISECONDS = 2000;

export class ScriptedCluster {
  public objects: Json[] = [
    { kind: 'Namespace', metadata: { name: 'payments' } },
    {
      kind: 'StorageClass',
      metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
    },
  ];
  /** Changes each pod when it is created. */
  public onPod?: (pod: Json) => void;
  /** Is told about each object that has gone. */
  public onGone?: (gone: Json) => void;
  /** Whether an update waits for the pod that it has replaced. Otherwise a test need not make its pods ready. */
  public updatesOnlyWhileReady = false;
  private serial = 0;

  public ofKind(kind: string): Json[] {
    return this.objects.filter((each) => each.kind.toLowerCase() === kind.toLowerCase());
  }

  public find(kind: string, name: string): Json | undefined {
    return this.ofKind(kind).find(({ metadata }) => metadata.name === name);
  }

  public put(given: Json): void {
    const old = this.find(given.kind, given.metadata.name);
    const metadata = { uid: `uid-${++this.serial}`, generation: 1, ...old?.metadata, ...given.metadata };
    this.objects = [...this.objects.filter((each) => each !== old), { ...given, metadata }];
  }

  /** A PVC goes together with its pod. */
  public delete(target: Json | undefined): void {
    if (target === undefined || target.metadata.deletionTimestamp) return;
    target.metadata.deletionTimestamp = 'now';
    if (target.kind === 'Pod') setTimeout(() => this.removePod(target), STOP_MILLISECONDS);
    else if (target.kind !== 'PersistentVolumeClaim') this.remove(target);
  }

  /** Does what the controllers would have done since the last call. */
  public reconcile(): void {
    for (const set of this.ofKind('StatefulSet')) this.reconcileSet(set);
    for (const job of this.ofKind('Job')) job.status ??= { conditions: [{ type: 'Complete', status: 'True' }] };
    for (const { metadata, spec } of this.ofKind('Service')) {
      const pods = this.ofKind('Pod').filter((pod) => mapSelects(spec.selector, pod.metadata.labels));
      this.put(
        object('EndpointSlice', metadata.name, {
          metadata: { labels: { 'kubernetes.io/service-name': metadata.name } },
          endpoints: pods.map((pod) => ({ targetRef: { uid: pod.metadata.uid } })),
          // The containers of these tests have no named ports.
          ports: list(spec.ports).filter(({ targetPort }) => typeof targetPort !== 'string'),
        }),
      );
    }
  }

  private reconcileSet(set: Json): void {
    const revision = JSON.stringify(set.spec.template);
    set.status = { observedGeneration: 1, updateRevision: revision };
    const names = podNamesOf(set);
    for (const name of names.filter((each) => !this.find('Pod', each))) {
      this.put(object('PersistentVolumeClaim', `data-${name}`));
      this.put(livePod(name, { uid: `uid-${++this.serial}`, revision }));
      this.onPod?.(this.find('Pod', name));
    }
    const pods = names.reverse().map((name) => this.find('Pod', name));
    if (this.updatesOnlyWhileReady && !pods.every(isReady)) return;
    this.delete(pods.find(({ metadata }) => metadata.labels['controller-revision-hash'] !== revision));
  }

  private removePod(pod: Json): void {
    this.remove(pod);
    const claim = this.find('PersistentVolumeClaim', `data-${pod.metadata.name}`);
    if (claim.metadata.deletionTimestamp || this.ownsItsClaim(pod)) this.remove(claim);
  }

  /** With `whenScaled: Delete`, the controller makes a surplus pod the owner of its PVCs. */
  private ownsItsClaim({ metadata }: Json): boolean {
    const set = this.find('StatefulSet', metadata.ownerReferences[0].name);
    const policy = set?.spec.persistentVolumeClaimRetentionPolicy;
    return policy?.whenScaled === 'Delete' && !podNamesOf(set).includes(metadata.name);
  }

  private remove(gone: Json): void {
    this.objects = this.objects.filter((each) => each !== gone);
    this.onGone?.(gone);
  }
}

function podNamesOf({ metadata, spec }: Json): string[] {
  const start = spec.ordinals?.start ?? 0;
  return Array.from({ length: spec.replicas }, (_, i) => `${metadata.name}-${start + i}`);
}
