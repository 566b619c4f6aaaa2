import { type Classes, type Classifier, classifyFields, review } from './concern';
import { harmless } from './harmless';

/** @param failure what happens if the probe fails */
export function probeFields(failure: string): Classes {
  const otherCheck = review('probes', `if the new check fails, ${failure}`);
  const stricter = review('probes', `the probe is stricter; if the server is too slow for it, ${failure}`);
  const higherIsLenient: Classifier = (change) =>
    (change.to ?? 0) >= (change.from ?? 0) ? harmless('moreTime') : stricter(change);
  return {
    exec: otherCheck,
    grpc: otherCheck,
    httpGet: otherCheck,
    tcpSocket: otherCheck,
    failureThreshold: higherIsLenient,
    initialDelaySeconds: higherIsLenient,
    periodSeconds: higherIsLenient,
    timeoutSeconds: higherIsLenient,
    successThreshold: (change) => (change.to <= change.from ? harmless('moreTime') : stricter(change)),
    terminationGracePeriodSeconds: (change) => (change.to >= change.from ? harmless('moreTime') : stricter(change)),
  };
}

function probe(failure: string, classifyRemoval: Classifier): Classifier {
  const fields = probeFields(failure);
  return (change) => {
    if (change.to === undefined) return classifyRemoval(change);
    if (change.from === undefined) return review('probes', `if it fails, ${failure}`)(change);
    return classifyFields(fields, change.from, change.to, `${change.field}.`);
  };
}

export const classifyLivenessProbe = probe('the container is killed, even in the middle of a recovery', () =>
  harmless('moreTime'),
);

export const classifyStartupProbe = probe(
  'the container is killed before it has started',
  review('probes', 'the liveness probe now also runs during a slow start, and may kill the container'),
);

export const classifyReadinessProbe = probe(
  'the pod gets no traffic and the rollout stops',
  review('probes', 'a rollout no longer waits until a pod can serve before it stops the next one'),
);
