import { checkedProps } from './prop-table';
import { copyInput } from '../../io/copy-input';
import type { DeclarationProblem } from '../stages/problem';
import type { StatefulWorkloadProps } from '../stateful-workload-props';
import { isToken, resolvedValue } from '../values/tokens';

/** The workload's own copy of its props, in which every value can be used. */
export interface AcceptedProps {
  readonly props: StatefulWorkloadProps;
  /** The mistakes for which a value has been replaced, and all others that the props alone show. */
  readonly problems: readonly DeclarationProblem[];
  /** These report the lazy values that had no value yet, or have another one by the time of the synth. */
  readonly tokenChecks: ReadonlyArray<() => DeclarationProblem[]>;
}

/**
 * Copies and checks the props, and resolves the tokens that names, labels and numbers are computed from. Values that are
 * only passed on (annotations, images, command arguments) stay tokens until the manifest is rendered.
 */
export function acceptedProps(given: StatefulWorkloadProps): AcceptedProps {
  const copy = { ...copyInput(given) };
  const tokenChecks: Array<() => DeclarationProblem[]> = [];
  const resolve = (options: Record<string, any> | undefined, prefix: string, fields: readonly string[]): void => {
    for (const field of fields.filter((each) => isToken(options?.[each]))) {
      const token = options![field];
      const value = (options![field] = resolvedValue(token));
      tokenChecks.push(() => changed(prefix + field, value, resolvedValue(token)));
    }
  };
  resolve(copy, '', ['replicas', 'ordinalsStart', 'runAs', 'kubernetesVersion', 'clusterDomain']);
  resolve(copy.metadata, 'metadata.', ['name']);
  resolve(copy.headlessService, 'headlessService.', ['name']);
  resolve(copy.autoscale, 'autoscale.', ['min', 'max']);
  resolve(copy.app, 'app.', ['name', 'instance', 'component', 'partOf']);
  return { ...checkedProps(copy), tokenChecks };
}

/** Reports a lazy value that was missing when it was used, or has changed since. */
function changed(field: string, before: unknown, after: unknown): DeclarationProblem[] {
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
