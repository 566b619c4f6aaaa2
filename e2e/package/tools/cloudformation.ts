import { once } from 'node:events';
import { devNull } from 'node:os';
import { Worker } from 'node:worker_threads';

/** The outputs of each deployed stack, by the stack's name. */
export type Stacks = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** Answers DescribeStacks. It runs in a thread, because the resolver blocks the main one while it waits. */
const SERVER = `
const { parentPort, workerData: stacks } = require('node:worker_threads');
const { text } = require('node:stream/consumers');
const server = require('node:http').createServer(async (request, response) => {
  const name = new URLSearchParams(await text(request)).get('StackName');
  if (stacks[name] === undefined) {
    const error = '<Code>ValidationError</Code><Message>Stack with id ' + name + ' does not exist</Message>';
    return response.writeHead(400).end('<ErrorResponse><Error>' + error + '</Error></ErrorResponse>');
  }
  const outputs = Object.entries(stacks[name])
    .map(([key, value]) => '<member><OutputKey>' + key + '</OutputKey><OutputValue>' + value + '</OutputValue></member>');
  const result = '<Stacks><member><Outputs>' + outputs.join('') + '</Outputs></member></Stacks>';
  response.end('<DescribeStacksResponse><DescribeStacksResult>' + result + '</DescribeStacksResult></DescribeStacksResponse>');
});
server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));
`;

/**
 * Starts a stand-in for CloudFormation on loopback, until this process ends. It also replaces all AWS settings of this
 * process, so that the AWS SDK in a child process can reach neither an account nor a metadata service.
 */
export async function mockCloudFormation(stacks: Stacks): Promise<void> {
  const worker = new Worker(SERVER, { eval: true, workerData: stacks, execArgv: [] });
  const [port] = await once(worker, 'message');
  worker.unref();
  for (const name of Object.keys(process.env)) {
    if (/^AWS_|_PROXY$/i.test(name)) delete process.env[name];
  }
  Object.assign(process.env, {
    AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`,
    AWS_ACCESS_KEY_ID: 'dummy',
    AWS_SECRET_ACCESS_KEY: 'dummy',
    AWS_REGION: 'eu-central-1',
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_CONFIG_FILE: devNull,
    AWS_SHARED_CREDENTIALS_FILE: devNull,
  });
}
