import { startClient } from './client-pod';
import { Image } from '../../harness/images/image';
import { busybox } from '../../harness/images/library';
import { Context } from '../runner/context';

const CURL = '/usr/bin/curl';
export const CURL_IMAGE = 'curlimages/curl:7.88.1';

/** The `packages` of a scenario that uses `startCurl()`. */
export const CURL_PACKAGES: ReadonlyMap<string, string> = new Map([[CURL, 'curl']]);

/** Sends a request, and returns the body of the answer. It throws if the status is 400 or higher. */
export type Curl = (args: readonly string[], input?: string) => Promise<string>;

export function curlImage(): Image {
  const { programs, links } = busybox();
  return { name: CURL_IMAGE, programs: { ...programs, [CURL]: CURL }, links };
}

/** Starts a pod from which a scenario calls a server by the names of its Services, as an application does. */
export async function startCurl(context: Context): Promise<Curl> {
  const pod = await startClient(context, CURL_IMAGE);
  return (args, input) =>
    context.exec(pod, ['curl', '--silent', '--show-error', '--fail-with-body', '--max-time', '20', ...args], 90, input);
}
