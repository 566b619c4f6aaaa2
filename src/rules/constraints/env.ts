import { CONTAINER, NO_POD, constraintRule, containerAt, entryOf, isFilled, setFields } from './rows';
import { shown, text } from '../../model/values/json';
import type { FieldContext, ValueRow } from '../fields/constraint';
import { FIELDS_OF_ENV, KEYED } from '../fields/volumes';
import { since } from '../rule';

const STRICT = /^(?!\.$|\.\.)[-._a-zA-Z][-._a-zA-Z0-9]*$/;
const RELAXED = /^[ -<>-~]+$/;
/**
 * The minor version from which a variable name may have any printable ASCII character except "=" (feature gate
 * RelaxedEnvironmentVariableValidation).
 */
const RELAXED_MINOR = 32;

export const envNameValid = constraintRule({
  id: 'env-name-valid',
  title: 'environment variables have valid names',
  source:
    'kubernetes v1.28.15 staging/src/k8s.io/apimachinery/pkg/util/validation/validation.go (IsEnvVarName); KEP-4369',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: `${CONTAINER}.env[].name`,
      required: true,
      accepts: (name, _, minor) => (minor >= RELAXED_MINOR ? RELAXED : STRICT).test(name),
      message: (name, at) =>
        `${containerAt(at)} has an environment variable ${name === undefined ? 'without a name' : `named ${shown(name)}`}`,
      fix: 'use letters, digits, "_", "-" and ".", and do not begin with a digit',
    },
  ],
});

const VALUE_FROM = `${CONTAINER}.env[].valueFrom`;
const SOURCES = ['fieldRef', 'resourceFieldRef', 'configMapKeyRef', 'secretKeyRef'];
/** The first minor version that supports `fileKeyRef` (feature gate EnvFiles). */
const FILES = 35;

const sourcesIn = (minor: number) => (minor < FILES ? SOURCES : [...SOURCES, 'fileKeyRef']);
const variableAt = (at: FieldContext) => `environment variable ${shown(entryOf(at).env[at.path[6]].name)}`;
const lacks = (what: string): Omit<ValueRow, 'field' | 'fix'> => ({
  required: true,
  accepts: isFilled,
  message: (_, at) => `${variableAt(at)} names no ${what}`,
});

export const envSourceValid = constraintRule({
  id: 'env-source-valid',
  title: 'an environment variable has a value or exactly one complete source',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go (validateEnvVarValueFrom, validateObjectFieldSelector, validEnvDownwardAPIFieldPathExpressions)',
  rejected: since(34),
  effect: NO_POD,
  rows: [
    {
      field: VALUE_FROM,
      accepts: (_, { parent }) => !text(parent.value),
      message: (_, at) => `${variableAt(at)} has both value and valueFrom`,
      fix: 'keep one of the two',
    },
    {
      field: VALUE_FROM,
      accepts: (from, _, minor) => setFields(from, sourcesIn(minor)).length === 1,
      message: (from, at, minor) => {
        const sources = setFields(from, sourcesIn(minor)).join(' and ');
        return `${variableAt(at)} has ${sources ? `the sources ${sources}` : `a valueFrom without a known source (${Object.keys(from).join(', ') || 'empty'})`}`;
      },
      fix: (_from, _at, minor) => `write one of ${sourcesIn(minor).join(', ')}`,
    },
    {
      field: `${VALUE_FROM}.fileKeyRef.volumeName`,
      since: FILES,
      required: true,
      accepts: (name, { set }) => Boolean(set!.volumes.find((volume) => volume.name === name)?.emptyDir),
      message: (name, at) =>
        `${variableAt(at)} is read from the volume ${shown(name)}, which is not an emptyDir of the pod`,
      fix: 'write the name of an emptyDir that an init container fills',
    },
    {
      field: `${VALUE_FROM}.fieldRef.fieldPath`,
      required: true,
      accepts: (path) => FIELDS_OF_ENV.includes(path) || KEYED.test(path),
      message: (path, at) =>
        `${variableAt(at)} asks for the field ${shown(path)}, which the downward API does not expose`,
      fix: `write one of ${FIELDS_OF_ENV.slice(0, 5).join(', ')}, …, or metadata.labels['<key>']`,
    },
    {
      field: `${VALUE_FROM}.resourceFieldRef.resource`,
      ...lacks('resource'),
      fix: 'write a resource, for example resource: limits.memory',
    },
    { field: `${VALUE_FROM}.{configMapKeyRef,secretKeyRef}.key`, ...lacks('key'), fix: 'write the key' },
    { field: `${VALUE_FROM}.{configMapKeyRef,secretKeyRef}.name`, ...lacks('object'), fix: 'write the name' },
  ],
});
