/** Set-up of every test file: a property that states no seed of its own gets the suite's. */
import fc from 'fast-check';
import { inject } from 'vitest';

declare module 'vitest' {
  export interface ProvidedContext {
    /** A test may try more cases in a longer suite. */
    readonly suite: 'quick' | 'long' | 'soak';
    readonly seed: number;
  }
}

fc.configureGlobal({ seed: inject('seed') });
