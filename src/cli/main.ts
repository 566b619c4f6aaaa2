import { setFlagsFromString } from 'v8';
import { processTerminal } from './process/terminal';
import { run } from './program';

// A command runs hundreds of small rules for a few seconds. Inlining them costs the compiler more CPU than it saves.
setFlagsFromString('--no-turbo-inlining');

void run(process.argv.slice(2), processTerminal()).then((status) => {
  process.exitCode = status;
});
