import { argumentSize } from './argument-size';
import { destructiveSetting } from './destructive-setting';
import { discoveryPermitted } from './discovery-permitted';
import { envReferenceDefined } from './env-reference-defined';
import { expectedMembersExist } from './expected-members-exist';
import { keyFileMode } from './key-file-mode';
import { listenAddressReachable } from './listen-address-reachable';
import { memberAddressStable } from './member-address-stable';
import { memberListUsable } from './member-list-usable';
import { memoryFitsLimit } from './memory-fits-limit';
import { memoryUnitPlausible } from './memory-unit-plausible';
import { namedFileMounted } from './named-file-mounted';
import { networkPolicyAdmitsPeers } from './network-policy-admits-peers';
import { peerNameLevels } from './peer-name-levels';
import { podFileExists } from './pod-file-exists';
import { probeSchemeMatches } from './probe-scheme-matches';
import { requiredSettingPresent } from './required-setting-present';
import { settingRemoved } from './setting-removed';
import { writtenPathWritable } from './written-path-writable';
import type { Rule } from '../rule';

export const STARTUP_RULES: readonly Rule[] = [
  envReferenceDefined,
  argumentSize,
  memoryUnitPlausible,
  memoryFitsLimit,
  writtenPathWritable,
  namedFileMounted,
  podFileExists,
  keyFileMode,
  listenAddressReachable,
  probeSchemeMatches,
  discoveryPermitted,
  peerNameLevels,
  expectedMembersExist,
  requiredSettingPresent,
  settingRemoved,
  destructiveSetting,
  memberListUsable,
  memberAddressStable,
  networkPolicyAdmitsPeers,
];
