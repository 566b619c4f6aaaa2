# The same app as main.ts: 100 charts with a set each, one of whose warnings is due in every chart.
from cdk8s import App, Chart, Size
from cdk8s_plus_28 import ContainerPort
from cdk8s_stateful import Corrections, PodFileOverride, StatefulWorkload

app = App()
for i in range(100):
    chart = Chart(app, f"team-{i}", namespace=f"team-{i}")
    redis = StatefulWorkload(chart, "redis", replicas=3, run_as=999, corrections=Corrections.V1)
    server = redis.add_container(
        image="redis:8.10.2",
        command=redis.by_ordinal(first=["redis-server"], others=["redis-server", "--replicaof", redis.fqdn(0), "6379"]),
        args=["--dir", "/data", "--protected-mode", "no"],
        ports=[ContainerPort(name="redis", number=6379)],
    )
    redis.claim("data", storage=Size.gibibytes(5)).mount(server, "/data")
    redis.add_pod_file("/etc/role", "replica {name}", overrides=[PodFileOverride(ordinal=0, template="primary {fqdn}")], containers=[server])
app.synth()
