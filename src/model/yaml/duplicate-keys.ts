import type { InputProblem } from './input-problem';
import type { DuplicateKey } from './read-document';
import { explained } from '../../text/message';

/** Reports each repeated key. If the cause is a missing `---`, as after `cat *.yaml`, reports once per object. */
export function duplicateKeyProblems(duplicates: readonly DuplicateKey[], text: string): InputProblem[] {
  const isTopLevel = ({ offset }: DuplicateKey) => text[offset - 1] === '\n';
  const top = duplicates.filter(isTopLevel);
  const joined = ['kind', 'metadata'].every((name) => top.some(({ key }) => key === name));
  if (!joined) return duplicates.map(repeatedKey);
  return [
    ...top.filter(({ key }) => key === top[0].key).map(missingSeparator),
    ...duplicates.filter((one) => !isTopLevel(one)).map(repeatedKey),
  ];
}

function repeatedKey({ key, offset }: DuplicateKey): InputProblem {
  return {
    id: 'yaml-duplicate-key',
    offset,
    message: explained(
      `the key ${JSON.stringify(key)} appears twice in one mapping`,
      'kubectl and Helm apply this value and drop the earlier one, and Kustomize rejects the file',
    ),
    fix: 'remove one of the two',
  };
}

function missingSeparator({ offset }: DuplicateKey): InputProblem {
  return {
    id: 'yaml-duplicate-key',
    offset,
    message: explained(
      'another object starts here without --- before it',
      'its keys replace those of the object above, which is never applied',
    ),
    fix: 'add a line with --- above this one',
    hidesObject: true,
  };
}
