import type { ContainerInput, MountedFile, Value } from './container-inputs';
import { text } from '../../values/json';
import type { PodView } from '../pod-view';
import { normalPath } from '../storage/mounts';

const REFERENCE =
  /\$\(hostname(?: -[fs])?\)|\$\{HOSTNAME##\*-\}|\$\(([\w.-]+)\)|\$\{(\w+)\}|\$(\w+)|\$\(echo \$(\w+)\)/g;
const SUM = /\$\(\( *(\d+) *\+ *(\d+) *\)\)/g;
const FILE_CONTENT = /^\$\((?:cat |< ?)(\S+)\)$/;
/** Matches a value that still contains a command substitution, an unknown variable or a printf format. */
const COMPUTED = /[$`]|%s/;
/** Variables that refer to each other can double in length at each step. */
const LONGEST_VARIABLE = 10_000;

type Lookup = (name: string) => Value | undefined;

/** Fills in the references that the parser leaves open, because their values are secret or differ between pods. */
export class PodValues {
  readonly variables = new Map<string, Value>();

  constructor(
    private readonly pod: PodView,
    declared: readonly ContainerInput[],
    private readonly files: readonly MountedFile[],
  ) {
    for (const variable of declared) this.variables.set(variable.name, this.valueOf(variable));
  }

  /**
   * Expands variable references as the kubelet, a shell or the server would.
   *
   * @param otherwise looks up variables that the container does not declare
   */
  expanded<T extends Value>(input: T, otherwise?: Lookup): T {
    if (!input.value.includes('$')) return input;
    let { secret, unknown } = input;
    const replaced = input.value.replace(REFERENCE, (reference, ...names) => {
      const name: string | undefined = names[0] ?? names[1] ?? names[2] ?? names[3];
      const variable = name === undefined ? undefined : (this.variables.get(name) ?? otherwise?.(name));
      if (variable === undefined || variable.value.length > LONGEST_VARIABLE) {
        return this.pod.hostValue(reference) ?? reference;
      }
      secret ||= variable.secret;
      unknown ||= variable.unknown;
      return variable.value;
    });
    const value = replaced.replace(SUM, (_, one, other) => String(Number(one) + Number(other)));
    return { ...input, value, secret, unknown };
  }

  /**
   * The value of a setting that a script or a file writes.
   *
   * @param assigned finds the variables that a script assigns
   */
  settled<T extends Value>(input: T, assigned: Lookup): T {
    const setting = this.expanded(input, (name) => {
      const variable = this.fileAt(this.variables.get(`${name}_FILE`)?.value);
      if (variable) return variable;
      const assignment = assigned(name);
      return assignment && this.expanded(assignment);
    });
    const file = this.fileAt(FILE_CONTENT.exec(setting.value)?.[1]);
    if (file) return { ...input, ...file, name: input.name };
    return { ...setting, unknown: setting.unknown || (!setting.secret && COMPUTED.test(setting.value)) };
  }

  /** A mounted file whose whole content is one value, such as a password. */
  fileAt(path: string | undefined): Value | undefined {
    const file = path === undefined ? undefined : this.files.find(({ name }) => name === normalPath(path));
    return file && { ...file, value: file.content.trimEnd() };
  }

  private valueOf(variable: ContainerInput): Value {
    const { value, field, reference } = variable;
    if (reference && value === undefined) {
      return {
        ...variable,
        value: `<${reference.kind}/${reference.name}/${text(reference.fields.key) ?? ''}>`,
        unknown: true,
      };
    }
    const isInSet = variable.object === this.pod.object;
    if (isInSet && variable.path.at(-1) === 'value') return this.expanded({ ...variable, value: value ?? '' });
    return value === undefined ? { ...variable, ...this.pod.fieldValue(field ?? '') } : { ...variable, value };
  }
}
