/** A reason why a rehearsal does not begin. */
export interface Refusal {
  /** The object or the option. */
  readonly where: string;
  readonly message: string;
  readonly fix: string;
}

export function refusalText({ where, message, fix }: Refusal): string {
  return `${where}: ${message}; ${fix}`;
}
