import type { IConstruct } from 'constructs';
import { nameProblems, optionProblems } from './option-problems';
import type { PlatformDefaultsOptions } from './platform-defaults-options';
import { addLayer } from './scopes';
import { copyInput } from '../../io/copy-input';
import { manualPage } from '../../text/manual';
import { isChecked } from '../stages/checked-construct';
import { Registry } from '../stages/registry';

/**
 * Sets defaults for every `StatefulWorkload` and server in an app, a chart or another construct.
 *
 * The defaults reach all objects and pods that this library creates for them, and leave your other objects alone. A
 * prop wins over a default, and a nearer scope wins over a wider one. Add the defaults before you declare the workloads.
 *
 * @example
 *
 * const app = new App();
 * PlatformDefaults.of(app).add({ registry: 'registry.example.com/mirror', readOnlyRootFilesystem: true });
 */
export class PlatformDefaults {
  /**
   * Returns the defaults of a scope.
   *
   * @param scope an app, a chart or any other construct
   */
  public static of(scope: IConstruct): PlatformDefaults {
    // The registry notices if the workloads come from another copy of this package, which would miss the defaults.
    Registry.of(scope);
    return new PlatformDefaults(scope);
  }

  private constructor(private readonly scope: IConstruct) {}

  /**
   * Adds defaults. They are merged with those of wider scopes and of earlier calls: maps by their keys, and lists by
   * adding entries.
   *
   * @param options the defaults
   */
  public add(options: PlatformDefaultsOptions): void {
    this.refuse('add', optionProblems(options));
    addLayer(this.scope, { added: copyInput(options) });
  }

  /**
   * Removes defaults of wider scopes and of earlier calls from this scope, for example a StorageClass that an existing
   * server cannot take.
   *
   * @param names the options, spelled as in TypeScript, such as `storageClassName`
   */
  public remove(...names: string[]): void {
    this.refuse('remove', nameProblems(names));
    addLayer(this.scope, { removed: names });
  }

  private refuse(method: string, ofArguments: readonly string[]): void {
    const problems = [...ofArguments, ...this.lateCallProblems(method)];
    if (problems.length === 0) return;
    const call = `PlatformDefaults.of(${this.scope.node.path || 'app'}).${method}()`;
    throw new Error(`${call}:\n  ${problems.join('\n  ')}`);
  }

  /** Constructs read their defaults when they are created, so a later call would silently miss them. */
  private lateCallProblems(method: string): string[] {
    const declared = this.scope.node.findAll().find(isChecked);
    if (declared === undefined) return [];
    return [
      `${declared.node.path} is already declared, and would not get this change; call ${method}() first. ` +
        `For a single server, declare it in a Construct of its own: see ${manualPage('guides/platform-defaults.md#defaults-for-one-chart-or-one-server')}`,
    ];
  }
}
