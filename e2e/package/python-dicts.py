"""Declares the same chart with classes of options and with dicts, and fails unless the manifests are equal."""

import cdk8s_plus_28 as kplus
from cdk8s import Chart, Testing
from cdk8s_stateful import PlatformDefaults, PodToleration, StatefulWorkload


def manifests(toleration: object, port: object, container: object) -> str:
    chart = Chart(Testing.app(), "shop", namespace="prod")
    PlatformDefaults.of(chart).add(tolerations=[toleration])
    workload = StatefulWorkload(chart, "db", replicas=3, run_as=1000, containers=[container])
    workload.add_container(name="proxy", image="example/proxy:1", ports=[port])
    return str(Testing.synth(chart))


expected = manifests(
    PodToleration(key="spot", operator="Exists", effect="NoExecute", toleration_seconds=5),
    kplus.ContainerPort(number=81, host_port=8081),
    kplus.ContainerProps(image="example/db:1", ports=[kplus.ContainerPort(number=80, host_port=8080)]),
)
for field in ["'tolerationSeconds': 5", "'hostPort': 8081", "'hostPort': 8080"]:
    assert field in expected, field

toleration = {"key": "spot", "operator": "Exists", "effect": "NoExecute"}
snake_case = (
    {**toleration, "toleration_seconds": 5},
    {"number": 81, "host_port": 8081},
    {"image": "example/db:1", "ports": [{"number": 80, "host_port": 8080}]},
)
assert manifests(*snake_case) == expected, "snake case"

inside_class = kplus.ContainerProps(image="example/db:1", ports=[{"number": 80, "host_port": 8080}])
assert manifests(*snake_case[:2], inside_class) == expected, "a dict inside a class of cdk8s-plus"

camel_case = (
    {**toleration, "tolerationSeconds": 5},
    {"number": 81, "hostPort": 8081},
    {"image": "example/db:1", "ports": [{"number": 80, "hostPort": 8080}]},
)
assert manifests(*camel_case) == expected, "camel case"

try:
    manifests({**toleration, "seconds": 5}, *snake_case[1:])
except TypeError as error:
    assert "'seconds'" in str(error), error
else:
    raise AssertionError("an unknown key is accepted")
