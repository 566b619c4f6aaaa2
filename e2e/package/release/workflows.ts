// Checks the GitHub workflows with actionlint.
import { runTool } from '../../harness/build/cached-folder';
import { linterBinary } from '../../harness/build/linters';
import { slowTest } from '../../harness/slow-test';

slowTest('actionlint finds nothing in the workflows', () => {
  runTool(linterBinary('actionlint'), `-shellcheck=${linterBinary('shellcheck')}`);
});
