// The lock of a data folder, held by another process.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { DataLock } from './data-lock.ts';

async function makeFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'data-lock-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

const holding = `
  import { DataLock } from ${JSON.stringify(new URL('data-lock.ts', import.meta.url).href)};
  globalThis.lock = new DataLock(process.argv[1]);
  console.log('held');
  process.stdin.resume();
`;

test('a folder is locked exactly while its holder lives, whatever the pid file says', async () => {
  const folder = await makeFolder();
  const holder = spawn(process.execPath, ['--input-type=module', '-e', holding, folder]);
  onTestFinished(() => void holder.kill('SIGKILL'));
  await once(holder.stdout, 'data');
  expect(() => new DataLock(folder)).toThrow(`Process ${holder.pid} already serves`);
  // As in two containers, where both are process 1.
  await writeFile(join(folder, 'server.pid'), String(process.pid));
  expect(() => new DataLock(folder)).toThrow('already serves');
  holder.kill('SIGKILL');
  await once(holder, 'exit');
  new DataLock(folder).release();
  await expect(readFile(join(folder, 'server.pid'))).rejects.toThrow('ENOENT');
});
