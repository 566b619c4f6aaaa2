import { ImageSteps } from './image-steps';
import { andSetting, fixedBy, forEntryPoint, withCapabilities } from './remedies';
import { lacksCapability, startUserIn } from '../../../model/objects/containers/rights';
import { shown } from '../../../model/values/json';
import { explained } from '../../../text/message';
import { CONTAINER, SECURITY_CONTEXT, SETTINGS } from '../../constraints/rows';
import type { Rule } from '../../rule';

export const imageCapabilities: Rule = {
  id: 'image-capabilities',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a container has the capabilities that its image needs to start',
  source: 'the scenarios image-entry-point and image-file-capability; steps of images: src/facts, each with its source',
  dependsOn: [SETTINGS, SECURITY_CONTEXT, `${CONTAINER}.volumeMounts`],
  set: (set, report, { platform }) => {
    for (const holder of set.containers) {
      const steps = ImageSteps.of(set, holder);
      if (steps === undefined) continue;
      const user = startUserIn(set, holder, platform);
      const [step] = steps.withoutCapability(user);
      if (step === undefined) continue;
      const { container } = holder;
      const missing = step.capabilities.filter((name) => lacksCapability(container, name));
      const isOfEntryPoint = user?.isRoot && steps.ofRoot.length > 0;
      const rights = isOfEntryPoint ? forEntryPoint(set, holder) : withCapabilities(holder, missing);
      const { original, title } = steps.facts;
      report({
        object: set.object,
        path: [...holder.path, 'securityContext', 'capabilities'],
        severity: original ? 'warning' : 'info',
        message: explained(
          `container ${shown(container.name)} lacks ${missing.join(' and ')}, which image ${shown(container.image)} needs because ${step.action}`,
          original ? 'the server does not start' : `if it is a copy of the ${title} image, the server does not start`,
        ),
        ...fixedBy([rights, ...andSetting(steps)]),
      });
    }
  },
};
