import { readFileSync } from 'fs';
import { resolve } from 'path';
import { compileFunction } from 'vm';
import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { transformSync } from 'esbuild';
import * as library from '../../../../src';

const PAGE = resolve(__dirname, '../../../../docs/guides/copying.md');
const AS_IN_TUTORIALS = { user: 999, group: 999, readOnlyRootFilesystem: false };

/** A database in a Deployment, as an app declares it without this library. */
export interface OldDatabase {
  /** The name of the Deployment, of its Service, and of the Secret with its passwords. */
  readonly name: string;
  readonly image: string;
  readonly command: string[];
  readonly port: number;
  readonly variables?: Readonly<Record<string, string>>;
  /** Maps variables to keys of the Secret. */
  readonly passwords?: Readonly<Record<string, string>>;
  /** The mount path of the PVC; undefined if there is none. */
  readonly dataPath?: string;
}

/** Adds the Deployment and its PVC, but no Service. */
export function addOldDatabase(chart: Chart, database: OldDatabase): kplus.Deployment {
  const { name, image, command, port, dataPath } = database;
  const deployment = new kplus.Deployment(chart, 'old', {
    metadata: { name },
    replicas: 1,
    strategy: kplus.DeploymentStrategy.recreate(),
    securityContext: { fsGroup: 999 },
  });
  const container = deployment.addContainer({
    image,
    command,
    portNumber: port,
    imagePullPolicy: kplus.ImagePullPolicy.IF_NOT_PRESENT,
    resources: {},
    securityContext: AS_IN_TUTORIALS,
    startup: kplus.Probe.fromTcpSocket({ port, periodSeconds: Duration.seconds(2), failureThreshold: 150 }),
  });
  for (const [variable, value] of Object.entries(database.variables ?? {})) {
    container.env.addVariable(variable, kplus.EnvValue.fromValue(value));
  }
  const secret = kplus.Secret.fromSecretName(chart, 'old-secret', name);
  for (const [variable, key] of Object.entries(database.passwords ?? {})) {
    container.env.addVariable(variable, secret.envValue(key));
  }
  if (dataPath !== undefined) {
    const claim = new kplus.PersistentVolumeClaim(chart, 'old-data', {
      metadata: { name: `${name}-data` },
      accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE],
      storage: Size.gibibytes(1),
    });
    container.mount(dataPath, kplus.Volume.fromPersistentVolumeClaim(chart, 'old-volume', claim));
  }
  return deployment;
}

/** Adds a Deployment whose pod waits for commands. It knows nothing of the new server. */
export function addClient(chart: Chart, name: string, image: string, replicas: number): void {
  const deployment = new kplus.Deployment(chart, name, {
    metadata: { name },
    replicas,
    terminationGracePeriod: Duration.seconds(1),
  });
  const container = deployment.addContainer({
    image,
    command: ['sleep', '86400'],
    imagePullPolicy: kplus.ImagePullPolicy.IF_NOT_PRESENT,
    resources: {},
    securityContext: AS_IN_TUTORIALS,
  });
  container.mount('/tmp', kplus.Volume.fromEmptyDir(chart, `${name}-tmp`, 'tmp'));
}

/** The TypeScript block of the guide that follows the mark `<!-- run: deployment-NAME -->`. */
export function guideCode(name: string): string {
  const block = new RegExp(`<!-- run: deployment-${name} -->\\s*\`\`\`ts\\n([^]*?)\`\`\``).exec(
    readFileSync(PAGE, 'utf8'),
  );
  if (block === null) throw new Error(`${PAGE} has no block after <!-- run: deployment-${name} -->`);
  return block[1];
}

/** The code without the line that begins with `start`, which the guide tells the reader to remove. */
export function withoutLine(code: string, start: string): string {
  const lines = code.split('\n');
  const kept = lines.filter((line) => !line.trimStart().startsWith(start));
  if (kept.length !== lines.length - 1) throw new Error(`not exactly one line begins with ${start}:\n${code}`);
  return kept.join('\n');
}

/** Runs a block of the guide in a chart. */
export function declareCode(code: string, chart: Chart, old?: kplus.Deployment): void {
  const script = transformSync(code, { loader: 'ts', format: 'cjs' }).code;
  compileFunction(script, ['require', 'chart', 'old', 'Size'])(() => library, chart, old, Size);
}
