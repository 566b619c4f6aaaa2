import { CLAIM, NO_POD, NO_SERVICE, NO_SET, POD, POD_TERMS, SPEC, claimAt, constraintRule, ofSet } from './rows';
import { LABEL_FIX, badAnnotations, badLabels } from '../../model/values/label-syntax';
import { labelFaults, selectorFaults } from '../../model/values/selector-faults';
import type { Fault, FieldContext } from '../fields/constraint';
import { ALWAYS, since } from '../rule';

const METADATA = 'StatefulSet.{metadata,spec.template.metadata}';
const ANTI_AFFINITY = `${POD}.affinity.podAntiAffinity.${POD_TERMS}`;

const ofLabels = (labels: unknown): Fault[] =>
  badLabels(labels).map(({ key, problem }) => ({ path: [key], message: problem, fix: LABEL_FIX }));
const ofAnnotations = (annotations: unknown): Fault[] =>
  badAnnotations(annotations).map(({ at, problem, fix }) => ({ path: at, message: problem, fix }));

export const templateLabelsValid = constraintRule({
  id: 'template-labels-valid',
  title: 'the labels of the StatefulSet and of its pod template are valid',
  // Every version validates the pod template's labels, although only 1.34 and later validate its pod spec.
  source:
    'kubernetes pkg/apis/apps/validation/validation.go (ValidatePodTemplateSpecForStatefulSet: ValidateLabels(template.Labels))',
  rejected: ALWAYS,
  effect: NO_SET,
  rows: [{ field: `${METADATA}.labels`, anyType: true, faults: ofLabels }],
});

export const annotationKeysValid = constraintRule({
  id: 'annotation-keys-valid',
  title:
    'the annotations of the StatefulSet and of its pod template have valid keys, string values and at most 256 KiB in total',
  // Every version validates the pod template's annotations, although only 1.34 and later validate its pod spec.
  source:
    'kubernetes pkg/apis/apps/validation/validation.go (ValidatePodTemplateSpecForStatefulSet: ValidateAnnotations(template.Annotations)); ' +
    'apimachinery pkg/api/validation/objectmeta.go L62 (ValidateAnnotationsSize); run of v1.28.15 and v1.36.3',
  rejected: ALWAYS,
  effect: NO_SET,
  rows: [{ field: `${METADATA}.annotations`, anyType: true, faults: ofAnnotations }],
});

const inClaim = (faults: readonly Fault[], at: FieldContext) =>
  faults.map((fault) => ({
    ...fault,
    effect: `no PVC can be created from template ${claimAt(at)}, so no pod starts, and an update cannot repair a volume claim template`,
  }));

export const vctMetadataLabelsValid = constraintRule({
  id: 'vct-metadata-labels-valid',
  title: 'the labels and annotations of a volume claim template are valid',
  source: 'kubernetes v1.36.3 pkg/apis/apps/validation/validation.go L117-124: only the claim spec is validated',
  rows: [
    {
      field: `${CLAIM}.metadata.labels`,
      anyType: true,
      rejectsPods: true,
      faults: (labels, at) => inClaim(ofLabels(labels), at),
    },
    {
      field: `${CLAIM}.metadata.annotations`,
      rejectsPods: true,
      anyType: true,
      faults: (annotations, at) => inClaim(ofAnnotations(annotations), at),
    },
  ],
});

export const selectorValid = constraintRule({
  id: 'selector-valid',
  title: 'a selector has valid keys, operators and values',
  source:
    'kubernetes v1.28.15 staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation.go (ValidateLabelSelectorRequirement)',
  rejected: ALWAYS,
  rows: [
    { field: `${SPEC}.selector`, faults: selectorFaults, effect: NO_SET },
    {
      field: `${POD}.topologySpreadConstraints[].labelSelector`,
      faults: selectorFaults,
      rejected: since(34),
      effect: NO_POD,
    },
    { field: `${ANTI_AFFINITY}.labelSelector`, faults: selectorFaults, rejected: since(34), effect: NO_POD },
    { field: 'Service.spec.selector', anyType: true, when: ofSet, faults: labelFaults, effect: NO_SERVICE },
    {
      field: 'PodDisruptionBudget.spec.selector',
      faults: selectorFaults,
      effect: 'the API server rejects the PodDisruptionBudget',
    },
  ],
});
