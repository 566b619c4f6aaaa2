import {
  DATA_MISTAKES,
  FILE_MISTAKES,
  IMAGE_CASES,
  type ImageCase,
  type Mistake,
  pathFindings,
} from './misplaced-paths';
import { sample, sampleSize } from '../../sample';

/** Images for which a mistake gets no finding. The test fails if it does get one, so that the list stays current. */
interface Exception {
  readonly images: readonly string[];
  readonly applies: (mistake: Mistake) => boolean;
  readonly because: string;
}

const DISPOSABLE_APPLICATIONS = [
  'Alertmanager',
  'Druid',
  'EMQX',
  'Harbor Redis',
  'Harbor Valkey',
  'Hazelcast Management Center',
  'Logstash',
  'Mosquitto',
  'OpenObserve',
  'pgAdmin',
  'Pi-hole',
  'WordPress',
];
const isBelow = ({ name }: Mistake) => name.includes('below');

const EXCEPTIONS: readonly Exception[] = [
  {
    images: ['prometheus', 'grafana', 'loki', ...DISPOSABLE_APPLICATIONS],
    applies: ({ losesData }) => losesData === true,
    because: 'these often run without a PVC on purpose',
  },
  {
    images: ['loki', ...DISPOSABLE_APPLICATIONS],
    applies: isBelow,
    because: 'users often keep only one part of the data of these, such as a queue or the uploads',
  },
  {
    images: ['crunchydata/crunchy-postgres'],
    applies: isBelow,
    because: 'the data is in a subdirectory that is named after the pod, so any name may be the right one',
  },
];

const isExcepted = (image: ImageCase, mistake: Mistake) =>
  EXCEPTIONS.some(({ images, applies }) => images.includes(image.name) && applies(mistake));

/**
 * The rules that report a mistake. A read-only root also keeps a server from writing sockets and temporary files, which
 * the twin shows as well. Those are other mistakes, so they do not count.
 */
function reportingRules(image: ImageCase, { make, twin }: Mistake): string[] {
  const ofTwin = new Set(pathFindings(image, twin).map(({ message }) => message));
  return pathFindings(image, make)
    .filter(({ message }) => !ofTwin.has(message))
    .map(({ ruleId }) => ruleId);
}

const UNKNOWN_IMAGE: ImageCase = { ...IMAGE_CASES[0], name: 'unknown', image: 'example.org/own/app:1', settings: {} };

describe.each([
  ...DATA_MISTAKES.map((mistake) => ({ mistake, all: IMAGE_CASES })),
  ...FILE_MISTAKES.map((mistake) => ({ mistake, all: [...IMAGE_CASES, UNKNOWN_IMAGE] })),
])('if $mistake.name', ({ mistake, all }) => {
  const images = all.filter((image) => mistake.appliesTo?.(image) ?? true);
  const tried = sample(images, sampleSize(images.length));

  test('every image gets exactly one error or warning, unless it is listed as an exception', () => {
    const wrong = tried.flatMap((image) => {
      const rules = reportingRules(image, mistake);
      const isRight = isExcepted(image, mistake)
        ? rules.length === 0
        : rules.length === 1 && mistake.rules.includes(rules[0]);
      return isRight ? [] : [`${image.image}: ${rules.join(', ') || 'no finding'}`];
    });
    expect(images.length).toBeGreaterThan(20);
    expect(wrong).toEqual([]);
  });

  test('the correct twin gets no finding about its data or its files for any image', () => {
    const found = tried.flatMap((image) =>
      pathFindings(image, mistake.twin)
        .filter(({ path, message }) => !path.endsWith('readOnlyRootFilesystem') || message.includes('its data'))
        .map(({ message }) => `${image.image}: ${message}`),
    );
    expect(found).toEqual([]);
  });
});

test('no mistake is an error for a company image, since its facts are only stated', () => {
  const images = IMAGE_CASES.filter(({ image }) => image.startsWith('registry.example.com/'));
  // That nothing mounts a claim template is an error for any image.
  const mistakes = DATA_MISTAKES.filter(({ rules }) => !rules.includes('vct-unmounted'));
  const severities = images.flatMap((image) =>
    mistakes.flatMap(({ make }) => pathFindings(image, make).map(({ severity }) => severity)),
  );
  expect([...new Set(severities)]).toEqual(['warning']);
});

test('every exception names an image that the cases have', () => {
  const names = new Set(IMAGE_CASES.map(({ name }) => name));
  expect(EXCEPTIONS.flatMap(({ images }) => images).filter((name) => !names.has(name))).toEqual([]);
});
