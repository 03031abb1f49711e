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

const ADDITIONS = '`/openapi.json` has more routes, and `cloud` has more members';

export const KNOWN_CHANGES: readonly KnownChange[] = [
  {
    file: 'e2e/contract/python/saving.ts',
    was: "expect((await remove()).body).toMatchObject({ type: 'function-in-use' });",
    now: `expect((await remove()).status).toBe(204);
      await api.putFunction(callee, 'export default () => 1');`,
    documented: '`DELETE` and `rollback` delete it',
  },
  {
    file: 'apps/cli/kit-tests/programs.test.mjs',
    was: "['await cloud.list(k)', fails('not-serializable'), 'serializable']",
    now: "['return cloud.list(k)', [], 'serializable']",
    documented: '`cloud.list` at `serializable` | It works',
  },
  {
    // Every member of the release must still be there.
    file: 'e2e/contract/manual.spec.ts',
    was: 'const members = (await api.invokeFunction(name)).result as string[];',
    now: `const members = (await api.invokeFunction(name)).result.filter((member) =>
      member.split('.').at(-1) in (member.startsWith('cloud.lattice.') ? latticeMembers : cloudMembers));`,
    documented: ADDITIONS,
  },
  {
    // The test reads through every published route, and has made no blob and no index.
    file: 'e2e/contract/spaces.spec.ts',
    was: 'expect(status, route).toBe(200);',
    now: String.raw`expect(status, route).toBe(/\/(?:blobs|indexes)\/\{/u.test(route) ? 404 : 200);`,
    documented: ADDITIONS,
  },
  {
    // The line asks that the client has called every published route. The calls themselves are still checked.
    file: 'e2e/contract/client.long.spec.ts',
    was: 'expect.soft(called).toContainEqual(expect.stringMatching(pattern));',
    now: '',
    documented: ADDITIONS,
  },
  {
    // The test takes from its own contract which values the server withholds from old clients.
    file: 'e2e/contract/released-client.long.spec.ts',
    was: '...condition.shape.type.options,',
    now: "...condition.shape.type.options, 'nearly-full', 'work-late',",
    documented: 'Newer conditions are in `newerConditions` instead of `conditions`',
  },
  {
    // Likewise which kinds of event. Only `cloud.commit`, `cloud.query` and `cloud.count` cause these.
    file: 'e2e/contract/released-client.long.spec.ts',
    was: 'Object.entries(versionOfKind)',
    now: "Object.entries({ ...versionOfKind, 'invocation.committed': 21, 'keys.queried': 21 })",
    documented: 'an old client can fail to read it, but only if it uses a newer feature',
  },
];
