// From a real decision to its candidates, and from those to the sentences.
import { expect, test } from 'vitest';
import {
  type ConsistencyLevel,
  decideRead,
  EMPTY_CLOCK,
  NO_DEPENDENCIES,
  type ReadInput,
  readRules,
  recordRead,
  recordWrite,
  registerOf,
  startSession,
  versionOf,
} from '@stormglass/core';
import { toVersionVector } from '../values/version-vector.ts';
import { candidatesOf, type ReadFetches, restartCauseOf } from './read-facts.ts';
import { becauseOf, explainRead, explainSiblings, type ReadFacts } from './read-sentences.ts';

const written = (writer: string, counter: number, dependencies = NO_DEPENDENCIES) =>
  registerOf({
    writer,
    counter,
    timestamp: counter,
    context: EMPTY_CLOCK,
    dependencies,
    value: '1',
  });
const [a1, a2, b1] = [written('a', 1), written('a', 2), written('b', 1)];

const begun = (level: ConsistencyLevel) => startSession({ invocation: 'i', attempt: 1, level });
const afterReading = (level: ConsistencyLevel, key = 'k') =>
  recordRead(begun(level), { key, capsule: a1, self: 'w2', closure: NO_DEPENDENCIES });

const cold: ReadInput = {
  key: 'k',
  self: 'w1',
  session: begun('causal'),
  local: undefined,
  pinned: undefined,
  upstream: undefined,
  storeAsked: false,
};

function read(changes: Partial<ReadInput>, fetches: ReadFetches = {}): ReadFacts {
  const input = { ...cold, ...changes };
  const decision = decideRead(input);
  if (decision.kind !== 'serve') throw new Error(`not served: ${decision.rule}`);
  return {
    key: 'k',
    worker: 'w1',
    rule: decision.rule,
    version: toVersionVector(versionOf(decision.capsule)),
    required: decision.required && toVersionVector(decision.required),
    from: fetches.storage,
    held: candidatesOf(input, decision, fetches),
  };
}

test('a read of a version that is not durable does not say that the cache has it', () => {
  const early = { ...read({ local: a1 }), commitsAfter: ['i0'] };
  expect(explainRead(early)).toBe(
    'Another run just wrote it, and passed it on. ' +
      'It is not stored yet, so this run commits after the run that wrote it.',
  );
  expect(becauseOf(early)).toContain('It is not durable yet, so this commits after i0.');
});

test('the plain reasons of the usual reads', () => {
  const reads = [
    read({ session: recordWrite(cold.session, { key: 'k', capsule: a1 }) }),
    read({ local: a1 }),
    read({ local: a2, session: afterReading('causal') }),
    read({ local: a1, storeAsked: true }, { storage: 's1' }),
    read({ local: 'absent', session: begun('lww') }),
  ];
  expect(reads.map((facts) => explainRead(facts))).toEqual([
    'This run wrote it itself, and its own writes come first.',
    'w1’s cache has it, and nothing that this run had seen asks for more.',
    'w1’s cache has what this run needs after what it has read: at least {a: 1}.',
    'w1’s cache had no copy, so it asked s1. Nothing that this run had seen asks for more.',
    'w1’s cache knows that there is none, and this level asks for no more.',
  ]);
  expect(explainSiblings(['phone', 'laptop'])).toBe(
    'phone and laptop wrote concurrently. ' +
      'Neither had seen the other’s write, so neither may replace it.',
  );
});

test('[ENTRY3] the sentence of every rule names the key', () => {
  for (const rule of readRules) {
    expect(becauseOf({ ...read({ local: a1 }), rule })).toMatch(/^[^.].*\bk\b.*\.$/u);
  }
});

test('a concurrent local copy is joined with the answer of another cache', () => {
  const upstreamAnswers = new Map([
    ['w2', a1],
    ['w3', undefined],
  ]);
  const facts = read(
    { session: afterReading('causal'), local: b1, upstream: a1 },
    { upstreamAnswers },
  );
  expect(facts.held).toEqual([
    { source: 'local', verdict: 'joined', version: { b: 1 } },
    { source: 'upstream', from: 'w2', verdict: 'joined', version: { a: 1 } },
    { source: 'upstream', from: 'w3', verdict: 'none' },
  ]);
  expect(becauseOf(facts)).toBe(
    'w1 holds k {b: 1}, which does not cover {a: 1} that this session needs; ' +
      'joined with what w2 sent it is {a: 1, b: 1}, which covers {a: 1}.',
  );
});

test('storage serves what the cache lacks when the other cache is silent', () => {
  const { held } = read(
    { session: afterReading('causal'), local: a2, upstream: 'unreachable', storeAsked: true },
    { localBefore: 'absent', upstreamAnswers: new Map([['w2', 'unreachable']]), storage: 's1' },
  );
  expect(held).toEqual([
    { source: 'local', verdict: 'too-old', version: {} },
    { source: 'upstream', from: 'w2', verdict: 'no-answer' },
    { source: 'store', from: 's1', verdict: 'served' },
  ]);
});

test('a cached absence that is refused is not a missing copy', () => {
  const fetched = { session: afterReading('causal'), local: a2, upstream: 'unreachable' } as const;
  const reasons = (['absent', undefined] as const).map((localBefore) =>
    explainRead(read({ ...fetched, storeAsked: true }, { localBefore, storage: 's1' })),
  );
  expect(reasons.map((reason) => reason.split('. ')[0])).toEqual([
    'w1’s cache remembered that there was none, which is too old, so it asked s1',
    'w1’s cache had no copy, so it asked s1',
  ]);
});

test('repeatable read refuses a newer copy for the pinned one', () => {
  const facts = read({ session: afterReading('repeatable-read'), local: a2, pinned: a1 });
  expect(facts.held).toEqual([
    { source: 'pin', verdict: 'served' },
    { source: 'local', verdict: 'different', version: { a: 2 } },
  ]);
  expect(explainRead(facts)).toBe('w1’s cache has kept the version that this run read before.');
});

test('a copy that is too new for the cut names what it depends on, in a restart too', () => {
  const local = written('b', 2, new Map([['acl', new Map([['a', 2]])]]));
  const session = afterReading('causal-cut', 'acl');
  const facts = read({ session, local, snapshot: b1 });
  expect(facts.held).toEqual([
    { source: 'local', verdict: 'too-new', version: { b: 2 }, dependsOn: { acl: { a: 2 } } },
    { source: 'snapshot', verdict: 'served' },
  ]);
  expect(explainRead(facts)).toBe(
    'The version in w1’s cache depends on a newer acl than this run has read. w1 has kept a compatible version.',
  );
  const input: ReadInput = { ...cold, session, local, upstream: 'unreachable' };
  const upstreamAnswers = new Map([['w2', undefined]]);
  expect(restartCauseOf(input, decideRead(input), { upstreamAnswers })).toBe(
    'w1 holds k {b: 2}, which depends on a newer acl {a: 2} than was read, and w2 could not help, ' +
      'so the run restarts and reads that version or a newer one.',
  );
});
