import { CoreDnsContext } from '../../../model/corefile/cst';
import { BlockInfo, patchCache, Unread } from '../../../model/corefile/edit';
import { AdviceRefusal, ConfigMapEdit } from '../advice';
import { Current } from '../current';
import { Remedy } from '../remedy';

/** The result of editing one Corefile: unchanged, edited or rejected. */
export interface TextEdit {
  readonly edit?: ConfigMapEdit;
  readonly refusals: readonly AdviceRefusal[];
  /** Imported files that were not read. */
  readonly unread: Unread;
  readonly blocks: readonly BlockInfo[];
}

/** A Corefile's name in messages, and the ConfigMap to assume if it was provided without one. */
export interface CorefileHome {
  readonly what: string;
  readonly configMap: string;
  readonly namespace: string;
}

const NONE: Unread = { between: [], inside: [] };

/** Edits the caches of one Corefile. */
export function editText(
  current: Current,
  { request }: Remedy,
  { what, ...place }: CorefileHome,
  reading: CoreDnsContext = {},
): TextEdit {
  const result = patchCache(current.corefile, request, reading);
  const refused = (refusal: AdviceRefusal): TextEdit => ({ refusals: [refusal], unread: NONE, blocks: [] });
  if (result.refusal) {
    const { code, line, message, fix } = result.refusal;
    return code === 'no-cache'
      ? { refusals: [], unread: NONE, blocks: [] }
      : refused({ code, where: `${what} line ${line}`, message, fix });
  }
  const { unread, text, blocks } = result;
  if (!result.changed) return { refusals: [], unread, blocks };
  const { name, namespace } = current.metadata ?? { name: place.configMap, namespace: place.namespace };
  if (current.immutable) {
    return refused({
      code: 'immutable',
      where: `ConfigMap ${namespace}/${name}`,
      message: 'the ConfigMap is immutable: the API server rejects any change to its data',
      fix: 'delete it and recreate it without immutable',
    });
  }
  return { edit: { current, name, namespace, text }, refusals: [], unread, blocks };
}
