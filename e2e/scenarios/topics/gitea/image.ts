import { join, resolve } from 'path';
import { condaPackages } from '../../../harness/build/conda-packages';
import { condaPrograms } from '../../../harness/images/conda';
import { DEFAULT_TEXTS, Image } from '../../../harness/images/image';

const VERSION = '1.25.5';
const START = resolve(__dirname, '../../../harness/images/gitea/start.sh');

export const GITEA_IMAGE = `example.com/gitea:${VERSION}`;
export const GITEA_USER = 1000;
/** Where Gitea keeps its repositories and other files. */
export const GITEA_FILES = '/data';

/** conda-forge's Gitea, unchanged, behind a script that writes its settings. */
export function giteaImage(): Image {
  const folder = condaPackages(`gitea=${VERSION}`);
  const { programs, links } = condaPrograms(folder, ['gitea', 'git']);
  const templates = join(folder, 'share', 'git-core', 'templates');
  return {
    name: GITEA_IMAGE,
    programs: { ...programs, '/usr/local/bin/start.sh': START },
    links,
    folders: { [templates]: templates },
    texts: {
      '/etc/passwd': `${DEFAULT_TEXTS['/etc/passwd']}git:x:${GITEA_USER}:${GITEA_USER}::${GITEA_FILES}:/bin/sh\n`,
    },
    variables: { GITEA_WORK_DIR: GITEA_FILES, GIT_TEMPLATE_DIR: templates, USER: 'git' },
    entrypoint: ['/usr/local/bin/start.sh'],
  };
}
