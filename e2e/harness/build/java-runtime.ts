import { cachedFolder, runTool } from './cached-folder';
import { skippedBuild } from './skipped-builds';

/** The Java modules that the servers need. Tools and compilers are left out. */
const MODULES = [
  'java.se',
  'jdk.unsupported',
  'jdk.crypto.ec',
  'jdk.management',
  'jdk.naming.dns',
  'jdk.httpserver',
  'jdk.management.agent',
  'jdk.net',
  'jdk.zipfs',
];
/**
 * jlink options for a runtime that is a third of the size of Debian's and starts as fast. Startup time matters because
 * some servers start a JVM for every probe.
 */
const SMALL = [
  '--strip-java-debug-attributes',
  '--no-man-pages',
  '--no-header-files',
  '--compress=1',
  '--generate-cds-archive',
];
/** Test servers run for minutes on few CPUs, so the optimizing JIT and a parallel GC cost more than they save. */
const FRUGAL = '--add-options=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC';

/** Builds a relocatable runtime from this machine's JDK and returns its folder. The result is cached. */
export function javaRuntime(): string {
  if (skippedBuild()) return skippedBuild()!;
  const args = ['--add-modules', MODULES.join(), ...SMALL, FRUGAL];
  return cachedFolder('java/runtime', runTool('java', '-version') + args.join(), (folder) =>
    runTool('jlink', ...args, '--output', folder),
  );
}
