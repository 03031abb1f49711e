/** Set-up of every test file: a property that states no seed of its own gets the suite's. */
import fc from 'fast-check';
import { inject } from 'vitest';

declare module 'vitest' {
  export interface ProvidedContext {
    /** A sweep tries more cases outside the quick suite. */
    readonly suite: 'quick' | 'long';
    readonly seed: number;
  }
}

fc.configureGlobal({ seed: inject('seed') });
