# The public files that the tests read, by repository. `npm run corpus:fetch` fetches them. They keep the licences of their
# repositories, and are never committed here. Each entry of `files` is one file of the corpus, with the paths that it is joined from.

# Manifests with StatefulSets. CustomResourceDefinitions in files of their own and repeated ServiceAccounts are left out.
manifests:
  - url: https://github.com/Altinity/clickhouse-operator
    commit: 50e8d0490678185f290336acbdfbf9534d60367d
    files:
      altinity-keeper-1.yaml:
        - deploy/clickhouse-keeper/clickhouse-keeper-manually/clickhouse-keeper-1-node.yaml
      altinity-keeper-3.yaml:
        - deploy/clickhouse-keeper/clickhouse-keeper-manually/clickhouse-keeper-3-nodes.yaml
      altinity-zookeeper-3.yaml:
        - deploy/zookeeper/zookeeper-manually/quick-start-persistent-volume/zookeeper-3-nodes.yaml
      altinity-zookeeper-3-scaleout.yaml:
        - deploy/zookeeper/zookeeper-manually/quick-start-persistent-volume/zookeeper-3-nodes-1GB-for-tests-only-scaleout-pvc.yaml
      altinity-zookeeper-3-emptydir.yaml:
        - deploy/zookeeper/zookeeper-manually/quick-start-volume-emptyDir/zookeeper-3-nodes.yaml
      altinity-zookeeper-1-probes.yaml:
        - deploy/zookeeper/zookeeper-manually/quick-start-persistent-volume/zookeeper-1-node-for-test-probes.yaml
  - url: https://github.com/argoproj/argo-cd
    commit: 37ee0097cf851bc2dd7665fc081bbce61a7e836e
    files:
      argo-cd-namespace.yaml:
        - manifests/namespace-install.yaml
      argo-cd-ha-namespace.yaml:
        - manifests/ha/namespace-install.yaml
  - url: https://github.com/cloudurable/kube-zookeeper-statefulsets
    commit: 6500b0e3488abee60d219894311a8cb053cb4ffe
    files:
      zookeeper-cloudurable.yaml:
        - base/zookeeper.yml
  - url: https://github.com/cvallance/mongo-k8s-sidecar
    commit: 674e15b6987a3d20e5dc0086e0c389bc22830d65
    files:
      mongo-sidecar.yaml:
        - example/StatefulSet/mongo-statefulset.yaml
  - url: https://github.com/elastic/cloud-on-k8s
    commit: 7b93383d8ec1569ba99bdf9e59ad70a813fe99f8
    files:
      eck-operator-1.9.1.yaml:
        - hack/upgrade-test-harness/testdata/v191/install.yaml
      eck-operator-3.5.0.yaml:
        - hack/upgrade-test-harness/testdata/v350/install.yaml
  - url: https://github.com/etcd-io/etcd
    commit: c34dc7ee0048fd2bcc44d50beff002e5e8069b69
    files:
      etcd-antithesis.yaml:
        - tests/antithesis/config/manifests/default-etcd-3-replicas.yaml
  - url: https://github.com/GoogleCloudPlatform/bank-of-anthos
    commit: d0af04743a6d951665169ca6370d15725ec51252
    files:
      bank-of-anthos-accounts-db.yaml:
        - kubernetes-manifests/accounts-db.yaml
      bank-of-anthos-ledger-db.yaml:
        - kubernetes-manifests/ledger-db.yaml
  - url: https://github.com/GoogleCloudPlatform/kubernetes-engine-samples
    commit: 2b5036514162a489145c5e5570bc320efbcb37bf
    files:
      gke-wordpress-mysql.yaml:
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-github/wordpress/fluentd-elasticsearch-deamonset.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-github/wordpress/mysql-statefulset.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-github/wordpress/wordpress_deployment.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-github/wordpress/wordpress_hpa.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-github/wordpress/wordpress_service.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-github/wordpress/wordpress_volumeclaim.yaml
      gke-cost-app-v1.yaml:
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-local/app-v1/deamonset.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-local/app-v1/deployment-with-hpa.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-local/app-v1/deployment.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-local/app-v1/pvc.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-local/app-v1/statefulset.yaml
      gke-cost-app-v2.yaml:
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-local/app-v2/deamonset.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-local/app-v2/deployment-with-hpa.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-local/app-v2/deployment.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-local/app-v2/pvc.yaml
        - cost-optimization/gke-shift-left-cost/samples/k8s-cost-estimator-local/app-v2/statefulset.yaml
      gke-stateful-mysql-c1.yaml:
        - databases/gke-stateful-mysql/kubernetes/c1-mysql.yaml
      gke-stateful-mysql-c2.yaml:
        - databases/gke-stateful-mysql/kubernetes/c2-mysql.yaml
      gke-hello-redis.yaml:
        - quickstarts/hello-app-redis/manifests/app-deployment.yaml
        - quickstarts/hello-app-redis/manifests/pdb-minavailable.yaml
        - quickstarts/hello-app-redis/manifests/redis-cluster.yaml
        - quickstarts/hello-app-redis/manifests/redis-configmap.yaml
        - quickstarts/hello-app-redis/manifests/redis-service.yaml
  - url: https://github.com/grafana/tempo
    commit: ad33aa8fafc41a4ea58519f7b7a88b1aa1383224
    files:
      tempo-microservices.yaml:
        - operations/jsonnet-compiled/microservices/gen/ClusterRole-rollout-operator-tracing-webhook-cert-update-role.yaml
        - operations/jsonnet-compiled/microservices/gen/ClusterRoleBinding-rollout-operator-tracing-webhook-cert-secret-rolebinding.yaml
        - operations/jsonnet-compiled/microservices/gen/ConfigMap-tempo-backend-scheduler.yaml
        - operations/jsonnet-compiled/microservices/gen/ConfigMap-tempo-backend-worker.yaml
        - operations/jsonnet-compiled/microservices/gen/ConfigMap-tempo-block-builder.yaml
        - operations/jsonnet-compiled/microservices/gen/ConfigMap-tempo-distributor.yaml
        - operations/jsonnet-compiled/microservices/gen/ConfigMap-tempo-live-store.yaml
        - operations/jsonnet-compiled/microservices/gen/ConfigMap-tempo-metrics-generator.yaml
        - operations/jsonnet-compiled/microservices/gen/ConfigMap-tempo-overrides.yaml
        - operations/jsonnet-compiled/microservices/gen/ConfigMap-tempo-querier.yaml
        - operations/jsonnet-compiled/microservices/gen/ConfigMap-tempo-query-frontend.yaml
        - operations/jsonnet-compiled/microservices/gen/Deployment-distributor.yaml
        - operations/jsonnet-compiled/microservices/gen/Deployment-metrics-generator.yaml
        - operations/jsonnet-compiled/microservices/gen/Deployment-querier.yaml
        - operations/jsonnet-compiled/microservices/gen/Deployment-query-frontend.yaml
        - operations/jsonnet-compiled/microservices/gen/Deployment-rollout-operator.yaml
        - operations/jsonnet-compiled/microservices/gen/Deployment-vulture.yaml
        - operations/jsonnet-compiled/microservices/gen/MutatingWebhookConfiguration-prepare-downscale-tracing.yaml
        - operations/jsonnet-compiled/microservices/gen/Namespace-tracing.yaml
        - operations/jsonnet-compiled/microservices/gen/ReplicaTemplate-live-store.yaml
        - operations/jsonnet-compiled/microservices/gen/Role-rollout-operator-role.yaml
        - operations/jsonnet-compiled/microservices/gen/Role-rollout-operator-webhook-cert-secret-role.yaml
        - operations/jsonnet-compiled/microservices/gen/RoleBinding-rollout-operator-rolebinding.yaml
        - operations/jsonnet-compiled/microservices/gen/RoleBinding-rollout-operator-webhook-cert-secret-rolebinding.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-backend-scheduler.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-backend-worker.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-block-builder.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-distributor.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-gossip-ring.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-ingest.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-live-store-zone-a.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-live-store-zone-b.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-memcached.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-metrics-generator.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-querier.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-query-frontend-discovery.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-query-frontend.yaml
        - operations/jsonnet-compiled/microservices/gen/Service-rollout-operator.yaml
        - operations/jsonnet-compiled/microservices/gen/ServiceAccount-rollout-operator.yaml
        - operations/jsonnet-compiled/microservices/gen/StatefulSet-backend-scheduler.yaml
        - operations/jsonnet-compiled/microservices/gen/StatefulSet-backend-worker.yaml
        - operations/jsonnet-compiled/microservices/gen/StatefulSet-block-builder.yaml
        - operations/jsonnet-compiled/microservices/gen/StatefulSet-live-store-zone-a.yaml
        - operations/jsonnet-compiled/microservices/gen/StatefulSet-live-store-zone-b.yaml
        - operations/jsonnet-compiled/microservices/gen/StatefulSet-memcached.yaml
        - operations/jsonnet-compiled/microservices/gen/StatefulSet-metrics-generator.yaml
        - operations/jsonnet-compiled/microservices/gen/ValidatingWebhookConfiguration-no-downscale-tracing.yaml
        - operations/jsonnet-compiled/microservices/gen/ValidatingWebhookConfiguration-pod-eviction-tracing.yaml
        - operations/jsonnet-compiled/microservices/gen/ValidatingWebhookConfiguration-zpdb-validation-tracing.yaml
        - operations/jsonnet-compiled/microservices/gen/ZoneAwarePodDisruptionBudget-live-store-rollout.yaml
      tempo-microservices-extras.yaml:
        - operations/jsonnet-compiled/microservices-with-extras/gen/ClusterRole-rollout-operator-tracing-webhook-cert-update-role.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ClusterRoleBinding-rollout-operator-tracing-webhook-cert-secret-rolebinding.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ConfigMap-tempo-backend-scheduler.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ConfigMap-tempo-backend-worker.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ConfigMap-tempo-block-builder.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ConfigMap-tempo-distributor.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ConfigMap-tempo-live-store.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ConfigMap-tempo-metrics-generator.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ConfigMap-tempo-overrides.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ConfigMap-tempo-querier.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ConfigMap-tempo-query-frontend.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Deployment-distributor.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Deployment-metrics-generator.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Deployment-querier.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Deployment-query-frontend.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Deployment-rollout-operator.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Deployment-vulture.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/MutatingWebhookConfiguration-prepare-downscale-tracing.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Namespace-tracing.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/PodDisruptionBudget-backend-scheduler.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/PodDisruptionBudget-backend-worker.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/PodDisruptionBudget-block-builder.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/PodDisruptionBudget-distributor.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/PodDisruptionBudget-memcached.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/PodDisruptionBudget-metrics-generator.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/PodDisruptionBudget-querier.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/PodDisruptionBudget-query-frontend.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ReplicaTemplate-live-store.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Role-rollout-operator-role.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Role-rollout-operator-webhook-cert-secret-role.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/RoleBinding-rollout-operator-rolebinding.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/RoleBinding-rollout-operator-webhook-cert-secret-rolebinding.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-backend-scheduler.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-backend-worker.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-block-builder.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-distributor.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-gossip-ring.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-ingest.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-live-store-zone-a.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-live-store-zone-b.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-memcached.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-metrics-generator.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-querier.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-query-frontend-discovery.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-query-frontend.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/Service-rollout-operator.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ServiceAccount-rollout-operator.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/StatefulSet-backend-scheduler.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/StatefulSet-backend-worker.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/StatefulSet-block-builder.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/StatefulSet-live-store-zone-a.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/StatefulSet-live-store-zone-b.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/StatefulSet-memcached.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/StatefulSet-metrics-generator.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ValidatingWebhookConfiguration-no-downscale-tracing.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ValidatingWebhookConfiguration-pod-eviction-tracing.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ValidatingWebhookConfiguration-zpdb-validation-tracing.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/VerticalPodAutoscaler-backend-scheduler.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/VerticalPodAutoscaler-backend-worker.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/VerticalPodAutoscaler-block-builder.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/VerticalPodAutoscaler-live-store-zone-a.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/VerticalPodAutoscaler-live-store-zone-b.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/VerticalPodAutoscaler-metrics-generator.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/VerticalPodAutoscaler-querier.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/VerticalPodAutoscaler-query-frontend.yaml
        - operations/jsonnet-compiled/microservices-with-extras/gen/ZoneAwarePodDisruptionBudget-live-store-rollout.yaml
  - url: https://github.com/jaegertracing/jaeger-kubernetes
    commit: 23075ae25e54302d6dc4b6a19978eda8efa8425c
    files:
      jaeger-elasticsearch.yaml:
        - production-elasticsearch/elasticsearch.yml
      jaeger-cassandra.yaml:
        - production/cassandra.yml
  - url: https://github.com/juicedata/juicefs-csi-driver
    commit: 5e5a4b3b9b82c57fbd4f559bb188bab81a14aea6
    files:
      juicefs-csi.yaml:
        - deploy/k8s.yaml
      juicefs-csi-webhook.yaml:
        - deploy/webhook.yaml
      juicefs-csi-old.yaml:
        - deploy/k8s_before_v1_18.yaml
  - url: https://github.com/kelseyhightower/consul-on-kubernetes
    commit: 6a9fefd188c22623161276619e828f0170a3a0f8
    files:
      consul-kelseyhightower.yaml:
        - services/consul.yaml
        - statefulsets/consul.yaml
  - url: https://github.com/kelseyhightower/vault-on-google-kubernetes-engine
    commit: 37399a1e44987cee52b5c5209010a577727c8628
    files:
      vault-gke.yaml:
        - vault.yaml
  - url: https://github.com/keycloak/keycloak-quickstarts
    commit: c93be9993a3029bae551d2daced1e6c386c56e27
    files:
      keycloak.yaml:
        - kubernetes/keycloak.yaml
  - url: https://github.com/kubeflow/manifests
    commit: 009c88084074904c7743384ff50d3bd70012ef55
    files:
      kubeflow-metacontroller.yaml:
        - applications/pipeline/upstream/third-party/metacontroller/base/cluster-role-binding.yaml
        - applications/pipeline/upstream/third-party/metacontroller/base/cluster-role.yaml
        - applications/pipeline/upstream/third-party/metacontroller/base/service-account.yaml
        - applications/pipeline/upstream/third-party/metacontroller/base/stateful-set.yaml
      kubeflow-registry-postgres.yaml:
        - applications/model-registry/upstream/options/catalog/base/deployment.yaml
        - applications/model-registry/upstream/options/catalog/base/postgres-pvc.yaml
        - applications/model-registry/upstream/options/catalog/base/postgres-service.yaml
        - applications/model-registry/upstream/options/catalog/base/postgres-statefulset.yaml
        - applications/model-registry/upstream/options/catalog/base/service.yaml
      knative-eventing-core.yaml:
        - common/knative/knative-eventing/base/upstream/eventing-core.yaml
  - url: https://github.com/kubernetes-csi/csi-driver-host-path
    commit: 1f2b2e64d01e8dd93e1f2e8fa6efcda7280208f2
    files:
      csi-hostpath-1.34.yaml:
        - deploy/kubernetes-1.34/hostpath/csi-hostpath-driverinfo.yaml
        - deploy/kubernetes-1.34/hostpath/csi-hostpath-plugin.yaml
        - deploy/kubernetes-1.34/hostpath/csi-hostpath-snapshotclass.yaml
        - deploy/kubernetes-1.34/hostpath/csi-hostpath-testing.yaml
      csi-hostpath-1.34-test.yaml:
        - deploy/kubernetes-1.34-test/hostpath/csi-hostpath-attacher.yaml
        - deploy/kubernetes-1.34-test/hostpath/csi-hostpath-driverinfo.yaml
        - deploy/kubernetes-1.34-test/hostpath/csi-hostpath-plugin.yaml
        - deploy/kubernetes-1.34-test/hostpath/csi-hostpath-provisioner.yaml
        - deploy/kubernetes-1.34-test/hostpath/csi-hostpath-resizer.yaml
        - deploy/kubernetes-1.34-test/hostpath/csi-hostpath-snapshotclass.yaml
        - deploy/kubernetes-1.34-test/hostpath/csi-hostpath-snapshotter.yaml
        - deploy/kubernetes-1.34-test/hostpath/csi-hostpath-testing.yaml
      csi-hostpath-distributed.yaml:
        - deploy/kubernetes-distributed/hostpath/csi-hostpath-driverinfo.yaml
        - deploy/kubernetes-distributed/hostpath/csi-hostpath-plugin.yaml
        - deploy/kubernetes-distributed/hostpath/csi-hostpath-storageclass-fast.yaml
        - deploy/kubernetes-distributed/hostpath/csi-hostpath-storageclass-slow.yaml
        - deploy/kubernetes-distributed/hostpath/csi-hostpath-testing.yaml
  - url: https://github.com/kubernetes-retired/contrib
    commit: 89f6948e24578fed2a90a87871b2263729f90ac3
    files:
      contrib-kafka.yaml:
        - statefulsets/kafka/kafka.yaml
      contrib-zookeeper.yaml:
        - statefulsets/zookeeper/zookeeper.yaml
  - url: https://github.com/kubernetes-sigs/nfs-ganesha-server-and-external-provisioner
    commit: 7027d6505a510673579c03db589bcb02cc8eda0b
    files:
      nfs-ganesha.yaml:
        - deploy/kubernetes/statefulset.yaml
  - url: https://github.com/kubernetes/examples
    commit: 279e8e4fe314f6cb7bc55fa3fbc21bbeaa48c0ea
    files:
      k8s-examples-cockroachdb.yaml:
        - _archived/cockroachdb/cockroachdb-statefulset.yaml
      k8s-examples-minio.yaml:
        - _archived/storage/minio/minio-distributed-headless-service.yaml
        - _archived/storage/minio/minio-distributed-statefulset.yaml
        - _archived/storage/minio/minio-distributed-service.yaml
      k8s-examples-vsphere.yaml:
        - _archived/volumes/vsphere/simple-statefulset.yaml
      k8s-examples-cassandra.yaml:
        - databases/cassandra/cassandra-service.yaml
        - databases/cassandra/cassandra-statefulset.yaml
  - url: https://github.com/kubernetes/kube-state-metrics
    commit: c92fe0c5ce02d3b52abf54490e00db6c706f2ba5
    files:
      kube-state-metrics-sharded.yaml:
        - examples/autosharding/cluster-role-binding.yaml
        - examples/autosharding/cluster-role.yaml
        - examples/autosharding/role-binding.yaml
        - examples/autosharding/role.yaml
        - examples/autosharding/service-account.yaml
        - examples/autosharding/service.yaml
        - examples/autosharding/statefulset.yaml
  - url: https://github.com/kubernetes/kubernetes
    commit: 841856557ef0f6a399096c42635d114d6f2cf7f4
    files:
      k8s-e2e-cassandra.yaml:
        - test/e2e/testing-manifests/statefulset/cassandra/controller.yaml
        - test/e2e/testing-manifests/statefulset/cassandra/pdb.yaml
        - test/e2e/testing-manifests/statefulset/cassandra/service.yaml
        - test/e2e/testing-manifests/statefulset/cassandra/statefulset.yaml
        - test/e2e/testing-manifests/statefulset/cassandra/tester.yaml
      k8s-e2e-cockroachdb.yaml:
        - test/e2e/testing-manifests/statefulset/cockroachdb/service.yaml
        - test/e2e/testing-manifests/statefulset/cockroachdb/statefulset.yaml
      k8s-e2e-etcd.yaml:
        - test/e2e/testing-manifests/statefulset/etcd/pdb.yaml
        - test/e2e/testing-manifests/statefulset/etcd/service.yaml
        - test/e2e/testing-manifests/statefulset/etcd/statefulset.yaml
        - test/e2e/testing-manifests/statefulset/etcd/tester.yaml
      k8s-e2e-mysql-galera.yaml:
        - test/e2e/testing-manifests/statefulset/mysql-galera/service.yaml
        - test/e2e/testing-manifests/statefulset/mysql-galera/statefulset.yaml
      k8s-e2e-mysql-upgrade.yaml:
        - test/e2e/testing-manifests/statefulset/mysql-upgrade/configmap.yaml
        - test/e2e/testing-manifests/statefulset/mysql-upgrade/service.yaml
        - test/e2e/testing-manifests/statefulset/mysql-upgrade/statefulset.yaml
        - test/e2e/testing-manifests/statefulset/mysql-upgrade/tester.yaml
      k8s-e2e-redis.yaml:
        - test/e2e/testing-manifests/statefulset/redis/service.yaml
        - test/e2e/testing-manifests/statefulset/redis/statefulset.yaml
      k8s-e2e-zookeeper.yaml:
        - test/e2e/testing-manifests/statefulset/zookeeper/service.yaml
        - test/e2e/testing-manifests/statefulset/zookeeper/statefulset.yaml
      k8s-e2e-csi-hostpath.yaml:
        - test/e2e/testing-manifests/storage-csi/hostpath/hostpath/csi-hostpath-driverinfo.yaml
        - test/e2e/testing-manifests/storage-csi/hostpath/hostpath/csi-hostpath-plugin.yaml
        - test/e2e/testing-manifests/storage-csi/hostpath/hostpath/csi-hostpath-snapshotclass.yaml
        - test/e2e/testing-manifests/storage-csi/hostpath/hostpath/csi-hostpath-testing.yaml
        - test/e2e/testing-manifests/storage-csi/hostpath/hostpath/e2e-test-rbac.yaml
      k8s-e2e-csi-gce-pd.yaml:
        - test/e2e/testing-manifests/storage-csi/gce-pd/controller_ss.yaml
      k8s-hack-rollingupdate.yaml:
        - hack/testdata/rollingupdate-statefulset.yaml
  - url: https://github.com/kubernetes/website
    commit: 10d228cf9cd50259470cd772ec0448bb0f4ebb4d
    files:
      website-web.yaml:
        - content/en/examples/application/web/web.yaml
  - url: https://github.com/kubernetes/website
    commit: 5e84d3b4b8b38cc88aaf88d4a94d64e1648abec1
    files:
      website-zookeeper.yaml:
        - content/en/examples/application/zookeeper/zookeeper.yaml
  - url: https://github.com/kubernetes/website
    commit: ea6bbe9e624e4accb03f6a4c8d369b2ae2deb525
    files:
      website-rabbitmq.yaml:
        - content/en/examples/application/job/rabbitmq/rabbitmq-statefulset.yaml
  - url: https://github.com/longhorn/longhorn
    commit: bb2f2223a6f7b5d97a98b7e765937fe48a1b96f7
    files:
      longhorn-example.yaml:
        - examples/statefulset.yaml
  - url: https://github.com/m3db/m3db-operator
    commit: 734b1aaa91f2e417ab06b2c4bbf0b44be6e6c11c
    files:
      m3db-operator-bundle.yaml:
        - bundle.yaml
      m3db-etcd-basic.yaml:
        - example/etcd/etcd-basic.yaml
      m3db-etcd-pd.yaml:
        - example/etcd/etcd-pd.yaml
      m3db-etcd-kind.yaml:
        - example/etcd/etcd-kind.yaml
  - url: https://github.com/nacos-group/nacos-k8s
    commit: 6fe83e32a68b73126b7ad32cd8da96bbfc23a95d
    files:
      nacos-no-pvc.yaml:
        - deploy/nacos/nacos-no-pvc-ingress.yaml
      nacos-ceph.yaml:
        - deploy/nacos/nacos-pvc-ceph.yaml
      nacos-nfs.yaml:
        - deploy/nacos/nacos-pvc-nfs.yaml
      nacos-quick-start.yaml:
        - deploy/nacos/nacos-quick-start.yaml
  - url: https://github.com/observatorium/observatorium
    commit: 5a240b5d0beca9abf797fbaa783511c67ba5421d
    files:
      observatorium-base.yaml:
        - configuration/examples/base/manifests/observatorium/api-deployment.yaml
        - configuration/examples/base/manifests/observatorium/api-service.yaml
        - configuration/examples/base/manifests/observatorium/api-serviceAccount.yaml
        - configuration/examples/base/manifests/observatorium/gubernator-deployment.yaml
        - configuration/examples/base/manifests/observatorium/gubernator-role.yaml
        - configuration/examples/base/manifests/observatorium/gubernator-roleBinding.yaml
        - configuration/examples/base/manifests/observatorium/gubernator-service.yaml
        - configuration/examples/base/manifests/observatorium/gubernator-serviceAccount.yaml
        - configuration/examples/base/manifests/observatorium/loki-compactor-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-compactor-statefulset.yaml
        - configuration/examples/base/manifests/observatorium/loki-config-map.yaml
        - configuration/examples/base/manifests/observatorium/loki-distributor-deployment.yaml
        - configuration/examples/base/manifests/observatorium/loki-distributor-http-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-distributor-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-gossip-ring.yaml
        - configuration/examples/base/manifests/observatorium/loki-index-gateway-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-index-gateway-statefulset.yaml
        - configuration/examples/base/manifests/observatorium/loki-ingester-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-ingester-statefulset.yaml
        - configuration/examples/base/manifests/observatorium/loki-querier-deployment.yaml
        - configuration/examples/base/manifests/observatorium/loki-querier-http-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-querier-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-query-frontend-deployment.yaml
        - configuration/examples/base/manifests/observatorium/loki-query-frontend-http-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-query-frontend-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-query-scheduler-deployment.yaml
        - configuration/examples/base/manifests/observatorium/loki-query-scheduler-headless-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-ruler-http-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-ruler-service.yaml
        - configuration/examples/base/manifests/observatorium/loki-ruler-statefulset.yaml
        - configuration/examples/base/manifests/observatorium/loki-rules-config-map.yaml
        - configuration/examples/base/manifests/observatorium/thanos-compact-service.yaml
        - configuration/examples/base/manifests/observatorium/thanos-compact-serviceAccount.yaml
        - configuration/examples/base/manifests/observatorium/thanos-compact-statefulSet.yaml
        - configuration/examples/base/manifests/observatorium/thanos-query-deployment.yaml
        - configuration/examples/base/manifests/observatorium/thanos-query-frontend-cache-service.yaml
        - configuration/examples/base/manifests/observatorium/thanos-query-frontend-cache-serviceAccount.yaml
        - configuration/examples/base/manifests/observatorium/thanos-query-frontend-cache-statefulSet.yaml
        - configuration/examples/base/manifests/observatorium/thanos-query-frontend-deployment.yaml
        - configuration/examples/base/manifests/observatorium/thanos-query-frontend-service.yaml
        - configuration/examples/base/manifests/observatorium/thanos-query-frontend-serviceAccount.yaml
        - configuration/examples/base/manifests/observatorium/thanos-query-service.yaml
        - configuration/examples/base/manifests/observatorium/thanos-query-serviceAccount.yaml
        - configuration/examples/base/manifests/observatorium/thanos-receive-controller-configmap.yaml
        - configuration/examples/base/manifests/observatorium/thanos-receive-controller-deployment.yaml
        - configuration/examples/base/manifests/observatorium/thanos-receive-controller-role.yaml
        - configuration/examples/base/manifests/observatorium/thanos-receive-controller-roleBinding.yaml
        - configuration/examples/base/manifests/observatorium/thanos-receive-controller-service.yaml
        - configuration/examples/base/manifests/observatorium/thanos-receive-controller-serviceAccount.yaml
        - configuration/examples/base/manifests/observatorium/thanos-receive-default-service.yaml
        - configuration/examples/base/manifests/observatorium/thanos-receive-default-statefulSet.yaml
        - configuration/examples/base/manifests/observatorium/thanos-receive-service-account.yaml
        - configuration/examples/base/manifests/observatorium/thanos-receive-service.yaml
        - configuration/examples/base/manifests/observatorium/thanos-rule-service.yaml
        - configuration/examples/base/manifests/observatorium/thanos-rule-serviceAccount.yaml
        - configuration/examples/base/manifests/observatorium/thanos-rule-statefulSet.yaml
        - configuration/examples/base/manifests/observatorium/thanos-store-cache-service.yaml
        - configuration/examples/base/manifests/observatorium/thanos-store-cache-serviceAccount.yaml
        - configuration/examples/base/manifests/observatorium/thanos-store-cache-statefulSet.yaml
        - configuration/examples/base/manifests/observatorium/thanos-store-service-account.yaml
        - configuration/examples/base/manifests/observatorium/thanos-store-shard0-service.yaml
        - configuration/examples/base/manifests/observatorium/thanos-store-shard0-statefulSet.yaml
      observatorium-local.yaml:
        - configuration/examples/local/manifests/observatorium/api-configmap.yaml
        - configuration/examples/local/manifests/observatorium/api-deployment.yaml
        - configuration/examples/local/manifests/observatorium/api-secret.yaml
        - configuration/examples/local/manifests/observatorium/api-service.yaml
        - configuration/examples/local/manifests/observatorium/api-serviceAccount.yaml
        - configuration/examples/local/manifests/observatorium/gubernator-deployment.yaml
        - configuration/examples/local/manifests/observatorium/gubernator-role.yaml
        - configuration/examples/local/manifests/observatorium/gubernator-roleBinding.yaml
        - configuration/examples/local/manifests/observatorium/gubernator-service.yaml
        - configuration/examples/local/manifests/observatorium/gubernator-serviceAccount.yaml
        - configuration/examples/local/manifests/observatorium/loki-compactor-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-compactor-statefulset.yaml
        - configuration/examples/local/manifests/observatorium/loki-config-map.yaml
        - configuration/examples/local/manifests/observatorium/loki-distributor-deployment.yaml
        - configuration/examples/local/manifests/observatorium/loki-distributor-http-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-distributor-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-gossip-ring.yaml
        - configuration/examples/local/manifests/observatorium/loki-index-gateway-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-index-gateway-statefulset.yaml
        - configuration/examples/local/manifests/observatorium/loki-ingester-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-ingester-statefulset.yaml
        - configuration/examples/local/manifests/observatorium/loki-querier-deployment.yaml
        - configuration/examples/local/manifests/observatorium/loki-querier-http-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-querier-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-query-frontend-deployment.yaml
        - configuration/examples/local/manifests/observatorium/loki-query-frontend-http-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-query-frontend-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-query-scheduler-deployment.yaml
        - configuration/examples/local/manifests/observatorium/loki-query-scheduler-headless-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-ruler-http-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-ruler-service.yaml
        - configuration/examples/local/manifests/observatorium/loki-ruler-statefulset.yaml
        - configuration/examples/local/manifests/observatorium/loki-rules-config-map.yaml
        - configuration/examples/local/manifests/observatorium/thanos-compact-service.yaml
        - configuration/examples/local/manifests/observatorium/thanos-compact-serviceAccount.yaml
        - configuration/examples/local/manifests/observatorium/thanos-compact-statefulSet.yaml
        - configuration/examples/local/manifests/observatorium/thanos-query-deployment.yaml
        - configuration/examples/local/manifests/observatorium/thanos-query-frontend-cache-service.yaml
        - configuration/examples/local/manifests/observatorium/thanos-query-frontend-cache-serviceAccount.yaml
        - configuration/examples/local/manifests/observatorium/thanos-query-frontend-cache-statefulSet.yaml
        - configuration/examples/local/manifests/observatorium/thanos-query-frontend-deployment.yaml
        - configuration/examples/local/manifests/observatorium/thanos-query-frontend-service.yaml
        - configuration/examples/local/manifests/observatorium/thanos-query-frontend-serviceAccount.yaml
        - configuration/examples/local/manifests/observatorium/thanos-query-service.yaml
        - configuration/examples/local/manifests/observatorium/thanos-query-serviceAccount.yaml
        - configuration/examples/local/manifests/observatorium/thanos-receive-controller-configmap.yaml
        - configuration/examples/local/manifests/observatorium/thanos-receive-controller-deployment.yaml
        - configuration/examples/local/manifests/observatorium/thanos-receive-controller-role.yaml
        - configuration/examples/local/manifests/observatorium/thanos-receive-controller-roleBinding.yaml
        - configuration/examples/local/manifests/observatorium/thanos-receive-controller-service.yaml
        - configuration/examples/local/manifests/observatorium/thanos-receive-controller-serviceAccount.yaml
        - configuration/examples/local/manifests/observatorium/thanos-receive-default-service.yaml
        - configuration/examples/local/manifests/observatorium/thanos-receive-default-statefulSet.yaml
        - configuration/examples/local/manifests/observatorium/thanos-receive-service-account.yaml
        - configuration/examples/local/manifests/observatorium/thanos-receive-service.yaml
        - configuration/examples/local/manifests/observatorium/thanos-rule-service.yaml
        - configuration/examples/local/manifests/observatorium/thanos-rule-serviceAccount.yaml
        - configuration/examples/local/manifests/observatorium/thanos-rule-statefulSet.yaml
        - configuration/examples/local/manifests/observatorium/thanos-store-cache-service.yaml
        - configuration/examples/local/manifests/observatorium/thanos-store-cache-serviceAccount.yaml
        - configuration/examples/local/manifests/observatorium/thanos-store-cache-statefulSet.yaml
        - configuration/examples/local/manifests/observatorium/thanos-store-service-account.yaml
        - configuration/examples/local/manifests/observatorium/thanos-store-shard0-service.yaml
        - configuration/examples/local/manifests/observatorium/thanos-store-shard0-statefulSet.yaml
        - configuration/examples/local/manifests/observatorium/tracing-jaeger-podmonitor-test-oidc.yaml
        - configuration/examples/local/manifests/observatorium/tracing-jaeger-test-oidc.yaml
        - configuration/examples/local/manifests/observatorium/tracing-otelcollector.yaml
        - configuration/examples/local/manifests/observatorium/tracing-servicemonitor-otel.yaml
  - url: https://github.com/patroni/patroni
    commit: de6b22c800a4e5edb351482f0bf64415271003f6
    files:
      patroni.yaml:
        - kubernetes/patroni_k8s.yaml
      patroni-citus.yaml:
        - kubernetes/citus_k8s.yaml
  - url: https://github.com/pires/kubernetes-elasticsearch-cluster
    commit: 99122d6a6c92f867d30b927b7d37d8e990155db7
    files:
      pires-elasticsearch.yaml:
        - es-discovery-svc.yaml
        - es-svc.yaml
        - stateful/es-master-svc.yaml
        - stateful/es-data-svc.yaml
        - stateful/es-master-stateful.yaml
        - stateful/es-data-stateful.yaml
  - url: https://github.com/rabbitmq/diy-kubernetes-examples
    commit: 6ce877c5b1435b43f61079c062817a4bf7fb15ba
    files:
      rabbitmq-gke.yaml:
        - gke/client-service.yaml
        - gke/configmap.yaml
        - gke/headless-service.yaml
        - gke/namespace.yaml
        - gke/rbac.yaml
        - gke/statefulset.yaml
      rabbitmq-minikube.yaml:
        - minikube/configmap.yaml
        - minikube/namespace.yaml
        - minikube/rbac.yaml
        - minikube/services.yaml
        - minikube/statefulset.yaml
      rabbitmq-kind.yaml:
        - kind/base/configMap.yaml
        - kind/base/deployment.yaml
        - kind/base/deployment_rbac.yaml
        - kind/base/service.yaml
  - url: https://github.com/sanderploegsma/redis-cluster
    commit: 8ca55cb6b0f4d50004b57167cd0b36a4e7f575c3
    files:
      redis-cluster-sanderploegsma.yaml:
        - redis-cluster.yml
  - url: https://github.com/sorintlab/stolon
    commit: bcea7a7548d5e2af95025cefbfd526f98c15b5e6
    files:
      stolon.yaml:
        - examples/kubernetes/role-binding.yaml
        - examples/kubernetes/role.yaml
        - examples/kubernetes/secret.yaml
        - examples/kubernetes/stolon-keeper.yaml
        - examples/kubernetes/stolon-proxy-service.yaml
        - examples/kubernetes/stolon-proxy.yaml
        - examples/kubernetes/stolon-sentinel.yaml
  - url: https://github.com/sourcegraph/deploy-sourcegraph
    commit: 7cc55bb216f3a9b6a40eaaeb8cc6ff147c7c831a
    files:
      sourcegraph-gitserver.yaml:
        - base/gitserver/gitserver.Service.yaml
        - base/gitserver/gitserver.StatefulSet.yaml
      sourcegraph-grafana.yaml:
        - base/grafana/grafana.ConfigMap.yaml
        - base/grafana/grafana.Service.yaml
        - base/grafana/grafana.ServiceAccount.yaml
        - base/grafana/grafana.StatefulSet.yaml
      sourcegraph-indexed-search.yaml:
        - base/indexed-search/indexed-search.IndexerService.yaml
        - base/indexed-search/indexed-search.Service.yaml
        - base/indexed-search/indexed-search.StatefulSet.yaml
  - url: https://github.com/spiffe/spire-tutorials
    commit: c345f877d5b6a489877357057aaf9a6ed751cebc
    files:
      spire-quickstart.yaml:
        - k8s/quickstart/agent-account.yaml
        - k8s/quickstart/agent-cluster-role.yaml
        - k8s/quickstart/agent-configmap.yaml
        - k8s/quickstart/agent-daemonset.yaml
        - k8s/quickstart/client-deployment.yaml
        - k8s/quickstart/server-account.yaml
        - k8s/quickstart/server-cluster-role.yaml
        - k8s/quickstart/server-configmap.yaml
        - k8s/quickstart/server-service.yaml
        - k8s/quickstart/server-statefulset.yaml
        - k8s/quickstart/spire-bundle-configmap.yaml
        - k8s/quickstart/spire-namespace.yaml
      spire-oidc-aws.yaml:
        - k8s/oidc-aws/agent-daemonset.yaml
        - k8s/oidc-aws/client-deployment.yaml
        - k8s/oidc-aws/ingress.yaml
        - k8s/oidc-aws/oidc-dp-configmap.yaml
        - k8s/oidc-aws/server-configmap.yaml
        - k8s/oidc-aws/server-oidc-service.yaml
        - k8s/oidc-aws/server-statefulset.yaml
      spire-oidc-vault.yaml:
        - k8s/oidc-vault/k8s/ingress.yaml
        - k8s/oidc-vault/k8s/oidc-dp-configmap.yaml
        - k8s/oidc-vault/k8s/server-configmap.yaml
        - k8s/oidc-vault/k8s/server-oidc-service.yaml
        - k8s/oidc-vault/k8s/server-statefulset.yaml
  - url: https://github.com/strimzi/strimzi-kafka-operator
    commit: 8541da1e336bdcda9647aeacfbc2048e57580a52
    files:
      strimzi-nfs.yaml:
        - systemtest/src/test/resources/nfs/nfs.yaml
  - url: https://github.com/tektoncd/results
    commit: b2abcb69074b217f5fbd32c45af53bec52e162dc
    files:
      tekton-results-db.yaml:
        - config/components/local-db/201-sql-deployment.yaml
  - url: https://github.com/thanos-io/kube-thanos
    commit: 55d4a7c28b2b6c8310cee030c6b319868ec9bd62
    files:
      thanos-base.yaml:
        - manifests/thanos-query-deployment.yaml
        - manifests/thanos-query-service.yaml
        - manifests/thanos-query-serviceAccount.yaml
        - manifests/thanos-query-serviceMonitor.yaml
        - manifests/thanos-receive-ingestor-default-service.yaml
        - manifests/thanos-receive-ingestor-default-statefulSet.yaml
        - manifests/thanos-receive-ingestor-serviceAccount.yaml
        - manifests/thanos-receive-ingestor-serviceMonitor.yaml
        - manifests/thanos-receive-router-configmap.yaml
        - manifests/thanos-receive-router-deployment.yaml
        - manifests/thanos-receive-router-service.yaml
        - manifests/thanos-receive-router-serviceAccount.yaml
        - manifests/thanos-store-service.yaml
        - manifests/thanos-store-serviceAccount.yaml
        - manifests/thanos-store-serviceMonitor.yaml
        - manifests/thanos-store-statefulSet.yaml
      thanos-all.yaml:
        - examples/all/manifests/thanos-bucket-deployment.yaml
        - examples/all/manifests/thanos-bucket-replicate-deployment.yaml
        - examples/all/manifests/thanos-bucket-replicate-service.yaml
        - examples/all/manifests/thanos-bucket-replicate-serviceAccount.yaml
        - examples/all/manifests/thanos-bucket-service.yaml
        - examples/all/manifests/thanos-bucket-serviceAccount.yaml
        - examples/all/manifests/thanos-compact-service.yaml
        - examples/all/manifests/thanos-compact-serviceAccount.yaml
        - examples/all/manifests/thanos-compact-serviceMonitor.yaml
        - examples/all/manifests/thanos-compact-shard0-service.yaml
        - examples/all/manifests/thanos-compact-shard0-statefulSet.yaml
        - examples/all/manifests/thanos-compact-shard1-service.yaml
        - examples/all/manifests/thanos-compact-shard1-statefulSet.yaml
        - examples/all/manifests/thanos-compact-shard2-service.yaml
        - examples/all/manifests/thanos-compact-shard2-statefulSet.yaml
        - examples/all/manifests/thanos-compact-statefulSet.yaml
        - examples/all/manifests/thanos-query-deployment.yaml
        - examples/all/manifests/thanos-query-frontend-deployment.yaml
        - examples/all/manifests/thanos-query-frontend-service.yaml
        - examples/all/manifests/thanos-query-frontend-serviceAccount.yaml
        - examples/all/manifests/thanos-query-frontend-serviceMonitor.yaml
        - examples/all/manifests/thanos-query-service.yaml
        - examples/all/manifests/thanos-query-serviceAccount.yaml
        - examples/all/manifests/thanos-query-serviceMonitor.yaml
        - examples/all/manifests/thanos-receive-default-podDisruptionBudget.yaml
        - examples/all/manifests/thanos-receive-default-service.yaml
        - examples/all/manifests/thanos-receive-default-statefulSet.yaml
        - examples/all/manifests/thanos-receive-hashrings-serviceAccount.yaml
        - examples/all/manifests/thanos-receive-hashrings-serviceMonitor.yaml
        - examples/all/manifests/thanos-receive-region-1-podDisruptionBudget.yaml
        - examples/all/manifests/thanos-receive-region-1-service.yaml
        - examples/all/manifests/thanos-receive-region-1-statefulSet.yaml
        - examples/all/manifests/thanos-receive-service.yaml
        - examples/all/manifests/thanos-receive-statefulSet.yaml
        - examples/all/manifests/thanos-rule-service.yaml
        - examples/all/manifests/thanos-rule-serviceAccount.yaml
        - examples/all/manifests/thanos-rule-serviceMonitor.yaml
        - examples/all/manifests/thanos-rule-statefulSet.yaml
        - examples/all/manifests/thanos-sidecar-service.yaml
        - examples/all/manifests/thanos-sidecar-serviceMonitor.yaml
        - examples/all/manifests/thanos-store-service.yaml
        - examples/all/manifests/thanos-store-serviceAccount.yaml
        - examples/all/manifests/thanos-store-serviceMonitor.yaml
        - examples/all/manifests/thanos-store-shard0-service.yaml
        - examples/all/manifests/thanos-store-shard0-statefulSet.yaml
        - examples/all/manifests/thanos-store-shard1-service.yaml
        - examples/all/manifests/thanos-store-shard1-statefulSet.yaml
        - examples/all/manifests/thanos-store-shard2-service.yaml
        - examples/all/manifests/thanos-store-shard2-statefulSet.yaml
        - examples/all/manifests/thanos-store-statefulSet.yaml
  - url: https://github.com/thingsboard/thingsboard-ce-k8s
    commit: ad721ead7a665bf9b0b5fcf5c2a6eeb426ccea1b
    files:
      thingsboard-aws-zookeeper.yaml:
        - aws/microservices/zookeeper.yml
      thingsboard-aws-kafka.yaml:
        - aws/microservices/tb-kafka-configmap.yml
        - aws/microservices/tb-kafka.yml
      thingsboard-aws-valkey.yaml:
        - aws/microservices/tb-valkey.yml
      thingsboard-aws-cassandra.yaml:
        - aws/microservices/receipts/cassandra.yml
      thingsboard-aws-services.yaml:
        - aws/microservices/tb-services.yml
      thingsboard-gcp-thirdparty.yaml:
        - gcp/microservices/thirdparty.yml
      thingsboard-minikube.yaml:
        - minikube/thirdparty.yml
        - minikube/cassandra.yml
  - url: https://github.com/wazuh/wazuh-kubernetes
    commit: 914ec9f18cca5f50b3d6b817553bdfd1faf8e59b
    files:
      wazuh-indexer.yaml:
        - wazuh/indexer_stack/wazuh-indexer/indexer-svc.yaml
        - wazuh/indexer_stack/wazuh-indexer/cluster/indexer-sts.yaml
      wazuh-managers.yaml:
        - wazuh/wazuh_managers/wazuh-api-svc.yaml
        - wazuh/wazuh_managers/wazuh-cluster-svc.yaml
        - wazuh/wazuh_managers/wazuh-events-svc.yaml
        - wazuh/wazuh_managers/wazuh-master-sts.yaml
        - wazuh/wazuh_managers/wazuh-registration-svc.yaml
        - wazuh/wazuh_managers/wazuh-worker-sts.yaml
  - url: https://github.com/Yolean/kubernetes-kafka
    commit: 78dfebc9f39aec1b852b3d2463fb0de0860dadae
    files:
      yolean-kafka.yaml:
        - kafka/10broker-config.yml
        - kafka/20dns.yml
        - kafka/30bootstrap-service.yml
        - kafka/50kafka.yml
      yolean-zookeeper.yaml:
        - zookeeper/10zookeeper-config.yml
        - zookeeper/20pzoo-service.yml
        - zookeeper/21zoo-service.yml
        - zookeeper/30service.yml
        - zookeeper/50pzoo.yml
        - zookeeper/51zoo.yml

