import { zoneVariableGuarded } from '../../../src/rules/identity/zone-variable-guarded';
import { afterChange, findings, validSet } from '../harness';

const ZONE = 'topology.kubernetes.io/zone';
const variable = (name: string, label = ZONE) => ({
  name,
  valueFrom: { fieldRef: { fieldPath: `metadata.labels['${label}']` } },
});
const guard = (name: string) => ({ name: 'zone', mountPath: '/run/zone', subPathExpr: `$(${name})` });
const guarded = { name: 'other', image: 'example/other:1', env: [variable('Z')], volumeMounts: [guard('Z')] };
type Change = (valid: ReturnType<typeof validSet>) => unknown;

const found = (change: Change, minor = 35) =>
  afterChange(
    zoneVariableGuarded,
    (valid) => {
      valid.container.env = [variable('POD_ZONE')];
      change(valid);
    },
    minor,
  );
const withGuard: Change = ({ container }) => (container.volumeMounts = [guard('POD_ZONE')]);

describe('zone-variable-guarded', () => {
  test('reports a variable with the zone that nothing guards, and names the mount', () => {
    expect(found(() => {})).toMatchObject([
      {
        severity: 'warning',
        path: 'spec.template.spec.containers[0].env[0].valueFrom',
        message: expect.stringContaining('the container then starts with an empty value'),
        fix: expect.stringContaining("mount an emptyDir in this container with subPathExpr: '$(POD_ZONE)'"),
      },
    ]);
  });

  test.each<[string, Change]>([
    ['the region', ({ container }) => (container.env = [variable('REGION', 'topology.kubernetes.io/region')])],
    ['a mount with another variable', ({ container }) => (container.volumeMounts = [guard('POD_NAME')])],
    ['a guard in a container that runs beside it', ({ pod }) => pod.containers.push(guarded)],
  ])('also reports %s', (_, change) => {
    expect(found(change)).toHaveLength(1);
  });

  test.each<[string, Change]>([
    ['a guard in the same container', withGuard],
    ['a guard in an init container', ({ pod }) => (pod.initContainers = [guarded])],
    ['a zone that the pod template states', ({ set }) => (set.spec.template.metadata.labels[ZONE] = 'a')],
    ['another label', ({ container }) => (container.env = [variable('APP', 'app')])],
  ])('accepts %s', (_, change) => {
    expect(found(change)).toEqual([]);
  });

  test.each<[string, Change]>([
    ['starts with an empty value', () => {}],
    ['does not start', withGuard],
  ])('says that the container %s before Kubernetes 1.35', (effect, change) => {
    expect(found(change, 34).map(({ message }) => message)).toEqual([
      expect.stringMatching(`Kubernetes 1.34 does not copy that label from the node: .* the container ${effect}$`),
    ]);
  });

  test('accepts a pod that reads no zone in any version', () => {
    expect(findings(zoneVariableGuarded, validSet().objects, 28)).toEqual([]);
  });
});
