import { Rendered } from './rendered';
import { ConfigMapEdit } from '../advice';

/** Renders the new Corefile as a plain file, byte for byte. */
export function corefile({ name, namespace, text }: ConfigMapEdit): Rendered {
  return {
    fileName: `${name}.Corefile`,
    text,
    how: () => [`the value of the key Corefile in ConfigMap ${namespace}/${name}`],
  };
}

/** Renders the new Corefile for review only, for platforms that overwrite an edited ConfigMap. */
export function corefileToLookAt({ name, text }: ConfigMapEdit, taken: string): Rendered {
  return {
    fileName: `${name}.Corefile`,
    text,
    how: () => [
      `for review only: this is the new Corefile; the platform needs it in the format ${taken}, and overwrites an edited ConfigMap`,
    ],
  };
}
