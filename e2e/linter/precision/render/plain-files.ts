import { readFileSync, readdirSync, statSync } from 'fs';
import { basename } from 'path';
import type { Checkout } from './checkout';
import { KUSTOMIZATION_FILES } from './kustomize';

/** Joins the files, and the YAML files anywhere below the folders. */
export function joinFiles(checkout: Checkout, paths: readonly string[]): string {
  const files = paths.flatMap((path) => manifestsAt(checkout, checkout.path(path)));
  return files.map((file) => `${readFileSync(file, 'utf8').trimEnd()}\n`).join('---\n');
}

function manifestsAt(checkout: Checkout, path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.ya?ml$/.test(file) && !KUSTOMIZATION_FILES.includes(basename(file)))
    .sort()
    .map((file) => checkout.path(path, file));
}
