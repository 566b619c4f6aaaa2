import { Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';

/** The configuration values of the EKS add-on: JSON with the whole Corefile. */
export function eksConfigurationValues({ text }: ConfigMapEdit): Rendered {
  const fileName = 'eks-configuration-values.json';
  return {
    fileName,
    text: `${JSON.stringify({ corefile: text })}\n`,
    how: (path) => [
      `aws eks update-addon --cluster-name CLUSTER --addon-name coredns --configuration-values file://${path}`,
      'this replaces all configuration values of the add-on: if it has others, merge them in first',
    ],
  };
}
