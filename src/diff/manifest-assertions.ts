import { App } from 'cdk8s';
import { ManifestChange } from './manifest-change';
import { ManifestDiff, ManifestDiffProps } from './manifest-diff';
import { ManifestChecker, ManifestCheckerProps } from '../check/manifest-checker';
import { manifestParts, objectsOf } from './private/manifest-parts';
import { describeArgument } from '../io/describe-argument';
import { Finding } from '../rules/finding';
import { findingLine } from '../rules/finding-line';

/**
 * Assertions for your tests, in Jest or any other test runner. If an assertion fails, its exception lists all findings.
 *
 * @example
 *
 * ManifestAssertions.expectNoErrors(chart);
 */
export class ManifestAssertions {
  /**
   * Fails if the rules find errors.
   *
   * @param manifests a Chart, an App, a YAML string, an object, or a list of these, whose objects are checked together
   * @param props Kubernetes version and other settings
   * @throws if there are errors, if there is no object to check, or if `manifests` or an item of the list has another type
   */
  public static expectNoErrors(manifests: any, props?: ManifestCheckerProps): void {
    expectNone(manifests, props, ['error']);
  }

  /**
   * Fails if the rules find errors or warnings.
   *
   * @param manifests a Chart, an App, a YAML string, an object, or a list of these, whose objects are checked together
   * @param props Kubernetes version and other settings
   * @throws if there are errors or warnings, if there is no object to check, or if `manifests` or an item of the list has another type
   */
  public static expectNoWarnings(manifests: any, props?: ManifestCheckerProps): void {
    expectNone(manifests, props, ['error', 'warning']);
  }

  /**
   * Fails if the API server would reject an update, or if the update puts data, pod names or a quorum at risk.
   *
   * Rolling restarts are allowed.
   *
   * @param before the running manifests: a Chart, an App, a YAML string, an object, or a list of these
   * @param after the new manifests, of the same types
   * @param props Kubernetes version
   * @throws if there is such a change, if one of the two contains no object, or if it has another type
   */
  public static expectSafeUpdate(before: any, after: any, props?: ManifestDiffProps): void {
    const { changes } = new ManifestDiff(props)._compare(before, after);
    fail(
      changes.filter(
        ({ effect, accepted }) => (effect === 'rejected' || effect === 'hazard') && accepted === undefined,
      ),
      'to review before applying',
    );
  }

  /**
   * Fails if an update restarts any pod, even if that is harmless.
   *
   * @param before the running manifests: a Chart, an App, a YAML string, an object, or a list of these
   * @param after the new manifests, of the same types
   * @param props Kubernetes version
   * @throws if pods restart, if one of the two contains no object, or if it has another type
   */
  public static expectNoRestarts(before: any, after: any, props?: ManifestDiffProps): void {
    const { changes, forecasts } = new ManifestDiff(props)._compare(before, after);
    const restarted = new Set(
      forecasts.filter(({ restarts }) => restarts !== 'none').map(({ namespace, name }) => `${namespace}/${name}`),
    );
    fail(
      changes.filter(
        ({ kind, namespace, name, path }) =>
          kind === 'StatefulSet' && path.startsWith('spec.template') && restarted.has(`${namespace}/${name}`),
      ),
      'that would restart pods',
    );
  }

  private constructor() {}
}

const IF_UNDONE = 'if kubectl get shows that the cluster already has the new value';

function fail(changes: readonly ManifestChange[], what: string): void {
  if (changes.length === 0) return;
  const lines = changes.flatMap(({ effect, ruleId, kind, namespace, name, path, message, fix, acceptAnnotation }) => [
    `  ${effect} ${ruleId}: ${[kind, namespace ? `${namespace}/${name}` : name, path].filter(Boolean).join(' ')}: ${message}`,
    ...(fix ? [`    ${fix}`] : []),
    ...(acceptAnnotation
      ? [`    ${effect === 'rejected' ? IF_UNDONE : 'to accept it'}, add the annotation ${acceptAnnotation}`]
      : []),
  ]);
  throw new Error(
    `the manifests have ${changes.length} change${changes.length === 1 ? '' : 's'} ${what}:\n${lines.join('\n')}`,
  );
}

function expectNone(manifests: any, props: ManifestCheckerProps | undefined, severities: readonly string[]): void {
  const results = judged(manifests, new ManifestChecker(props));
  // Unreadable input has no objects either, but its own finding is reported below.
  if (results.every(({ summary, unusable }) => summary.objects === 0 && !unusable)) {
    throw new Error(
      'the manifests contain no objects, so there was nothing to check; pass what the app renders, for example the chart after you have added its constructs',
    );
  }
  const found = results.flatMap(({ findings }) => findings).filter(({ severity }) => severities.includes(severity));
  if (found.length === 0) return;
  const place = ({ file, line, column }: Finding) =>
    line === undefined ? '' : `${file === '-' ? '' : `${file}:`}${line}:${column} `;
  throw new Error(
    `the manifests have ${found.length} finding${found.length === 1 ? '' : 's'}:\n${found.map((finding) => `  ${place(finding)}${finding.severity} ${findingLine(finding)}`).join('\n')}`,
  );
}

const WHAT_TO_GIVE = 'pass a Chart, an App, a YAML string or objects';

type Result = ReturnType<ManifestChecker['_judge']>;

function judged(manifests: any, checker: ManifestChecker): Result[] {
  if (typeof manifests === 'string') return [checker._judge([['-', manifests]])];
  // Each chart is checked separately, because the charts of one app may go to different clusters.
  if (manifests instanceof App) return manifests.charts.map((chart) => checker._judge([], chart.toJson()));
  if (Array.isArray(manifests)) return judgedList(manifests, checker);
  const objects = objectsOf(manifests);
  if (objects) return [checker._judge([], objects)];
  throw new Error(`${describeArgument(manifests)} contains no manifests, so nothing would be checked; ${WHAT_TO_GIVE}`);
}

/** Checks all items of a list together, except that each App in the list is checked separately. */
function judgedList(items: any[], checker: ManifestChecker): Result[] {
  const { objects, texts, apps, problems } = manifestParts(items);
  const result = checker._judge(texts, objects);
  for (const name of result.empty) problems.push(`${name} is a string that contains no Kubernetes object`);
  if (problems.length > 0) {
    throw new Error(`${problems.join('\n')}\nso it would not be checked; ${WHAT_TO_GIVE}, or leave it out`);
  }
  return [
    ...apps.flatMap((app) => judged(app, checker)),
    ...(objects.length + texts.length > 0 || apps.length === 0 ? [result] : []),
  ];
}
