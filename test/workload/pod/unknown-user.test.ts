import { JsonPatch, Testing } from 'cdk8s';
import { PodDefaults, StatefulWorkload, type StatefulWorkloadProps } from '../../../src';
import { chart, db } from '../../support';

const aboutUsers = ({ findings }: StatefulWorkload) =>
  findings.filter(({ ruleId, severity }) => ruleId === 'run-as-user-known' && severity !== 'info');

function running(image: string): StatefulWorkload {
  const workload = new StatefulWorkload(chart(), 'db', { replicas: 3 });
  workload.addContainer({ image });
  return workload;
}

describe('a workload without runAs', () => {
  test('gets a warning for an unknown image that says how to find its user id, and the synth passes', () => {
    const { chart: scope, workload } = db({ runAs: undefined });
    expect(aboutUsers(workload)).toMatchObject([
      {
        severity: 'warning',
        path: 'runAs',
        message: expect.stringContaining('the image "example/db:1" is not known to set a numeric one'),
        fix: expect.stringContaining('cdk8s-stateful images dist/'),
      },
    ]);
    expect(Testing.synth(scope)).toHaveLength(3);
  });

  test.each<[string, StatefulWorkloadProps]>([
    ['a user in securityContext', { securityContext: { user: 1000 } }],
    ['ensureNonRoot: false', { securityContext: { ensureNonRoot: false } }],
    ['PodDefaults.none()', { podDefaults: PodDefaults.none(), securityContext: { ensureNonRoot: true } }],
    ['an acknowledgement', { acknowledge: { 'run-as-user-known': 'OpenShift assigns the user' } }],
  ])('gets no warning about its user with %s', (_, props) => {
    expect(aboutUsers(db({ runAs: undefined, ...props }).workload)).toEqual([]);
  });

  test('gets no warning if a JSON patch sets runAsUser', () => {
    const { workload } = db({ runAs: undefined });
    workload.statefulSet.addJsonPatch(JsonPatch.add('/spec/template/spec/securityContext/runAsUser', 1000));
    expect(aboutUsers(workload)).toEqual([]);
  });

  test('gets a warning that names only the images of containers without their own user', () => {
    const workload = running('example/db:1');
    workload.addInitContainer({ image: 'example/setup:1', securityContext: { user: 1000 } });
    expect(aboutUsers(workload).map(({ message }) => /"(.*)"/.exec(message)![1])).toEqual(['example/db:1']);
  });

  test('gets one error with the user id of a known image, and none if that image already sets a numeric user', () => {
    expect(aboutUsers(running('redis:8.2')).map(({ fix }) => fix)).toEqual([
      'write runAs: 999; or, on OpenShift, set ClusterContext.PLATFORM',
    ]);
    expect(aboutUsers(running('bitnami/redis:8.2'))).toEqual([]);
  });

  test('gets a warning about its user id for a private image that has the name of a known image, such as team/redis', () => {
    expect(aboutUsers(running('registry.example.com/team/redis:8.2'))).toHaveLength(1);
  });
});
