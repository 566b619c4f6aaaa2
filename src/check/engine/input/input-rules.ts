import type { Finding } from '../../../rules/finding';
import type { Severity } from '../../../rules/rule';

/** A rule about a source or about the run, rather than about an object. */
export interface InputRule {
  readonly id: string;
  readonly severity: Severity;
  readonly title: string;
  readonly source: string;
  /** Whether a violation means that the objects of the source cannot be checked. */
  readonly unusable: boolean;
}

export const INPUT_RULES: readonly InputRule[] = [
  {
    id: 'input-unreadable',
    severity: 'error',
    title: 'every input file exists and can be read',
    source: 'open(2)',
    unusable: true,
  },
  {
    id: 'input-not-text',
    severity: 'error',
    title: 'every manifest is UTF-8 text',
    source:
      'k8s.io/apimachinery v0.36.3 pkg/util/yaml/decoder.go (YAMLReader.Read): lines and separators are looked for as bytes',
    unusable: true,
  },
  {
    id: 'yaml-syntax',
    severity: 'error',
    title: 'every document is YAML that kubectl can read',
    source: 'sigs.k8s.io/yaml v1.6.0 yaml.go (YAMLToJSON)',
    unusable: true,
  },
  {
    id: 'yaml-template',
    severity: 'error',
    title: 'the input is rendered YAML, not a template',
    source: 'helm.sh/helm/v3 pkg/engine/engine.go: templates become manifests before any of them is YAML',
    unusable: true,
  },
  {
    id: 'yaml-document-end',
    severity: 'error',
    title: 'there is nothing between the end of a document and the next one',
    source: 'go.yaml.in/yaml/v2 v2.4.3 yaml.go (unmarshal): one document is read',
    unusable: false,
  },
  {
    id: 'yaml-duplicate-key',
    severity: 'warning',
    title: 'no key appears twice in one mapping',
    source: 'go.yaml.in/yaml/v2 v2.4.3 decode.go (setMapIndex): the last one counts unless the decoder is strict',
    unusable: false,
  },
  {
    id: 'yaml-odd-letter',
    severity: 'warning',
    title: 'names, numbers and commands contain no invisible or look-alike characters',
    source:
      'go.yaml.in/yaml/v2 v2.4.3 yamlprivateh.go (is_blank): a space and a tab are white space, and every other letter is part of the value',
    unusable: false,
  },
  {
    id: 'yaml-lost-letter',
    severity: 'warning',
    title: 'every character of a value is valid in the encoding of the file',
    source:
      'k8s.io/cli-runtime v0.36.3 pkg/resource/visitor.go (FileVisitor.Visit): what is not valid UTF-8 is applied as U+FFFD',
    unusable: false,
  },
  {
    id: 'input-kind',
    severity: 'error',
    title: 'every Kubernetes object has a kind',
    source:
      'k8s.io/apimachinery v0.36.3 pkg/apis/meta/v1/unstructured/helpers.go (Decode): "Object \'Kind\' is missing"',
    unusable: false,
  },
  {
    id: 'input-without-objects',
    severity: 'warning',
    title: 'the input contains a Kubernetes object',
    source: 'k8s.io/kubectl v0.36.3 pkg/cmd/apply/apply.go: "no objects passed to apply"',
    unusable: false,
  },
  {
    id: 'input-kustomization',
    severity: 'info',
    title: 'the input is the output of Kustomize, not its sources',
    source:
      'sigs.k8s.io/kustomize api/konfig/general.go (RecognizedKustomizationFileNames), api/types/kustomization.go (Kustomization)',
    unusable: false,
  },
  {
    id: 'input-build-failed',
    severity: 'error',
    title: 'Kustomize builds each directory that is passed, or that Flux or Argo CD applies',
    source: 'a run of kustomize build or kubectl kustomize',
    unusable: false,
  },
  {
    id: 'input-placeholder',
    severity: 'error',
    title: 'the input has real values, not placeholders such as ${NAME}',
    source:
      'gettext envsubst(1); fluxcd.io/flux/components/kustomize/kustomizations (post build variable substitution)',
    unusable: false,
  },
  {
    id: 'input-version',
    severity: 'info',
    title: 'the rules were tested against the API server of the target version',
    source: 'runs of kube-apiserver v1.28.15 and v1.36.3',
    unusable: false,
  },
];

export function inputRule(id: string): InputRule | undefined {
  return INPUT_RULES.find((rule) => rule.id === id);
}

/** Whether a finding says that objects were not checked. Such a finding cannot be accepted. */
export function isUnusable({ ruleId }: Pick<Finding, 'ruleId'>): boolean {
  return inputRule(ruleId)?.unusable === true;
}

/** The command to pipe manifests into, as it appears in suggested fixes. `diff` replaces it with its own command. */
export const CHECK_STDIN = 'cdk8s-stateful check -';
