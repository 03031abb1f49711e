/**
 * Set-up of every test file in Node: `vi.waitFor` and `vi.waitUntil` wait as long as `expect.poll` does.
 * Vitest has no setting for them, and their default of one second would assert on speed.
 */
import { inject, vi } from 'vitest';

declare module 'vitest' {
  export interface ProvidedContext {
    readonly waitMsMax: number;
  }
}

type WaitOptions = Parameters<typeof vi.waitFor>[1];

const withTimeout = (options: WaitOptions): WaitOptions =>
  typeof options === 'number' ? options : { timeout: inject('waitMsMax'), ...options };

const { waitFor, waitUntil } = vi;
vi.waitFor = (check, options) => waitFor(check, withTimeout(options));
vi.waitUntil = (check, options) => waitUntil(check, withTimeout(options));
