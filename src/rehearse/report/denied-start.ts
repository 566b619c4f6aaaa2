// Names the security context as a possible cause if a container has ended with a permission error.
import type { LogSource } from './evidence';
import { droppedCapabilities } from '../../model/objects/containers/rights';
import type { ObjectSet } from '../../model/objects/object-set';
import { type Json, list } from '../../model/values/json';
import { manualPage } from '../../text/manual';
import { containerStatuses } from '../checks/live';

/** How the C library, Go, Node.js and Java spell the errors EPERM and EACCES. */
const DENIED = /operation not permitted|permission denied|\bE(PERM|ACCES)\b|AccessDeniedException/i;

/** @param log the lines of the container's log that the report shows */
export function deniedStartHint(source: LogSource, log: readonly string[], live: ObjectSet): string | undefined {
  const pod = live.find('Pod', source.namespace, source.pod);
  if (pod === undefined) return undefined;
  const isSource = ({ name }: Json): boolean => name === source.container;
  const { state, lastState } = containerStatuses(pod).find(isSource) ?? {};
  const end = state?.running && !source.previous ? undefined : (state?.terminated ?? lastState?.terminated);
  // If the runtime cannot execute the program, it may report that in the status instead of the log.
  if (!end?.exitCode || ![...log, end.message ?? ''].some((line) => DENIED.test(line))) return undefined;

  const container = [...list(pod.spec?.initContainers), ...list(pod.spec?.containers)].find(isSource) ?? {};
  const user = container.securityContext?.runAsUser ?? pod.spec?.securityContext?.runAsUser;
  const limits = [
    ...(user > 0 ? [`makes it run as user ${user}`] : []),
    ...(droppedCapabilities(container).length > 0 ? ['drops its capabilities'] : []),
  ];
  if (limits.length === 0) return undefined;
  return (
    `the container ${source.container} ended with a permission error, possibly because its security context ${limits.join(' and ')}; ` +
    `see ${manualPage('guides/identities.md#find-the-user-of-an-image')}`
  );
}
