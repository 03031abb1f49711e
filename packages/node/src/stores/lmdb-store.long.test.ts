// The store in a process that is killed, or whose disk is full.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { openLmdbStore } from './lmdb-store.ts';

let path = '';

beforeEach(async () => {
  path = await mkdtemp(join(tmpdir(), 'lmdb-store-test-'));
  return () => rm(path, { recursive: true });
});

/**
 * Saves pairs of entries for ever, 16 saves at a time, and prints the number of each that was
 * acknowledged.
 */
const endlessWriter = `
  import { openLmdbStore } from ${JSON.stringify(new URL('lmdb-store.ts', import.meta.url).href)};
  const store = openLmdbStore({ path: process.argv[1] });
  let next = 0;
  async function write() {
    for (;;) {
      const number = next++;
      const bytes = Buffer.from(String(number).repeat(100));
      await store.save([{ key: 'left/' + number, bytes }, { key: 'right/' + number, bytes }]);
      process.stdout.write(number + '\\n');
    }
  }
  for (let writer = 0; writer < 16; writer += 1) void write();
`;

test('kill -9 loses nothing that was acknowledged, and tears no save apart', async () => {
  const writer = spawn(process.execPath, ['--input-type=module', '-e', endlessWriter, path], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void writer.kill('SIGKILL'));
  const exited = once(writer, 'exit');
  const acknowledged: number[] = [];
  for await (const line of createInterface({ input: writer.stdout })) {
    acknowledged.push(Number(line));
    if (acknowledged.length === 2_000) writer.kill('SIGKILL');
  }
  await exited;
  expect(acknowledged.length).toBeGreaterThanOrEqual(2_000);

  const store = openLmdbStore({ path });
  const left = await store.scan({ prefix: 'left/', limit: 1_000_000 });
  const right = await store.scan({ prefix: 'right/', limit: 1_000_000 });
  await store.close();
  const numbersOf = (entries: typeof left): number[] =>
    entries.map(({ key }) => Number(key.slice(key.indexOf('/') + 1))).toSorted((a, b) => a - b);
  expect(numbersOf(left)).toEqual(numbersOf(right));
  const found = new Set(numbersOf(left));
  expect(acknowledged.filter((number) => !found.has(number))).toEqual([]);
  for (const { key, bytes } of left) {
    expect(Buffer.from(bytes).toString()).toBe(key.slice('left/'.length).repeat(100));
  }
});

/** The limit is set after preallocation, so that LMDB's own write fails. */
const failingWriter = `
  import { execFileSync } from 'node:child_process';
  import { openLmdbStore } from ${JSON.stringify(new URL('lmdb-store.ts', import.meta.url).href)};
  const store = openLmdbStore({ path: process.argv[1] });
  const save = (key, bytes) =>
    store.save([{ key, bytes: new Uint8Array(bytes) }]).then(() => 'saved', (error) => error.failure.type);
  store.reserve(4e6);
  execFileSync('prlimit', ['--fsize=1000000', '--pid=' + process.pid]);
  console.log(await save('a', 2e6), await save('b', 1), await save('c', 2e6), await store.count(''));
  await store.close();
`;

test('a commit that fails is refused, and the store continues and closes', async ({ skip }) => {
  skip(spawnSync('prlimit').status !== 0);
  const { stdout, status } = spawnSync(
    process.execPath,
    ['--input-type=module', '-e', failingWriter, path],
    { timeout: 30_000 },
  );
  expect([String(stdout), status]).toEqual(['storage-full saved storage-full 1\n', 0]);
});
