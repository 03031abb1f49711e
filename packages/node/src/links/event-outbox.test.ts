// The lines in which a worker sends its events, and back-pressure when the server lags.
import {
  type EmittedEvent,
  encodedEntry,
  entriesOf,
  type LogEntry,
  NumberedHits,
  type PlainHits,
  readsOfHits,
  type RuntimeEvent,
  type TimedEvent,
} from '@stormglass/contract';
import { CausalKnowledge } from '@stormglass/runtime';
import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import {
  BACKLOG_LENGTH_MAX,
  EventOutbox,
  readEventLines,
  writeEventLines,
} from './event-outbox.ts';

const EVENT = { kind: 'cluster.changed', change: 'worker-joined', id: 'w9' } satisfies RuntimeEvent;

test('[EXEC5] high-volume events are dropped while the backlog is too large', () => {
  const ends: (() => void)[] = [];
  const sent: number[] = [];
  const outbox = new EventOutbox({
    knowledge: new CausalKnowledge('w1.1'),
    clock: { nowUs: () => 0, wallMs: () => 0 },
    send: (first) => {
      sent.push(first);
    },
    atTurnEnd: (callback) => ends.push(callback),
  });
  const sendEvent = (characters: number): void => {
    const overhead = writeEventLines([{ at: 0, event: { ...EVENT, id: '' } }]).length;
    outbox.emit({ ...EVENT, id: 'x'.repeat(characters - overhead) });
    for (const end of ends.splice(0)) end();
  };
  sendEvent(BACKLOG_LENGTH_MAX - 1);
  expect(outbox.isListening('cache.read')).toBe(true);
  // Unsent events count towards the backlog.
  outbox.emit(EVENT);
  expect(outbox.isListening('cache.read')).toBe(false);
  expect(outbox.isListening('message.sent')).toBe(false);
  expect(outbox.isListening('function.finished')).toBe(true);
  expect(outbox.isListening('events.omitted')).toBe(true);
  sendEvent(BACKLOG_LENGTH_MAX + 1);
  expect(outbox.isListening('function.finished')).toBe(false);
  const { length: emitted } = sent;
  sendEvent(1_000);
  expect(sent).toHaveLength(emitted);
  outbox.onAcknowledged(BACKLOG_LENGTH_MAX * 1.5);
  expect(outbox.isListening('cache.read')).toBe(true);
});

test('[EXEC5] log lines of one turn leave in small batches, and count as long as they are', () => {
  const batches: number[] = [];
  const outbox = new EventOutbox({
    knowledge: new CausalKnowledge('w1.1'),
    clock: { nowUs: () => 0, wallMs: () => 0 },
    send: (_first, _count, lines) => batches.push(lines.length),
    atTurnEnd: () => undefined,
  });
  const line = { kind: 'log', level: 'info', text: 'x'.repeat(4_000) } as const;
  for (let n = 0; n < 20_000 && outbox.isListening('log'); n += 1) {
    outbox.emit({ ...line, invocation: 'i1', attempt: 1, worker: 'w1' });
  }
  outbox.flush();
  expect(Math.max(...batches)).toBeLessThan(2_000_000);
  expect(outbox.isListening('function.finished')).toBe(true);
});

const events: readonly TimedEvent[] = [
  { at: 0, event: { kind: 'cluster.changed', change: 'storage-joined', id: 's 1\n' } },
  {
    at: 2 ** 40 + 1,
    event: {
      kind: 'log',
      invocation: 'i1',
      attempt: 1,
      worker: 'w1',
      level: 'info',
      text: 'two\nlines and spaces, \u2028 \u{1F300} \uD800',
    },
  },
];

test('events are the same at the other end, whatever their texts hold', () => {
  const entries = readEventLines(writeEventLines(events), 2, 'w1');
  expect(entries?.map(({ at, kind, invocation }) => [at, kind, invocation])).toEqual([
    [0, 'cluster.changed', undefined],
    [2 ** 40 + 1, 'log', 'i1'],
  ]);
  expect(entries?.map((entry) => entry.event())).toEqual(events.map(({ event }) => event));
  expect(entries?.map((entry) => entry.text())).toEqual(
    events.map(({ event }) => JSON.stringify(event)),
  );
});

