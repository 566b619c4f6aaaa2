import type { TemplateServer } from './server';

/** The namespace of every example. */
export const NAMESPACE = 'prod';

/** The name of an example's password Secret; undefined if the server needs none. */
export function passwordSecret({
  id,
  needsPassword,
}: Pick<TemplateServer, 'id' | 'needsPassword'>): string | undefined {
  return needsPassword ? `${id}-password` : undefined;
}

/** The key in the password Secret that holds the password of the application's user. */
const APP_PASSWORD_KEY = 'app-password';

/**
 * The one command that creates all passwords of an example. Node draws them, because cmd.exe would store the text of a
 * `$(…)` as the password. A UUID has 122 random bits, and needs no escaping in a URL.
 */
export function createSecretCommand(server: TemplateServer): string | undefined {
  const secret = passwordSecret(server);
  if (secret === undefined) return undefined;
  const keys = server.hasDatabase ? ['password', `'${APP_PASSWORD_KEY}'`] : ['password'];
  const values = keys.map((key) => `${key}:crypto.randomUUID()`).join(', ');
  const manifest = `{apiVersion:'v1', kind:'Secret', metadata:{name:'${secret}'}, stringData:{${values}}}`;
  return `node -p "JSON.stringify(${manifest})" | kubectl -n ${NAMESPACE} create -f -`;
}

/** The TypeScript code that creates the example's server, such as `new Postgres(…)`. */
export function declaration(server: TemplateServer): string {
  const { id, className, version, replicas, gibibytes, hasDatabase } = server;
  const secret = passwordSecret(server);
  const appCredentials = `Credentials.fromSecretName('${secret}', { key: '${APP_PASSWORD_KEY}' })`;
  const props = [
    `version: '${version}'`,
    ...(replicas === undefined ? [] : [`replicas: ${replicas}`]),
    ...(gibibytes === undefined ? [] : [`storage: Size.gibibytes(${gibibytes})`]),
    ...(secret === undefined ? [] : [`credentials: Credentials.fromSecretName('${secret}')`]),
    ...(hasDatabase ? [`database: { name: 'app', credentials: ${appCredentials} }`] : []),
  ];
  const construction = `new ${className}(this, '${id}', {\n${props.map((prop) => `  ${prop},\n`).join('')}});`;
  if (!server.needsPolicy) return construction;
  return `const ${id} = ${construction}
// ${server.needsPassword ? 'The password does not protect the peer port' : 'The server has no password'}, so this policy admits only the pods of this namespace, as clients.
${id}.workload.addNetworkPolicy({ clients: [kplus.Pods.all(this, 'clients')] });`;
}

/** The names that the example imports from cdk8s and from this package. */
function imported({ className, gibibytes, needsPassword }: TemplateServer): Record<'cdk8s' | 'ours', string[]> {
  return {
    cdk8s: gibibytes === undefined ? [] : ['Size'],
    ours: [className, ...(needsPassword ? ['Credentials'] : [])].sort(),
  };
}

/** The source code of a module that defines a chart with the server in it. */
export function chartModule(
  server: TemplateServer,
  { packageName = 'cdk8s-stateful', plusName = 'cdk8s-plus-28', cdk8s = 'Chart', comment = '' } = {},
): string {
  const names = imported(server);
  const imports = [
    `import { ${[cdk8s, ...names.cdk8s].join(', ')} } from 'cdk8s';`,
    ...(server.needsPolicy ? [`import * as kplus from '${plusName}';`] : []),
    `import { ${names.ours.join(', ')} } from '${packageName}';`,
    "import { Construct } from 'constructs';",
  ];
  return `${imports.join('\n')}

${comment}export class MyChart extends Chart {
  constructor(scope: Construct, id: string) {
    super(scope, id, { namespace: '${NAMESPACE}' });
${declaration(server).replace(/^/gm, '    ')}
  }
}
`;
}
