/** A fix that changes one line of YAML. `check` prints the corrected line from it. */
export type Correction = SetField | RenameKey | ReplaceValue | ReplaceWord;

export interface SetField {
  /** Alternative fields to set, with their values as YAML. The reported field is preferred, then the first one. */
  readonly set: Readonly<Record<string, string | number | boolean>>;
  /** Whether the field takes the place of the reported one. */
  readonly instead?: boolean;
}

interface RenameKey {
  readonly key: string;
}

interface ReplaceValue {
  /** The new value, formatted as YAML. */
  readonly value: string;
}

interface ReplaceWord {
  readonly word: string;
  readonly by: string;
}
