import { join } from 'path';
import { Image } from './image';
import { javaRuntime } from '../build/java-runtime';

const HOME = '/opt/java';

/** Adds a Java runtime to an image and puts `java` on the PATH. */
export function java(): Required<Pick<Image, 'programs' | 'links' | 'folders'>> {
  const runtime = javaRuntime();
  return {
    // `java` loads libjvm.so at run time, so it is listed separately to have its shared libraries copied.
    programs: Object.fromEntries(
      ['bin/java', 'lib/server/libjvm.so'].map((file) => [join(HOME, file), join(runtime, file)]),
    ),
    links: { '/usr/local/bin/java': join(HOME, 'bin/java') },
    folders: { [HOME]: runtime },
  };
}
