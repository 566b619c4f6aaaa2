import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'fs';
import { join, resolve } from 'path';
import { goSources } from '../../e2e/harness/build/go-binary';
import { KUBERNETES_VERSIONS, kubernetes } from '../../e2e/harness/build/programs';

const ROOT = resolve(__dirname, '..', '..');
const [, NEWEST] = KUBERNETES_VERSIONS;
const FOLDER = join(ROOT, 'node_modules', '.cache', 'bench-checker', `schemas-${NEWEST}`);
const DEFINITIONS = '_definitions.json';

/** A part of an OpenAPI document, of which few words matter here. */
interface Definition {
  'x-kubernetes-group-version-kind'?: ReadonlyArray<{
    readonly group: string;
    readonly version: string;
    readonly kind: string;
  }>;
}

/**
 * The schemas that kubeconform looks for, made of what the API server of Kubernetes says about itself: those that it fetches otherwise are made of the
 * same document.
 *
 * @returns value of `-schema-location`
 */
export function schemas(): string {
  if (!existsSync(FOLDER)) {
    const unfinished = `${FOLDER}.new`;
    rmSync(unfinished, { recursive: true, force: true });
    mkdirSync(unfinished, { recursive: true });
    for (const [name, schema] of files()) writeFileSync(join(unfinished, name), JSON.stringify(schema));
    renameSync(unfinished, FOLDER);
  }
  return join(FOLDER, '{{.ResourceKind}}{{.KindSuffix}}.json');
}

function files(): Map<string, unknown> {
  const sources = goSources(kubernetes('kube-apiserver', NEWEST), 'k8s.io/kubernetes');
  const text = readFileSync(join(sources, 'api', 'openapi-spec', 'swagger.json'), 'utf8');
  // Swagger 2 has no word for a value of either type.
  const definitions: Record<string, Definition> = JSON.parse(text, (_key, value) =>
    value?.format === 'int-or-string' ? { oneOf: [{ type: 'string' }, { type: 'integer' }] } : value,
  ).definitions;
  const found = new Map<string, unknown>([[DEFINITIONS, { definitions }]]);
  for (const [name, { 'x-kubernetes-group-version-kind': kinds = [] }] of Object.entries(definitions)) {
    for (const { group, version, kind } of kinds) {
      const suffix = [group.split('.')[0], version].filter((part) => part !== '').join('-');
      found.set(`${kind}-${suffix}.json`.toLowerCase(), { $ref: `${DEFINITIONS}#/definitions/${name}` });
    }
  }
  return found;
}
