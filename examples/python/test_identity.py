import pytest
from cdk8s import App, Chart
from cdk8s_stateful import IdentitySnapshot, ManifestAssertions

from etcd_chart import EtcdChart
from redis_chart import RedisChart


@pytest.fixture(params=[EtcdChart, RedisChart], ids=["etcd", "redis"])
def chart(request: pytest.FixtureRequest) -> Chart:
    return request.param(App(), "app")


def test_every_name_claim_budget_and_order_is_kept(chart: Chart, snapshot) -> None:
    assert IdentitySnapshot.complete(chart).text == snapshot


def test_the_manifests_hold(chart: Chart) -> None:
    ManifestAssertions.expect_no_errors(chart)


def test_the_master_has_the_address_that_clients_are_given() -> None:
    identity = RedisChart(App(), "redis").workload.identity
    assert identity.pod(0).url("tcp", 6379) == "tcp://test-redis-pod-0.test-redis-service.default.svc.cluster.local:6379"
