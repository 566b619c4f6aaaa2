import { spawnSync } from 'child_process';
import { readFileSync } from 'fs';
import { join, resolve } from 'path';
import { runTool } from '../build/cached-folder';

/** Answers what the ledger needs to know about a clone of this repository. */
export class Checkout {
  public constructor(private readonly root: string = resolve(__dirname, '../../..')) {}

  /** The version that the next release publishes. */
  public get release(): string {
    return JSON.parse(readFileSync(join(this.root, 'package.json'), 'utf8')).version;
  }

  public get commit(): string {
    return this.git('rev-parse', 'HEAD').trim();
  }

  /** Whether a file differs from the commit. The results of earlier runs do not count. */
  public get hasChanges(): boolean {
    return this.git('status', '--porcelain', '--', '.', ':!docs/measured') !== '';
  }

  /** This commit, and all commits of the current branch that contain it. */
  public commitsSince(commit: string): Set<string> {
    const isAncestor = ['-C', this.root, 'merge-base', '--is-ancestor', commit, 'HEAD'];
    if (spawnSync('git', isAncestor).status !== 0) {
      throw new Error(`--since ${commit}: the current branch has no such commit; pass one that git log shows`);
    }
    const later = this.git('rev-list', '--ancestry-path', `${commit}..HEAD`).split('\n').filter(Boolean);
    return new Set([this.git('rev-parse', `${commit}^{commit}`).trim(), ...later]);
  }

  private git(...args: string[]): string {
    return runTool('git', '-C', this.root, ...args);
  }
}
