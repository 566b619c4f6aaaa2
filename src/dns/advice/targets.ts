import { Advice, ConfigMapEdit } from './advice';
import { NODE_LOCAL_PLATFORM } from './platform';

/** A part of the cluster's DNS configuration that a patch changes. */
export interface PatchedObject {
  /** A description for messages. Two patches for one cluster conflict if they have the same value here. */
  readonly what: string;
  /** The current Corefile of NodeLocal DNSCache. It identifies the cluster even if patches name different platforms. */
  readonly nodeCache?: string;
  /** If set, two patches do not conflict if they write the same. */
  readonly content?: string;
}

function ofEdit({ namespace, name, current }: ConfigMapEdit, isNodeCache: boolean): PatchedObject {
  return {
    what: `the Corefile of ConfigMap ${namespace}/${name}`,
    ...(isNodeCache && { nodeCache: current.corefile }),
  };
}

/** @param isOwner whether the patch renders whole objects */
export function targets(advice: Advice, isOwner = false): PatchedObject[] {
  const { edit, nodeLocalEdit, serverBlock, negativeTtl, platform } = advice;
  return [
    ...(edit ? [ofEdit(edit, platform.id === NODE_LOCAL_PLATFORM)] : []),
    ...(nodeLocalEdit ? [ofEdit(nodeLocalEdit, true)] : []),
    // Several patches may write the shared key, because each of them covers the Services of all.
    ...(serverBlock && !serverBlock.isShared
      ? [
          { what: `the key ${serverBlock.key} of ConfigMap coredns-custom` },
          ...serverBlock.zones.map((zone) => ({ what: `the zone ${zone} in ConfigMap coredns-custom` })),
        ]
      : []),
    ...(serverBlock && isOwner ? [{ what: 'the whole ConfigMap coredns-custom', content: serverBlock.key }] : []),
    ...(negativeTtl === undefined ? [] : [{ what: 'the cache of the DNS operator' }]),
  ];
}
