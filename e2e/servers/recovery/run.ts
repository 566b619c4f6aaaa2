/**
 * Tests that a server with a bucket keeps its data despite common user mistakes. The shipped scripts run as plain
 * processes on loopback, with Postgres and rclone.
 *
 * Arguments choose tests by a part of their names.
 */
import { CASES } from './cases';
import { RecoveryFixture } from './fixture';
import { selectTests, slowTest } from '../../harness/slow-test';
import { Store } from '../buckets/store';

selectTests(process.argv.slice(2));
for (const [name, test] of Object.entries(CASES)) {
  slowTest(name, async (run, context) => {
    const store = await Store.start({});
    context.after(() => store.stop());
    const fixture = await RecoveryFixture.create(run, store);
    await fixture.start();
    await test(fixture);
  });
}
