import { isAbsolute } from 'path';
import type { CheckResult, ForeignRule } from './engine';
import { publicFindingOfCheck } from './engine/findings/checked-finding';
import { checker } from './private/on-demand';
import type { ImageFacts } from '../facts/stated/image-facts';
import { assetsNamed } from '../io/assets';
import { copyInput } from '../io/copy-input';
import { describeArgument } from '../io/describe-argument';
import { loadModule } from '../io/module-file';
import { fileLocator } from '../io/project-path';
import { isPlatform } from '../model/objects/completion/platform';
import { Finding } from '../rules/finding';

/** Properties for `ManifestChecker`. */
export interface ManifestCheckerProps {
  /**
   * Kubernetes version of your cluster, `1.27` or later.
   *
   * You cannot acknowledge a finding about something that the API server of this version rejects. The rules were tested
   * with the API servers of 1.28 to 1.38. For other versions, a finding tells you that the version is untested.
   *
   * @default - all versions that are supported upstream; anything that only some of them reject is a warning
   */
  readonly kubernetesVersion?: string;
  /**
   * DNS domain of the cluster (`--cluster-domain` of the kubelet).
   *
   * @default 'cluster.local'
   */
  readonly clusterDomain?: string;
  /**
   * Whether the manifests contain every object that they refer to.
   *
   * If true, a reference to a missing object is an error. If false, the object might exist in the cluster, so the
   * finding has the severity `warning` or `info`.
   *
   * @default false
   */
  readonly closedWorld?: boolean;
  /**
   * Distribution of your cluster: `openshift`, which assigns users and groups to pods, or `kubernetes` for any other.
   *
   * @default - `openshift` if the manifests contain one of its objects, labels or annotations
   */
  readonly platform?: string;
  /**
   * IDs of the rules to disable.
   *
   * You cannot disable a finding about something that the API server rejects. That finding remains, and the attempt to
   * disable it is reported too.
   *
   * @default - none
   */
  readonly disable?: string[];
  /**
   * Files with your own rules, which run together with the built-in ones. Paths are absolute, or relative to the working directory.
   *
   * @default - only the built-in rules
   */
  readonly rules?: string[];
  /**
   * Facts about your own images, by repository or by `repository:tag`, as in the section `images` of the settings file.
   *
   * @default - only the built-in facts
   */
  readonly images?: { [image: string]: ImageFacts };
  /**
   * Whether findings contain only names, fields, line numbers and this library's own sentences.
   *
   * They then quote nothing from Secrets, ConfigMaps, variables, commands or annotations. Use this if the manifests
   * contain real secrets.
   *
   * @default false - values are quoted, and only those that are recognized as secrets are hidden
   */
  readonly hideValues?: boolean;
}

/**
 * Checks any Kubernetes manifests with the rules that also check every `StatefulWorkload`.
 *
 * @example
 *
 * const findings = new ManifestChecker({ kubernetesVersion: '1.31' }).checkYaml(yaml);
 */
export class ManifestChecker {
  private readonly props: ManifestCheckerProps;
  private readonly rules: readonly ForeignRule[];

  /**
   * @param props Kubernetes version and other settings
   * @throws if a prop is unknown or has the wrong type, if the version is not 1.27 or later, if a rule in `disable` does not
   * exist, or if a file in `rules` cannot be used
   */
  constructor(props: ManifestCheckerProps = {}) {
    const { ownRules, propProblems } = checker();
    const problems = propProblems(props, loadModule);
    if (problems.length > 0) throw new Error(problems.join('\n'));
    this.props = copyInput(props ?? {});
    this.rules = ownRules(props, loadModule).rules;
  }

  /**
   * Checks a YAML string, which can contain several documents. The YAML is parsed as kubectl parses it.
   *
   * Invalid YAML is reported as a finding (`yaml-syntax`, `yaml-template`), not as an exception. Every finding has a
   * line and a column.
   *
   * @param text the manifests
   * @param file file name for the findings, `-` by default
   * @throws if `text` or `file` is not a string
   */
  public checkYaml(text: string, file?: string): Finding[] {
    if (typeof text !== 'string') {
      throw new Error(
        `checkYaml() was given ${describeArgument(text)}, which is not a string; write checkYaml(readFileSync(file, 'utf8'))`,
      );
    }
    if (file !== undefined && file !== null && typeof file !== 'string') {
      throw new Error(
        `checkYaml() was given ${describeArgument(file)} as the file name, which is not a string; leave it out, or pass a path`,
      );
    }
    return this._checkFiles([[file ?? '-', text]]).findings;
  }

  /**
   * Checks Kubernetes objects, for example the result of `Testing.synth(chart)`. Objects inside a `List` are checked too. Objects without a kind are
   * ignored.
   *
   * @param objects plain objects; they are not changed
   * @throws if `objects` is not a list
   */
  public checkObjects(objects: any[]): Finding[] {
    if (!Array.isArray(objects)) {
      throw new Error(
        `checkObjects() was given ${describeArgument(objects)}, which is not a list of objects; write checkObjects([object]), or checkObjects(Testing.synth(chart))`,
      );
    }
    return this._judge([], objects).findings.map(publicFindingOfCheck);
  }

  /** Checks several files together. @internal */
  public _checkFiles(texts: ReadonlyArray<readonly [file: string, text: string]>): {
    readonly findings: Finding[];
    readonly unknownImages: readonly string[];
  } {
    const { findings, summary } = this._judge(texts);
    return { findings: findings.map(publicFindingOfCheck), unknownImages: summary.unknownImages };
  }

  /** Checks files and objects together. `empty` lists the files that contained nothing. @internal */
  public _judge(
    texts: ReadonlyArray<readonly [file: string, text: string]>,
    objects: any[] = [],
  ): CheckResult & { readonly empty: readonly string[] } {
    const check = this.check();
    const empty = texts.flatMap(([file, text]) => (check.add({ file, text }) ? [] : file));
    check.addObjects(objects);
    return { ...check.run(), empty };
  }

  private check() {
    const { Check, DEFAULT_SETTINGS, imagesOfProp, parseDomain, parseMinor, versionsOf } = checker();
    const { kubernetesVersion, clusterDomain, closedWorld, platform, disable, images, hideValues } = this.props;
    const { target } = DEFAULT_SETTINGS;
    const locate = fileLocator();
    return new Check({
      ...DEFAULT_SETTINGS,
      target: {
        ...versionsOf(parseMinor(kubernetesVersion)),
        clusterDomain: parseDomain(clusterDomain ?? target.clusterDomain)!,
        closedWorld,
        platform: isPlatform(platform) ? platform : undefined,
      },
      rules: this.rules,
      // A relative name need not be that of a file on this machine, so it is taken as it is.
      locate: (file) => (isAbsolute(file) ? locate(file) : { absolute: file, inProject: file }),
      images: imagesOfProp(images).images,
      shippedScripts: assetsNamed,
      hideValues,
      disabled: new Map((disable ?? []).map((id, i) => [id, { path: `disable[${i}]` }])),
    });
  }
}
