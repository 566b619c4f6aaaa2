import { bootstrapDeadlock } from './bootstrap-deadlock';
import { brokenPod } from './broken-pod';
import { budget } from './budget';
import { canary } from './canary';
import { coreDnsPatch } from './core-dns-patch';
import { dnsBeforeReady } from './dns-before-ready';
import { dnsNames } from './dns-names';
import { drainCrowdedNode } from './drain-crowded-node';
import { drainEveryNode } from './drain-every-node';
import { goingBack } from './going-back';
import { jobNode } from './job-node';
import { nestedMounts } from './nested-mounts';
import { nodeLost } from './node-lost';
import { onDelete } from './on-delete';
import { orderedStart } from './ordered-start';
import { ownNameExpansion } from './own-name-expansion';
import { parallelStart } from './parallel-start';
import { peerServices } from './peer-services';
import { placement } from './placement';
import { podKilled } from './pod-killed';
import { podSecurity } from './pod-security';
import { podZone } from './pod-zone';
import { retention } from './retention';
import { rollingUpdate } from './rolling-update';
import { scaleDownAfterGrowth } from './scale-down-after-growth';
import { scaleDownAndUp } from './scale-down-and-up';
import { secondVolume } from './second-volume';
import { setupJob } from './setup-job';
import { volumeGuide } from './volume-guide';
import { Scenario } from '../runner/scenario';
import { SYSTEMS } from '../runner/systems';
import { REHEARSALS } from '../topics/rehearse/command';
import { imageFileCapability } from '../topics/rights/servers';
import { imageFsGroup, imageInitContainers } from '../topics/rights/volumes';

/** All scenarios, in the order of the tables; `Schedule` says when each of them runs. */
export const SCENARIOS: readonly Scenario[] = [
  orderedStart,
  parallelStart,
  podKilled,
  rollingUpdate,
  canary,
  onDelete,
  scaleDownAndUp,
  retention,
  secondVolume,
  budget,
  dnsNames,
  dnsBeforeReady,
  ownNameExpansion,
  nestedMounts,
  setupJob,
  jobNode,
  bootstrapDeadlock,
  podSecurity,
  imageFileCapability,
  imageInitContainers,
  imageFsGroup,
  peerServices,
  volumeGuide,
  goingBack,
  brokenPod,
  scaleDownAfterGrowth,
  placement,
  podZone,
  drainEveryNode,
  drainCrowdedNode,
  nodeLost,
  coreDnsPatch,
  ...REHEARSALS,
  ...SYSTEMS,
];
