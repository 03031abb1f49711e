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

test.each(['soon', '25:99'])('"%s" is not a time', (text) => {
  expect(parseTimeRange(text, now)).toBeUndefined();
});

const december = new Date('2026-12-26T11:30:00');
const local = (time: string) => new Date(/^\d{4}/u.test(time) ? time : `2026-${time}`);
/** The end is the first moment after the range. A bare day stands for its midnight. */
const moment = (time: string, offsetMs: number) =>
  time === ''
    ? undefined
    : new Date(+local(time.includes('T') ? time : `${time}T00:00`) + offsetMs).toISOString();

test.each([
  ['this week', '12-21', '12-28'],
  ['This  Month', '12-01', '2027-01-01'],
  ['this year', '01-01', '2027-01-01'],
  ['December', '12-01', '2027-01-01'],
  ['Dec', '12-01', '2027-01-01'],
  ['Sept. to Nov', '09-01', '12-01'],
  ['in February', '02-01', '03-01'],
  ['Nov 2025', '2025-11-01', '2025-12-01'],
  ['2025', '2025-01-01', '01-01'],
  ['2026-11', '11-01', '12-01'],
  ['11.2026', '11-01', '12-01'],
  ['10am', '12-26T10:00', '12-26T11:00'],
  ['yesterday afternoon', '12-25T12:00', '12-25T18:00'],
  ['Mar 3', '03-03', '03-04'],
  ['Dec 27', '2025-12-27', '2025-12-28'],
  ['3. March 10:42', '03-03T10:42', '03-03T10:43'],
  ['Monday', '12-21', '12-22'],
  ['last Saturday', '12-19', '12-20'],
  ['tomorrow', '12-27', '12-28'],
  ['today 23:00', '12-26T23:00', '12-26T23:01'],
  ['3.12.2026', '12-03', '12-04'],
  ['26.12.2026', '12-26', '12-27'],
  ['03.04.26', '04-03', '04-04'],
  ['3. 12. 2025, 9:05', '2025-12-03T09:05', '2025-12-03T09:06'],
  ['3.4. 10:42', '04-03T10:42', '04-03T10:43'],
  ['12/3/2026', '12-03', '12-04'],
  ['1.12.2026-3.12.2026', '12-01', '12-04'],
  ['2026-12-01 - 2026-12-03', '12-01', '12-04'],
  ['2026-12-01-2026-12-03', '12-01', '12-04'],
  ['Mar 3 to Dec 5', '03-03', '12-06'],
  ['Mar 3 to Mar 5 2024', '2024-03-03', '2024-03-06'],
  ['Mar 3-5', '03-03', '03-06'],
  ['October to November', '10-01', '12-01'],
  ['Monday to Wednesday', '12-21', '12-24'],
  ['between 10:00 and 11:00', '12-26T10:00', '12-26T11:01'],
  ['from 10:00 until 12:00', '12-26T10:00', '12-26T12:01'],
  ['9:40–9:45 pm', '12-25T21:40', '12-25T21:46'],
  ['yesterday 10:00 to 11:00', '12-25T10:00', '12-25T11:01'],
  ['10:00-11:00 yesterday', '12-25T10:00', '12-25T11:01'],
  ['yesterday 23:00 to today 1:00', '12-25T23:00', '12-26T01:01'],
  ['from 10:00', '12-26T10:00', ''],
  ['> 10:00', '12-26T10:00', ''],
  ['>=10:00', '12-26T10:00', ''],
  ['10:00-', '12-26T10:00', ''],
  ['since March', '03-01', ''],
  ['after November', '12-01', ''],
  ['last 7 days', '12-19', ''],
  ['2 hours ago', '12-26T09:30', ''],
  ['< 10:00', '', '12-26T10:00'],
  ['to 10:00', '', '12-26T10:01'],
  ['before yesterday', '', '12-25'],
  ['until Mar 3', '', '03-04'],
  ['until 5 minutes ago', '', '12-26T11:25:01'],
])('on 26 December, "%s" is from "%s" to before "%s"', (text, from, to) => {
  const range = { from: moment(from, 0), to: moment(to, -1) };
  expect(parseTimeRange(text, december)).toStrictEqual(range);
  expect(parseTimeRange(timeRangeText(range, december), december)).toStrictEqual(range);
});

test.each([
  'yesterdy 10:42',
  '10:42 yesterdy',
  'not today',
  'around 10:42',
  '10:00 to lunch',
  '10:00 or 11:00',
  '12.26.2026',
  '31.2.2026',
  '2026-02-30',
  '2026-13-01',
  'last night',
  'weekend',
  'next week',
  'in 5 minutes',
  '2026-12-05 to 2026-12-01',
])('"%s" is refused, not read in part', (text) => {
  expect(parseTimeRange(text, december)).toBeUndefined();
});
