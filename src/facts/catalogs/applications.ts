// Images that are common in StatefulSets, and of which only the user, its rights and the data directory are known.
// docs/software.md says how they were chosen.
import {
  OF_CADDY,
  OF_GITEA,
  OF_HTTPD,
  OF_LINUXSERVER,
  OF_MOSQUITTO,
  OF_PAPERLESS,
  OF_PGADMIN,
  OF_PI_HOLE,
} from './application-privileges';
import { nginxPrivileges } from '../nginx';
import { type Privileges, chownsVolume, chownsAndSwitchesUser, switchesUser } from '../privileges';
import type { DataDirectory, ImageUser, Sourced } from '../software';

export interface Application extends Sourced {
  readonly title: string;
  /** The published names, without a tag. */
  readonly images: readonly string[];
  /** The first entry whose `tag` matches applies. The user of a tag that no entry matches is unknown. */
  readonly users: ReadonlyArray<ImageUser & { readonly tag?: RegExp }>;
  readonly privileges?: Privileges;
  /** Absent if the program keeps nothing, or only a cache, or if only its configuration file names the directory. */
  readonly data?: Omit<DataDirectory, 'source'>;
  /** Further directories that must also persist. */
  readonly moreData?: ReadonlyArray<Omit<DataDirectory, 'source'>>;
  /** Set if the program commonly runs without a PVC on purpose. */
  readonly oftenDisposable?: true;
}

const ROOT = [{ start: 'root' }];
const numbered = (user: number, tag?: RegExp) => ({ start: user, runAs: user, tag });
const named = (start: string, runAs?: number, tag?: RegExp) => ({ start, runAs, tag });
/** A data directory that is a VOLUME of the image. */
const volume = (directory: string, ...settings: string[]) => ({ directory, volume: directory, settings });
const plain = (directory: string, ...settings: string[]) => ({ directory, settings });

const HARBOR = 'goharbor/harbor@c50c7dd make/photon';
const WAZUH = 'wazuh/wazuh-docker@a153c6f build-docker-images';

