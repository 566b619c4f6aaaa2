import { asWritten } from '../model/yaml/as-written';
import { Unreadable } from '../model/yaml/input-problem';
import { readDocument } from '../model/yaml/read-document';
import { partsOf } from '../text/message';

const SETTING = 'kubernetesVersion';

/**
 * Reads the version from a settings file with the parser of `check`, so that both accept the same files.
 *
 * @throws if the file is not YAML, because a guessed version could change the pods
 */
export function statedVersion(file: string, text: string): unknown {
  try {
    const { value } = readDocument(text, { isLenient: true });
    return asWritten(text, [SETTING], value?.[SETTING]) ?? undefined;
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    const { offset = 0, message } = error.problem;
    const line = text.slice(0, offset).split('\n').length;
    throw new Error(
      `${file}:${line}: ${partsOf(message).what}, so the constructs cannot read ${SETTING}; correct the file`,
    );
  }
}
