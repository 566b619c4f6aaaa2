// Fails if a name, a volume or the PodDisruptionBudget changes: docs/guides/snapshot-tests.md
import { Testing } from 'cdk8s';
import { SeaweedFsChart } from './main';
import { IdentitySnapshot } from 'cdk8s-stateful';

test('the names, the volumes and the order of the pods stay the same', () => {
  const chart = new SeaweedFsChart(Testing.app(), 'seaweedfs');
  expect(IdentitySnapshot.complete(chart).text).toMatchInlineSnapshot(`
   "StatefulSet seaweedfs/master
     headless Service  master.seaweedfs.svc.cluster.local (not-ready addresses published)
                       ports grpc 19333, http 9333
     Service           master-client.seaweedfs.svc.cluster.local
                       port http 9333 (targetPort http)
     selector          app.kubernetes.io/instance=master, app.kubernetes.io/name=master
     volume            data: 1Gi, ReadWriteOnce, default StorageClass
                       annotations argocd.argoproj.io/compare-options=IgnoreExtraneous, argocd.argoproj.io/sync-options=Prune=false,Delete=false
                       mounted at /data in main
                       -mdir=/data
     retention         PVCs are kept on a scale-down, and kept when the StatefulSet is deleted
     policy            Parallel, RollingUpdate
     budget            master: maxUnavailable 1 of 3: a drain may take 1, a majority is 2 (IfHealthyBudget)
     start             0 1 2, all at once
     update            2, then 1, then 0, each when the one before is ready
     scale down        2 1 0, all surplus ones at once
     #  pod       fqdn                                         claims
     0  master-0  master-0.master.seaweedfs.svc.cluster.local  data-master-0
     1  master-1  master-1.master.seaweedfs.svc.cluster.local  data-master-1
     2  master-2  master-2.master.seaweedfs.svc.cluster.local  data-master-2

   StatefulSet seaweedfs/volume
     headless Service  volume.seaweedfs.svc.cluster.local (not-ready addresses published)
                       ports grpc 18080, http 8080
     selector          app.kubernetes.io/instance=volume, app.kubernetes.io/name=volume
     volume            data: 110Gi, ReadWriteOnce, default StorageClass
                       annotations argocd.argoproj.io/compare-options=IgnoreExtraneous, argocd.argoproj.io/sync-options=Prune=false,Delete=false
                       mounted at /data in main
                       -dir=/data
     retention         PVCs are kept on a scale-down, and kept when the StatefulSet is deleted
     policy            OrderedReady, RollingUpdate
     shards            2 copies of each item
     budget            volume: maxUnavailable 1 of 3: a drain may take 1 (IfHealthyBudget)
     start             0, then 1, then 2, each when the one before is ready
     update            2, then 1, then 0, each when the one before is ready
     scale down        2, then 1, then 0, each when the one before is gone
     #  pod       fqdn                                         claims
     0  volume-0  volume-0.volume.seaweedfs.svc.cluster.local  data-volume-0
     1  volume-1  volume-1.volume.seaweedfs.svc.cluster.local  data-volume-1
     2  volume-2  volume-2.volume.seaweedfs.svc.cluster.local  data-volume-2
   "
  `);
});
