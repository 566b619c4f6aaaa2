// Exits with 0 if the files that are not published are on this machine, and otherwise says what that leaves out.
import { PLACES } from './places';

if (!PLACES.hasUnpublishedFiles()) {
  console.log(
    'Left out: the tests with unpublished files, because those files are not on this machine. ' +
      'If you have a copy, set CDK8S_STATEFUL_CORPUS to its folder.',
  );
  process.exitCode = 1;
}
