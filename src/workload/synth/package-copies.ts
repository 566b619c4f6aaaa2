// Each copy of this package keeps its own records of an app, so the constructs of one copy are invisible to another.
import type { IConstruct } from 'constructs';
import { findPackageRoot, packageVersion } from '../../io/package';
import { printMessages } from '../../io/synth-messages';
import { manualPage } from '../../text/manual';

/** The global key under which all copies list the apps that use them. Later releases must keep it and its format. */
const COPIES = Symbol.for('cdk8s-stateful.copies');
/** The key under which jsii writes the name and the version of its package on a class. */
const JSII_TYPE = Symbol.for('jsii.rtti');

/** Returns the version and the folder of a copy, for a message. */
type Copy = () => string;

const thisCopy: Copy = () => {
  const root = findPackageRoot();
  return root === undefined ? `the copy in ${__dirname}` : `version ${packageVersion()} in ${root}`;
};

/** Records that this copy is used in an app, and warns if another one already is. */
export function announceCopy(root: IConstruct): void {
  const copies = copiesIn(root);
  if (copies.length > 0) warn(copies[0](), thisCopy());
  copies.push(thisCopy);
}

/** Warns about the workloads of a release before 0.7.0, which does not announce itself. */
export function warnAboutOlderCopy(root: IConstruct): void {
  if (copiesIn(root).length > 1) return;
  // Those releases mark their constructs with these two fields.
  const foreign = root.node.findAll().find((each) => '_objects' in each && '_target' in each);
  if (foreign === undefined) return;
  warn(thisCopy(), `${releaseOf(foreign)}, which declares ${foreign.node.path}`);
}

function releaseOf(construct: IConstruct): string {
  const { fqn = '', version } = Reflect.get(construct.constructor, JSII_TYPE) ?? {};
  // A subclass has the name of its own package, and releases before 0.5.0 call themselves 0.0.0.
  return fqn.startsWith('cdk8s-stateful') && version !== '0.0.0' ? `version ${version}` : 'an older version';
}

function copiesIn(root: IConstruct): Copy[] {
  if (!(COPIES in globalThis)) Object.defineProperty(globalThis, COPIES, { value: new WeakMap() });
  const byApp: WeakMap<IConstruct, Copy[]> = Reflect.get(globalThis, COPIES);
  if (!byApp.has(root)) byApp.set(root, []);
  return byApp.get(root)!;
}

function warn(one: string, other: string): void {
  const problem =
    `warning [app] this app uses two copies of cdk8s-stateful: ${one}, and ${other}. ` +
    'Each copy sees only its own workloads, so those of the other miss its PlatformDefaults, its CoreDnsPatch, IdentitySnapshot.of() and the check for duplicate names. ' +
    'Run "npm ls cdk8s-stateful" to find the library that brings its own copy, and list cdk8s-stateful in its peerDependencies instead: ' +
    `see ${manualPage('guides/installing.md#use-only-one-copy')}`;
  printMessages([{ problem }]);
}
