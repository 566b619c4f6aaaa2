import { startPlaced } from './placed';
import { parse } from '../../../src/model/corefile/parse';
import { startProblems } from '../../../src/model/corefile/start-problem';
import { STARTING, STOPPING, withLine } from '../../../test/model/corefile/start-cases';
import { StubApi } from '../../harness/core-dns/stub-api';
import { Run } from '../../harness/process/run';
import { atATime } from '../../linter/oracle/at-a-time';
import { Part } from '../../linter/oracle/tally';

/**
 * These errors are caused by the machine and not by the Corefile, so they would confirm a prediction only by accident.
 */
const OF_THE_MACHINE = /in-cluster|in use|permission|no such host/;

/** Checks that CoreDNS refuses a Corefile exactly if our analysis predicts a problem at startup. */
export async function proveStartProblems(run: Run): Promise<Part> {
  const api = await StubApi.start();
  const all = [...STOPPING, ...STARTING];
  const failures: string[] = [];
  let refused = 0;
  await atATime(all, async (line) => {
    const text = withLine(line);
    const file = parse(text);
    const problems = [...file.errors, ...startProblems(file)].map(({ code }) => code);
    const dns = await startPlaced(run, { Corefile: text }, api.url);
    await dns.stop();
    const { refusal } = dns;
    if (refusal !== undefined) refused++;
    if (problems.length > 0 === (refusal !== undefined) && !OF_THE_MACHINE.test(refusal ?? '')) return;
    failures.push(
      `${JSON.stringify(line)}: the reader says ${problems.join(', ') || 'nothing'}, CoreDNS says ${refusal ?? 'nothing and starts'}`,
    );
  }).finally(() => api.stop());
  return {
    name: 'problems at the start',
    passed: all.length - failures.length,
    failed: failures.length,
    detail: `${refused} not started`,
    failures,
  };
}