export const APPLICATIONS: readonly Application[] = [
  {
    title: 'Alertmanager',
    images: ['quay.io/prometheus/alertmanager', 'prom/alertmanager'],
    users: [named('nobody', 65534)],
    data: volume('/alertmanager', '--storage.path'),
    oftenDisposable: true,
    source: 'prometheus/alertmanager@68fb2d5 Dockerfile',
  },
  {
    title: 'Apache httpd',
    images: ['httpd'],
    users: ROOT,
    privileges: OF_HTTPD,
    oftenDisposable: true,
    source: 'docker-library/httpd@9b63b37 2.4/Dockerfile',
  },
  {
    title: 'Argo CD',
    images: ['quay.io/argoproj/argocd', 'argoproj/argocd'],
    users: [named('argocd', 999, /^v(0\.|1\.[0-5]\.)/), numbered(999)],
    source: 'argoproj/argo-cd@37ee009 Dockerfile, @9bee00f',
  },
  {
    title: 'Caddy',
    images: ['caddy'],
    users: ROOT,
    privileges: OF_CADDY,
    oftenDisposable: true,
    source: 'caddyserver/caddy-docker@62d1326 2.11/alpine/Dockerfile',
  },
  {
    title: 'Cassandra of the Kubernetes examples',
    images: ['gcr.io/google-samples/cassandra'],
    users: ROOT,
    data: volume('/cassandra_data', 'CASSANDRA_DATA'),
    source: 'kubernetes/examples@279e8e4 databases/cassandra/image/Dockerfile',
  },
  {
    title: 'CouchDB',
    images: ['couchdb', 'apache/couchdb'],
    users: [named('root', 5984)],
    data: { ...volume('/opt/couchdb/data'), keys: ['database_dir'] },
    privileges: {
      asRoot: chownsAndSwitchesUser(['/opt/couchdb/data'], {
        source: 'apache/couchdb-docker@4c82ee0 3.5.1/docker-entrypoint.sh',
      }),
    },
    source: 'apache/couchdb-docker@4c82ee0 3.5.1/Dockerfile, docker-entrypoint.sh',
  },
  {
    title: 'CSI hostpath driver',
    images: ['registry.k8s.io/sig-storage/hostpathplugin'],
    users: ROOT,
    source: 'kubernetes-csi/csi-driver-host-path@21e4f79 Dockerfile',
  },
  {
    title: 'Druid',
    images: ['apache/druid'],
    users: [named('druid', 1000)],
    // Each Druid service has its own settings for directories, and several services keep nothing.
    data: { ...volume('/opt/druid/var'), unless: /druid[._][\w.]*(locations|Dir)/ },
    oftenDisposable: true,
    source: 'apache/druid@019fc35 distribution/docker/Dockerfile',
  },
  {
    title: 'ECK operator',
    images: ['docker.elastic.co/eck/eck-operator'],
    users: [numbered(65532)],
    source: 'elastic/cloud-on-k8s@013ffdf build/Dockerfile; GoogleContainerTools/distroless@057f005 base/base.bzl',
  },
  {
    title: 'EMQX',
    images: ['emqx/emqx', 'emqx'],
    users: [named('emqx', 1000, /^([5-9]\.|latest$|$)/), named('emqx')],
    data: { ...volume('/opt/emqx/data', 'EMQX_NODE__DATA_DIR'), keys: ['data_dir', 'node.data_dir'] },
    oftenDisposable: true,
    source: 'emqx/emqx@0049b4a deploy/docker/Dockerfile; emqx/emqx-docker@0a4e063 5.0/Dockerfile',
  },
  {
    title: 'Gitea',
    images: ['gitea/gitea', 'docker.gitea.com/gitea'],
    users: [numbered(1000, /rootless/), ...ROOT],
    data: { ...volume('/data'), parts: /^(git|gitea)$/, tag: /^(?!.*rootless)/ },
    privileges: OF_GITEA,
    source: 'go-gitea/gitea@00d39b6 Dockerfile, @023ef49 Dockerfile.rootless',
  },
  {
    title: 'Graylog',
    images: ['graylog/graylog'],
    users: [named('graylog', 1100, /^(4\.[1-9]|[5-9]\.)/)],
    data: {
      ...volume('/usr/share/graylog/data', 'GRAYLOG_DATA_DIR', 'GRAYLOG_MESSAGE_JOURNAL_DIR'),
      parts: /^journal$/,
    },
    source: 'Graylog2/graylog-docker@94968e4 docker/oss/Dockerfile, @8d51c3e',
  },
  {
    title: 'Harbor database',
    images: ['goharbor/harbor-db'],
    users: [named('postgres', 999)],
    data: volume('/var/lib/postgresql/data', 'PGDATA'),
    source: `${HARBOR}/db/Dockerfile, Dockerfile.base`,
  },
  {
    title: 'Harbor Redis',
    images: ['goharbor/redis-photon'],
    users: [named('redis', 999)],
    data: volume('/var/lib/redis', '--dir'),
    oftenDisposable: true,
    source: 'goharbor/harbor@5e130bd make/photon/redis/Dockerfile, Dockerfile.base',
  },
  {
    title: 'Harbor Trivy adapter',
    images: ['goharbor/trivy-adapter-photon'],
    users: [named('scanner', 10000)],
    source: `${HARBOR}/trivy-adapter/Dockerfile, Dockerfile.base`,
  },
  {
    title: 'Harbor Valkey',
    images: ['goharbor/valkey-photon'],
    users: [named('valkey', 999)],
    data: volume('/var/lib/redis', '--dir'),
    oftenDisposable: true,
    source: `${HARBOR}/valkey/Dockerfile, Dockerfile.base`,
  },
  {
    title: 'Hazelcast',
    images: ['hazelcast/hazelcast'],
    users: [named('hazelcast', undefined, /^(4\.[1-9]|[5-9]\.|latest|$)/)],
    source: 'hazelcast/hazelcast-docker@790da99 hazelcast-oss/Dockerfile, @7a59630',
  },
  {
    title: 'Hazelcast Management Center',
    images: ['hazelcast/management-center'],
    users: [numbered(10001, /^([5-9]\.|latest|$)/)],
    data: volume('/data', 'MC_DATA'),
    oftenDisposable: true,
    source: 'hazelcast/management-center-docker@a3cba05 Dockerfile',
  },
  {
    title: 'Home Assistant',
    images: ['ghcr.io/home-assistant/home-assistant', 'homeassistant/home-assistant'],
    users: ROOT,
    data: plain('/config', '--config', '-c'),
    source: 'home-assistant/core@003c16c Dockerfile',
  },
  {
    title: 'Jenkins',
    images: ['jenkins/jenkins', 'jenkins'],
    users: [named('jenkins', 1000)],
    data: volume('/var/jenkins_home', 'JENKINS_HOME'),
    privileges: { needsNone: { source: 'jenkinsci/docker jenkins.sh' } },
    source: 'jenkinsci/docker@ab3f5e0 debian/Dockerfile',
  },
  {
    title: 'JuiceFS CSI driver',
    images: ['juicedata/juicefs-csi-driver'],
    users: ROOT,
    source: 'juicedata/juicefs-csi-driver@5e5a4b3 docker/csi.Dockerfile',
  },
  {
    title: 'Keycloak',
    images: ['quay.io/keycloak/keycloak', 'keycloak/keycloak', 'jboss/keycloak'],
    users: [numbered(1000)],
    source:
      'keycloak/keycloak@0463815 quarkus/container/Dockerfile; keycloak/keycloak-containers@b835c70 server/Dockerfile',
  },
  {
    title: 'kube-state-metrics',
    images: [
      'registry.k8s.io/kube-state-metrics/kube-state-metrics',
      'k8s.gcr.io/kube-state-metrics/kube-state-metrics',
    ],
    users: [named('nobody', 65534)],
    source: 'kubernetes/kube-state-metrics@c92fe0c Dockerfile',
  },
  {
    title: 'Logstash',
    images: ['docker.elastic.co/logstash/logstash', 'docker.elastic.co/logstash/logstash-oss', 'logstash'],
    users: [numbered(1000)],
    data: plain('/usr/share/logstash/data', '--path.data', 'PATH_DATA', 'PATH_QUEUE'),
    oftenDisposable: true,
    source:
      'elastic/logstash@05592a4 docker/templates/Dockerfile.erb; elastic/helm-charts logstash: where the PVC is mounted',
  },
  {
    title: 'Meilisearch',
    images: ['getmeili/meilisearch'],
    users: [{ start: 'root', tag: /^(v?[1-9]|latest|$)/ }],
    data: {
      ...plain('/meili_data/data.ms', 'MEILI_DB_PATH', '--db-path'),
      tag: /^(v?[1-9]|latest|$)/,
      refuses: { says: 'Meilisearch mistakes the directory for a database of an unknown version', below: 'data.ms' },
    },
    source:
      'meilisearch/meilisearch@5cb2f2e Dockerfile, crates/meilisearch/src/option.rs; issue 4917; run of 1.5.1 beside lost+found',
  },
  {
    title: 'Minecraft server',
    images: ['itzg/minecraft-server'],
    users: ROOT,
    data: { ...volume('/data'), parts: /^world/ },
    privileges: {
      asRoot: [
        switchesUser({
          unlessVariables: ['SKIP_SUDO', 'UID'],
          source: 'itzg/docker-minecraft-server@f61f721 scripts/start',
        }),
      ],
    },
    source: 'itzg/docker-minecraft-server@f61f721 Dockerfile',
  },
  {
    title: 'Mosquitto',
    images: ['eclipse-mosquitto'],
    users: [named('root', 1883)],
    data: { ...volume('/mosquitto/data'), keys: ['persistence_location'] },
    oftenDisposable: true,
    privileges: OF_MOSQUITTO,
    source: 'eclipse-mosquitto/mosquitto@7b8aba1 docker/2.1-alpine/Dockerfile',
  },
  {
    title: 'n8n',
    images: ['n8nio/n8n', 'docker.n8n.io/n8nio/n8n'],
    users: [named('node', undefined, /^([1-9]\.|latest$|$)/)],
    source: 'n8n-io/n8n@003abfd docker/images/n8n/Dockerfile',
  },
  {
    title: 'Nacos',
    images: ['nacos/nacos-server'],
    users: ROOT,
    source: 'nacos-group/nacos-docker@b47f96f build/Dockerfile',
  },
  {
    title: 'nginx of the Kubernetes tutorials',
    images: ['registry.k8s.io/nginx-slim', 'k8s.gcr.io/nginx-slim', 'gcr.io/google_containers/nginx-slim'],
    users: ROOT,
    privileges: nginxPrivileges('/var/lib/nginx', 'kubernetes-retired/contrib@0ed517f images/nginx-slim/build.sh'),
    source: 'kubernetes-retired/contrib@61f4786 images/nginx-slim/Dockerfile',
  },
  {
    title: 'OpenObserve',
    images: ['public.ecr.aws/zinclabs/openobserve', 'o2cr.ai/openobserve/openobserve', 'openobserve/openobserve'],
    users: ROOT,
    data: plain('/data/openobserve', 'ZO_DATA_DIR'),
    oftenDisposable: true,
    source: 'openobserve/openobserve@fbab9b8 deploy/build/Dockerfile.tag.amd64, src/config/src/config.rs',
  },
  {
    title: 'Paperless-ngx',
    images: ['ghcr.io/paperless-ngx/paperless-ngx'],
    users: ROOT,
    data: { ...volume('/usr/src/paperless/media', 'PAPERLESS_MEDIA_ROOT'), parts: /^documents$/ },
    // This holds the SQLite database. With a database server, it has only files that can be built again.
    moreData: [
      { ...volume('/usr/src/paperless/data', 'PAPERLESS_DATA_DIR'), unless: /PAPERLESS_DB(HOST|ENGINE=(?!sqlite))/ },
    ],
    privileges: OF_PAPERLESS,
    source: 'paperless-ngx/paperless-ngx@00eff65 Dockerfile, @b0e0e8a src/paperless/settings',
  },
  {
    title: 'pgAdmin',
    images: ['dpage/pgadmin4'],
    users: [numbered(5050, /^(9\.\d\d|[1-9]\d|latest|$)/)],
    data: volume('/var/lib/pgadmin'),
    oftenDisposable: true,
    privileges: OF_PGADMIN,
    source: 'pgadmin-org/pgadmin4@0132ce2 Dockerfile',
  },
  {
    title: 'Pi-hole',
    images: ['pihole/pihole'],
    users: ROOT,
    data: plain('/etc/pihole'),
    oftenDisposable: true,
    privileges: OF_PI_HOLE,
    source: 'pi-hole/docker-pi-hole@dd91b48 src/Dockerfile, README.md',
  },
  {
    title: 'Pulsar',
    images: ['apachepulsar/pulsar', 'apachepulsar/pulsar-all'],
    users: [numbered(10000, /^([3-9]\.|latest$|$)/)],
    source: 'apache/pulsar@00aa5ce docker/pulsar/Dockerfile',
  },
  {
    title: 'Radarr',
    images: ['lscr.io/linuxserver/radarr', 'linuxserver/radarr'],
    users: ROOT,
    data: volume('/config'),
    privileges: OF_LINUXSERVER,
    source: 'linuxserver/docker-radarr@c98aea4 Dockerfile',
  },
  {
    title: 'Redpanda',
    images: ['redpandadata/redpanda', 'docker.redpanda.com/redpandadata/redpanda', 'vectorized/redpanda'],
    users: [named('redpanda', 101)],
    data: { ...plain('/var/lib/redpanda/data'), keys: ['data_directory', 'redpanda.data_directory'] },
    source: 'redpanda-data/redpanda#4046, #11447; redpanda-data/helm-charts#571',
  },
  {
    title: 'RustFS',
    images: ['rustfs/rustfs'],
    // Early alpha versions changed between root and this user.
    users: [named('rustfs', 10001, /^(?!1\.0\.0-alpha\.([1-5]?\d|6[0-7])$)/)],
    data: volume('/data', 'RUSTFS_VOLUMES'),
    source: 'rustfs/rustfs@20d1266 Dockerfile, @4716454',
  },
  {
    title: 'Solr',
    images: ['solr'],
    users: [numbered(8983)],
    data: { ...plain('/var/solr/data', 'SOLR_HOME'), volume: '/var/solr', tag: /^(9|[1-9]\d|latest|$)/ },
    source: 'apache/solr-docker@884b2e6 9.9/Dockerfile',
  },
  {
    title: 'SonarQube',
    images: ['sonarqube'],
    users: [named('sonarqube', 1000, /^(9\.9|[1-9]\d|lts|latest|community|developer|enterprise|$)/)],
    source: 'SonarSource/docker-sonarqube@df5a6ae community-build/Dockerfile, @f41366b',
  },
  {
    title: 'Sonarr',
    images: ['lscr.io/linuxserver/sonarr', 'linuxserver/sonarr'],
    users: ROOT,
    data: volume('/config'),
    privileges: OF_LINUXSERVER,
    source: 'linuxserver/docker-sonarr@70afae8 Dockerfile',
  },
  {
    title: 'SQL Server',
    images: ['mcr.microsoft.com/mssql/server'],
    users: [named('mssql', undefined, /^20(19|2\d)/)],
    data: {
      ...plain('/var/opt/mssql/data', 'MSSQL_DATA_DIR'),
      keys: ['defaultdatadir', 'filelocation.defaultdatadir'],
    },
    source:
      'microsoft/mssql-docker#34, #615, #869; learn.microsoft.com/sql/linux/sql-server-linux-docker-container-configure',
  },
  {
    title: 'Stolon',
    images: ['sorintlab/stolon'],
    users: ROOT,
    source: 'sorintlab/stolon@bcea7a7 examples/kubernetes/image/docker/Dockerfile',
  },
  {
    title: 'Tailscale',
    images: ['tailscale/tailscale', 'ghcr.io/tailscale/tailscale'],
    users: ROOT,
    source: 'tailscale/tailscale@015cf59 Dockerfile',
  },
  {
    title: 'Tempo',
    images: ['grafana/tempo'],
    users: [numbered(10001, /^(2\.([5-9]|\d\d)|[3-9]\.|latest$|$)/)],
    privileges: { needsNone: { source: 'grafana/tempo cmd/tempo/Dockerfile' } },
    source: 'grafana/tempo@03efc68 cmd/tempo/Dockerfile',
  },
  {
    title: 'Thanos',
    images: ['quay.io/thanos/thanos', 'thanosio/thanos'],
    users: [numbered(1001, /^v(0\.(3[2-9]|[4-9]\d)|[1-9])/), { start: 'root', tag: /^v0\./ }],
    privileges: { needsNone: { source: 'thanos-io/thanos Dockerfile' } },
    source: 'thanos-io/thanos@e103a81 Dockerfile, CHANGELOG.md of 0.32.0',
  },
  {
    title: 'Trivy',
    images: ['aquasec/trivy', 'ghcr.io/aquasecurity/trivy'],
    users: ROOT,
    source: 'aquasecurity/trivy@0009b02 Dockerfile',
  },
  {
    title: 'Typesense',
    images: ['typesense/typesense'],
    users: ROOT,
    data: { settings: ['--data-dir', 'TYPESENSE_DATA_DIR'] },
    source: 'typesense/typesense@4a092b0 docker/deployment.Dockerfile',
  },
  {
    title: 'Uptime Kuma',
    images: ['louislam/uptime-kuma'],
    users: [named('node', undefined, /rootless/), ...ROOT],
    data: plain('/app/data', 'DATA_DIR', '--data-dir'),
    source: 'louislam/uptime-kuma@6398a95 docker/dockerfile, server/database.js',
  },
  {
    title: 'Vaultwarden',
    images: ['vaultwarden/server', 'ghcr.io/dani-garcia/vaultwarden'],
    users: ROOT,
    data: { ...volume('/data', 'DATA_FOLDER'), parts: /^attachments$/ },
    source: 'dani-garcia/vaultwarden@46d7110 docker/Dockerfile.debian, .env.template',
  },
  {
    title: 'VictoriaMetrics vmstorage',
    images: ['victoriametrics/vmstorage'],
    users: ROOT,
    data: { settings: ['--storageDataPath', '-storageDataPath'] },
    source: 'VictoriaMetrics/VictoriaMetrics@34379d4 app/vmstorage/multiarch/Dockerfile; its Helm chart',
  },
  {
    title: 'Wazuh indexer',
    images: ['wazuh/wazuh-indexer'],
    users: [named('wazuh-indexer', 1000, /^4\./), named('wazuh-indexer')],
    data: { ...plain('/var/lib/wazuh-indexer'), keys: ['path.data'] },
    source: `${WAZUH}/wazuh-indexer/Dockerfile, and that of v4.9.0`,
  },
  {
    title: 'Wazuh manager',
    images: ['wazuh/wazuh-manager'],
    users: ROOT,
    source: `${WAZUH}/wazuh-manager/Dockerfile`,
  },
  {
    title: 'WordPress',
    images: ['wordpress'],
    users: [{ start: 'root', tag: /^(?!cli)/ }],
    data: volume('/var/www/html'),
    oftenDisposable: true,
    privileges: {
      asRoot: [
        chownsVolume(['/var/www/html'], { tag: /^(?!cli)/, source: 'docker-library/wordpress docker-entrypoint.sh' }),
      ],
    },
    source: 'docker-library/wordpress@bf223d1 latest/php8.5/apache/Dockerfile',
  },
  {
    title: 'YugabyteDB',
    images: ['yugabytedb/yugabyte'],
    users: [{ start: 'root', tag: /^(?!.*ubi)/ }],
    data: { settings: ['--fs_data_dirs', '--base_dir'] },
    source: 'yugabyte/yugabyte-db@075b95b docker/images/yugabyte/Dockerfile; its Helm chart',
  },
];
