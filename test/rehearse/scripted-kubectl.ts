// Takes the place of the processes of kubectl, so that a whole rehearsal runs under fake timers.
import { EventEmitter } from 'events';
import { object } from './fixtures';
import { ScriptedCluster } from './scripted-cluster';
import type { Json } from '../../src/model/values/json';
import { pairs } from '../../src/model/values/selector';

const STARTED = 'rehearse: the shell has started\n';

class Output extends EventEmitter {
  public setEncoding = () => this;
  public resume = () => this;
}

export class ScriptedProcess extends EventEmitter {
  public readonly stdout = new Output();
  public readonly stderr = new Output();
  public readonly stdin = { write: (line: string) => this.emit('input', line.trim()) };
  public hasEnded = false;

  public end(exitCode: number | null, stdout = '', stderr = ''): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.stdout.emit('data', stdout);
    this.stderr.emit('data', stderr);
    this.emit('close', exitCode);
  }
}

/** By default, the server accepts every word on every pod, and never loses one. */
export class ScriptedKubectl {
  public readonly cluster = new ScriptedCluster();
  public readonly calls: string[] = [];
  public readonly processes: ScriptedProcess[] = [];
  public words: string[] = [];
  /** Returns the exit code of the command, or nothing if it hangs. */
  public write: (pod: Json, word: string) => number | undefined = (_, word) => this.store(word);
  /** Returns the words that the command prints, or its exit code if it fails. */
  public read: (pod: string) => string[] | number = () => this.words;
  public log: (pod: string) => string = () => '';
  /** Returns what kubectl prints if this call is to fail. */
  public complaintAbout: (call: string) => string | false = () => false;

  public store(word: string): number {
    this.words.push(word);
    return 0;
  }

  public start([context, ...args]: readonly string[], input?: string | null): ScriptedProcess {
    if (context !== '--context=test') throw new Error(`kubectl was called with ${context}`);
    const child = new ScriptedProcess();
    const call = args.join(' ');
    this.calls.push(call);
    this.processes.push(child);
    void Promise.resolve().then(() => {
      const complaint = this.complaintAbout(call);
      if (complaint) child.end(1, '', complaint);
      else if (args[0] === 'exec') this.exec(args, child);
      else if (!call.includes('watch=true')) child.end(0, this.answer(args, input && JSON.parse(input)));
    });
    return child;
  }

  private answer(args: readonly string[], input: Json): string {
    const { cluster } = this;
    const [verb, subject] = args;
    const name = subject.split('/')[1];
    switch (verb) {
      case 'get':
        cluster.reconcile();
        return JSON.stringify({ metadata: { resourceVersion: '1' }, items: this.selected(args) });
      case 'logs':
        return this.log(name);
      case 'create':
        cluster.put(input);
        cluster.put(object('ServiceAccount', 'default'));
        return '';
      case 'apply':
        for (const item of input.items) cluster.put(item);
        return '';
      case 'patch':
        Object.assign(cluster.find('StatefulSet', name).spec, JSON.parse(optionOf(args, 'patch')!).spec);
        return '';
      case 'delete':
        for (const target of name ? this.named(args) : this.selected(args)) cluster.delete(target);
        return '';
      default:
        throw new Error(`the script has no answer to kubectl ${verb}`);
    }
  }

  private named(args: readonly string[]): Json[] {
    const names = args.filter((arg) => /^\w+\//.test(arg)).map((arg) => arg.split('/'));
    return names.map(([kind, name]) => this.cluster.find(kind, name));
  }

  private selected(args: readonly string[]): Json[] {
    const selector = optionOf(args, 'selector');
    const kinds = args[1].split(',').map((resource) => resource.split('.')[0].replace(/(?<=ss)es$|s$/, ''));
    const isSelected = ({ metadata: { labels = {} } }: Json) =>
      !selector || selector in labels || pairs(labels).includes(selector);
    return kinds.flatMap((kind) => this.cluster.ofKind(kind)).filter(isSelected);
  }

  private exec(args: readonly string[], child: ScriptedProcess): void {
    const name = args[1].split('/')[1];
    const pod = this.cluster.find('Pod', name);
    if (pod === undefined) return child.end(1, '', `pods "${name}" not found`);
    if (args.includes('--stdin')) return this.writeLoop(pod, child);
    const word = /export WORD=(\w+)/.exec(args.at(-1)!)?.[1];
    if (word === undefined) {
      const read = this.read(name);
      return typeof read === 'number' ? child.end(read, STARTED) : child.end(0, STARTED + read.join('\n'));
    }
    const exitCode = this.write(pod, word);
    if (exitCode !== undefined) child.end(exitCode, STARTED);
  }

  private writeLoop(pod: Json, child: ScriptedProcess): void {
    child.on('input', (word) => {
      if (!this.cluster.objects.includes(pod)) return child.end(137);
      const exitCode = this.write(pod, word);
      if (exitCode !== undefined) child.stdout.emit('data', `${word} ${exitCode}\n`);
    });
    child.stdout.emit('data', STARTED);
  }
}

function optionOf(args: readonly string[], name: string): string | undefined {
  return args.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
}
