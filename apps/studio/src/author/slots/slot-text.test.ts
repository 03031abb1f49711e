import fc from 'fast-check';
import { expect, test } from 'vitest';
import { EMPTY, type FormValue, textValue } from '../../base/document/form-values.ts';
import {
  NO_TEXT,
  type SlotMode,
  spanForField,
  spliced,
  textOfValue,
  valueOfText,
} from './slot-text.ts';
import { cases } from '../edits/testkit/cases.ts';

const [ID, TOTAL] = [{ $field: 'request.id' }, { $field: 'request.total' }];

test.each<[string, FormValue]>([
  ['900', 900],
  ['"900"', '900'],
  ['eur', 'eur'],
  ['"eur"', 'eur'],
  ['null', null],
  ['""', ''],
  ['', EMPTY],
  ['007', '007'],
  ['12345678901234567890', '12345678901234567890'],
  ['17841405822304914', '17841405822304914'],
  ['{"a": [1]}', { a: [1] }],
  ['{"id": 7615917337495251231, "n": 1e20}', { id: '7615917337495251231', n: 1e20 }],
])('typing %s makes %j', (text, value) => {
  expect(valueOfText({ ...NO_TEXT, text }, 'value')).toEqual(value);
});

test('every value comes back from its slot as it was', () => {
  const text = fc.string({ unit: fc.constantFrom(...'a1 \n"\\[]{}'.split('')), maxLength: 4 });
  const texts = fc.array(fc.oneof(text, fc.constant(ID)), { maxLength: 4 }).map(textValue);
  fc.assert(
    fc.property(
      fc.oneof(texts, fc.integer(), fc.constantFrom(null, true, 'true', ID, EMPTY)),
      (value) => {
        expect(valueOfText(textOfValue(value, 'value'), 'value')).toEqual(value);
      },
    ),
    { numRuns: cases(500) },
  );
});

function dropped(value: FormValue, mode: SlotMode, isSample = false): FormValue {
  const slot = textOfValue(value, mode);
  const span = spanForField(slot, mode, [slot.text.length, slot.text.length], TOTAL, isSample);
  return valueOfText(spliced(slot, span, TOTAL), mode);
}

test.each<[FormValue]>([
  [900],
  ['17'],
  ['007'],
  [true],
  [null],
  [ID],
  [{ $text: [ID] }],
  [EMPTY],
  [''],
])('a dropped field replaces %j, and keeps its own type', (value) => {
  expect(dropped(value, 'value')).toEqual(TOTAL);
});

test('a dropped field replaces a pasted sample, and joins a typed text', () => {
  expect(dropped('Hello', 'value', true)).toEqual(TOTAL);
  expect(dropped('Sum: ', 'value')).toEqual({ $text: ['Sum: ', TOTAL] });
  expect(dropped('5 ', 'value')).toEqual({ $text: ['5 ', TOTAL] });
  expect(dropped('order:', 'text')).toEqual({ $text: ['order:', TOTAL] });
});

test.each([true, false])('a field goes to the caret inside JSON text (sample: %s)', (isSample) => {
  const slot = textOfValue('{"text":""}', 'text');
  expect(spanForField(slot, 'text', [9, 9], TOTAL, isSample)).toEqual([9, 9]);
});

test('a text of digits stays a text while it is edited, until all of it is replaced', () => {
  const slot = textOfValue('17', 'value');
  expect(valueOfText(spliced(slot, [1, 2], '8'), 'value')).toBe('18');
  expect(valueOfText(spliced(slot, [0, 2], '18'), 'value')).toBe(18);
});
