import type { AnyServerProps, ServerDefinition } from './definition';
import { imageWarnings } from './image-warnings';
import { settingWarnings } from './setting-warnings';
import type { Problem } from '../../private/validation/problem';
import { DOCKER_HUB, parseImage } from '../../software/image';
import type { StatefulWorkloadProps } from '../../stateful-workload-props';

/** Props of the workload that a class decides, each with what to write instead. */
export const OWN_WORKLOAD_PROPS: Partial<Record<keyof StatefulWorkloadProps, string>> = {
  replicas: 'write replicas beside version',
  corrections: 'write corrections beside version',
  autoscale: 'write a fixed number of replicas beside version',
  software: 'leave it out',
  server: 'use image, resources and settings',
  members: 'leave it out',
  podManagementPolicy: 'leave it out',
  podDefaults: 'override single defaults by their props',
};

const VERSION = /^(\d+(?:\.\d+)*)(?:-[\w.-]+)?$/;
const DIGEST = /^sha256:[0-9a-f]{64}$/;

type Check = (props: AnyServerProps, definition: ServerDefinition) => Iterable<Problem>;

/** What is wrong with the props that all servers share. */
export function serverProblems(props: AnyServerProps, definition: ServerDefinition): Problem[] {
  const run = (...checks: Check[]) => checks.flatMap((find) => [...find(props, definition)]);
  const ofImage = run(versionProblems, imageProblems, tagProblems);
  return [
    ...(ofImage.length > 0 ? ofImage : run(imageWarnings)),
    ...run(credentialsProblems, settingsProblems, workloadProblems),
  ];
}

/** What is wrong with the digest that `version` was given with. */
export function* digestProblems(
  digest: string | undefined,
  { version, image }: AnyServerProps,
  { software: { serverClass } }: ServerDefinition,
): Iterable<Problem> {
  if (digest === undefined) return;
  const own = image === undefined ? undefined : parseImage(image);
  if (!DIGEST.test(digest)) {
    yield {
      field: 'version',
      message: `${JSON.stringify(digest)} is not the digest of an image, so the image could not be pulled`,
      fix: `write '${version}@sha256:' followed by 64 hexadecimal digits in lower case, or '${version}' alone`,
    };
  } else if (own?.tag || own?.digest) {
    yield {
      field: 'version',
      message: `its digest would have no effect, because ${image} names its own tag or digest`,
      fix: `write '${version}', and pin the digest in image`,
    };
  } else if (serverClass.variant && !version.includes('-')) {
    yield {
      field: 'version',
      message: `the digest of the tag ${version} is not that of the variant ${serverClass.variant}, which the start script needs`,
      fix: `write '${version}-${serverClass.variant}@' followed by the digest of that tag`,
    };
  }
}

function* versionProblems(
  { version }: AnyServerProps,
  { software: { title, serverClass } }: ServerDefinition,
): Iterable<Problem> {
  const { lines, example } = serverClass.versions;
  const numbers = typeof version === 'string' ? VERSION.exec(version)?.[1] : undefined;
  const fix = `write a version such as '${example}'`;
  if (/^v\d/.test(version)) {
    yield {
      field: 'version',
      message: `${JSON.stringify(version)} begins with a v`,
      fix: `write '${version.slice(1)}'`,
    };
  } else if (numbers === undefined || numbers.split('.').length < example.split('.').length) {
    yield {
      field: 'version',
      message: `${JSON.stringify(version)} is not a full version of ${title}: members could come to run different ones`,
      fix,
    };
  } else if (!lines.some((line) => `${numbers}.`.startsWith(`${line}.`))) {
    yield {
      field: 'version',
      message: `this class cannot run ${title} ${version}: it is made for ${lines.map((line) => `${line}.x`).join(', ')}`,
      fix,
    };
  }
}

