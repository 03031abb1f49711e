import fc from 'fast-check';
import { expect, test } from 'vitest';
import { msOfIsoTime, utcDateAndTime } from './iso-time.ts';

test('a time is read as `Date` reads it', () => {
  const times = fc.integer({ min: Date.UTC(1600, 0), max: Date.UTC(2500, 0) });
  const zones = fc.constantFrom('Z', '+02:00', '-09:30');
  fc.assert(
    fc.property(times, zones, fc.constantFrom(16, 19, 21, 23), (ms, zone, length) => {
      const whole = new Date(ms).toISOString();
      for (const text of [whole.slice(0, length) + zone, whole.slice(0, 10)])
        expect(msOfIsoTime(text)).toBe(Date.parse(text));
    }),
  );
  for (const text of ['2028-02-29', '2027-12-31T24:00Z', '2027-01-31T10:00:00.123456Z'])
    expect(msOfIsoTime(text)).toBe(Date.parse(text));
});

test.each(['+01:00', '+0100', '+01'])('the offset %s is an hour', (offset) => {
  expect(msOfIsoTime(`2027-01-31T12:00:00${offset}`)).toBe(Date.UTC(2027, 0, 31, 11));
});

test.each(['2027-02-29', '2027-13-01', '2027-04-31', '2027-01-01T25:00Z', '2027-01-01T10:00', 5])(
  '%s is not a time',
  (value) => expect(msOfIsoTime(value)).toBeUndefined(),
);

test('a time is written as `Date` writes it', () => {
  const leapDay = Date.UTC(2028, 1, 29, 23, 59, 59, 999);
  fc.assert(
    fc.property(fc.integer({ min: 0, max: Date.UTC(2500, 0) }), (wallMs) => {
      const { date, time } = utcDateAndTime(wallMs);
      expect(`${date}T${time}Z`).toBe(new Date(wallMs).toISOString());
    }),
    { examples: [[0], [leapDay], [leapDay + 1], [Date.UTC(2027, 0) - 1], [Date.UTC(2027, 0)]] },
  );
});
