import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import type { Defaults } from '../defaults/scopes';
import type { StatefulIdentity } from '../identity/stateful-identity';
import type { Declaration } from '../stages/declaration';
import type { DeclarationProblem } from '../stages/problem';
import type { StatefulWorkloadProps } from '../stateful-workload-props';

export interface WorkloadWithClaims extends IConstruct {
  readonly identity: StatefulIdentity;
  readonly statefulSet: ApiObject;
  readonly matchLabels: Record<string, string>;
  readonly hasAutoscaler: boolean;
  readonly _internals: {
    readonly props: StatefulWorkloadProps;
    readonly defaults: Defaults;
    readonly declaration: Declaration;
    report(...problems: DeclarationProblem[]): void;
  };
}
