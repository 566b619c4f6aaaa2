import { Duration } from 'cdk8s';
import { unusableProps } from './mistyped-props';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { isToken, resolvedValue } from '../synth/tokens';
import type { DeclarationProblem } from '../validation/problem';

/** For each result of `resolvedProps()`, the checks that `tokenProblems()` runs at synth. */
const used = new WeakMap<object, Array<() => DeclarationProblem[]>>();

/** Replaces a `runAs` that is NaN, so that the other checks can continue. */
const ANY_USER = 1000;

/**
 * Resolves the tokens that names, labels and numbers are computed from, and substitutes missing values so that nothing is reported
 * twice. Values that are only copied (annotations, images, command arguments) stay tokens until the manifest is rendered.
 */
export function resolvedProps(props: StatefulWorkloadProps): StatefulWorkloadProps {
  const tokens: Array<() => DeclarationProblem[]> = [];
  const missing = (field: string, message: string, fix: string) => tokens.push(() => [{ field, message, fix }]);
  const named = <T extends { readonly name?: string } | undefined>(of: T, field: string, otherwise: string): T => {
    if (of?.name !== '') return of;
    missing(field, 'the name is an empty string', `write the name, or leave it out: ${otherwise}`);
    return { ...of, name: undefined };
  };
  const counted = <T extends Record<string, any>>(of: T): T => {
    const none = ['runAs', 'minReady', 'terminationGracePeriod'].filter((field) => Number.isNaN(secondsOf(of[field])));
    for (const field of none) {
      missing(
        field,
        'the number is NaN: a value that it is computed from is missing',
        'check for a variable that is not set, or a misspelled name',
      );
    }
    return none.length === 0
      ? of
      : { ...of, ...Object.fromEntries(none.map((field) => [field, field === 'runAs' ? ANY_USER : undefined])) };
  };
  const known = <T extends Record<string, any> | undefined>(of: T, prefix: string, fields: readonly string[]): T => {
    const late = fields.filter((field) => isToken(of?.[field]));
    if (!of || late.length === 0) return of;
    const values = late.map((field) => [field, resolvedValue(of[field])] as const);
    for (const [field, value] of values) {
      tokens.push(() => changed(`${prefix}${field}`, value, resolvedValue(of[field])));
    }
    return { ...of, ...Object.fromEntries(values) };
  };
  const unusable = unusableProps(props);
  if (unusable.length > 0) tokens.push(() => unusable);
  const usable: StatefulWorkloadProps = {
    ...props,
    ...Object.fromEntries(unusable.map(({ field }) => [field, undefined])),
  };
  const { metadata, headlessService, autoscale, app, ...numbers } = usable;
  const result: StatefulWorkloadProps = {
    ...counted(known(numbers, '', ['replicas', 'ordinalsStart', 'runAs', 'kubernetesVersion', 'clusterDomain'])),
    metadata: named(
      known(metadata, 'metadata.', ['name']),
      'metadata.name',
      'the StatefulSet is then named after the construct',
    ),
    headlessService: named(
      known(headlessService, 'headlessService.', ['name']),
      'headlessService.name',
      'the Service is then named after the StatefulSet',
    ),
    autoscale: known(autoscale, 'autoscale.', ['min', 'max']),
    app: known(app, 'app.', ['name', 'instance', 'component', 'partOf']),
  };
  if (tokens.length === 0) return props;
  used.set(result, tokens);
  return result;
}

/** Converts a Duration to seconds, and returns any other value unchanged. */
function secondsOf(value: unknown): unknown {
  return value instanceof Duration ? value.toSeconds({ integral: false }) : value;
}

/** Reports values that were missing, came too late, or changed after use. */
export function tokenProblems(props: StatefulWorkloadProps): DeclarationProblem[] {
  return (used.get(props) ?? []).flatMap((problems) => problems());
}

/** Reports a lazy value that was missing when it was used, or has changed since. */
export function changed(field: string, before: unknown, after: unknown): DeclarationProblem[] {
  if (before === undefined) {
    return [
      {
        field,
        message:
          after === undefined
            ? 'the Lazy has no value, so the objects would be created without it'
            : 'the value is not known yet, but the names of the StatefulSet and its pods are computed now and would not include it',
        fix: 'pass the value directly, or a Lazy that has its value when the workload is declared',
      },
    ];
  }
  return before === after
    ? []
    : [
        {
          field,
          message: `the value was ${JSON.stringify(before)} when names were computed from it, and is ${JSON.stringify(after) ?? 'nothing'} now: both would appear in the manifests`,
          fix: 'set the final value before the workload is declared',
        },
      ];
}

/** The namespace of a StatefulSet, which may be a lazy value (a cdk8s token). */
export class NamespaceToken {
  private readonly reported = new Set<string | undefined>();

  public constructor(private readonly metadata: { readonly namespace?: string }) {}

  /** Returns the current namespace, and remembers it so that a later change can be reported. */
  public ask(): string | undefined {
    const { namespace } = this.metadata;
    const value = resolvedValue(namespace);
    if (isToken(namespace)) this.reported.add(value);
    return value || undefined;
  }

  public problems(): DeclarationProblem[] {
    const value = resolvedValue(this.metadata.namespace);
    const field = 'metadata.namespace, or namespace of the chart';
    if (value === '') {
      return [
        {
          field,
          message:
            "the namespace is an empty string: the objects would go to kubectl's current namespace, and the DNS names of the pods might point to a different one",
          fix: 'write the namespace, or leave it out if kubectl or the platform chooses it',
        },
      ];
    }
    return [...this.reported].flatMap((before) => changed(field, before, value));
  }
}