test.each([
  ['fewer events than announced', writeEventLines(events.slice(1)), 2],
  ['more events than announced', writeEventLines(events), 1],
  ['nothing', '', 1],
  ['no time', 'x log i1 {}', 1],
  ['no such kind', '1 toString i1 {}', 1],
  ['a line that is cut short', '1 log i1', 1],
  ['a version that was never sent', '1 run-line i1 {"events":"*","fields":[]}\t0', 1],
  ['a number beyond the limit', '1 run-line i1 {"events":"*","fields":[]}\t9999"key":"k"', 1],
  ['too many events', `1 run-line i1 {"events":"${'s'.repeat(20_000)}"}`, 1],
  ['too many hits', `1 run-line i1 {"events":"*"}\t0"key":"k"${'\t0'.repeat(20_000)}`, 1],
])('%s: the whole batch is refused', (_what, lines, count) => {
  expect(readEventLines(lines, count, 'w1')).toBeUndefined();
});

test('gathered reads leave together, after a millisecond or before any other event', () => {
  vi.useFakeTimers();
  const batches: string[][] = [];
  const outbox = new EventOutbox({
    knowledge: new CausalKnowledge('w1.1'),
    clock: { nowUs: () => 0, wallMs: () => 0 },
    send: (_first, count, lines) =>
      batches.push(
        readEventLines(lines, count, 'w1')!
          .flatMap(entriesOf)
          .map(({ kind }) => kind),
      ),
    atTurnEnd: (callback) => setTimeout(callback),
  });
  const read = (): void => {
    outbox.gather();
    outbox.emit({ kind: 'cache.read', invocation: 'i1', outcome: 'hit' } as RuntimeEvent);
    vi.advanceTimersByTime(0);
  };
  read();
  read();
  expect(batches).toEqual([]);
  vi.runAllTimers();
  read();
  outbox.emit(EVENT);
  vi.advanceTimersByTime(0);
  vi.useRealTimers();
  expect(batches).toEqual([
    ['cache.read', 'cache.read'],
    ['cache.read', EVENT.kind],
  ]);
});

/** An outbox, and the entries that the server makes of its batches. */
function linked() {
  const numbered = new NumberedHits();
  const link = { nowUs: 1_000, length: 0, entries: [] as LogEntry[] };
  const outbox = new EventOutbox({
    knowledge: new CausalKnowledge('w1.1'),
    clock: { nowUs: () => link.nowUs, wallMs: () => 0 },
    send: (first, count, lines) => {
      expect(first).toBe(link.entries.length);
      link.entries.push(...readEventLines(lines, count, 'w1', numbered)!);
      link.length += lines.length;
    },
    atTurnEnd: () => undefined,
  });
  return { outbox, link };
}

