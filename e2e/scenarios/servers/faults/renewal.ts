import { deepStrictEqual } from 'assert';
import { execFile } from 'child_process';
import type { Fault, Trial } from './trial';
import { Pod } from '../../support/pod';

export const renewal: Fault = {
  name: 'renewal',
  title: 'a renewed certificate is served on all ports without a restart',
  run: (trial) => renew(trial, trial.driver.tls.ports),
};

export const newAuthority: Fault = {
  name: 'new-authority',
  title: 'the CA is renewed with a new key, and then a member is replaced',
  run: async (trial) => {
    trial.replaceAuthority();
    const renewed = await trial.issueCertificate();
    await trial.driver.after?.['new-authority']?.(trial, trial.ordinals[0]);
    await whenServed(trial, renewed, trial.driver.tls.ports);
    // Restart the client, because it reads the CA only at startup.
    await trial.writer.restart();
    await trial.verify();
    const member = await (trial.isSingle ? trial.leader() : trial.follower());
    await trial.set.remove(member);
    await trial.until(
      `${member.name} to be replaced`,
      async () => (await trial.set.pod(member.ordinal)).uid !== member.uid,
    );
  },
};

/** Issues a new certificate, and waits until every member serves it at these ports. */
export async function renew(trial: Trial, ports: readonly number[]): Promise<void> {
  const before = await serverContainers(trial);
  await whenServed(trial, await trial.issueCertificate(), ports);
  deepStrictEqual(await serverContainers(trial), before);
}

async function whenServed(trial: Trial, renewed: string, ports: readonly number[]): Promise<void> {
  for (const pod of await trial.set.pods()) {
    for (const port of ports) {
      await trial.until(`${pod.name} to serve it at port ${port}`, async () =>
        (await handshake(pod, port, trial.driver.tls.protocol)).includes(renewed),
      );
    }
  }
}

async function serverContainers({ context, set, server }: Trial): Promise<string[]> {
  const [{ name }] = server.workload.containers;
  return Promise.all(
    (await set.pods()).map(async (pod) => {
      const { status } = await context.client.get(context.path(`pods/${pod.name}`));
      return status.containerStatuses.find((container: { name: string }) => container.name === name).containerID;
    }),
  );
}

/**
 * The output of a TLS handshake. It contains the server's certificate even if the server requires a client certificate.
 */
export function handshake({ address }: Pod, port: number, protocol?: string): Promise<string> {
  const args = ['s_client', '-connect', `${address}:${port}`, ...(protocol ? ['-starttls', protocol] : [])];
  return new Promise((resolve) =>
    execFile('openssl', args, { timeout: 20_000 }, (_, stdout) => resolve(stdout)).stdin!.end(),
  );
}
