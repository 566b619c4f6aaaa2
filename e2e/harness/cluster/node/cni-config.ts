import { NodePlan } from '../nodes';

/** The CNI configuration for a node's pods: a bridge with addresses from the node's range, and no masquerading. */
export function cniConfig({ bridge, podCidr }: NodePlan): object {
  return {
    cniVersion: '0.4.0',
    name: 'pods',
    plugins: [
      {
        type: 'bridge',
        bridge,
        isGateway: true,
        // Lets a pod reach itself through its Service.
        hairpinMode: true,
        ipMasq: false,
        ipam: { type: 'host-local', ranges: [[{ subnet: podCidr }]], routes: [{ dst: '0.0.0.0/0' }] },
      },
    ],
  };
}
