import { expect, test } from 'vitest';
import { readableRows, readableValues, withReadableConditions } from './released-clients.ts';

const named = { 'stormglass-contract': '16' };

test('a row with a newer status or level is listed only for a request that names a version', () => {
  const rows = [
    { status: 'failed', consistency: 'causal-cut' },
    {},
    { status: 'suspended', consistency: 'lww' },
    { consistency: 'serializable' },
  ];
  expect(readableRows({}, rows)).toEqual(rows.slice(0, 2));
  expect(readableRows(named, rows)).toEqual(rows);
});

test('a paged list gets a filter only if there is a value to leave out', () => {
  expect(readableValues({}, 'status', ['running', 'suspended'])).toEqual(['running']);
  expect(readableValues({}, 'status', ['running', 'failed'])).toBeUndefined();
  expect(readableValues(named, 'status', ['running', 'suspended'])).toBeUndefined();
});

test('a newer condition stands apart for a request that names no version', () => {
  const [known, newer] = [{ type: 'engine-not-replicated' }, { type: 'eclipse' }];
  const status = { epoch: 1, conditions: [newer, known] };
  expect(withReadableConditions({}, status)).toEqual({
    epoch: 1,
    conditions: [known],
    newerConditions: [newer],
  });
  expect(withReadableConditions(named, status)).toEqual(status);
  expect(withReadableConditions({}, { conditions: [newer] })).toEqual({ newerConditions: [newer] });
});
