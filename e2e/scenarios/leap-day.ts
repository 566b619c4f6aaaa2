import { Cron } from 'cdk8s';

/** A schedule that does not come while a test runs. */
export const LEAP_DAY = Cron.schedule({ minute: '0', hour: '0', day: '29', month: '2' });
