// For tests that need Linux, such as those of the pods' shell scripts. Other systems report them as skipped.
import { IS_LINUX } from '../scripts/test/linux-files';

export const describeOnLinux = IS_LINUX ? describe : describe.skip;
export const testOnLinux = IS_LINUX ? test : test.skip;
