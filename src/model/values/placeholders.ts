// Text that another tool replaces between the synth and the apply. Its final value is unknown, so it proves no mistake.

/** The AWS CDK and CDK for Terraform encode their tokens in strings, as in `${Token[TOKEN.12]}`. */
export const ENCODED_TOKEN = /\$\{(?:Tf)?Token\[[\w.:-]+\]\}/;

/** `AwsCdkResolver` writes its error in place of the value if it cannot read the output of a stack. */
const UNRESOLVED = new RegExp(`${ENCODED_TOKEN.source}|Failed fetching value for output`);

/** The first token in a text that no resolver has given a value. */
export function unresolvedTokenIn(text: string): string | undefined {
  return UNRESOLVED.exec(text)?.[0];
}

const FORMS: readonly RegExp[] = [
  ENCODED_TOKEN,
  // `${NAME}`, `${NAME:=x}` and `${NAME/a/b}` of Flux, envsubst and OpenShift.
  /\$\{\{?\w+(?:[-=+?:/#%^,][^{}]*)?\}/,
  // `$NAME` of envsubst and `$(NAME)` of Kustomize, as the whole value.
  /^\$\w+$|^\$\(\w+\)$/,
  // An expression of Helm.
  /\{\{[^{}]+\}\}/,
  // What scripts replace with sed.
  /^(?:__\w+__|@\w+@|%\w+%)$/,
  // `<name>` and `<path:a#b>` of argocd-vault-plugin. Output such as `<nil>` is not a placeholder.
  /^<(?!(?:nil|null|none|no value|unknown|undefined)>)[a-zA-Z][^<>\n]*>$/,
  // SOPS, vals and the webhook of Bank-Vaults.
  /^(?:ENC\[|ref\+|vault:\S+#)/,
];
const PLACEHOLDER = new RegExp(FORMS.map(({ source }) => source).join('|'));

/** `$NAME` or `$(NAME)` inside a longer text, as in `prod-$STAGE`. */
const BARE_NAME = /\$\(?[A-Z][A-Z0-9_]+\b/;

/** Whether a value is, or contains, a placeholder of Flux, Helm, envsubst, the AWS CDK or a similar tool. */
export function isFilledInLater(value: unknown): boolean {
  return typeof value === 'string' && (PLACEHOLDER.test(value) || BARE_NAME.test(value));
}

/** The same for a value of a Secret, where text such as `Xk$R7/p` is more likely a generated password. */
export function isSecretFilledInLater(value: unknown): boolean {
  return typeof value === 'string' && PLACEHOLDER.test(value);
}
