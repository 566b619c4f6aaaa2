// Images that run as a non-root user by default.
import { BITNAMI_NAME, BITNAMI_USER, serverOf, softwareOf } from '..';
import { dataOfChart } from './charts';
import type { Sourced } from '../fact';
import { type ImageName, parseImage } from '../image';
import { memoized } from '../memoized';
import { vendorImageOf } from './vendors';

interface NonRootImage extends Sourced {
  /** Matches the repository, without the registry. */
  readonly repository: RegExp;
  /** Limits the entry to matching tags, if other tags may start as root. */
  readonly tag?: RegExp;
  readonly user: number | string;
}

/** Programs that often run in a StatefulSet, and whose user no other table has. */
const OTHER_PROGRAMS: readonly NonRootImage[] = [
  { repository: /(^|\/)prom(etheus)?\/alertmanager$/, user: 'nobody', source: 'prometheus/alertmanager Dockerfile' },
  {
    repository: /(^|\/)grafana\/tempo$/,
    tag: /^(2\.([5-9]|\d\d)|[3-9]\.|latest$|$)/,
    user: 10001,
    source: 'grafana/tempo cmd/tempo/Dockerfile@03efc68',
  },
  {
    repository: /(^|\/)apachepulsar\/pulsar(-all)?$/,
    tag: /^([3-9]\.|latest$|$)/,
    user: 10000,
    source: 'apache/pulsar docker/pulsar/Dockerfile@00aa5ce',
  },
  {
    repository: /(^|\/)mssql\/server$/,
    tag: /^20(19|2\d)/,
    user: 'mssql',
    source: 'microsoft/mssql-docker#615, #869',
  },
  {
    repository: /(^|\/)confluentinc\/cp-(kafka|zookeeper)$/,
    tag: /^(6\.[1-9]|7\.|latest$|$)|ubi8/,
    user: 'appuser',
    source: 'confluentinc/kafka-images kafka/Dockerfile.ubi8@019ccde, zookeeper/Dockerfile.ubi8@01863fa, #76',
  },
  { repository: /(^|\/)(redpandadata|vectorized)\/redpanda$/, user: 101, source: 'redpanda-data/redpanda#4046' },
  { repository: /(^|\/)jenkins\/jenkins$/, user: 'jenkins', source: 'jenkinsci/docker debian/Dockerfile@01fb59e' },
  { repository: /(^|\/)sonatype\/nexus3$/, user: 200, source: 'sonatype/docker-nexus3 Dockerfile@006c1a9' },
  { repository: /^(library\/)?solr$/, user: 8983, source: 'apache/solr-docker 9.8/Dockerfile@cd80b30' },
  { repository: /(^|\/)emqx\/emqx$/, user: 'emqx', source: 'emqx/emqx deploy/docker/Dockerfile@0049b4a' },
  {
    repository: /(^|\/)n8nio\/n8n$/,
    tag: /^([1-9]\.|latest$|$)/,
    user: 'node',
    source: 'n8n-io/n8n docker/images/n8n/Dockerfile@003abfd',
  },
  { repository: /(^|\/)gitea$/, tag: /rootless/, user: 1000, source: 'go-gitea/gitea Dockerfile.rootless@023ef49' },
];

/** The user that an image starts as; undefined if it is root, or not known. */
export const nonRootUserOf = memoized((image: string): number | string | undefined => {
  if (isServerOfBitnami(image)) return BITNAMI_USER.start;
  const user = softwareOf(image)?.user?.start ?? vendorImageOf(image)?.user ?? userOfOtherProgram(parseImage(image));
  return user === 'root' ? undefined : user;
});

/** Bitnami's base images and language runtimes are left out, since some of them start as root. */
function isServerOfBitnami(image: string): boolean {
  const name = BITNAMI_NAME.exec(parseImage(image).repository)?.[1];
  return name !== undefined && (serverOf(image) !== undefined || dataOfChart(name) !== undefined);
}

function userOfOtherProgram({ repository, tag }: ImageName): number | string | undefined {
  return OTHER_PROGRAMS.find((each) => each.repository.test(repository) && (each.tag?.test(tag) ?? true))?.user;
}
