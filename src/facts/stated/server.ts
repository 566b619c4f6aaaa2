// Gives stated facts the form of the built-in ones, so that the rules and `diff` read both alike.
import type { Server } from '..';
import { type StatedFacts, repositoryKey } from './stated-images';
import { DISPOSABLE_PATH } from '../helpers';
import type { DataDirectory, SoftwareFacts } from '../software';

const source = 'the settings';

/** A known server with the stated directories in place of its own, or a new server if the image is not known. */
export function withStatedPaths(known: Server | undefined, image: string, facts: StatedFacts): Server | undefined {
  const { dataDirectories, volumes } = facts;
  if (known === undefined && !dataDirectories?.length) return undefined;
  if (dataDirectories === undefined && volumes === undefined) return known;

  const server = known ?? ownServer(image);
  const { software } = server;
  if (dataDirectories === undefined) {
    const [data, changes] = [software.data, software.changes].map((all) =>
      all?.map((each) => onVolume(each, volumes!)),
    );
    return { ...server, software: { ...software, data, changes } };
  }

  const usual = server.fact(software.data?.filter(({ special }) => !special));
  // An image keeps the VOLUMEs of the one that it is built from.
  const imageVolumes = volumes ?? [usual, server.fact(software.changes)].flatMap((each) => each?.volume ?? []);
  const [first, ...moreData] = dataDirectories.map((directory) =>
    onVolume({ directory, source, origin: 'stated' }, imageVolumes),
  );
  // A setting such as PGDATA still moves the main directory.
  const { settings, keys, argument, refuses } = usual ?? {};
  const data = first && [{ ...first, settings, keys, argument, refuses }];
  return { ...server, software: { ...software, data, moreData, changes: undefined, oftenDisposable: undefined } };
}

/** Takes the VOLUMEs of an image for data that may well be disposable, if nothing else is known about its data. */
export function withVolumesAsData(known: Server | undefined, image: string, facts: StatedFacts): Server | undefined {
  const [first, ...moreData] = (facts.volumes ?? [])
    .filter((volume) => !DISPOSABLE_PATH.test(volume))
    .map((volume): DataDirectory => ({ directory: volume, volume, source, origin: 'volume' }));
  if (first === undefined || facts.dataDirectories !== undefined || known?.software.data !== undefined) return known;
  const server = known ?? ownServer(image);
  return { ...server, software: { ...server.software, data: [first], moreData, oftenDisposable: true } };
}

function ownServer(image: string): Server {
  const name = repositoryKey(image);
  const software: SoftwareFacts = {
    id: name,
    title: name,
    images: [name],
    words: /(?!)/,
    users: [],
    directories: [],
    upgrades: () => ({ versions: [] }),
  };
  return { software, fact: (facts) => facts?.[0] };
}

/** The directory with the deepest of the VOLUMEs that contain it. */
function onVolume(data: DataDirectory, volumes: readonly string[]): DataDirectory {
  const around = volumes.filter((volume) => `${data.directory}/`.startsWith(`${volume}/`));
  return { ...data, volume: around.sort((a, b) => b.length - a.length).at(0) };
}
