import { configureGlobal } from 'fast-check';
import { seed } from './sample';

// Every run generates the same cases, so that a failure comes from the change. SEED=7 generates others.
configureGlobal({ seed: seed() });
