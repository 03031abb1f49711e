import { type EventRecord, type InvocationTrace, timelineOf } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { callViewOf } from './code/call-view.ts';
import { floorsOfTwo } from './floors.ts';
import { type Letter, type Side, stopSentence, stopsOf } from './two-runs.ts';

const STOCK = { 'w1.1': 2_000_004, 'w2.1': 2_000_009 };

/** A run that gets `from` and puts `to`, at these times. An old trace has no lines. */
function sideOf(
  letter: Letter,
  times: readonly number[],
  [from, to] = ['k', 'k'],
  hasLines = true,
): Side {
  const worker = letter === 'A' ? 'w1' : 'w2';
  const version = { ...STOCK, [`${worker}.1`]: 2_000_020 };
  const ofNode = { attempt: 1, node: 'take', worker, executor: `${worker}/e1` };
  const read = { key: from, version: STOCK, siblings: 1, preview: '5', outcome: 'hit', held: [] };
  const lineOf = (line: number) => (hasLines ? { line } : {});
  const events = [
    { kind: 'function.started', ...ofNode, function: 'take' },
    { kind: 'cache.read', ...ofNode, ...read, rule: 'causal/local', durationUs: 1, ...lineOf(2) },
    {
      kind: 'cache.write',
      ...ofNode,
      key: to,
      version,
      operation: 'put',
      preview: '4',
      ...lineOf(3),
    },
    { kind: 'function.finished', ...ofNode, status: 'succeeded', result: '4' },
    {
      kind: 'storage.merged',
      storage: 's1',
      key: to,
      incoming: version,
      after: version,
      siblings: 1,
    },
  ].map(
    (event, at) => ({ ...event, invocation: letter, at: times[at], seq: times[at] }) as EventRecord,
  );
  const trace = { invocation: letter, events } as InvocationTrace;
  return { letter, name: letter, trace, timeline: timelineOf(trace) };
}

function narrate(sides: readonly [Side, Side], key: string): readonly string[] {
  const stops = stopsOf(sides, key);
  return stops.map((stop, at) => {
    const past = stops.slice(0, at + 1);
    const other = sides.find((side) => side !== stop.side)!;
    const words = stopSentence(past, other, false).map((part) =>
      typeof part === 'string' ? part : Object.values(part)[0],
    );
    return `${words.join('')} ${floorsOfTwo(sides, past, stop, key).comparison?.kind ?? ''}`.trim();
  });
}

test('two runs that lose an update are narrated in the order of time, and collide at the later put', () => {
  expect(narrate([sideOf('A', [1, 2, 5, 6, 7]), sideOf('B', [3, 4, 8, 9, 10])], 'k')).toEqual([
    'A gets 5.',
    'B gets 5 too.',
    'A puts 4.',
    'A commits. stale',
    'B puts 4 too. It has not seen the put of A. concurrent',
    'B commits. concurrent',
  ]);
});

test('a run that ended before the other began has no stale read, but the later one can', () => {
  const [first, second] = [sideOf('A', [1, 2, 3, 4, 5], ['k', 'x']), sideOf('B', [6, 7, 8, 9, 10])];
  expect(narrate([first, second], 'k').at(-1)).toBe('B commits.');
  const [writer, reader] = [
    sideOf('A', [1, 2, 3, 4, 5]),
    sideOf('B', [6, 7, 8, 9, 10], ['k', 'x']),
  ];
  expect(narrate([writer, reader], 'k').at(-1)).toBe(
    'B gets 5 too. It has not seen the put of A. stale',
  );
});

test('in a skew, the key that the other run writes has stops too', () => {
  const sides = [
    sideOf('A', [1, 2, 5, 6, 7], ['x', 'y']),
    sideOf('B', [3, 4, 8, 9, 10], ['y', 'x']),
  ] as const;
  expect(
    stopsOf(sides, 'x')
      .map(({ moment }) => moment.key)
      .join(),
  ).toBe('x,y,y,y,x,x');
});

test('a call stands on the line of its last operation, and on none in an old trace', () => {
  const linesOf = (hasLines: boolean) => {
    const { timeline } = sideOf('A', [1, 2, 3, 4, 5], undefined, hasLines);
    return [1, 2, 3, 4, 5].map((seq) => {
      const call = callViewOf(timeline, 'take', ({ record }) => record.seq <= seq);
      return `${call.status} ${call.line ?? '-'}${call.hasLines ? '' : ' old'}`;
    });
  };
  expect(linesOf(true)).toEqual([
    'running -',
    'running 2',
    'running 3',
    'returned -',
    'committed -',
  ]);
  expect(linesOf(false).slice(2, 4)).toEqual(['running - old', 'returned - old']);
});
