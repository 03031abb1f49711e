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

export const KNOWN_CHANGES: readonly KnownChange[] = [
  {
    // The release's schedule leaves a port empty, so each of its runs would fail.
    file: 'e2e/contract/command-line.long.spec.ts',
    was: "{ function: 'label', schedule: { cron: '@yearly' } }",
    now: "{ function: 'label', schedule: { cron: '@yearly' }, arguments: { cents: 1 } }",
    documented: 'Saving and `deploy` warn of it',
  },
  {
    // The test takes from its own contract which values the server withholds from old clients.
    file: 'e2e/contract/released-client.long.spec.ts',
    was: '...condition.shape.type.options,',
    now: "...condition.shape.type.options, 'clock-off',",
    documented: 'Newer conditions are in `newerConditions` instead of `conditions`',
  },
];