# The Pod Security Standards and common rules of platform teams, as ClusterPolicies of Kyverno.
policies:
  - url: https://github.com/kyverno/policies
    commit: b9c4317ce02256dc66118e08bb3e9345e7bfce5c
    files:
      disallow-capabilities-strict.yaml:
        - pod-security/restricted/disallow-capabilities-strict/disallow-capabilities-strict.yaml
      disallow-capabilities.yaml:
        - pod-security/baseline/disallow-capabilities/disallow-capabilities.yaml
      disallow-default-namespace.yaml:
        - best-practices/disallow-default-namespace/disallow-default-namespace.yaml
      disallow-host-namespaces.yaml:
        - pod-security/baseline/disallow-host-namespaces/disallow-host-namespaces.yaml
      disallow-host-path.yaml:
        - pod-security/baseline/disallow-host-path/disallow-host-path.yaml
      disallow-host-ports-range.yaml:
        - pod-security/baseline/disallow-host-ports-range/disallow-host-ports-range.yaml
      disallow-host-ports.yaml:
        - pod-security/baseline/disallow-host-ports/disallow-host-ports.yaml
      disallow-host-process.yaml:
        - pod-security/baseline/disallow-host-process/disallow-host-process.yaml
      disallow-latest-tag.yaml:
        - best-practices/disallow-latest-tag/disallow-latest-tag.yaml
      disallow-privilege-escalation.yaml:
        - pod-security/restricted/disallow-privilege-escalation/disallow-privilege-escalation.yaml
      disallow-privileged-containers.yaml:
        - pod-security/baseline/disallow-privileged-containers/disallow-privileged-containers.yaml
      disallow-proc-mount.yaml:
        - pod-security/baseline/disallow-proc-mount/disallow-proc-mount.yaml
      disallow-selinux.yaml:
        - pod-security/baseline/disallow-selinux/disallow-selinux.yaml
      pdb-maxunavailable.yaml:
        - other/pdb-maxunavailable/pdb-maxunavailable.yaml
      require-cpu-limits.yaml:
        - other/require-cpu-limits/require-cpu-limits.yaml
      require-drop-all.yaml:
        - best-practices/require-drop-all/require-drop-all.yaml
      require-emptydir-requests-limits.yaml:
        - other/require-emptydir-requests-limits/require-emptydir-requests-limits.yaml
      require-image-checksum.yaml:
        - other/require-image-checksum/require-image-checksum.yaml
      require-imagepullsecrets.yaml:
        - other/require-imagepullsecrets/require-imagepullsecrets.yaml
      require-labels.yaml:
        - best-practices/require-labels/require-labels.yaml
      require-pod-priorityclassname.yaml:
        - other/require-pod-priorityclassname/require-pod-priorityclassname.yaml
      require-pod-requests-limits.yaml:
        - best-practices/require-pod-requests-limits/require-pod-requests-limits.yaml
      require-reasonable-pdbs.yaml:
        - other/require-reasonable-pdbs/require-reasonable-pdbs.yaml
      require-ro-rootfs.yaml:
        - best-practices/require-ro-rootfs/require-ro-rootfs.yaml
      require-run-as-non-root-user.yaml:
        - pod-security/restricted/require-run-as-non-root-user/require-run-as-non-root-user.yaml
      require-run-as-nonroot.yaml:
        - pod-security/restricted/require-run-as-nonroot/require-run-as-nonroot.yaml
      restrict-apparmor-profiles.yaml:
        - pod-security/baseline/restrict-apparmor-profiles/restrict-apparmor-profiles.yaml
      restrict-automount-sa-token.yaml:
        - other/restrict-automount-sa-token/restrict-automount-sa-token.yaml
      restrict-node-port.yaml:
        - best-practices/restrict-node-port/restrict-node-port.yaml
      restrict-seccomp-strict.yaml:
        - pod-security/restricted/restrict-seccomp-strict/restrict-seccomp-strict.yaml
      restrict-seccomp.yaml:
        - pod-security/baseline/restrict-seccomp/restrict-seccomp.yaml
      restrict-sysctls.yaml:
        - pod-security/baseline/restrict-sysctls/restrict-sysctls.yaml
      restrict-volume-types.yaml:
        - pod-security/restricted/restrict-volume-types/restrict-volume-types.yaml
