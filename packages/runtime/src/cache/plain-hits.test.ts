// The plain hits of one get, which are emitted together, and the settled hits among them.
import { type PlainHits, readsOfHits } from '@stormglass/contract';
import {
  allLevels,
  type ConsistencyLevel,
  correctedProtocol,
  decideRead,
  type ProtocolStrategies,
  qualify,
  registerOf,
  versionOf,
  withRequirement,
} from '@stormglass/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { withLocalEvents } from '../cluster/local-events.ts';
import { CacheStage, causal } from '../testkit/cache-stage.ts';

/** The cache has the keys `a` to `d`. `order` has the keys of each event, and the replies. */
function warmStage() {
  const stage = new CacheStage();
  for (const key of ['a', 'b', 'c', 'd']) {
    stage.get(stage.session('lww'), key);
    stage.store(key, causal(key, [key, 1]));
  }
  const order: string[] = [];
  Object.assign(stage.ports.events, {
    emit: (event: { kind: string; key: string }) =>
      event.kind === 'cache.read' && order.push(`one ${event.key}`),
    emitHits: ({ hits }: PlainHits) => order.push(hits.map(({ key }) => key).join(' ')),
  });
  const { send } = stage.ports.transport;
  Object.assign(stage.ports.transport, {
    send: (...[to, message]: Parameters<typeof send>) => {
      if (message.type === 'cache.get-result') order.push('reply');
      send(to, message);
    },
  });
  return { stage, order };
}

test.each(['lww', 'causal'] as const)(
  '[CACHE45] %s: the events of hits keep their order',
  (level) => {
    const { stage, order } = warmStage();
    const session = stage.write(stage.session(level, 'i2'), 'c', { type: 'put', value: '1' });
    stage.get(session, 'a', 'b', 'c', 'd');
    expect(order).toEqual(['a b', 'one c', 'd', 'reply']);
  },
);

test('[CACHE45] hits do not wait for the misses of their get', () => {
  const { stage, order } = warmStage();
  stage.get(stage.session('lww'), 'a', 'cold', 'b');
  expect(order).toEqual(['a b']);
  stage.store('cold', 'absent');
  expect(order).toEqual(['a b', 'one cold', 'reply']);
});

test('[CACHE45] the events of hits in a space begin with the space, and have keys without its prefix', () => {
  const stage = new CacheStage();
  const emitted: PlainHits[] = [];
  const events = { ...stage.ports.events, emitHits: (hits: PlainHits) => emitted.push(hits) };
  Object.assign(stage.ports, { events: withLocalEvents({ ...stage.ports, events }).events });
  const key = qualify('ann', 'k');
  stage.get(stage.session('lww'), key);
  stage.store(key, 'absent');
  stage.get(stage.session('lww'), key, key);
  expect(emitted.flatMap(readsOfHits)).toMatchObject([{ key: 'k' }, { key: 'k' }]);
  expect(Object.entries(emitted[0]!.shared)[0]).toEqual(['space', 'ann']);
});

const KEYS = ['a', 'b', 'c', qualify('ann', 'a')];
const anyKey = fc.constantFrom(...KEYS);
const anyRun = fc.nat(2);
const anyGet = fc.record({
  type: fc.constant('get'),
  run: anyRun,
  keys: fc.array(anyKey, { minLength: 1, maxLength: 5 }),
  // Another branch of the attempt shares its pins, but has a session without its reads.
  isBranch: fc.boolean(),
});
const anyStep = fc.oneof(
  { arbitrary: anyGet, weight: 6 },
  { arbitrary: fc.record({ type: fc.constant('stabilise') }), weight: 2 },
  { arbitrary: fc.record({ type: fc.constant('answer') }), weight: 2 },
  fc.record({ type: fc.constantFrom('push', 'delete'), key: anyKey, needs: fc.option(anyKey) }),
  fc.record({ type: fc.constantFrom('put', 'return', 'require'), run: anyRun, key: anyKey }),
  fc.record({ type: fc.constantFrom('finish', 'end'), run: anyRun }),
  fc.record({ type: fc.constantFrom('evict', 'evict', 'lapse'), key: anyKey }),
);
type Step = typeof anyStep extends fc.Arbitrary<infer Drawn> ? Drawn : never;

