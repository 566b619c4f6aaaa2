import { readFileSync } from 'fs';
import { join } from 'path';
import { App, Chart } from 'cdk8s';
import { usualProps } from '../../e2e/scenarios/servers/faults/usual-props';
import { MEMCACHED, REDIS_CACHE } from '../../e2e/servers/smoke/caches';
import * as drivers from '../../e2e/servers/smoke/drivers';
import * as library from '../../src';

const newChart = () => new Chart(new App(), 'chart', { namespace: 'smoke' });

/** The first `version` in the examples of a page. */
function versionOn(page: string): string {
  return /\bversion: '([^']+)'/.exec(readFileSync(join(__dirname, '../..', page), 'utf8'))![1];
}

/** The tag of the server's image, without the `v` and the `-alpine` that some classes add to the version. */
function versionOf({ workload }: Pick<library.StatefulServer, 'workload'>): string {
  return workload.containers[0].image.replace(/^.*:v?|-alpine$/g, '');
}

describe('the smoke suite', () => {
  test.each([
    ['POSTGRES', 'README.md'],
    ['POSTGRES', 'docs/software/postgres.md'],
    ['MYSQL', 'docs/software/mysql.md'],
    ['MARIADB', 'docs/software/mariadb.md'],
    ['REDIS', 'docs/software/redis.md'],
    ['ETCD', 'docs/software/etcd.md'],
    ['KAFKA', 'docs/software/kafka.md'],
    ['ZOOKEEPER', 'docs/software/zookeeper.md'],
    ['NATS', 'docs/software/nats.md'],
  ] as const)('tests the server %s in the version that the page %s recommends', (name, page) => {
    const driver = drivers[name];
    expect(versionOf(driver.declare(newChart(), driver.name, usualProps(driver), library))).toBe(versionOn(page));
  });

  test.each([
    ['docs/software/redis.md', REDIS_CACHE],
    ['docs/software/memcached.md', MEMCACHED],
  ])('tests a cache server in the version that its page %s recommends', (page, cache) => {
    expect(versionOf(cache.declare(newChart()))).toBe(versionOn(page));
  });
});