const text = fc.constantFrom('a', 'b', '', '"key":"k"', 'tab\t1 line\n', '$& \\', 'Ω\uD800');
const vector = fc.dictionary(fc.constantFrom('w1', 'key', '__proto__'), fc.nat(2), { maxKeys: 2 });
const sometimes = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined, freq: 2 });
const just = fc.constant;
const ofRun = fc.constantFrom(['i1'], ['i1~2'], ['i2'], ['i3', 'ann']);
const ofNode = {
  attempt: fc.nat(1),
  node: sometimes(text),
  worker: just('w1'),
  executor: sometimes(text),
};
const rule = fc.constantFrom('lww/local', 'causal/local-covers');
const summaries = [
  { version: {}, siblings: 0, bytes: 0 },
  { version: { key: 1 }, siblings: 1, bytes: 4, etag: 'e1', preview: '"\\t"' },
  { version: { a: 1, b: 1 }, siblings: 2, bytes: 2, etag: 'e2', values: [] },
  { version: { a: 2 }, siblings: 1, bytes: 2, etag: 'e3', preview: 'x'.repeat(2_000) },
];
const hit = fc.record({
  key: text,
  rule,
  required: sometimes(vector),
  summary: fc.constantFrom(...summaries),
});
const fieldsByKind = {
  'function.started': {
    ...ofNode,
    function: text,
    arguments: fc.dictionary(text, text),
    retry: sometimes(just(1)),
  },
  'function.finished': {
    ...{ ...ofNode, function: text, durationUs: fc.nat(2), status: just('succeeded') },
    ...{ result: sometimes(text), dropped: sometimes(just(true)) },
  },
  'function.triggered': {
    ...{ attempt: fc.nat(1), worker: just('w1'), from: text, to: text, bytes: fc.nat(2) },
    ...{
      readSet: just({}),
      dependencies: fc.dictionary(text, vector),
      taken: sometimes(fc.boolean()),
    },
  },
  'function.skipped': { ...ofNode, because: text, from: sometimes(text) },
  'cache.read': {
    ...{
      ...ofNode,
      key: text,
      outcome: fc.constantFrom('hit', 'miss', 'upstream'),
      version: vector,
    },
    ...{
      siblings: fc.nat(2),
      values: sometimes(just([])),
      rule,
      bytes: fc.nat(2),
      durationUs: fc.nat(2),
    },
  },
  'cache.write': {
    ...ofNode,
    key: text,
    version: vector,
    dependencies: just({}),
    operation: just('put'),
    bytes: fc.nat(2),
  },
  // In another order than a cache's.
  'cache.pinned': { worker: just('w1'), key: text, version: vector, attempt: fc.nat(1) },
  log: { ...ofNode, level: just('info'), text },
};
const fieldsOf = (kind: string, fields: Record<string, fc.Arbitrary<unknown>>) =>
  fc
    .tuple(ofRun, fc.record(fields))
    .map(([[invocation, space], own]) => ({ space, kind, invocation, ...own }));
const sharedByHits = {
  ...ofNode,
  outcome: just('hit'),
  together: sometimes(fc.nat(1)),
  durationUs: fc.nat(2),
};
const emitted = fc.oneof(
  ...Object.entries(fieldsByKind).map(([kind, fields]) => fieldsOf(kind, fields)),
  {
    weight: 2,
    arbitrary: fc.record({
      shared: fieldsOf('cache.read', sharedByHits),
      hits: fc.array(hit, { minLength: 1, maxLength: 4 }),
    }),
  },
  just('turn'),
) as fc.Arbitrary<EmittedEvent | PlainHits | 'turn'>;

const shown = (entry: LogEntry) => {
  const { at, kind, invocation, space, read } = entry;
  return { at, kind, invocation, space, read, raw: entry.rawText(), text: entry.text() };
};

test('run lines expand to the very texts that were emitted, and no event passes a possible cause', () => {
  const property = fc.property(fc.array(emitted, { maxLength: 40, size: 'max' }), (all) => {
    const { outbox, link } = linked();
    const expected: ReturnType<typeof shown>[] = [];
    for (const step of all) {
      link.nowUs += 7;
      if (step === 'turn') outbox.flush();
      else if ('hits' in step) outbox.emitHits(step);
      else outbox.emit(step);
      for (const event of step === 'turn' ? [] : 'hits' in step ? readsOfHits(step) : [step]) {
        const head = event as Pick<LogEntry, 'kind' | 'invocation'>;
        expected.push(
          shown(encodedEntry({ ...head, at: link.nowUs, text: JSON.stringify(event) }, 'w1')),
        );
      }
    }
    outbox.flush();
    const got = link.entries.flatMap(entriesOf).map(shown);
    expect(got.toSorted((a, b) => a.at - b.at)).toEqual(expected);
    expect(link.entries.reduce((sum, { count }) => sum + count, 0)).toBe(expected.length);
    expect(got.filter((one) => one.text.includes('cannot be read'))).toEqual([]);
    const passed = got.flatMap((received, index) =>
      got.slice(index).filter(({ at, kind, invocation, text: own }) => {
        const isOfOtherRun = invocation !== received.invocation;
        const isOfEarlierSegment =
          received.text.includes('"segment":') && !own.includes('"segment":');
        return (
          at < received.at &&
          !(kind.startsWith('function.') && (isOfOtherRun || isOfEarlierSegment))
        );
      }),
    );
    expect(passed).toEqual([]);
  });
  fc.assert(property, { numRuns: 80 });
});

