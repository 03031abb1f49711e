import { expect, test } from 'vitest';
import { parseTimeRange, timeRangeText } from './time-range.ts';

const now = new Date('2026-03-12T11:30:00');
const iso = (time?: string) => time && new Date(`2026-03-${time}`).toISOString();

test.each([
  ['10:42', '12T10:42', '12T10:42:59.999'],
  ['10:42:07', '12T10:42:07', '12T10:42:07.999'],
  ['10:40-10:45', '12T10:40', '12T10:45:59.999'],
  ['11:50 pm', '11T23:50', '11T23:50:59.999'],
  ['23:50 to 00:10', '11T23:50', '12T00:10:59.999'],
  ['yesterday', '11T00:00', '11T23:59:59.999'],
  ['Friday', '06T00:00', '06T23:59:59.999'],
  ['2026-03-02 9:05', '02T09:05', '02T09:05:59.999'],
  ['last 5 minutes', '12T11:25', undefined],
  ['until 12:00', undefined, '12T12:00:59.999'],
  ['', undefined, undefined],
])('"%s" is read in local time, and printed so that it reads the same', (text, from, to) => {
  const range = { from: iso(from), to: iso(to) };
  expect(parseTimeRange(text, now)).toStrictEqual(range);
  expect(parseTimeRange(timeRangeText(range, now), now)).toStrictEqual(range);
});

test.each(['soon', '25:99'])('"%s" is no time', (text) => {
  expect(parseTimeRange(text, now)).toBeUndefined();
});
