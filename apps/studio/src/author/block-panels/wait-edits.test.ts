import type { DagEdge, Wait } from '@stormglass/core';
import { assert, expect, test } from 'vitest';
import { fromDagBody } from '../../base/document/document.ts';
import { Sketch } from '../drawing/sketch.ts';
import { waitCommands, withKind } from './wait-edits.ts';

const choice = (name: string) => `result.choice == "${name}"`;

/** The condition of the line to each node after the change. */
function linesAfter(wait: Wait, whens: readonly (string | undefined)[], changed: Wait) {
  const ends = whens.map((_, at) => ({ id: `to${at}`, function: 'f' }));
  const edges = whens.map((when, at): DagEdge => ({ from: 'ask', to: `to${at}`, when }));
  const sketch = new Sketch(
    fromDagBody({ nodes: [{ id: 'ask', wait }, ...ends], edges }),
    undefined,
    [],
  );
  const commands = waitCommands(sketch, 'ask', changed);
  assert(typeof commands !== 'string');
  return Object.fromEntries(
    sketch.after(commands).document.edges.map(({ to, when }) => [to, when ?? 'always']),
  );
}

test('a renamed choice keeps its line', () => {
  expect(
    linesAfter({ answer: ['a', 'b'] }, [choice('a'), choice('b')], { answer: ['a', 'bc'] }),
  ).toEqual({ to0: choice('a'), to1: choice('bc') });
});

test('the line of a removed choice goes to no other choice', () => {
  expect(linesAfter({ answer: ['a', 'b'] }, [choice('a'), choice('b')], { answer: ['b'] })).toEqual(
    { to1: choice('b') },
  );
});

test('what followed a time follows only Yes once the wait asks', () => {
  const wait = { timeoutMs: 1_000 };
  expect(linesAfter(wait, [undefined], withKind(wait, 'approval'))).toEqual({ to0: 'result.ok' });
});

test('a wait for a time continues where Yes did, and has no other line', () => {
  const wait = { answer: 'yes-no' } as const;
  expect(linesAfter(wait, ['result.ok', '!result.ok', 'timeout'], withKind(wait, 'time'))).toEqual({
    to0: 'always',
  });
});

test.each<[string[], Wait['answer'], object]>([
  [['reject', 'accept'], 'yes-no', { to0: '!result.ok', to1: 'result.ok' }],
  [['deny', 'allow'], 'yes-no', {}],
  [['accept', 'reject'], ['no', 'yes'], {}],
  [['deny', 'allow'], undefined, {}],
])(
  'the lines of %j go to %j by what they mean, and never by their place',
  (from, answer, lines) => {
    expect(linesAfter({ answer: from }, from.map(choice), { answer })).toEqual(lines);
  },
);
