import { rendering } from '../../diff/short-set';
import { check, diff, useEmptyDirectory, write } from '../repository';

useEmptyDirectory();

test.each(['valkey/valkey:8-alpine', 'ghcr.io/valkey-io/valkey:8-alpine'])(
  'check warns about %s in an emptyDir, and diff stops its restart until it has the annotation that the hazard shows',
  async (image) => {
    const cache = (A: string, annotations = {}) => {
      const volumeMounts = [{ name: 'data', mountPath: '/data' }];
      const [set] = rendering({
        image,
        replicas: 1,
        args: ['--appendonly', 'yes'],
        container: { env: [{ name: 'A', value: A }], volumeMounts },
        pod: { volumes: [{ name: 'data', emptyDir: {} }] },
        spec: { volumeClaimTemplates: undefined },
        metadata: { annotations },
      });
      return JSON.stringify(set);
    };
    write({ 'old/cache.yaml': cache('a'), 'new/cache.yaml': cache('b') });
    const { findings } = JSON.parse((await check({ paths: ['new'] })).out);
    expect(findings).toContainEqual(
      expect.objectContaining({ ruleId: 'stateful-without-storage', severity: 'warning' }),
    );

    const { message } = JSON.parse((await diff()).out).changes.find(({ effect }: any) => effect === 'hazard');
    const [, key, value] = /the annotation (\S+): "(.*)"/.exec(message)!;
    write({ 'new/cache.yaml': cache('b', { [key]: value.replace('<reason>', 'a cache') }) });
    expect((await diff()).code).toBe(0);
  },
);
