import { COPYING_PAGE, classThatCopies } from '../../facts/copying';
import { isHelperImage } from '../../facts/helpers';
import { DOCKER_HUB, parseImage } from '../../facts/image';
import { isDeclared } from '../../model/objects/declared';
import { shown, text } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const imageBitnamiLegacy: Rule = {
  id: 'image-bitnami-legacy',
  severity: 'warning',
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
        // Nobody writes bitnamilegacy by accident, and a helper holds no data and serves no clients.
        severity: owner === 'bitnamilegacy' && isHelperImage(container.image) && !isDeclared(set) ? 'info' : 'warning',
        message:
          owner === 'bitnami'
            ? causing(
                `image ${shown(container.image)} is one of the versioned images that were removed from docker.io/bitnami in 2025`,
                'a node that has not cached it cannot pull it',
              )
            : causing(`image ${shown(container.image)} is archived`, 'it gets no updates, not even security fixes'),
        fix:
          `${owner === 'bitnami' ? `write bitnamilegacy/${rest.join('/')} for now, which is the same image without updates; then ` : ''}use the project's own image, ` +
          'which has different environment variables, directories and users, or a copy in your own registry' +
          (serverClass ? `; to move the data to the class ${serverClass}, see ${COPYING_PAGE}` : ''),
      });
    }
  },
};
