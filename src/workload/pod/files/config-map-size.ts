import { MOST_ANNOTATION_BYTES, annotationBytesAfterApply } from '../../../model/values/applied-size';
import type { DeclarationProblem } from '../../stages/problem';

/** The maximum total size of the values in a ConfigMap. */
export const MOST_DATA_BYTES = 1024 * 1024;

interface ConfigMap {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> };
  readonly data?: Readonly<Record<string, string | undefined>>;
}

export function* configMapWarnings(ruleId: string, configMap: ConfigMap): Iterable<DeclarationProblem> {
  const warning = { ruleId, severity: 'warning', acknowledgeable: true } as const;
  const field = `ConfigMap ${configMap.metadata.name}`;
  const smaller = 'move part of the data into your own ConfigMap and mount it, or into an image';
  const dataBytes = Buffer.byteLength(Object.values(configMap.data ?? {}).join(''));
  if (dataBytes > MOST_DATA_BYTES) {
    const message = `the ConfigMap has ${dataBytes} bytes of data, and the API server rejects more than ${MOST_DATA_BYTES}`;
    yield { ...warning, field, message, fix: smaller };
    return;
  }
  const annotationBytes = annotationBytesAfterApply(configMap);
  if (annotationBytes <= MOST_ANNOTATION_BYTES) return;
  yield {
    ...warning,
    field,
    message: `a client-side apply copies the ConfigMap into an annotation, which brings its annotations to ${annotationBytes} bytes, and the API server rejects more than ${MOST_ANNOTATION_BYTES}`,
    fix: `use kubectl apply --server-side, or ServerSideApply=true in Argo CD; or ${smaller}`,
  };
}
