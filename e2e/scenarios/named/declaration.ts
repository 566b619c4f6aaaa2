import { Chart } from 'cdk8s';
import { Software, StatefulWorkload, StatefulWorkloadProps } from '../../../src';
import { SERVERS } from '../../../src/templates';
import { passwordSecret } from '../../../src/templates/example';
import { Context } from '../context';
import { startRendered } from '../example';
import { LiveSet } from '../live-set';
import { createSecret } from '../secrets';

const secretOf = (software: Software) => passwordSecret(SERVERS.find(({ id }) => id === software)!);

/** What the first program on the page of a server declares. A test compares the two. */
export function declareNamed(chart: Chart, software: Software, size: Pick<StatefulWorkloadProps, 'replicas' | 'members'> = { replicas: 3 }): StatefulWorkload {
  return new StatefulWorkload(chart, software, { software, ...size, server: { passwordSecret: secretOf(software) } });
}

/** Applies that program, with the Secret that it names, and waits until every pod is ready. */
export async function startNamed(context: Context, software: Software): Promise<LiveSet> {
  const secret = secretOf(software);
  if (secret) await createSecret(context, secret, { password: 'open-sesame' });
  return startRendered(context, context.synth((chart) => declareNamed(chart, software)));
}
