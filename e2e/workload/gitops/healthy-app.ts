import type { Chart } from 'cdk8s';
import type { Named } from './result';

/** The variables that the user has Flux substitute. */
export const VARIABLES = { TAG: '2026.2', DOMAIN: 'shop.example.com', COUNT: '200' };

export interface HealthyApp extends Named {
  /** Names of the variables that it uses. */
  readonly uses: readonly (keyof typeof VARIABLES)[];
  readonly declare: (chart: Chart) => unknown;
}
