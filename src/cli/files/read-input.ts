import { buffer } from 'stream/consumers';
import { Input, LARGEST } from './inputs';
import { Check, decode } from '../../check/engine';
import { decryptionOf } from '../../check/engine/input/unrendered-files';
import type { InputProblem } from '../../model/yaml/input-problem';
import { Attempt, attempt } from '../process/attempt';
import { type MemoryCost, heapLimit, requireMemory } from '../process/memory';
import type { Progress } from '../process/progress';

/** A list of inputs, and the consumer that receives their contents. */
interface InputBatch {
  readonly inputs: readonly Input[];
  readonly into: Pick<Check, 'add' | 'refuse'>;
}

/** Passes each input's content or read error to its consumer. Nothing is parsed unless all inputs fit into memory. */
export async function read(readings: readonly InputBatch[], progress?: Progress, cost?: MemoryCost): Promise<void> {
  const all = [];
  for (const { inputs, into } of readings) {
    for (const input of inputs) all.push({ file: input.file, text: await textOf(input), into });
  }
  requireMemory(
    all.map(({ text }) => text).filter((text) => typeof text === 'string'),
    heapLimit(),
    cost,
  );
  for (const [i, { file, text, into }] of all.entries()) {
    progress?.show(`reading ${i + 1} of ${all.length}: ${file}`);
    if (typeof text === 'string') into.add({ file, text });
    else into.refuse(file, text);
  }
}

async function textOf(input: Input): Promise<string | InputProblem> {
  const { value: bytes, problem } = await bytesOf(input);
  if (bytes === undefined) {
    return { id: 'input-unreadable', message: problem, fix: 'pass a file that exists and can be read' };
  }
  if (bytes.length > LARGEST) {
    const message = `the input has ${bytes.length} bytes, but at most ${LARGEST} can be read`;
    return { id: 'input-unreadable', message, fix: 'split it into several files' };
  }
  const text = decode(bytes);
  if (typeof text !== 'string') return { ...text, decryption: decryptionOf(bytes.toString('latin1', 0, 100)) };
  if (input.read === undefined && text.trim() === '') {
    return {
      id: 'input-unreadable',
      message: 'stdin is empty, so the command before the pipe may have failed',
      fix: 'run that command on its own, and use set -o pipefail',
    };
  }
  if (input.isPipe && text.trim() === '') {
    const message = 'the pipe is empty, so the command that writes to it may have failed';
    return { id: 'input-unreadable', message, fix: 'run that command on its own' };
  }
  return text;
}

async function bytesOf({ problem, read: produce }: Input): Promise<Attempt<Buffer>> {
  if (problem !== undefined) return { problem };
  return produce === undefined ? { value: await buffer(process.stdin) } : attempt(produce);
}
