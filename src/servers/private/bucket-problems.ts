import type { Problem } from '../../private/validation/problem';
import type { Bucket, BucketRestoreOptions, S3BucketOptions } from '../bucket';

/** A variable of Flux, which becomes a name only after the synth. */
const PLACEHOLDER = /\$\{[^\s"'}]+\}/g;
const BUCKET_NAME = /^[a-zA-Z0-9][\w.-]*$/;
const PATH_SEGMENT = /^(?!\.+$)[\w.=@+-]+$/;
const OBJECT_NAME = /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/;
const SECRET_KEY = /^[\w.-]+$/;

/** Options of rclone that `settings` must not have. */
const REFUSED_SETTINGS: ReadonlyArray<readonly [names: RegExp, because: string, fix: string]> = [
  [/^(access_key_id|secret_access_key|session_token|env_auth)$/, 'credentials says how to log in', 'use credentials'],
  [/^(sse_customer_key\w*|ibm_api_key)$/, 'the key would be written into the manifest', 'leave it out'],
  [/^(endpoint|region)$/, 'the bucket has an option for it', 'write it beside name'],
  [/^(versions|version_at|decompress)$/, 'the backups would not be found as they were written', 'leave it out'],
];

/** What is wrong with a bucket in the prop `field`. */
export function* bucketProblems(field: string, bucket: Bucket): Iterable<Problem> {
  const options = bucket?._options;
  if (!options) {
    yield { field, message: 'this is not a Bucket', fix: "write Bucket.s3({ name: '<name>', credentials })" };
    return;
  }
  for (const find of [placeProblems, endpointProblems, loginProblems, settingsProblems]) {
    for (const problem of find(options)) yield { ...problem, field: `${field}.${problem.field}` };
  }
}

/** What is wrong with the options of `RestoreSource.fromBucket()`. */
export function* bucketRestoreProblems({ server, namespace, file }: BucketRestoreOptions): Iterable<Problem> {
  for (const [name, value] of Object.entries({ server, namespace })) {
    if (value !== undefined) yield* nameProblems(`restoreFrom.${name}`, name, value);
  }
  if (file !== undefined && !matches(PATH_SEGMENT, file)) {
    yield {
      field: 'restoreFrom.file',
      message: `${JSON.stringify(file)} is not the name of a file in the folder of a server`,
      fix: 'write the name without folders; the prefix of the bucket, namespace and server choose the folder',
    };
  }
}

function matches(pattern: RegExp, text: unknown): boolean {
  return typeof text === 'string' && pattern.test(text.replace(PLACEHOLDER, 'x'));
}

function* nameProblems(field: string, kind: string, name: string): Iterable<Problem> {
  if (matches(OBJECT_NAME, name)) return;
  yield {
    field,
    message: `${typeof name === 'string' ? JSON.stringify(name) : 'this'} is not the name of a ${kind}`,
    fix: 'write a name of lower-case letters, digits and dashes',
  };
}

function* placeProblems({ name, prefix, region }: S3BucketOptions): Iterable<Problem> {
  if (!matches(BUCKET_NAME, name)) {
    yield {
      field: 'name',
      message: `${JSON.stringify(name)} is not the name of a bucket`,
      fix: "write the name alone, such as 'backups'; a folder goes into prefix, and a host into endpoint",
    };
  }
  const isPath = (text: string) => text.split('/').every((segment) => matches(PATH_SEGMENT, segment));
  if (prefix !== undefined && !(typeof prefix === 'string' && isPath(prefix.replace(/\/$/, '')))) {
    yield {
      field: 'prefix',
      message: `${JSON.stringify(prefix)} is not a folder in a bucket`,
      fix: "write names of letters, digits, dots, dashes and underscores with slashes between them, such as 'clusters/prod'",
    };
  }
  if (region !== undefined && !matches(/^[\w-]+$/, region)) {
    yield {
      field: 'region',
      message: `${JSON.stringify(region)} is not the name of a region`,
      fix: "write one such as 'eu-central-1'",
    };
  }
}

/** The messages leave out the URL, which may have a password. */
function* endpointProblems({ endpoint, caSecretName }: S3BucketOptions): Iterable<Problem> {
  if (caSecretName !== undefined) yield* nameProblems('caSecretName', 'Secret', caSecretName);
  if (endpoint === undefined) return;
  const field = 'endpoint';
  if (matches(/@/, endpoint)) {
    yield { field, message: 'a login in the URL would be written into the manifest', fix: 'use credentials' };
  } else if (!matches(/^https?:\/\/[^\s/?#]+(\/[^\s?#]*)?$/, endpoint) && !/^\$\{[^}]+\}$/.test(endpoint)) {
    yield { field, message: 'this is not the URL of a store', fix: "write one such as 'https://s3.example.com'" };
  } else if (caSecretName !== undefined && endpoint.startsWith('http:')) {
    yield {
      field,
      message: 'the URL begins with http, so the backups would not be encrypted in spite of caSecretName',
      fix: 'write https, or leave out caSecretName',
    };
  }
}

function* loginProblems({ credentials }: S3BucketOptions): Iterable<Problem> {
  const field = 'credentials';
  if (credentials?._serviceAccount) {
    yield* nameProblems(field, 'ServiceAccount', credentials._serviceAccount.name);
  } else if (credentials?._secret) {
    const { name, accessKeyIdKey, secretAccessKeyKey } = credentials._secret;
    yield* nameProblems(field, 'Secret', name);
    if (!matches(SECRET_KEY, accessKeyIdKey) || !matches(SECRET_KEY, secretAccessKeyKey)) {
      yield {
        field,
        message: 'a Secret cannot have a key of such a name',
        fix: 'write the names of the keys in the Secret, and not their values',
      };
    }
  } else {
    yield {
      field,
      message: 'a bucket needs an access key or a cloud identity',
      fix: "write BucketCredentials.fromSecretName('<name>'), or BucketCredentials.fromServiceAccountName('<name>')",
    };
  }
}

function* settingsProblems({ settings = {} }: S3BucketOptions): Iterable<Problem> {
  for (const [name, value] of Object.entries(settings)) {
    const field = `settings[${JSON.stringify(name)}]`;
    const refused = REFUSED_SETTINGS.find(([names]) => names.test(name));
    if (!/^[a-z][a-z0-9_]*$/.test(name)) {
      yield {
        field,
        message: 'that is not the name of an option of rclone',
        fix: 'write it as in the configuration file of rclone, such as storage_class',
      };
    } else if (refused) {
      yield { field, message: `${name} cannot be set here: ${refused[1]}`, fix: refused[2] };
    } else if (typeof value !== 'string') {
      yield { field, message: 'the value is not a text', fix: `write '${value}'` };
    }
  }
}
