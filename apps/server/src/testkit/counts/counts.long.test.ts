// The cost of a call is its number of steps, and those can be counted alike on every machine.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { BUDGETS_FILE, deviationsOf } from './counts.ts';

const MAIN = fileURLToPath(new URL('count-main.ts', import.meta.url));

test('each load takes the steps of its budget', { timeout: 180_000 }, async ({ signal }) => {
  const flags = ['--no-node-snapshot', '--js-base-64'];
  const { stdout } = await promisify(execFile)(process.execPath, [...flags, MAIN], { signal });
  const [budgets, counts] = [readFileSync(BUDGETS_FILE, 'utf8'), stdout].map((text) =>
    JSON.parse(text),
  );
  const advice = 'Take the new steps back, or run `npm run test:counts` and say why in the commit';
  expect(Object.keys(counts.loads)).toEqual(Object.keys(budgets.loads));
  expect(deviationsOf(budgets, counts).join('\n'), advice).toBe('');
});

test('a figure may neither grow nor fall far, and a growth names its functions', () => {
  const figures = { calls: 100, messages: 20, logEntries: 20, bytes: 100 };
  const budgets = { loads: { f: figures }, functions: { old: [100] } };
  const deviations = (change: object) =>
    deviationsOf(budgets, {
      loads: { f: { ...figures, ...change } },
      functions: { old: [99], added: [7] },
    });
  expect(deviations({ calls: 105, bytes: 91 })).toEqual([]);
  expect(deviations({ calls: 106 })).toEqual(['f: calls rose from 100 to 106', '  +7 added']);
  expect(deviations({ messages: 21 })).toContain('f: messages rose from 20 to 21');
  expect(deviations({ bytes: 90 })).toEqual(['f: bytes fell from 100 to 90']);
});
