import type { ScheduleTrigger } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { ambiguousZoneOf, dueTimesOf, prepareDueTimes } from './due-times.ts';

/** The first due times after `from`, in UTC and without year and seconds. */
async function timesOf(schedule: ScheduleTrigger, from: string, count: number): Promise<string[]> {
  await prepareDueTimes(schedule);
  const times = dueTimesOf(schedule);
  if (!times.ok) throw new Error(times.failure.detail);
  const { after, upTo } = times.value;
  const found: number[] = [];
  for (let ms = after(Date.parse(from)); ms !== undefined && found.length < count; ms = after(ms)) {
    expect([upTo(ms), upTo(ms + 1.5)]).toEqual([ms, ms]);
    if (found.length > 0) expect(upTo(ms - 0.5)).toBe(found.at(-1));
    found.push(ms);
  }
  return found.map((ms) => new Date(ms).toISOString().slice(5, 16));
}

const BERLIN = 'Europe/Berlin';
const SPRING = '2027-03-27T23:00Z';
const AUTUMN = '2027-10-30T23:00Z';

test.each<[ScheduleTrigger, string, string[]]>([
  [{ cron: '0 7 * * 1-5' }, '2027-01-01T07:00Z', ['01-04T07:00', '01-05T07:00']],
  [{ cron: '0 7 * * mon', timezone: 'Asia/Kolkata' }, '2027-01-01', ['01-04T01:30', '01-11T01:30']],
  [{ cron: '0 0 3 * fri' }, '2027-01-01', ['01-03T00:00', '01-08T00:00']],
  [{ cron: '0 0 1-7 * */7' }, '2027-01-01', ['01-03T00:00', '02-07T00:00']],
  [{ cron: '0 0 */2 * mon' }, '2027-01-01', ['01-11T00:00', '01-25T00:00']],
  [{ cron: '0 0 L * *' }, '2028-01-31', ['02-29T00:00', '03-31T00:00']],
  [{ cron: '5/30 * * * *' }, '2027-01-01', ['01-01T00:05', '01-01T00:35']],
  [{ cron: '@daily', timezone: BERLIN }, SPRING, ['03-28T22:00', '03-29T22:00']],
  [{ cron: '30 2 * * *', timezone: BERLIN }, SPRING, ['03-28T01:00', '03-29T00:30']],
  [{ cron: '30 2,14 * * *', timezone: BERLIN }, SPRING, ['03-28T01:00', '03-28T12:30']],
  [{ cron: '30 2,14 * * *', timezone: BERLIN }, AUTUMN, ['10-31T00:30', '10-31T13:30']],
  [{ cron: '0 * * * *', timezone: BERLIN }, SPRING, ['03-28T00:00', '03-28T01:00', '03-28T02:00']],
  [{ cron: '0 * * * *', timezone: BERLIN }, AUTUMN, ['10-31T00:00', '10-31T01:00', '10-31T02:00']],
  [{ everyMs: 7 * 3_600_000 }, '1970-01-01T08:00Z', ['01-01T14:00', '01-01T21:00']],
])('%j after %s', async (schedule, from, expected) => {
  expect(await timesOf(schedule, from, expected.length)).toEqual(expected);
});

test.each([
  ['2030-01-31T07:00:00.000Z', '01-31T07:00'],
  ['2030-01-31T07:00+02:00', '01-31T05:00'],
  ['2030-01-31T07:00:00', '01-31T07:00'],
  ['2030-01-31', '01-31T00:00'],
])('at %s is due once', async (at, expected) => {
  expect(await timesOf({ at }, '2027-01-01', 2)).toEqual([expected]);
});

test.each<ScheduleTrigger>([
  ...['', 'daily', '@reboot', '* * * *', '* * * * * *', '60 * * * *', '*/0 * * * *', '0 0 30 2 *']
    .concat('2030-01-01T00:00:00')
    .map((cron) => ({ cron })),
  ...['', 'Mars/Olympus'].map((timezone) => ({ cron: '* * * * *', timezone })),
  ...['', 'tomorrow', '1 May 2030', '2030-02-30T00:00Z', '2030-01-01T25:00Z'].map((at) => ({ at })),
  { everyMs: Number.MAX_SAFE_INTEGER },
])('%j is refused', async (schedule) => {
  await prepareDueTimes(schedule);
  expect(dueTimesOf(schedule)).toMatchObject({ failure: { type: 'invalid-request' } });
});

test('of the time zones with three letters, only those that IANA defines can be saved', () => {
  const zones = ['UTC', 'cet', 'EST', 'Asia/Dhaka', 'BST', 'ist', 'PST'];
  const refused = zones.filter((timezone) => ambiguousZoneOf({ cron: '@daily', timezone }));
  expect(refused).toEqual(['BST', 'ist', 'PST']);
});
