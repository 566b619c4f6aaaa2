import { commandLine, variablesOf } from '../../model/objects/containers/container-inputs';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import type { FieldPath } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

/** Linux allows 32 pages for one argument or variable, including its final zero byte. Most nodes have pages of 4 KiB. */
const MOST_BYTES = 32 * 4096 - 1;

interface Passed {
  readonly title: string;
  readonly value: string;
  readonly path: FieldPath;
}

export const argumentSize: Rule = {
  id: 'argument-size',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'each argument and each environment variable is shorter than 128 KiB',
  source: 'Linux execve(2) (MAX_ARG_STRLEN); run of Linux, outside a pod',
  set: (set, report) => {
    for (const { title, value, path } of set.containers.flatMap((holder) => passedTo(set, holder))) {
      const bytes = Buffer.byteLength(value);
      if (bytes <= MOST_BYTES) continue;
      report({
        object: set.object,
        path,
        message: explained(
          `${title} has ${bytes} bytes, but Linux passes at most ${MOST_BYTES} to a program`,
          'the container does not start, and fails with "argument list too long"',
        ),
        fix: 'put the text into a ConfigMap, mount that, and pass the path of the file',
      });
    }
  },
};

function passedTo(set: SetView, holder: ContainerView): Passed[] {
  return [
    ...commandLine(holder).map(({ word, path }) => ({ title: 'an argument', value: word, path })),
    ...variablesOf(set, holder).map(({ name, value = '', origin }) => ({
      title: `the variable ${name}`,
      value: `${name}=${value}`,
      path: origin,
    })),
  ];
}
