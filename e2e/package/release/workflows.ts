// Checks the GitHub workflows with actionlint.
import { runTool } from '../../harness/build/cached-folder';
import { linterBinary } from '../../harness/build/linters';

runTool(linterBinary('actionlint'), `-shellcheck=${linterBinary('shellcheck')}`);
console.log('actionlint finds nothing in the workflows');
