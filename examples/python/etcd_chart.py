from cdk8s import ApiObjectMetadata, Chart, Duration, Size
from cdk8s_plus_28 import ConfigMap, ContainerPort, ContainerResources, Cpu, CpuResources, EnvValue, MemoryResources, Pods, Probe
from cdk8s_stateful import Members, PeerSelection, Spread, StatefulWorkload
from constructs import Construct

DATA = "/var/lib/etcd"


class EtcdChart(Chart):
    """Three etcd members that know each other by name before any of them has an address."""

    def __init__(self, scope: Construct, id: str, *, namespace: str = "etcd", bootstrapped: bool = False) -> None:
        super().__init__(scope, id, namespace=namespace)
        workload = self.workload = StatefulWorkload(
            self, "etcd",
            replicas=3,
            members=Members.quorum(bootstrap_together=True, bootstrap_size=3),
            # Two members on one host: its failure is the failure of the majority.
            spread=Spread.per_host(),
            run_as=1000,
        )

        # Only an empty member needs the state. It is in a ConfigMap, so that a change does not restart the others.
        config = ConfigMap(self, "Config", metadata=ApiObjectMetadata(name="etcd-cluster"), data={"state": "existing" if bootstrapped else "new"})

        def probe(path: str, failure_threshold: int) -> Probe:
            return Probe.from_http_get(
                path, port=2381, period_seconds=Duration.seconds(5), timeout_seconds=Duration.seconds(3), failure_threshold=failure_threshold,
            )

        initial_cluster = workload.peers("{name}=http://{fqdn}:2380", members=PeerSelection.all())
        etcd = workload.add_container(
            name="etcd",
            image="gcr.io/etcd-development/etcd:v3.6.16",
            # The image has no shell: the kubelet fills in $(POD_NAME).
            command=["/usr/local/bin/etcd"],
            args=[
                f"--name={workload.self('{name}')}",
                # A sub-directory: lost+found of the file system is not etcd's.
                f"--data-dir={DATA}/data",
                "--listen-peer-urls=http://0.0.0.0:2380",
                "--listen-client-urls=http://0.0.0.0:2379",
                "--listen-metrics-urls=http://0.0.0.0:2381",
                f"--initial-advertise-peer-urls={workload.self('http://{fqdn}:2380')}",
                f"--advertise-client-urls={workload.self('http://{fqdn}:2379')}",
                f"--initial-cluster={initial_cluster}",
                "--initial-cluster-state=$(CLUSTER_STATE)",
                "--initial-cluster-token=etcd/etcd",
                "--strict-reconfig-check=true",
                "--auto-compaction-retention=1h",
            ],
            env_variables={"CLUSTER_STATE": EnvValue.from_config_map(config, "state")},
            ports=[
                ContainerPort(name="client", number=2379),
                ContainerPort(name="peer", number=2380),
                ContainerPort(name="metrics", number=2381),
            ],
            # Ready needs a majority, alive does not: nobody is restarted because the others are away.
            startup=probe("/livez", 60),
            liveness=probe("/livez", 6),
            readiness=probe("/readyz", 3),
            resources=ContainerResources(cpu=CpuResources(request=Cpu.millis(200)), memory=MemoryResources(request=Size.mebibytes(512))),
        )
        etcd.mount(DATA, workload.claim("data", storage=Size.gibibytes(10)))

        workload.add_client_service(ports=["client"])
        workload.add_network_policy(
            clients=[Pods.select(self, "Clients", labels={"etcd-client": "true"})],
            client_ports=["client"],
            restrict_egress=True,
        )
