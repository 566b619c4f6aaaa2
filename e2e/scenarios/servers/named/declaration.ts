import { Chart } from 'cdk8s';
import { Software, StatefulWorkload, StatefulWorkloadProps } from '../../../../src';
import { passwordSecret } from '../../../../src/cli/templates/example';
import { RECIPES } from '../../../../src/workload/recipes';
import { Context } from '../../runner/context';
import { startRendered } from '../../support/example';
import { LiveSet } from '../../support/live-set';
import { createSecret } from '../../support/secrets';

const secretOf = (software: Software) =>
  passwordSecret({ id: software, needsPassword: RECIPES[software].password?.oneOf !== undefined });

/** Declares a server by its value of `Software`. A unit test compares the result with a recorded file. */
export function declareNamed(
  chart: Chart,
  software: Software,
  size: Pick<StatefulWorkloadProps, 'replicas' | 'members'> = { replicas: 3 },
): StatefulWorkload {
  return new StatefulWorkload(chart, software, { software, ...size, server: { passwordSecret: secretOf(software) } });
}

/** Applies that declaration together with the Secret that it needs, and waits until every pod is ready. */
export async function startNamed(context: Context, software: Software): Promise<LiveSet> {
  const secret = secretOf(software);
  if (secret) await createSecret(context, secret, { password: 'open-sesame' });
  return startRendered(
    context,
    context.synth((chart) => declareNamed(chart, software)),
  );
}
