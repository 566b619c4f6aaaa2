/** A fix that changes one line of YAML. `check` prints the corrected line from it. */
export type Correction = SetField | RenameKey | ReplaceValue | ReplaceWord;

export interface SetField {
  /** Fields with their values as YAML, any one of which is enough. The reported field is preferred, then the first. */
  readonly set: Readonly<Record<string, string | number | boolean>>;
  /** Whether the field takes the place of the reported one. */
  readonly instead?: boolean;
}

interface RenameKey {
  readonly key: string;
}

interface ReplaceValue {
  /** As YAML. */
  readonly value: string;
}

interface ReplaceWord {
  readonly word: string;
  readonly by: string;
}
