import type { Current, Unusable } from './advice/current';
import { readText } from '../io/files';
import { currentDns } from './private/on-demand';

/**
 * The current Corefile of your cluster, which is the configuration file of CoreDNS.
 *
 * A Corefile can only be replaced as a whole, so `CoreDnsPatch` needs its current content. If the content cannot be
 * used, the synth fails.
 *
 * @see https://coredns.io/manual/configuration/
 */
export class CurrentCorefile {
  /**
   * Takes the content of the Corefile.
   *
   * @param text for example what `kubectl -n kube-system get configmap coredns -o jsonpath='{.data.Corefile}'` prints
   */
  public static fromText(text: string): CurrentCorefile {
    return new CurrentCorefile('the text', currentDns().fromCorefile(text));
  }

  /**
   * Takes the ConfigMap that contains the Corefile. Its name, other keys, labels and annotations are kept.
   *
   * @param yaml the output of `kubectl -n kube-system get configmap coredns -o yaml`; you can also pass JSON, a List,
   * or several documents that include one such ConfigMap
   */
  public static fromConfigMap(yaml: string): CurrentCorefile {
    return new CurrentCorefile('the ConfigMap', currentDns().fromConfigMap(yaml));
  }

  /**
   * Reads a file that contains the Corefile or its ConfigMap.
   *
   * Commit the file with your app, so that the synth does not depend on the cluster.
   *
   * @param path path of the file, relative to the working directory
   */
  public static fromFile(path: string): CurrentCorefile {
    let text: string;
    try {
      text = readText(path);
    } catch (e) {
      return new CurrentCorefile(path, {
        unusable: `it cannot be read: ${(e as Error).message.split(',')[0]}`,
        fix: 'give the path of the Corefile, or of its ConfigMap',
      });
    }
    return new CurrentCorefile(path, currentDns().readCurrent(text));
  }

  /** @internal */ public readonly _read: Current | Unusable;

  private constructor(
    /** The name in messages. @internal */ public readonly _name: string,
    read: Current | Unusable,
  ) {
    this._read = currentDns().undecodedCharacter(read) ?? read;
  }
}
