# The same app as main.ts: 100 charts with a set each, one of whose warnings is due in every chart.
from cdk8s import App, Chart, Duration, Size
from cdk8s_plus_28 import ConfigMap, ContainerPort, Pods, Volume, VolumeMount
from cdk8s_stateful import ClientGroup, JobContainerOptions, PodFileOverride, StatefulWorkload

app = App()
for i in range(100):
    chart = Chart(app, f"team-{i}", namespace=f"team-{i}")
    redis = StatefulWorkload(chart, "redis", replicas=3, run_as=999)
    server = redis.add_container(
        image="redis:8.10.2",
        command=redis.by_ordinal(first=["redis-server"], others=["redis-server", "--replicaof", redis.fqdn(0), "6379"]),
        args=["--dir", "/data", "--protected-mode", "no"],
        ports=[ContainerPort(name="redis", number=6379)],
    )
    redis.claim("data", storage=Size.gibibytes(5)).mount(server, "/data")
    redis.add_pod_file("/etc/role", "replica {name}", overrides=[PodFileOverride(ordinal=0, template="primary {fqdn}")], containers=[server], literals=[])
    redis.add_client_service(pod_labels={"role": "primary"})
    redis.add_network_policy(client_groups=[ClientGroup(clients=[Pods.all(chart, "All")], ports=["redis"])])
    names = ConfigMap(chart, "Names", data={"names": " ".join(redis.certificate_names())})
    redis.add_job(
        "setup",
        init_containers=[JobContainerOptions(command=["redis-cli", "-h", redis.fqdn(0), "ping"])],
        command=["cat", "/setup/names"],
        volume_mounts=[VolumeMount(path="/setup", volume=Volume.from_config_map(chart, "Volume", names))],
        deadline=Duration.minutes(5),
    )
app.synth()
