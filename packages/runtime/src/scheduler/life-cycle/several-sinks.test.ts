// What the scheduler sends to, and collects from, a DAG of parallel nodes.
import {
  clockOf,
  type ConsistencyLevel,
  emptySession,
  encodeSessionToken,
  mergeSessions,
  registerOf,
  type Session,
} from '@stormglass/core';
import { expect, test } from 'vitest';
import { KEYS_PER_TURN_MAX, RESULTS_LENGTH_MAX } from '../../limits.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { entriesLookedUp } from '../../testkit/entries-set.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { startScheduler } from '../../testkit/scheduler-stage.ts';
import { Pieces } from '../../turns/pieces.ts';
import { SessionMerger } from '../state/session-merger.ts';

const IDENTITY = { key: 'once', digests: new Map() };

/** Invokes the DAG of the sinks `a` and `b`. */
function invoked(request: Partial<MessageOf<'scheduler.invoke'>> = {}) {
  const { scheduler, stage, invoke, cancel } = startScheduler(3);
  invoke('main', 'registering');
  cancel('registering');
  stage.sent.length = 0;
  scheduler.receive({
    type: 'scheduler.invoke',
    request: 2,
    from: 'client',
    space: 'main',
    invocation: 'i',
    target: { dag: 'd' },
    arguments: new Map(),
    trace: false,
    ...request,
  });
  const sink = (node: string, session: Session, value?: string): void =>
    scheduler.receive({
      type: 'scheduler.sink',
      invocation: 'i',
      attempt: 1,
      node,
      session,
      value,
    });
  /**
   * Runs more event-loop turns than any test needs. Returns the highest number of map lookups in a single
   * turn.
   */
  const runTurns = (): number =>
    Math.max(...Array.from({ length: 500 }, () => entriesLookedUp(() => stage.advance(0))));
  return { scheduler, stage, sink, cancel, runTurns };
}

const write = registerOf({
  writer: 'w',
  timestamp: 1,
  context: new Map(),
  dependencies: new Map(),
  value: '1',
});

test('[SCHED11] results over the limit fail the invocation, and only the failure is saved', () => {
  const session = { ...emptySession('i', 1, 'lww'), writes: new Map([['k', write]]) };
  const half = '1'.repeat(RESULTS_LENGTH_MAX / 2);
  const commitFor = (last: string) => {
    const { stage, sink } = invoked({ identity: IDENTITY });
    sink('a', session, half);
    sink('b', session, last);
    const [{ writes, idempotentResult } = expect.unreachable()] = stage.take('storage.commit');
    const { failure, results } = idempotentResult!.answer;
    return [writes.length, failure?.type, results.get('a')?.length];
  };
  expect(commitFor(half)).toEqual([1, undefined, half.length]);
  expect(commitFor(`${half}1`)).toEqual([0, 'value-too-large', undefined]);
});

const KEYS = 20 * KEYS_PER_TURN_MAX;
const LOOKUPS_PER_TURN_MAX = 20 * KEYS_PER_TURN_MAX;
const version = (count: number) => clockOf([['w', count]]);

/** A session that has read the keys from `k0` on, and the further keys in the given versions. */
function reader(level: ConsistencyLevel, further: Record<string, number> = {}): Session {
  const versions = [
    ...Array.from({ length: KEYS }, (_, index) => [`k${index}`, 1] as const),
    ...Object.entries(further),
  ].map(([key, count]) => [key, version(count)] as const);
  return {
    ...emptySession('i', 1, level),
    reads: new Map(versions.map(([key, read]) => [key, { version: read, holders: ['w1'] }])),
    causalContext: new Map(level === 'single-key-causal' ? [] : versions),
    participants: ['w1'],
  };
}

test.each(['single-key-causal', 'causal', 'causal-cut'] as const)(
  '[SCHED12] at %s large sessions are merged in turns, to the same token',
  (consistency) => {
    const { stage, sink, runTurns } = invoked({ consistency });
    const [a, b] = [reader(consistency, { a: 1 }), reader(consistency, { b: 2 })];
    const onArrival = entriesLookedUp(() => {
      sink('a', a);
      sink('b', b);
    });
    expect(Math.max(onArrival, runTurns())).toBeLessThan(LOOKUPS_PER_TURN_MAX);
    const sessionToken = encodeSessionToken(mergeSessions([a, b]).session);
    expect(stage.take('invoked')).toMatchObject([{ failure: undefined, sessionToken }]);
  },
);

