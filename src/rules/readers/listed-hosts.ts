import type { SetView } from '../../model/objects/set-view';

/** The hosts in entries such as `0@host:9093`, `name=http://host:2380` and `server.1=host:2888:3888;2181`. */
export function hostsIn(list: string): string[] {
  return list
    .replaceAll('[::1]', 'localhost')
    .replace(/;[\d.:]+(?![\w-]|\.[a-z])/g, '')
    .split(/[\s,;[\]]+/)
    .map(
      (entry) =>
        entry
          .split(/:\/\/|[=@]/)
          .at(-1)!
          .split(/[:/?]/)[0],
    )
    .filter(Boolean);
}

/** The ordinal of the pod of this StatefulSet whose name is the first part of a host name. */
export function ordinalOfHost(set: SetView, host: string): number | undefined {
  const [, owner, ordinal] = /^([a-z0-9-]+)-(\d+)(\.|$)/.exec(host) ?? [];
  return owner === set.name ? Number(ordinal) : undefined;
}
