import { SWITCHED_ON } from './common';
import type { DestructiveSetting } from './upgrades';

const ALONE = 'a member that starts with it can elect itself and commit without a majority, so writes can be lost';

/** ClickHouse's own image contains Keeper too, as a program and as a part of the server. */
export const FORCE_RECOVERY: DestructiveSetting = {
  id: 'force-recovery',
  what: '--force-recovery is enabled',
  names: { settings: ['--force-recovery'], keys: ['force_recovery', 'keeper_server.force_recovery'] },
  value: SWITCHED_ON,
  withoutVolume: true,
  outcome: `${ALONE}; use it only once, on one member, after the quorum is lost for good`,
  atEveryStart: {
    harm: ALONE,
    fix:
      'remove the setting, which is meant for one start of one member after the quorum is lost for good; ' +
      'first check that raft_configuration lists the members that are running',
    needsMembers: true,
    program: /^clickhouse(-keeper)?$/,
  },
  source:
    'ClickHouse/ClickHouse programs/keeper/Keeper.cpp (handleCustomArguments), src/Coordination/KeeperServer.cpp (enterRecoveryMode), issue 53749',
};
