from cdk8s import Chart, Duration, Size
from cdk8s_plus_28 import ContainerPort, ContainerResources, Cpu, CpuResources, EnvValue, MemoryResources, PodManagementPolicy, Probe, Secret, SecretValue
from cdk8s_stateful import HeadlessServiceOptions, StatefulWorkload, UnhealthyPodEviction
from constructs import Construct

IMAGE = "redis:8.10.2"

# Replicas copy whatever the master has. So an empty master starts only when its replicas say that they are empty too.
# With the append-only log, Redis ignores a snapshot from the time without it, so that snapshot becomes the first log.
WAIT_FOR_DATA = """has_data() { [ -e /data/appendonlydir ] || [ -e /data/appendonly.aof ]; }
is_empty() { info=$(timeout 5 redis-cli -h "$1" info) && echo "$info" | grep -q ^loading:0 && ! echo "$info" | grep -q '^db[0-9]'; }
if ! has_data && [ -e /data/dump.rdb ]; then cp /data/dump.rdb /data/copy.rdb && mv /data/copy.rdb /data/appendonly.aof || exit; fi
[ "$POD_ORDINAL" = 0 ] || exit 0
trap 'exit 1' TERM
for replica; do
  until has_data || is_empty "$replica"; do
    echo "This disk is empty, but $replica has keys or does not answer. Waiting for a copy of the data."
    sleep 3
  done
done"""


class RedisChart(Chart):
    """A Redis master, pod 0, with replicas that find it by its name."""

    def __init__(self, scope: Construct, id: str, *, namespace: str = "default") -> None:
        super().__init__(scope, id, namespace=namespace)
        workload = self.workload = StatefulWorkload(
            self, "test-redis-pod",
            replicas=3,
            # An empty master asks its replicas before it starts, so they must run without it.
            pod_management_policy=PodManagementPolicy.PARALLEL,
            # A name that is asked for before it exists is cached as missing; the replicas ask while the master still loads.
            headless_service=HeadlessServiceOptions(name="test-redis-service", publish_not_ready_addresses=True),
            # While the master is away every replica is unready, and holds what the master may have lost.
            unhealthy_pod_eviction=UnhealthyPodEviction.IF_HEALTHY_BUDGET,
            run_as=999,
        )

        secret = Secret.from_secret_name(self, "Password", "redis-password")
        env_variables = {"REDISCLI_AUTH": EnvValue.from_secret_value(SecretValue(secret=secret, key="password"))}
        data = workload.claim("data", storage=Size.gibibytes(5))
        guard = workload.add_init_container(
            name="wait-for-data",
            image=IMAGE,
            command=["sh", "-c", WAIT_FOR_DATA, "wait-for-data"],
            # Only the first two replicas are asked, so that adding more restarts no pod.
            args=[pod.fqdn for pod in workload.identity.pods[1:3]],
            env_variables=env_variables,
            resources=ContainerResources(memory=MemoryResources(request=Size.mebibytes(32))),
        )
        guard.mount("/data", data)

        def shell(command: str) -> Probe:
            return Probe.from_command(["/bin/sh", "-c", command], period_seconds=Duration.seconds(5), timeout_seconds=Duration.seconds(3))

        redis = workload.add_container(
            name="redis",
            image=IMAGE,
            command=workload.by_ordinal(
                first=["redis-server"],
                others=["redis-server", "--replicaof", workload.fqdn(0), "6379"],
            ),
            args=[
                "--dir", "/data",
                "--appendonly", "yes",
                # With the append-only log, each restart needs a full copy, which by default begins after five seconds.
                "--repl-diskless-sync-delay", "0",
                # The address is another one after each restart, the name never is.
                "--replica-announce-ip", workload.self("{fqdn}"),
                "--requirepass", "$(REDISCLI_AUTH)",
                "--masterauth", "$(REDISCLI_AUTH)",
            ],
            env_variables=env_variables,
            ports=[ContainerPort(name="redis", number=6379)],
            # A server that loads its data or has lost its master is alive.
            liveness=shell("redis-cli ping | grep -Eq 'PONG|LOADING|MASTERDOWN'"),
            # A replica answers pings without its data: ready is the one that has a link to the master.
            readiness=shell("redis-cli ping | grep -q PONG && redis-cli info replication | grep -Eq '^(role:master|master_link_status:up)'"),
            resources=ContainerResources(cpu=CpuResources(request=Cpu.millis(100)), memory=MemoryResources(request=Size.mebibytes(256))),
        )
        redis.mount("/data", data)

        workload.add_client_service(name="test-redis-master", ordinal=0)
        workload.add_client_service(name="test-redis-read")
