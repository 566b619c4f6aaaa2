import { Cron } from 'cdk8s';

/** A schedule for CronJobs that must not start by themselves during a test. */
export const LEAP_DAY = Cron.schedule({ minute: '0', hour: '0', day: '29', month: '2' });