test.each(['ab', 'ba'])(
  '[SCHED12] large sessions that do not form a cut restart, in order %s',
  (order) => {
    const { stage, sink, runTurns } = invoked({ consistency: 'causal-cut' });
    const readRequirements = new Map([['old', { clock: version(2), holders: [] }]]);
    const sessions = new Map([
      ['a', reader('causal-cut', { twice: 1, old: 1 })],
      ['b', { ...reader('causal-cut', { twice: 3 }), readRequirements }],
    ]);
    for (const node of order) sink(node, sessions.get(node)!);
    runTurns();
    const [pin] = stage.take('cache.pin');
    expect(pin?.keys).toEqual(['old', 'twice']);
    expect(Object.fromEntries(pin!.session.readRequirements)).toMatchObject({
      old: { clock: version(2) },
      twice: { clock: version(3) },
    });
  },
);

test('[SCHED12] the writes of a small and a large session commit together, unless cancelled', () => {
  const committedKeys = (isCancelled: boolean) => {
    const { stage, sink, cancel, runTurns } = invoked({ consistency: 'repeatable-read' });
    sink('a', { ...emptySession('i', 1, 'repeatable-read'), writes: new Map([['x', write]]) });
    sink('b', { ...reader('repeatable-read'), writes: new Map([['y', write]]) });
    stage.advance(0);
    if (isCancelled) cancel('i');
    runTurns();
    return stage.take('storage.commit').map(({ writes }) => writes.map(([key]) => key).toSorted());
  };
  expect(committedKeys(false)).toEqual([['x', 'y']]);
  expect(committedKeys(true)).toEqual([]);
});

test('[SCHED13] an executor gets the values of its own nodes, and the references of all', () => {
  const ofNode = (node: string) =>
    new Map([
      ['x', { value: `"${node}"` }],
      ['y', { ref: node }],
    ] as [string, { value: string } | { ref: string }][]);
  const { stage } = invoked({ arguments: new Map(['a', 'b'].map((node) => [node, ofNode(node)])) });
  const sent = stage
    .take('executor.start')
    .map((start) => ['a', 'b'].map((node) => [...start.arguments.get(node)!.keys()].join('')));
  expect(sent).toEqual([
    ['xy', 'y'],
    ['y', 'xy'],
  ]);
});

test('[SCHED9] a long token for an idempotency record is encoded in turns', () => {
  const { stage, sink, runTurns } = invoked({ consistency: 'causal', identity: IDENTITY });
  const session = reader('causal');
  sink('a', session);
  sink('b', emptySession('i', 1, 'causal'));
  expect(runTurns()).toBeLessThan(LOOKUPS_PER_TURN_MAX);
  const [commit] = stage.take('storage.commit');
  expect(commit?.idempotentResult?.answer.sessionToken).toBe(encodeSessionToken(session));
});

test('[SCHED9] after a conflict a long token still goes to the executors undecoded', () => {
  const sessionToken = encodeSessionToken(reader('causal-cut'));
  const { scheduler, stage } = invoked({ consistency: 'causal-cut', sessionToken });
  stage.take('executor.start');
  scheduler.receive({
    type: 'scheduler.restart',
    invocation: 'i',
    attempt: 1,
    node: 'a',
    reason: { cause: '', conflicts: ['k0'], minimumVersions: new Map([['k0', version(2)]]) },
    participants: [],
  });
  const { session } = stage.take('cache.pin')[0]!;
  expect(session.readRequirements.size).toBe(1);
  scheduler.receive({ type: 'cache.get-result', request: 0, found: [], session });
  expect(stage.take('executor.start')[0]).toMatchObject({ session, sessionToken });
});

test('[SCHED12] many small sessions share their turns', () => {
  const stage = new RoleStage();
  const empty = emptySession('i', 1, 'causal');
  const merger = new SessionMerger(empty, mergeSessions, new Pieces(stage.ports.timers));
  for (let sink = 0; sink < 2_000; sink += 1)
    merger.add({ ...empty, writes: new Map([[`k${sink}`, write]]) });
  let writes = 0;
  merger.end(({ session }) => (writes = session.writes.size));
  for (let turn = 0; turn < 50; turn += 1) stage.advance(0);
  expect(writes).toBe(2_000);
});

test('[SCHED8] a reader of a write whose attempt has stopped restarts immediately', () => {
  const { scheduler, stage, cancel } = invoked({ consistency: 'causal', identity: IDENTITY });
  const request = { type: 'scheduler.invoke', request: 3, from: 'client', trace: false } as const;
  scheduler.receive({ ...request, invocation: 'j', target: { dag: 'd' }, arguments: new Map() });
  // The cancellation is still being recorded when the reader ends.
  cancel('i');
  stage.sent.length = 0;
  const session = { ...emptySession('j', 1, 'causal'), commitsAfter: ['i#1'] };
  for (const node of ['a', 'b'])
    scheduler.receive({ type: 'scheduler.sink', invocation: 'j', attempt: 1, node, session });
  expect(stage.take('executor.start')[0]?.session).toMatchObject({ invocation: 'j', attempt: 2 });
});
