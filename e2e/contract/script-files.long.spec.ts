/**
 * The command-line scripts accept common file encodings, and explain why they refuse a file.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';

const inPackages = (path: string): string =>
  fileURLToPath(new URL(`../../packages/${path}`, import.meta.url));

const SIMULATE = fileURLToPath(new URL('../../tools/simulate/simulate-main.ts', import.meta.url));

function run(command: readonly string[], content: string | Buffer) {
  const file = test.info().outputPath('saved.json');
  writeFileSync(file, content);
  return spawnSync(process.execPath, [...command, file], { encoding: 'utf8' });
}

const refusal = (reason: string) => ({ status: 2, stderr: expect.stringContaining(reason) });

test('check-history', () => {
  const command = [inPackages('checker/src/commands/check-history-main.ts')];
  const record = '{"sessions":[{"id":"Köln","level":"causal","operations":[]}]}';
  expect(run(command, `\uFEFF${record}`)).toMatchObject({ status: 0 });
  expect(run(command, Buffer.from(`\uFEFF${record}`, 'utf16le').swap16()).status).toBe(0);
  expect(run(command, Buffer.from(record, 'latin1'))).toMatchObject(refusal('not UTF-8'));
  expect(run(command, `${record}\n${record}`)).toMatchObject(
    refusal('a record is one JSON document'),
  );
});

test('simulate --replay', () => {
  const command = [SIMULATE, '--replay'];
  const schedule = readFileSync(
    inPackages('simulator/src/regressions/renewed-before-eviction.json'),
    'utf8',
  );
  expect(run(command, `\uFEFF${schedule}`).stdout).toContain('breaks no rule');
  expect(run(command, '{}')).toMatchObject(refusal('No schedule'));
});
