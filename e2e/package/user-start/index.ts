export { NO_UPGRADE_CHECK, createApp, install } from './apps';
export { pack } from './packages';
export { MINUTE, expect, killRunning, offline, run, succeed } from './processes';
export { workFolder } from './work-folder';
