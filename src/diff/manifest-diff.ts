import { App } from 'cdk8s';
import { ManifestComparison } from './manifest-change';
import { manifestParts } from './private/manifest-parts';
import { changes } from './private/on-demand';
import type { Settings } from '../check/engine/settings/settings';
import type { ImageFacts } from '../facts/stated/image-facts';
import { assetsNamed } from '../io/assets';
import { describeArgument } from '../io/describe-argument';
import { PLATFORM_CHOICES, isPlatform } from '../model/objects/completion/platform';

/** Properties for `ManifestDiff`. */
export interface ManifestDiffProps {
  /**
   * Kubernetes version of your cluster, `1.27` or later. It determines what the API server rejects, and which pods
   * restart together.
   *
   * @default - the newest supported version
   */
  readonly kubernetesVersion?: string;
  /**
   * Tool that applies the manifests: `helm`, `argo-cd`, `flux` or `kubectl`. With `helm`, passwords that a chart generates count as unchanged.
   *
   * @default - a generated password that differs is a hazard
   */
  readonly appliedBy?: string;
  /**
   * Distribution of your cluster: `openshift`, which assigns users and groups to pods, or `kubernetes` for any other.
   *
   * @default - `openshift` if the manifests contain one of its objects, labels or annotations
   */
  readonly platform?: string;
  /**
   * Facts about your own images, by repository or by `repository:tag`, as in the section `images` of the settings file.
   *
   * @default - only the built-in facts
   */
  readonly images?: { [image: string]: ImageFacts };
  /**
   * Whether the result contains only names, fields, line numbers and this library's own sentences.
   *
   * It then quotes nothing from Secrets, ConfigMaps, variables, commands or annotations. Use this if the manifests
   * contain real secrets.
   *
   * @default false - values are quoted, and only those that are recognized as secrets are hidden
   */
  readonly hideValues?: boolean;
}

/**
 * Shows what an update does to running StatefulSets.
 *
 * It reports which pods restart, what the API server rejects, and what puts data or a quorum at risk. The
 * `cdk8s-stateful diff` command does the same on the command line.
 *
 * @example
 *
 * const comparison = new ManifestDiff({ kubernetesVersion: '1.31' }).compareYaml(yaml, yaml);
 */
export class ManifestDiff {
  private readonly minor: number;
  private readonly settings: Settings;

  /**
   * @param props Kubernetes version, and the tool that applies the manifests
   * @throws if the version is not 1.27 or later, if the tool or the platform is not known, or if `images` has a mistake
   */
  constructor(props: ManifestDiffProps = {}) {
    const { kubernetesVersion, appliedBy, platform, hideValues } = props ?? {};
    const { APPLIED_BY_CHOICES, DEFAULT_SETTINGS, imagesOfProp, isAppliedBy, parseMinor, versionsOf } = changes();
    const minor = parseMinor(kubernetesVersion);
    if (kubernetesVersion !== undefined && kubernetesVersion !== null && minor === undefined) {
      throw new Error(
        `kubernetesVersion ${describeArgument(kubernetesVersion)} is not a Kubernetes version of 1.27 or later; write for example '1.31'`,
      );
    }
    if (appliedBy !== undefined && appliedBy !== null && !isAppliedBy(appliedBy)) {
      throw new Error(`appliedBy ${describeArgument(appliedBy)} is not a known tool; ${APPLIED_BY_CHOICES}`);
    }
    if (platform !== undefined && platform !== null && !isPlatform(platform)) {
      throw new Error(`platform ${describeArgument(platform)} is not a known platform; ${PLATFORM_CHOICES}`);
    }
    if (typeof (hideValues ?? false) !== 'boolean') {
      throw new Error(`hideValues ${describeArgument(hideValues)} is neither true nor false; write true or false`);
    }
    const { images, problems } = imagesOfProp(props?.images);
    if (problems.length > 0) throw new Error(problems.join('\n'));
    this.minor = versionsOf(minor).minor;
    const target = { ...DEFAULT_SETTINGS.target, platform: platform ?? undefined };
    this.settings = { ...DEFAULT_SETTINGS, target, appliedBy: appliedBy ?? undefined, images, hideValues };
  }

  /**
   * Compares two YAML strings. The old one can be the output of `kubectl get -o yaml`.
   *
   * @param before the running manifests
   * @param after the new manifests
   * @throws if one of them cannot be read or contains no object
   */
  public compareYaml(before: string, after: string): ManifestComparison {
    for (const text of [before, after]) {
      if (typeof text !== 'string') {
        throw new Error(
          `compareYaml() was given ${describeArgument(text)}, which is not a string; write compareYaml(readFileSync(file, 'utf8'), …)`,
        );
      }
    }
    return this._compare(before, after);
  }

  /**
   * Compares two lists of Kubernetes objects, for example from `Testing.synth(chart)`.
   *
   * @param before the running objects; they are not changed
   * @param after the new objects
   * @throws if one of them is not a list or contains no object
   */
  public compareObjects(before: any[], after: any[]): ManifestComparison {
    for (const objects of [before, after]) {
      if (!Array.isArray(objects)) {
        throw new Error(
          `compareObjects() was given ${describeArgument(objects)}, which is not a list of objects; write compareObjects([object], …)`,
        );
      }
    }
    return this._compare(before, after);
  }

  /** Compares manifests that are given as a Chart, an App, a YAML string or objects. @internal */
  public _compare(before: any, after: any): ManifestComparison {
    const {
      changes: found,
      forecasts,
      notices,
      notJudged,
    } = changes().compareTexts(
      rendering('old', before, this.settings),
      rendering('new', after, this.settings),
      this.minor,
      this.settings,
      assetsNamed,
    );
    return {
      changes: found.map(
        ({ from, to, file: _, page: _page, builds: _builds, noProcedure: _why, procedure, accept, ...change }) => ({
          ...change,
          ...(from === null ? {} : { from }),
          ...(to === null ? {} : { to }),
          procedure: [...procedure],
          ...(accept?.annotation && { acceptAnnotation: accept.annotation }),
        }),
      ),
      forecasts: [...forecasts],
      notices: [...notices],
      ...(notJudged.length > 0 && {
        notJudged: notJudged.map(({ namespace, name, field, message, ...risks }) => {
          const sentences = [message, ...changes().hintsOn(risks)];
          return `${namespace && `${namespace}/`}${name}: ${field}: ${sentences.join('; ')}`;
        }),
      }),
    };
  }
}

function rendering(which: string, manifests: any, { hideValues }: Settings) {
  const { objects, texts, apps, problems } = manifestParts([manifests]);
  for (const app of apps) objects.push(...ofApp(app));
  if (problems.length > 0) {
    throw new Error(
      `the ${which} manifests: ${hideValues ? 'the argument' : describeArgument(manifests)} contains no manifests; pass a Chart, an App, a YAML string or objects`,
    );
  }
  const { Texts, problemsOf } = changes();
  const all = new Texts();
  for (const [name, text] of texts) all.add({ file: texts.length === 1 ? '-' : name, text });
  all.settle(objects.length > 0);
  const { unusable } = problemsOf(which, all, 'diff', { hideValues });
  if (all.unusable || all.loaded.length + objects.length === 0) {
    throw new Error(unusable.join('\n') || `the ${which} manifests contain no objects`);
  }
  return { loaded: all.loaded, bare: objects };
}

function ofApp(app: App): any[] {
  return app.charts.flatMap((chart) => chart.toJson());
}
