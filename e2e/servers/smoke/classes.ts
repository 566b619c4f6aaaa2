import { InvalidArgumentError, Option } from 'commander';
import { SERVER_CLASSES, ServerClassName } from '../../../projenrc/server-classes';

export function classesOption(): Option {
  return new Option('--classes <names>', 'the classes to test, separated by commas')
    .argParser(parseClasses)
    .default(SERVER_CLASSES, SERVER_CLASSES.join(', '));
}

export function parseClasses(names: string): ServerClassName[] {
  return names.split(',').map((name) => {
    const found = SERVER_CLASSES.find((known) => known.toLowerCase() === name.toLowerCase());
    if (!found) {
      throw new InvalidArgumentError(`There is no class "${name}". Choose from ${SERVER_CLASSES.join(', ')}.`);
    }
    return found;
  });
}
