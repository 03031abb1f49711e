/**
 * The lines of the last release's guides and examples that no longer hold, on purpose. Each is replaced
 * before the tests run, so the rest of its page still runs, and any failure is a break. Empty the list when
 * `last-release.ts` names a newer release.
 */
import type { Replacement } from './released-tests.ts';

interface KnownChange extends Replacement {
  /** The words with which CHANGELOG.md tells users of the change. */
  readonly documented: string;
}

export const KNOWN_CHANGES: readonly KnownChange[] = [
  {
    file: 'docs/guides/triggers.md',
    was: '# → unchanged functions/report\n',
    now: `# → unchanged functions/report
# → triggers/report: schedule.everyMs 1000 → (not set)
# → triggers/report: schedule.cron (not set) → "0 7 * * 1-5"
# → triggers/report: schedule.timezone (not set) → "Europe/Berlin"
`,
    documented: 'That has a line for each changed setting.',
  },
];
