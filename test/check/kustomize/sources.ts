import { stringify } from 'yaml';
import { Check, DEFAULT_SETTINGS, type Settings, type Texts } from '../../../src/check/engine';
import type { CheckResult } from '../../../src/check/engine/check-result';
import { valuesOf } from '../../../src/check/engine/kustomize/documents';
import { normal } from '../../../src/check/engine/kustomize/file-tree';
import { linksFrom } from '../../../src/check/engine/kustomize/kustomization';
import { manifest } from '../manifests';

export type Files = Record<string, string>;

export const BUDGET = `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: prod}
spec: {minAvailable: 3, selector: {matchLabels: {app: db}}}
`;
export const BLOCKED = manifest() + BUDGET;
export const TYPO = manifest({ 'clusterIP: None': 'clusterIP: none' });

export function withField(field: string): string {
  return manifest({ 'db:1.2.3': `db:1.2.3\n          ${field}` });
}

export function overlaid(base: string, overlay = ''): Files {
  return {
    'base/kustomization.yaml': 'resources: [db.yaml]',
    'base/db.yaml': base,
    'prod/kustomization.yaml': overlay.startsWith('resources') ? overlay : `resources: [../base]\n${overlay}`,
  };
}

/** Gives each object the annotation in which Kustomize names its file. */
export function output(objects: string, file = '../base/db.yaml'): string {
  const annotated = valuesOf(objects)!.map((object) => {
    const annotations = { ...object.metadata.annotations, 'config.kubernetes.io/origin': `path: ${file}\n` };
    return stringify({ ...object, metadata: { ...object.metadata, annotations } });
  });
  return annotated.map((text) => `---\n${text}`).join('');
}

/** @param outputs what has been built, by directory. The other kustomizations are not built. */
export function fill(texts: Texts, files: Files, outputs: Files = {}): Texts {
  for (const [file, text] of Object.entries(files)) texts.add({ file, text, origin: 'directory' });
  const builds = texts.builds();
  for (const top of builds.kustomizations.tops) {
    const sourceOf = (origin: string) =>
      linksFrom(top).find(({ path }) => path === normal(`${top.path}/${origin}`))?.file;
    if (top.folder in outputs) builds.record(top, { text: outputs[top.folder], sourceOf });
  }
  return texts;
}

export function checked(files: Files, outputs: Files = {}, settings: Partial<Settings> = {}): CheckResult {
  const check = new Check({ ...DEFAULT_SETTINGS, ...settings });
  fill(check.texts, files, outputs);
  return check.run();
}

export function findings(rule: string, ...args: Parameters<typeof checked>): CheckResult['findings'] {
  return checked(...args).findings.filter(({ ruleId }) => ruleId === rule);
}
