import { expect, test } from 'vitest';
import { Lineages } from './lineages.ts';

/**
 * Simulates the runs that these notes lead to, level by level.
 * @param next the names that a run leads to
 */
function play(kind, first: string[], next: (name: string, depth: number) => string[]) {
  const [conditions, timers] = [[], []];
  const scope = {
    timers: { after: (_ms, wake) => (timers.push(wake), () => undefined) },
    signal: new AbortController().signal,
  };
  const lineages = new Lineages(
    { repeatsMax: 2_000, repeatPauseMs: 5, onLoop: (detail) => conditions.push(detail) },
    () => 10_000,
  );
  const notes = first.map((name) => ({ name, by: 'root', depth: 1 }));
  const counts = { ran: 0, failed: 0, slowed: 0, lastMs: 0 };
  for (const [index, { name, by, depth }] of notes.entries()) {
    const note = { kind, id: `n${index}`, by, depth };
    lineages.linkOf(scope, note, name);
    const { failure, notBeforeMs } = lineages.linkOf(scope, note, name);
    if (notBeforeMs !== undefined)
      Object.assign(counts, { slowed: counts.slowed + 1, lastMs: notBeforeMs });
    counts[failure === undefined ? 'ran' : 'failed'] += 1;
    if (failure === undefined)
      notes.push(
        ...next(name, depth).map((one) => ({ name: one, by: `${note.id}~2`, depth: depth + 1 })),
      );
  }
  return { ...counts, conditions, timers };
}

test('runs that multiply are slowed, and then stopped, and a condition names them until that is over', async () => {
  const { conditions, timers, ...counts } = play('change', ['resize'], (name) => [
    name,
    name,
    name,
  ]);
  expect(counts).toMatchObject({ ran: 2_001, slowed: 1_000, lastMs: 10_000 + 999 * 5 });
  expect(conditions).toEqual([
    expect.stringMatching(/resize.* slowed/u),
    expect.stringMatching(/resize.* runs fail/u),
  ]);
  while (timers.length > 0) await Promise.resolve(timers.pop()());
  expect(conditions).toEqual([expect.any(String), expect.any(String), undefined]);
});

test('a function that starts itself 40 times on two levels has all its leaves', () => {
  const forty = Array.from({ length: 40 }, () => 'part');
  const played = play('start', forty, (_name, depth) => (depth === 1 ? forty : []));
  expect(played).toMatchObject({ ran: 40 + 1_600, slowed: 600, failed: 0 });
});

test('a cycle of two functions counts too, and all starts of one run are one cause', () => {
  const other = (name) => (name === 'a' ? ['b', 'b'] : ['a', 'a']);
  expect(play('start', ['a', 'a', 'a'], other).ran).toBe(3 + 6 + 2_000);
});

test('a wide job without a cycle runs to completion, and so does one repeat for each of many keys', () => {
  const wide = (name) => Array.from({ length: name === 'split' ? 1_500 : 0 }, () => 'work');
  expect(play('start', ['split'], wide)).toMatchObject({ ran: 1_501, failed: 0 });
  const keys = Array.from({ length: 1_500 }, () => 'tidy');
  expect(play('change', keys, (name, depth) => (depth === 1 ? [name] : [])).failed).toBe(0);
});

test('a lineage ends at the depth limit', () => {
  expect(play('start', ['f'], (name) => [name])).toMatchObject({ ran: 16, failed: 1 });
});
