// How the findings of a synth reach the user. Logs and tests get one line for each, and a person gets paragraphs.
import { screenOf } from './screen';
import { wrapped } from '../text/columns';

const INDENT = '  ';
/** cdk8s lists each error of a validation after the path of its construct. A single one follows `Error: `. */
const LISTED_ERROR = /^( {2}|Error: )(\[.*?\] |)(.+)$/gm;

export interface SynthMessage {
  readonly problem: string;
  readonly fix?: string;
  /** What follows the fix, such as the prop to change. */
  readonly advice?: readonly string[];
}

/** The errors that were handed to cdk8s on a terminal, by their lines. */
const errors = new Map<string, SynthMessage>();

export function messageLine({ problem, fix, advice = [] }: SynthMessage): string {
  return (fix === undefined ? [problem] : [problem, fix, ...advice]).join('; ');
}

/** Prints to stderr, because the manifests may be piped from stdout. */
export function printMessages(messages: readonly SynthMessage[]): void {
  if (messages.length > 0) process.stderr.write(messages.map((message) => `${printedText(message)}\n`).join(''));
}

function printedText(message: SynthMessage): string {
  const width = terminalWidth();
  if (width === undefined) return messageLine(message);
  // A test reads warnings by replacing `write`, and may match the text around the start of the fix.
  const isCaptured = Object.hasOwn(process.stderr, 'write');
  return paragraphs(isCaptured ? { problem: messageLine(message) } : message, width, '');
}

/**
 * The line for the message of an Error, which tests match. If that Error ends the program on a terminal, Node prints
 * paragraphs in place of the line.
 */
export function errorLine(message: SynthMessage): string {
  const line = messageLine(message);
  if (terminalWidth() === undefined) return line;
  // Unlike a handler, a monitor changes neither whether the program ends nor its exit code.
  if (errors.size === 0) process.on('uncaughtExceptionMonitor', layOutStack);
  errors.set(line, message);
  return line;
}

function layOutStack(error: unknown): void {
  const width = terminalWidth();
  const isHandled = process.listenerCount('uncaughtException') > 0 || process.hasUncaughtExceptionCaptureCallback();
  if (width === undefined || isHandled || !(error instanceof Error) || typeof error.stack !== 'string') return;
  const stack = error.stack.replace(LISTED_ERROR, (listed, start: string, path: string, line: string) => {
    const message = errors.get(line);
    if (!message) return listed;
    const [margin, label] = start === INDENT ? [INDENT, ''] : ['', start];
    return paragraphs({ ...message, problem: label + path + message.problem }, width, margin);
  });
  // An assignment would throw for a frozen error, and hide it.
  Reflect.set(error, 'stack', stack);
}

function paragraphs({ problem, fix, advice = [] }: SynthMessage, width: number, margin: string): string {
  const indent = margin + INDENT;
  const parts = fix === undefined ? [problem] : [problem, `fix: ${fix}`, ...advice];
  return margin + parts.flatMap((part) => wrapped(part, width - indent.length)).join(`\n${indent}`);
}

function terminalWidth(): number | undefined {
  return screenOf(process.stderr, process.env).width;
}
