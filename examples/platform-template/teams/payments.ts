import { Cron, Size } from 'cdk8s';
import { Bucket, BucketCredentials, Credentials, Postgres } from 'cdk8s-stateful';
import { Construct } from 'constructs';
import { Environment } from '../platform/environments';
import { TeamChart, resources } from '../platform/team-chart';

export class PaymentsChart extends TeamChart {
  public constructor(scope: Construct, environment: Environment) {
    super(scope, 'payments', '4100', environment);
    const bucket = Bucket.s3({ name: environment.bucket, credentials: BucketCredentials.fromSecretName('s3-keys') });
    new Postgres(this, 'ledger', {
      version: '17.10-trixie',
      replicas: environment.replicas,
      resources: resources(500, 2048),
      storage: Size.gibibytes(20),
      storageClassName: 'fast',
      credentials: Credentials.fromSecretName('ledger-password'),
      backup: { schedule: Cron.daily(), verify: Cron.weekly(), bucket },
    });
  }
}