/** Plays three runs while the store changes, and returns everything that the cache sent and emitted. */
function play(levels: ConsistencyLevel[], steps: Step[], strategies: ProtocolStrategies) {
  const stage = new CacheStage({ registration: 1, strategies, keysPerTurnMax: 3 });
  const sent: unknown[] = [];
  const stored = new Map(KEYS.slice(1).map((key) => [key, causal(key, ['x', 1])]));
  const versions = () => new Map([...stored].map(([key, capsule]) => [key, versionOf(capsule)]));
  const sessions = levels.map((level, run) => stage.session(level, `i${run}`));
  const { send } = stage.ports.transport;
  Object.assign(stage.ports.transport, {
    send: (...[to, message]: Parameters<typeof send>) => {
      sent.push(structuredClone(message));
      send(to, message);
      if (message.type !== 'cache.get-result' && message.type !== 'cache.write-result') return;
      const run = sessions.findIndex(
        (session) => session.invocation === message.session.invocation,
      );
      if (run >= 0) sessions[run] = message.session;
    },
  });
  const answer = () => {
    for (const fetch of stage.takeFetches()) stage.reply(fetch, stored.get(fetch.key) ?? 'absent');
  };
  stage.get(stage.session('lww', 'warm'), ...KEYS.slice(0, 3));
  answer();
  for (const [at, step] of steps.entries()) {
    const run = 'run' in step ? step.run : 0;
    const session = sessions[run]!;
    const { level, invocation } = session;
    if (step.type === 'get') {
      const asking = step.isBranch ? stage.session(level, invocation) : session;
      stage.sendGet(asking, step.keys, 'n', true);
    } else if (step.type === 'answer') answer();
    else if (step.type === 'stabilise') {
      stage.advance(200);
      stage.registered({ stable: versions() });
    } else if (step.type === 'push' || step.type === 'delete') {
      const write = {
        writer: 'x',
        counter: at + 2,
        timestamp: 2 ** 50 + at,
        context: versionOf(stored.get(step.key)),
        dependencies: new Map([...versions()].filter(([key]) => key === step.needs)),
        value: step.type === 'push' ? `${at}` : null,
      };
      stored.set(step.key, registerOf(write));
      stage.push(step.key, registerOf(write));
    } else if (step.type === 'put' || step.type === 'return') {
      stage.sendWrite(session, step.key, { type: 'put', value: `${at}` });
      if (step.type === 'return')
        stage.cache.receive({ type: 'cache.returned', node: 'n', session: sessions[run]! });
    } else if (step.type === 'require')
      sessions[run] = withRequirement(session, step.key, versionOf(stored.get(step.key)), false);
    else if (step.type === 'evict') stage.cache.evict(step.key);
    else if (step.type === 'lapse') stage.advance(25_000);
    else {
      stage.finish(invocation);
      if (step.type === 'finish') sessions[run] = stage.session(level, `i${run}-${at}`);
    }
    sent.push(stage.cache.statistics());
  }
  stage.advance(1);
  return { sent, emitted: stage.emitted };
}

test.each(allLevels)('[CACHE46] %s: settled hits change no message and no event', (level) => {
  let settled = 0;
  const withShortWay: ProtocolStrategies = {
    ...correctedProtocol,
    isSettled: (...given) => {
      const isSettled = correctedProtocol.isSettled(...given);
      if (isSettled) settled += 1;
      return isSettled;
    },
  };
  // Replacing `decideRead` disables settled hits, so the cache calls it for every read.
  const withoutShortWay = { ...correctedProtocol, decideRead: decideRead.bind(undefined) };
  const anySteps = fc.array(anyStep, { minLength: 15, maxLength: 30 });
  fc.assert(
    fc.property(fc.constantFrom(...allLevels), anySteps, (other, steps) => {
      const levels = [level, 'causal' as const, other];
      expect(play(levels, steps, withShortWay)).toEqual(play(levels, steps, withoutShortWay));
    }),
    { numRuns: 25 },
  );
  expect(settled).toBeGreaterThan(0);
});

test('[CACHE46] an attempt whose lease has lapsed restarts, even if it asks only for settled keys', () => {
  const get = (keys: string[]) => ({ type: 'get', run: 0, keys, isBranch: true }) as const;
  const steps: Step[] = [
    get(['a']),
    { type: 'lapse', key: 'a' },
    { type: 'stabilise' },
    get(['a', 'a']),
  ];
  const { sent } = play(['serializable'], steps, correctedProtocol);
  expect(sent.at(-2)).toMatchObject({
    found: [],
    restart: { cause: expect.stringContaining('could not reach storage') },
  });
});

test('[CACHE46] the event of a hit lists the older version that the attempt has in its snapshot', () => {
  const get = (keys: string[]) => ({ type: 'get', run: 0, keys, isBranch: false }) as const;
  const steps: Step[] = [
    get(['a']),
    { type: 'push', key: 'b', needs: null },
    { type: 'stabilise' },
    get(['b', 'a']),
  ];
  const { emitted } = play(['serializable'], steps, correctedProtocol);
  expect(
    emitted.findLast(({ kind, key }) => kind === 'cache.read' && key === 'b').held,
  ).toMatchObject([
    { source: 'local', verdict: 'served' },
    { source: 'snapshot', verdict: 'unused', version: { x: 1 } },
  ]);
});