function* imageProblems(
  { image, registry, arbitraryUser }: AnyServerProps,
  { software: { title, serverClass }, needsItsUser }: ServerDefinition,
): Iterable<Problem> {
  if (image !== undefined && /(^|\/)bitnami\w*\//.test(parseImage(image).repository)) {
    yield {
      field: 'image',
      message: `${image} has other paths and another entry point than this class uses`,
      fix: `use an image that is built on ${serverClass.repository}`,
    };
  }
  if (registry !== undefined && !/^[\w.-]+(:\d+)?(\/[\w.-]+)*$/.test(registry)) {
    yield {
      field: 'registry',
      message: `${JSON.stringify(registry)} cannot begin the name of an image`,
      fix: 'write a host with an optional path, such as registry.example.com/hub',
    };
  }
  if (arbitraryUser && needsItsUser) {
    yield {
      field: 'arbitraryUser',
      message: `${title} does not start as another user: ${needsItsUser}`,
      fix: 'leave it out, and allow the pods their user',
    };
  }
}

/** Paths and settings follow `version`. Only the tags of the official image say which version runs. */
function* tagProblems({ image, version }: AnyServerProps, { software }: ServerDefinition): Iterable<Problem> {
  const { repository, tagPrefix = '', variant } = software.serverClass;
  if (image === undefined || fullName(image) !== fullName(repository)) return;
  const { tag } = parseImage(image);
  if (tag === '') return;
  const numbersOf = (text: string) => VERSION.exec(text)?.[1];
  const fix = 'leave out image: version chooses the tag';
  if (numbersOf(tag.slice(tagPrefix.length)) !== numbersOf(version)) {
    yield { field: 'image', message: `${image} is not version ${version}, for which the pods are set up`, fix };
  } else if (variant && !tag.includes(`-${variant}`)) {
    yield { field: 'image', message: `${image} is not the variant ${variant}, which the start script needs`, fix };
  }
}

/** The same for all ways to name a repository of Docker Hub. */
function fullName(image: string): string {
  const { registry, repository } = parseImage(image);
  return DOCKER_HUB.includes(registry) ? repository.replace(/^library\//, '') : `${registry}/${repository}`;
}

function* credentialsProblems(
  { credentials }: AnyServerProps,
  { software: { title, serverClass } }: ServerDefinition,
): Iterable<Problem> {
  if (credentials === undefined && serverClass.credentialsOptional) return;
  if (credentials?.password?.valueFrom || credentials?._reason?.trim()) return;
  yield {
    field: 'credentials',
    message: `${title} has neither a password nor a reason to run without one: whoever can connect could read and delete all data`,
    fix: "write Credentials.fromSecretName('<name>'), or Credentials.none('<why>')",
  };
}

function* settingsProblems(props: AnyServerProps, definition: ServerDefinition): Iterable<Problem> {
  const { settings = {} } = props;
  const { software, refusedSettings = [] } = definition;
  for (const [name, value] of Object.entries(settings)) {
    const field = `settings[${JSON.stringify(name)}]`;
    const refused = refusedSettings.find(({ names }) => names.test(name) || names.test(name.toLowerCase()));
    if (!/^\w[\w.-]*$/.test(name)) {
      yield {
        field,
        message: `that is not the name of a setting of ${software.title}`,
        fix: 'write the name alone, without dashes before it',
      };
    } else if (refused) {
      yield { field, message: `${name} cannot be set here: ${refused.because}`, fix: refused.fix ?? 'leave it out' };
    } else if (typeof value === 'number') {
      yield { field, message: `${value} is not a text`, fix: `write '${value}'` };
    } else if (typeof value !== 'string' || /[\0\r\n]/.test(value)) {
      yield { field, message: 'the value is not one line of text', fix: 'write it as a string without line breaks' };
    } else {
      yield* settingWarnings(props, definition, { field, name, value });
    }
  }
}

function* workloadProblems(
  { workload = {}, replicas }: AnyServerProps,
  { software: { title } }: ServerDefinition,
): Iterable<Problem> {
  if (replicas === 0) {
    const fix =
      'write 1 or more; to park the server, scale its StatefulSet to 0 in the cluster and leave its declaration';
    yield { field: 'replicas', message: `${title} has no members, so its addresses would lead nowhere`, fix };
  }
  for (const [name, fix] of Object.entries(OWN_WORKLOAD_PROPS)) {
    if (workload[name as keyof StatefulWorkloadProps] !== undefined) {
      yield { field: `workload.${name}`, message: `the class sets this as ${title} needs it`, fix };
    }
  }
}
