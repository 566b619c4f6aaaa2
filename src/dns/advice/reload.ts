import { Corefile } from '../../model/corefile/cst';
import { goDuration } from '../../model/corefile/go-duration';
import { directives } from '../../model/corefile/server-block';

const INTERVAL = 30;
const JITTER = 15;
/** Sources for this delay: the Kubernetes documentation and kubernetes/kubernetes#63265. */
const KUBELET = 'the kubelet may take two minutes to write the new Corefile into the pods';

/** The longest time that CoreDNS takes to notice a changed Corefile in its pod. Undefined without `reload`. */
export function reloadSeconds(file: Corefile): number | undefined {
  const [reload] = file.blocks.flatMap((block) => directives(block, 'reload'));
  if (!reload) return undefined;
  const [first, second] = reload.args.map(({ text }) => goDuration(text));
  const interval = first ?? INTERVAL;
  // The jitter is capped at half the interval, and adds at most half its value: plugin/reload/setup.go.
  return interval + Math.min(second ?? JITTER, interval / 2) / 2;
}

/** Describes how and when a new Corefile takes effect. */
export function liveSentences(file: Corefile | undefined, other?: string): string[] {
  if (other !== undefined) return [other];
  if (!file) return [`${KUBELET}; CoreDNS then loads it with its reload plugin, or at its next start`];
  const within = reloadSeconds(file);
  if (within !== undefined) {
    return [`${KUBELET}; the reload plugin then loads it within ${within} s, and CoreDNS starts with empty caches`];
  }
  return [`${KUBELET}; the Corefile has no reload plugin, so restart the CoreDNS pods after that`];
}
