/** A Corefile, and the files that it imports from the ConfigMap `coredns-custom`. */
export interface ServerText {
  readonly corefile: string;
  /**
   * The contents of the imported files, by file name.
   *
   * @default - none
   */
  readonly custom?: Readonly<Record<string, string>>;
}
