/**
 * The lines of the last release's tests that no longer hold, on purpose. Each is replaced before the tests
 * run, so the rest of its test still runs, and any failure is a break. Empty the list when `last-release.ts`
 * names a newer release.
 */
import type { Replacement } from './released-tests.ts';

interface KnownChange extends Replacement {
  /** The words with which docs/operating/upgrading.md tells users of the change. */
  readonly documented: string;
}

export const KNOWN_CHANGES: readonly KnownChange[] = [];
