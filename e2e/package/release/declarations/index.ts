// `compat` runs these declarations with the last release and with this checkout. They follow the upgrade steps of the
// changelog, and use nothing that the last release lacks.
import { protectedDeclarations } from './baseline';
import { dnsDeclarations } from './cluster-dns';
import { helperDeclarations } from './helper-pods';
import { jobDeclarations } from './jobs';
import { networkDeclarations } from './networks';
import { peerDeclarations } from './peers';
import { platformDeclarations } from './platform-defaults';
import { podFileDeclarations } from './pod-files';
import { serverDeclarations } from './recoveries';
import { rootDeclarations } from './root';
import type { Declaration } from './servers';
import { upgradeDeclarations } from './upgrade-steps';
import type { Library } from '../released-sources';

const TOPICS = [
  serverDeclarations,
  platformDeclarations,
  networkDeclarations,
  podFileDeclarations,
  jobDeclarations,
  peerDeclarations,
  rootDeclarations,
  protectedDeclarations,
  helperDeclarations,
  dnsDeclarations,
  upgradeDeclarations,
];

export function allDeclarations(library: Library): Declaration[] {
  return TOPICS.flatMap((declarationsOf) => declarationsOf(library));
}
