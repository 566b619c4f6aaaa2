// What the images of `APPLICATIONS` need from their security context, where that takes more than a few lines.
import { type Privileges, type StepOfRoot, fileCapability, switchesUser } from '../privileges';

export const OF_CADDY: Privileges = {
  programs: ['caddy'],
  fileCapability: fileCapability('caddy', 'NET_BIND_SERVICE', {
    tag: /^(?!.*(builder|windows|nanoserver))(?!2\.[0-5]\b|2\.6\.[0-2]\b)/,
    unlessMounted: ['/usr/bin/caddy'],
    source: 'caddyserver/caddy-docker@b650917 Dockerfile.tmpl; the scenario image-file-capability',
  }),
};

const GITEA = {
  tag: /^(?!.*rootless)/,
  unlessMounted: ['/etc/s6'],
  source: 'go-gitea/gitea Dockerfile, docker/root/etc/s6/gitea/run',
};

export const OF_GITEA: Privileges = {
  asRoot: [switchesUser(GITEA)],
  // Its SSH server needs it, as the values.yaml of Gitea's Helm chart says.
  later: ['SYS_CHROOT'],
  needsRoot: [{ action: 'its supervisor writes to /etc/s6', ...GITEA }],
};

const HTTPD_LOGS = '/usr/local/apache2/logs';

export const OF_HTTPD: Privileges = {
  programs: ['httpd-foreground', 'httpd'],
  needsRoot: [
    {
      action: `the server writes its process ID to ${HTTPD_LOGS}`,
      byServer: true,
      unlessMounted: [HTTPD_LOGS, '/usr/local/apache2/conf'],
      unlessArguments: / -[cCdf]/,
      source: 'docker-library/httpd@9b63b37 2.4/Dockerfile; run of httpd 2.4 as 33',
    },
  ],
  emptyDirs: [HTTPD_LOGS],
};

const S6_OWNS_RUN: StepOfRoot = {
  action: 'its supervisor changes the owner of /run',
  bySetuid: true,
  unlessMounted: ['/run/s6'],
  source: 'just-containers/s6-overlay@0c4e78c libexec/preinit',
};

export const OF_LINUXSERVER: Privileges = {
  asRoot: [switchesUser({ unlessMounted: ['/etc/s6-overlay'], source: 'linuxserver/docker-sonarr svc-sonarr/run' })],
  needsRoot: [S6_OWNS_RUN],
};

export const OF_MOSQUITTO: Privileges = {
  programs: ['mosquitto'],
  asRoot: [
    switchesUser({
      byServer: true,
      unlessVariables: ['PUID', 'PGID'],
      unlessMounted: ['/mosquitto/config'],
      unlessArguments: / (-c|--config-file) (?!\/mosquitto(-no-auth|\/config\/mosquitto)\.conf)/,
      source: 'run of mosquitto 2.0 as root without capabilities',
    }),
  ],
};

export const OF_PAPERLESS: Privileges = {
  // Version 2.15 introduced this supervisor, and 3.0 opened /run to all users.
  needsRoot: [{ ...S6_OWNS_RUN, tag: /^2\.(1[5-9]|20)\b/, source: 'paperless-ngx/paperless-ngx#9609, #13090' }],
};

export const OF_PGADMIN: Privileges = {
  fileCapability: fileCapability('python3', 'NET_BIND_SERVICE', {
    tag: /^([78]\b|9\.(\d|1[0-5])\b)/,
    source: 'pgadmin-org/pgadmin4#5653, #7721, #9985',
  }),
};

const PI_HOLE = {
  action: 'its entry point gives the server a file capability',
  tag: /^(202[5-9]|latest$|$)/,
  source: 'pi-hole/docker-pi-hole@dd91b48 src/bash_functions.sh',
};

export const OF_PI_HOLE: Privileges = {
  asRoot: [{ ...PI_HOLE, capabilities: ['SETFCAP'], unlessVariables: ['DNSMASQ_USER'] }],
  needsRoot: [PI_HOLE],
};
