import type { SoftwareFacts } from './software';
import { firstPassword } from './upgrades/common';
import type { Upgrades } from './upgrades/upgrades';

export const grafana: SoftwareFacts = {
  id: 'grafana',
  title: 'Grafana',
  images: ['grafana/grafana'],
  otherNames: ['grafana/grafana-oss', 'grafana/grafana-enterprise'],
  otherBuilds: ['grafana-oss', 'grafana-enterprise'],
  words: /grafana/i,
  ports: { http: 3000 },
  users: [{ start: 472, source: 'grafana/grafana Dockerfile@9af98dc (GF_UID)' }],
  privileges: { needsNone: { source: 'grafana/grafana packaging/docker/run.sh' } },
  data: [{ directory: '/var/lib/grafana', settings: ['GF_PATHS_DATA'], source: 'grafana/grafana Dockerfile@9af98dc' }],
  dataSettings: [
    {
      settings: ['GF_DATABASE_PATH'],
      keys: ['database.path'],
      source: 'Grafana documentation, Configure Grafana, [database]',
    },
  ],
  decides: 'nobody',
  startup: {
    configPaths: ['/etc/grafana/grafana.ini'],
    listeners: [
      {
        port: 3000,
        portSetting: { settings: ['GF_SERVER_HTTP_PORT'], keys: ['server.http_port'] },
        settings: ['GF_SERVER_HTTP_ADDR'],
        keys: ['server.http_addr'],
        tls: { on: { settings: ['GF_SERVER_PROTOCOL'], keys: ['server.protocol'] } },
        source: 'grafana/grafana conf/defaults.ini@0019dcc, issue 91966',
      },
    ],
  },
  oftenDisposable: true,
  upgrades,
};

const GRAFANA_SETTINGS = 'Grafana documentation, Configure Grafana, [security]';

function upgrades(): Upgrades {
  return {
    names: ['grafana-oss', 'grafana-enterprise'],
    versions: [],
    // Dashboards and data sources are often provisioned from files, or kept in a database of their own.
    copiedElsewhere: [{ matches: /provisioning|GF_DATABASE_|\[database\]/i }],
    layout: { keys: ['data'] },
    stored: [
      {
        ...firstPassword('the password of admin', ['GF_SECURITY_ADMIN_PASSWORD'], GRAFANA_SETTINGS),
        keys: ['admin_password'],
      },
      {
        what: 'the secret key',
        settings: ['GF_SECURITY_SECRET_KEY'],
        keys: ['secret_key'],
        otherwise: '',
        secret: true,
        outcome: 'the stored passwords of data sources are encrypted with the old key',
        source: GRAFANA_SETTINGS,
      },
    ],
  };
}
