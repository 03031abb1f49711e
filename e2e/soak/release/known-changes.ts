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

const MORE_ROUTES = 'A program that goes through all routes | `/openapi.json` has more of them';

export const KNOWN_CHANGES: readonly KnownChange[] = [
  {
    // The test expects the release's client to know each route of the server.
    file: 'e2e/contract/client.long.spec.ts',
    was: '// The option `space` adds the prefix to the same calls.',
    now: String.raw`if (/\/lectures|\/requests\/|\{name\}\/resume/u.test(path)) continue;`,
    documented: MORE_ROUTES,
  },
  {
    // The test calls each route of the server, and has no valid body for a resume by name.
    file: 'e2e/contract/spaces.spec.ts',
    was: "resume: { node: 'wait' } };",
    now: "'{id}/resume': { node: 'wait' }, '{name}/resume': { name, node: 'wait' } };",
    documented: MORE_ROUTES,
  },
  {
    // The test takes from its own contract which events the server withholds from old clients.
    file: 'e2e/contract/released-client.long.spec.ts',
    was: 'Object.entries(versionOfKind)',
    now: "Object.entries({ ...versionOfKind, 'cache.refused': 23 })",
    documented: 'A read that restarts its run is now an event',
  },
];
