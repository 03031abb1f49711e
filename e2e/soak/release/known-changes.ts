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

const REWORDED = 'Many messages were reworded';

export const KNOWN_CHANGES: readonly KnownChange[] = [
  {
    // The test expects the release's client to know each route of the server.
    file: 'e2e/contract/client.long.spec.ts',
    was: '// The option `space` adds the prefix to the same calls.',
    now: String.raw`if (/\/functions\/\{name\}\/traffic$|\/usage\/functions$/u.test(path)) continue;`,
    documented: '`/openapi.json` has two more',
  },
  {
    file: 'e2e/contract/command-line.long.spec.ts',
    was: 'A cancellation waits',
    now: 'The cancellation is delayed',
    documented: REWORDED,
  },
  {
    file: 'e2e/contract/python/files.ts',
    was: 'another SHA-256',
    now: 'does not match the SHA-256',
    documented: REWORDED,
  },
  {
    // The test follows this guide, and compares what each command prints with the page.
    file: 'docs/guides/queries.md',
    was: 'Without one, rows',
    now: 'Without that value, rows',
    documented: REWORDED,
  },
];
