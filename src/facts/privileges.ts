// What an image needs from the security context of its container in order to start.
import type { Condition, Tagged } from './fact';

/** The capabilities that a container runtime gives by default, as the Pod Security level `baseline` lists them. */
export const DEFAULT_CAPABILITIES: readonly string[] = [
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
];

/** What root needs to change the owners and modes of files. `CHOWN` alone cannot enter a server's private directory. */
export const FOR_FILES: readonly string[] = ['CHOWN', 'DAC_OVERRIDE', 'FOWNER'];

/** What a usual entry point needs as root. Without `KILL`, root cannot stop the processes of the server's user. */
export const FOR_ENTRY_POINTS: readonly string[] = [...FOR_FILES, 'KILL', 'NET_BIND_SERVICE', 'SETGID', 'SETUID'];

/** Something that an image does at its start, and cannot run without. */
export interface StartStep extends Tagged {
  /** The step as a clause for messages, such as "its entry point switches to the user of the server". */
  readonly action: string;
  /** Set if the server itself takes the step, so that it also happens if `command` bypasses the entry point. */
  readonly byServer?: true;
  /** Set if the entry point avoids the step, so that it only happens if `command` starts the server. */
  readonly withoutEntryPoint?: true;
  /** Each of these variables may skip the step. */
  readonly unlessVariables?: readonly string[];
  /** A mount at, above or below one of these paths may remove the need. */
  readonly unlessMounted?: readonly string[];
  /** Matches the command lines that may remove the need. */
  readonly unlessArguments?: RegExp;
  /** The step is only taken if a new volume, which belongs to root, is mounted at one of these directories. */
  readonly onNewVolume?: readonly string[];
}

export interface StepWithCapabilities extends StartStep {
  readonly capabilities: readonly string[];
  /** A capability that can replace them. */
  readonly orCapability?: string;
}

export interface StepOfRoot extends StartStep {
  /** Set if a setuid program takes the step, which works unless the container forbids privilege escalation. */
  readonly bySetuid?: true;
}

/** An entry point that switches from root to the user of the server, who then is no longer in the pod's `fsGroup`. */
export interface GroupSwitch extends StartStep {
  /** The only group that the server keeps. */
  readonly group: number;
  /** The directories that the entry point gives to the server before it switches, whatever the settings say. */
  readonly chowns: readonly string[];
  /** Set if it leaves such a directory alone when that has other files, such as `lost+found`. */
  readonly skipsOtherFiles?: true;
  readonly rescue?: Rescue;
}

/** For a server that runs although it cannot write. Under the settings in `unless`, it does not start. */
export interface Rescue extends Condition {
  readonly user: number;
  /** The command that saves what the server has in memory. */
  readonly save: string;
}

export interface Privileges {
  /** The first arguments with which the entry point starts the server. The default is the server's `programs`. */
  readonly programs?: readonly string[];
  /** The steps that need capabilities if the container runs as root. */
  readonly asRoot?: readonly StepWithCapabilities[];
  /** The first entry that applies to a container describes its entry point. */
  readonly groupSwitches?: readonly GroupSwitch[];
  /** Capabilities beyond `FOR_ENTRY_POINTS` that root needs only after the start. */
  readonly later?: readonly string[];
  /** A program with a file capability. The kernel executes it for no user if the container lacks that capability. */
  readonly fileCapability?: StepWithCapabilities;
  /** The steps that fail for any user but root. */
  readonly needsRoot?: readonly StepOfRoot[];
  /** The directories that a user other than root needs an `emptyDir` at, if that is enough. */
  readonly emptyDirs?: readonly string[];
  /** What to add to the configuration of the server when its user or its capabilities are restricted. */
  readonly setting?: string;
  readonly refusesRoot?: StartStep;
  /** Set if root needs no capability to run the server on its own volumes. */
  readonly needsNone?: Tagged;
}

type Conditions = Omit<StartStep, 'action'>;

export function switchesUser(conditions: Conditions): StepWithCapabilities {
  const who = conditions.byServer ? 'the server switches to its own' : "its entry point switches to the server's";
  return { action: `${who} user`, capabilities: ['SETGID', 'SETUID'], ...conditions };
}

export function chownsVolume(onNewVolume: readonly string[], conditions: Conditions): StepWithCapabilities {
  const action = 'its entry point changes the owner of a new volume';
  return { action, capabilities: ['CHOWN'], onNewVolume, ...conditions };
}

/** The usual entry point, which gives these directories to the user of the server and then switches to that user. */
export function chownsAndSwitchesUser(directories: readonly string[], conditions: Conditions): StepWithCapabilities[] {
  return [chownsVolume(directories, conditions), switchesUser(conditions)];
}

/** @param alpineGroup the group in the Alpine variants of the same tags */
export function switchesGroup(facts: Omit<GroupSwitch, 'action'>, alpineGroup?: number): GroupSwitch[] {
  const usual = { action: "its entry point switches to the server's user", ...facts };
  if (alpineGroup === undefined) return [usual];
  const versions = facts.tag?.source ?? '';
  return [
    { ...usual, tag: new RegExp(`^(?=.*alpine)(?:${versions})`), group: alpineGroup },
    { ...usual, tag: new RegExp(`^(?!.*alpine)(?:${versions})`) },
  ];
}

export function fileCapability(program: string, capability: string, conditions: Conditions): StepWithCapabilities {
  const action = `its program ${program} has a file capability`;
  return { action, capabilities: [capability], byServer: true, ...conditions };
}

export function refusesRoot(conditions: Conditions): StartStep {
  return { action: 'the server refuses to run as root', byServer: true, ...conditions };
}
