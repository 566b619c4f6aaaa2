import { run } from './program';
import { processTerminal } from './terminal';

void run(process.argv.slice(2), processTerminal()).then((status) => {
  process.exitCode = status;
});

// A check ends before V8's inlining has paid for its compilation. Set last: Node cannot use its code cache for what it loads afterwards.
if (process.argv[2] === 'check') process.getBuiltinModule?.('node:v8').setFlagsFromString('--no-turbo-inlining');
