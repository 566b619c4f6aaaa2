import { COPYING_PAGE, classThatCopies } from '../../software/copying';
import { DOCKER_HUB, parseImage } from '../../software/image';
import { causing } from '../../text/message';
import type { Rule } from '../rule';
import { shown, text } from '../values/json';

export const imageBitnamiLegacy: Rule = {
  id: 'image-bitnami-legacy',
  severity: 'warning',
  scope: 'set',
  title: 'no image is a versioned tag of docker.io/bitnami or comes from docker.io/bitnamilegacy',
  source:
    'bitnami/charts#35164: the free versioned images moved to bitnamilegacy, without updates, in August and September 2025',
  set: (set, report) => {
    for (const { container, path } of set.containers) {
      const { registry, repository, tag, digest } = parseImage(text(container.image) ?? '');
      const [owner, ...rest] = repository.split('/');
      if (!DOCKER_HUB.includes(registry) || rest.length === 0) continue;
      const versioned = digest !== '' || (tag !== '' && tag !== 'latest');
      if (owner !== 'bitnamilegacy' && !(owner === 'bitnami' && versioned)) continue;
      const serverClass = classThatCopies(text(container.image)!);
      report({
        object: set.object,
        path: [...path, 'image'],
        message:
          owner === 'bitnami'
            ? causing(
                `image ${shown(container.image)} is a versioned image of docker.io/bitnami, which were removed in 2025`,
                'a node that does not hold it already fails to pull it',
              )
            : causing(
                `image ${shown(container.image)} is an archived one`,
                'it gets no updates, security fixes included',
              ),
        fix:
          `${owner === 'bitnami' ? `write bitnamilegacy/${rest.join('/')} until you have another one: it is the same without updates; then ` : ''}use the image of the project itself, ` +
          'which has other variables, directories and users, or a copy in your own registry' +
          (serverClass ? `; to move the data to the class ${serverClass}, see ${COPYING_PAGE}` : ''),
      });
    }
  },
};
