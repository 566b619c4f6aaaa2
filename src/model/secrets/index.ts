export { wholeWords } from './fragments';
export { masked, maskedPatch, secretsIn, type ManifestField, type FoundSecret } from './in-objects';
export { hideInText } from './in-text';
export { spansInYaml } from './in-yaml';
export { literalPasswordsIn } from './literal-passwords';
export { isChecksum, isPasswordName, isSecretName, isSecretSetting } from './names';
export { withRandomTokens } from './random-tokens';
export { Secrets, secretsAt } from './secrets';
export { HIDDEN } from './spans';
