import { Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';

/** The configuration values of the EKS add-on: JSON with the whole Corefile. */
export function eksConfigurationValues({ text }: ConfigMapEdit): Rendered {
  const fileName = 'eks-configuration-values.json';
  return {
    fileName,
    text: `${JSON.stringify({ corefile: text })}\n`,
    how: (path) => [
      'the update replaces all configuration values of the add-on, so each time, first save them and merge all but corefile into this file:',
      'aws eks describe-addon --cluster-name CLUSTER --addon-name coredns --query addon.configurationValues --output text',
      `aws eks update-addon --cluster-name CLUSTER --addon-name coredns --configuration-values file://${path}`,
    ],
  };
}
