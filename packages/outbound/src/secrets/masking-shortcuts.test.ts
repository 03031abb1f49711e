// Masking skips the texts and events that cannot hold a value. These tests compare it with masking that
// skips less.
import { encodedEntry, entriesOf, RUN_LINE, RunLineWriter } from '@stormglass/contract';
import { Mask, spellingsOf, tracesOf } from '@stormglass/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Masking } from './masking.ts';

/** A coarser quick test: the longest run of letters and digits in the first eight characters. */
class CoarseMask extends Mask {
  constructor(masked) {
    super(masked);
    this.needles = masked.map(([text]) =>
      (text.slice(0, 8).match(/[A-Za-z\d]+/gu) ?? ['']).reduce((a, b) =>
        b.length > a.length ? b : a,
      ),
    );
  }

  mayBeIn(text) {
    return this.needles.some((needle) => text.includes(needle));
  }
}

const textOf = (characters, minLength, maxLength) =>
  fc.string({ unit: fc.constantFrom(...characters), minLength, maxLength });

const credential = fc.oneof(
  fc.tuple(textOf('an', 1, 9), textOf('1f9c', 12, 20)).map((parts) => parts.join('.')),
  textOf('an1.=:;-_%+~@,', 3, 24),
  textOf('an1.=/"\\ é\n😀<', 3, 24).filter((text) => text.trim() !== ''),
);

const escapeOf = (character) => `\\u${character.codePointAt(0).toString(16).padStart(4, '0')}`;

/** The ways in which programs write a string into JSON. */
const ENCODERS = [
  (text) => JSON.stringify(text),
  (text) => JSON.stringify(JSON.stringify({ inner: text })),
  (text) => JSON.stringify(text).replaceAll('/', String.raw`\/`),
  (text) => JSON.stringify(text).replaceAll(/[=+<é]/gu, escapeOf),
  (text) => JSON.stringify(text).replaceAll(/[.:@-]/gu, escapeOf),
];

/** Text around the value, its cut start, its parts, and words that only resemble it. */
const textAround = (value) =>
  fc
    .array(
      fc.oneof(
        fc.constantFrom(...spellingsOf(value), 'seat:ann', ' ', '…'),
        fc.nat(value.length).map((end) => value.slice(0, end).toWellFormed()),
        textOf('an1. :', 0, 6),
      ),
      { maxLength: 5 },
    )
    .map((parts) => parts.join(''));

const jsonAround = (value) =>
  fc
    .tuple(textAround(value), fc.constantFrom(...ENCODERS), fc.option(fc.nat(40)))
    .map(([text, encode, cut]) => `[${encode(text)}]`.slice(0, cut ?? undefined).toWellFormed());

test('a mask replaces exactly what a coarser quick test lets it replace', () => {
  const cases = credential.chain((value) =>
    fc.tuple(fc.constant(value), textAround(value), jsonAround(value)),
  );
  fc.assert(
    fc.property(cases, ([value, text, json]) => {
      const masked = tracesOf(value, '#');
      const [now, before] = [new Mask(masked), new CoarseMask(masked)].map((mask) => [
        mask.inText(text),
        mask.inText(text, true),
        mask.inJson(json),
      ]);
      expect(now).toEqual(before);
    }),
    { numRuns: 2_000, seed: 1 },
  );
});

test('each event of a run line is masked as if the whole line had been searched', () => {
  const eventsAround = (value) =>
    fc.array(
      fc.oneof(
        textAround(value).map((because) => ({ kind: 'function.skipped', because })),
        jsonAround(value).map((result) => ({ kind: 'function.finished', result })),
      ),
      { minLength: 1, maxLength: 5 },
    );
  const cases = credential.chain((value) => fc.tuple(fc.constant(value), eventsAround(value)));
  let maskedLines = 0;
  fc.assert(
    fc.property(cases, ([value, events]) => {
      const masking = new Masking({ opened: () => [], placeholderOf: String }, () => 0);
      masking.beginRun('i1', { credentials: [value], bodies: false });
      const line = new RunLineWriter(1, { invocation: 'i1' });
      for (const event of events)
        line.add(1, { ...CALL, ...(event.result !== undefined && FINISHED), ...event });
      const entry = encodedEntry(
        { at: 1, kind: RUN_LINE, invocation: 'i1', text: line.head },
        'w1',
      );
      const coarse = new CoarseMask(spellingsOf(value).map((text) => [text, '[masked]']));
      const expected = events.map(({ because, result }) =>
        because === undefined ? coarse.inJson(result) : coarse.inText(because, true),
      );
      const masked = masking.inEvent(entry);
      if (masked !== entry) maskedLines += 1;
      const found = entriesOf(masked).map((part) => part.event().because ?? part.event().result);
      expect(found).toEqual(expected);
    }),
    { numRuns: 500, seed: 1 },
  );
  expect(maskedLines).toBeGreaterThan(100);
});

const CALL = { invocation: 'i1', attempt: 1, node: 'f', worker: 'w1', executor: 'w1/e1' };
const FINISHED = { function: 'f', durationUs: 1, status: 'succeeded' };

test('a key that only shares the name in a cookie makes no event suspect', () => {
  const mask = new Mask([['ann.1f9c1f9c1f9c1f9c', '#']]);
  expect([mask.mayBeIn('seat:red:ann'), mask.mayBeIn('player=ann.1f9c…')]).toEqual([false, true]);
});
