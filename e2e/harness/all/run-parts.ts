import { spawnSync } from 'child_process';
import { resolve } from 'path';
import type { ChosenPart } from './choose';
import { CommandLine, RECORDED_PARTS } from '../../../projenrc/test-parts';
import { PARTS_SECTION } from '../ledger/ledger';
import { Recorder } from '../ledger/recorder';
import { writePartsPage } from '../tables/parts-table';

const ROOT = resolve(__dirname, '../../..');
/** Compiles the package unless it is newer than its sources. */
const BUILD: CommandLine = ['node', 'scripts/build/prepare.js'];

export interface PartResult {
  readonly name: string;
  readonly passed: boolean;
  readonly seconds: number;
}

export function succeeds([program, ...args]: CommandLine): boolean {
  const { status, error } = spawnSync(program, args, { cwd: ROOT, stdio: 'inherit' });
  if (error) console.error(`error: ${program} did not start: ${error.message}`);
  return status === 0;
}

/** Runs a part, and writes its result into the ledger if it has run whole. */
export async function runPart(part: ChosenPart): Promise<PartResult> {
  const { name, about, commands, usesPackage, hasArguments } = part;
  console.log(`\n--- ${name}: ${about}`);
  const whyNot = hasArguments ? 'its arguments may leave out tests' : undefined;
  const recorder = isRecorded(name) ? Recorder.forRun(console.log, whyNot) : undefined;
  const start = new Date();
  const isBuilt = !usesPackage || succeeds(BUILD);
  const passed = isBuilt && !commands.map(succeeds).includes(false);
  const seconds = Math.round((Date.now() - start.getTime()) / 1000);
  if (recorder) {
    await recorder.add(PARTS_SECTION, name, { passed, date: start.toISOString(), seconds }, isRecorded);
    writePartsPage();
  }
  return { name, passed, seconds };
}

function isRecorded(name: string): boolean {
  return RECORDED_PARTS.some((part) => part.name === name);
}
