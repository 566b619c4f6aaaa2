// The list of Services that one repository gives to another, which patches the cluster's DNS.
import type { IConstruct } from 'constructs';
import { serviceOf, workloadsBelow } from './dns-question';
import { errorLine } from '../../io/synth-messages';
import { upToThree } from '../../model/values/up-to-three';

/** The scopes whose list the app has taken. The first list counts, because the app may have used it. */
const listedScopes = new WeakSet<IConstruct>();

/** Returns the names of the headless Services below a scope. The synth fails if they are no longer the same. */
export function handOutServices(scope: IConstruct): string[] {
  const names = servicesBelow(scope);
  if (!listedScopes.has(scope)) scope.node.addValidation({ validate: () => outdatedErrors(scope, names) });
  listedScopes.add(scope);
  return names;
}

function servicesBelow(scope: IConstruct): string[] {
  const names = workloadsBelow(scope)
    .map(serviceOf)
    .map(({ service, namespace }) => `${service}.${namespace}`);
  return [...new Set(names)].sort();
}

function outdatedErrors(scope: IConstruct, listed: readonly string[]): string[] {
  const effects = differences(listed, servicesBelow(scope));
  if (effects.length === 0) return [];
  const problem =
    'the result of CoreDnsPatch.servicesOf() is out of date, ' +
    `because a workload was added or removed afterwards: ${effects.join(', and ')}`;
  return [errorLine({ problem, fix: 'call it only after you have declared all workloads' })];
}

function differences(listed: readonly string[], current: readonly string[]): string[] {
  const [missing, stale] = [namesOnlyIn(current, listed), namesOnlyIn(listed, current)];
  return [
    ...(missing === undefined ? [] : [`it does not list ${missing}`]),
    ...(stale === undefined ? [] : [`it still lists ${stale}`]),
  ];
}

function namesOnlyIn(names: readonly string[], others: readonly string[]): string | undefined {
  const known = new Set(others);
  return upToThree(names, (name) => !known.has(name), String);
}
