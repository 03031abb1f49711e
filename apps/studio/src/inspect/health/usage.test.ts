import { expect, test } from 'vitest';
import { compareByUsage, secondsText, USAGE_COLUMNS, usageNote } from './usage.ts';

const rows = new Map([
  ['hash', { attempts: 2, computingSeconds: 9, storageSeconds: 0, outsideSeconds: 0 }],
  ['poll', { attempts: 5, computingSeconds: 1, storageSeconds: 2, outsideSeconds: 2 }],
  ['vote', { attempts: 90, computingSeconds: 2, storageSeconds: 3, outsideSeconds: 0 }],
]);

test('each column sorts the largest user first, and a function that has not run last', () => {
  const names = ['idle', 'hash', 'poll', 'vote'];
  const orders = USAGE_COLUMNS.map((column) => names.toSorted(compareByUsage(rows, column)));
  expect(orders).toEqual([
    ['vote', 'poll', 'hash', 'idle'],
    ['hash', 'vote', 'poll', 'idle'],
    ['poll', 'vote', 'idle', 'hash'],
  ]);
  expect(names.toSorted(compareByUsage(rows, undefined))).toEqual(names);
});

test('a short time is not shown as zero', () => {
  expect([0, 0.001, 0.25, 1234.5].map(secondsText)).toEqual([
    '0.00 s',
    '< 0.01 s',
    '0.25 s',
    '1,234.50 s',
  ]);
});

test('the note names the machines whose calls are missing', () => {
  const usage = { since: new Date().toISOString(), functions: [], silentMachines: ['m2', 'm3'] };
  expect(usageNote(usage, new Date())).toContain('They lack the calls on m2 and m3');
});
