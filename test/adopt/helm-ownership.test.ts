import { readFileSync } from 'fs';
import { join } from 'path';
import { adopt, summaryOf } from '../../src/adopt';
import { DEFAULT_TARGET } from '../../src/rules/runner/target';
import { rendering } from '../diff/short-set';

function loopIn(text: string): string | undefined {
  return /for object in [^]*?done$/m.exec(text)?.[0].replace(/^ +/gm, '');
}

test("adopt prints the guide's commands that end the ownership of Helm, and only for a release of Helm", () => {
  const options = {
    target: DEFAULT_TARGET,
    chartName: 'app',
    packages: { library: 'cdk8s-stateful', plus: 'cdk8s-plus-28' },
  };
  const [ofHelm, other] = [{ 'meta.helm.sh/release-name': 'db' }, {}].map((annotations) =>
    loopIn(summaryOf(adopt(rendering({ metadata: { annotations } }), options))),
  );
  expect(ofHelm).toContain('kubectl -n prod patch');
  expect(ofHelm).toBe(loopIn(readFileSync(join(__dirname, '../../docs/guides/adopting.md'), 'utf8')));
  expect(other).toBeUndefined();
});
