// A call's messages, log entries and bytes can be counted alike on every machine.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { BUDGETS_FILE, excessesOf } from './counts.ts';

const MAIN = fileURLToPath(new URL('count-main.ts', import.meta.url));

test('each load stays within its budget', { timeout: 180_000 }, async ({ signal }) => {
  const flags = ['--no-node-snapshot'];
  const { stdout } = await promisify(execFile)(process.execPath, [...flags, MAIN], { signal });
  const [budgets, counts] = [readFileSync(BUDGETS_FILE, 'utf8'), stdout].map((text) =>
    JSON.parse(text),
  );
  const advice = 'Take the growth back, or run `npm run test:counts` and say why in the commit';
  expect(Object.keys(counts)).toEqual(Object.keys(budgets));
  expect(excessesOf(budgets, counts).join('\n'), advice).toBe('');
});

test('bytes may grow by a twentieth, and messages not at all', () => {
  const figures = { messages: 20, logEntries: 20, bytes: 100 };
  const excesses = (change: object) => excessesOf({ f: figures }, { f: { ...figures, ...change } });
  expect(excesses({ messages: 2, bytes: 105 })).toEqual([]);
  expect(excesses({ bytes: 106 })).toEqual(['f: bytes rose from 100 to 106']);
  expect(excesses({ messages: 21 })).toEqual(['f: messages rose from 20 to 21']);
});
