import { IdentitySnapshot, Members } from '../../../src';
import { chart, db } from '../../support';

describe('IdentitySnapshot.complete()', () => {
  test('throws the error of the synth if the snapshot would have an invented name', () => {
    const scope = db({}, chart(), 'Workload').chart;
    expect(() => IdentitySnapshot.complete(scope)).toThrow('the construct ID Workload is too generic');
  });

  test('describes a workload with other errors, even if its name looks invented and its neighbor has none', () => {
    const scope = db({}, chart(), 'Workload').chart;
    const { workload } = db({ replicas: 2, members: Members.quorum() }, scope, 'unnamed-abcdef');
    expect(IdentitySnapshot.complete(workload).text).toContain('unnamed-abcdef-0');
  });
});