const ORIGIN = { attempt: 1, node: 'n', worker: 'w1' };
const startOf = (invocation: string): EmittedEvent => {
  return { kind: 'function.started', invocation, ...ORIGIN, function: 'f' };
};
const hitsOn = (keys: readonly string[]): PlainHits => ({
  shared: { kind: 'cache.read', invocation: 'i1', ...ORIGIN, outcome: 'hit', durationUs: 1 },
  hits: keys.map((key) => ({ key, rule: 'lww/local', summary: summaries[1]! })),
});

test('runs that take turns have one line each', () => {
  const { outbox, link } = linked();
  for (const id of ['i1', 'i2', 'i1', 'i2', 'i1']) outbox.emit(startOf(id));
  outbox.flush();
  expect(link.entries.map(({ invocation, count }) => `${invocation} ${count}`)).toEqual([
    'i1 3',
    'i2 2',
  ]);
});

test('a version crosses the link once, and again when its number was given to another', () => {
  const { outbox, link } = linked();
  const send = (keys: readonly string[]): string => {
    const before = link.length;
    outbox.emitHits(hitsOn(keys));
    outbox.flush();
    const [first] = entriesOf(link.entries.at(-1)!);
    expect(first!.event()).toMatchObject({ key: keys[0], etag: 'e1' });
    return link.length - before > 160 ? 'text' : 'number';
  };
  expect([send(['k']), send(['k'])]).toEqual(['text', 'number']);
  send(Array.from({ length: 8_200 }, (_, index) => `other${index}`));
  expect([send(['k']), send(['other8199']), send(['other0'])]).toEqual(['text', 'number', 'text']);
  expect(entriesOf(link.entries[1]!)[0]!.event()).toMatchObject({ key: 'k' });
});

test.each([
  ['{"events":"sf","fields":[', 2],
  ['{"events":"s**","fields":[0,0,7,0,1,0,9]}', 3],
  ['{"events":"s","fields":[0,0,{"kind":"function.started","invocation":"i2"}]}', 1],
  ['{"events":"?"}', 1],
  ['{"events":"s","fields":[0,{"toString":0}]}', 1],
  ['{"events":"s","fields":[0,1,{"toString":0}]}', 1],
  ['{"events":"*","fields":[0,1,0,{"toString":0}]}', 1],
])('the damaged run line %s reads as one error for each event', (line, count) => {
  const [entry] = readEventLines(`1 run-line i1 ${line}`, 1, 'w1')!;
  expect(entry!.count).toBe(count);
  expect(entriesOf(entry!).map((part) => part.event())).toMatchObject(
    Array.from({ length: count }, () => ({ kind: 'log', level: 'error', invocation: 'i1' })),
  );
});

test('a line that repeats a long value in each event expands to a bounded text', () => {
  const name = 'f'.repeat(2 ** 20);
  const { outbox, link } = linked();
  for (let count = 0; count < 100; count += 1)
    outbox.emit({ kind: 'function.started', invocation: 'i1', ...ORIGIN, function: name });
  outbox.flush();
  const lengths = link.entries.flatMap(entriesOf).map(({ length }) => length);
  expect(lengths).toHaveLength(100);
  expect(lengths[0]).toBeGreaterThan(2 ** 20);
  expect(lengths.reduce((sum, length) => sum + length)).toBeLessThan(40 * 2 ** 20);
});
