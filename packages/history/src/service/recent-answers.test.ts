import { expect, test } from 'vitest';
import { outlastsBlocks, readKeyVersions } from '../keys/key-versions.ts';
import { findRuns } from '../search/find-runs.ts';
import { OpenBlock } from '../store/block.ts';
import { fillHistory } from '../testkit/test-history.ts';
import { makeHistoryService } from './history-service.ts';
import { RecentAnswers } from './recent-answers.ts';

const runs = Array.from({ length: 400 }, (_, at) => ({
  dag: 'd',
  arguments: { at },
  reads: [],
  writes: [at % 10 === 0 ? 'k' : 'other'],
}));

function append(store, terms: readonly string[] = []): void {
  const clocks = { epochMs: 0, closedMs: Date.UTC(2026, 1, 1), driftMs: 0, lastOrdinal: 0 };
  store.append({ ...new OpenBlock(store.newest + 1).close(clocks), terms });
}

const changes = {
  nothing: () => undefined,
  'an unrelated block': append,
  'a read of the key': (store) => append(store, ['read "k"']),
  'a change of the key': (store) => append(store, ['change "k"']),
  'a forgetting': (store) => store.rewrite(1, () => undefined, ''),
  'a dropped block': (store) => store.database.statement('UPDATE dropped SET last_block = 1').run(),
};

test.each([
  ['nothing', true, 1],
  ['nothing', false, 1],
  ['an unrelated block', true, 1],
  ['an unrelated block', false, 2],
  ['a read of the key', true, 2],
  ['a change of the key', true, 2],
  ['a forgetting', true, 2],
  ['a dropped block', true, 2],
])(
  "after %s, a key's page (all runs ended: %s) has taken %i searches",
  (change, haveEnded, count) => {
    const store = fillHistory(runs, 10)();
    const query = { key: 'k', limit: 50, beforeUs: Infinity };
    const recent = new RecentAnswers(store);
    let searches = 0;
    const search = () => {
      searches += 1;
      const page = { ...readKeyVersions(store, query), writes: [{ invocation: 'r' }] };
      return {
        ...page,
        programs: new Map(haveEnded ? [...page.programs, ['r', {}]] : page.programs),
      };
    };
    const poll = () =>
      recent.get(query, search, (page, first) => outlastsBlocks(store, 'k', page, first));
    poll();
    changes[change](store);
    poll();
    poll();
    expect(searches).toBe(count);
  },
);

test('a repeated search for text does not read the blocks that lack it again', () => {
  const store = fillHistory(runs, 10)();
  const workOfSearch = (): number => {
    const before = store.work;
    expect(findRuns(store, { targets: [], argument: 'at: 137' }, 50).runs).toHaveLength(1);
    return store.work - before;
  };
  const first = workOfSearch();
  expect(workOfSearch()).toBeLessThan(first / 4);
});

test('runs are counted again only when the history or the runs in memory have changed', async () => {
  const service = makeHistoryService({ path: ':memory:', bytesMax: 2 ** 24 });
  const count = (...counted: string[]) => service.count({ targets: [] }, counted);
  const first = await count('a');
  expect(await count('a')).toBe(first);
  expect((await count('a', 'b')).runs).toBe(2);
  append({ append: service.append, newest: 0 });
  expect(await count('a')).not.toBe(first);
  await service.close();
});
