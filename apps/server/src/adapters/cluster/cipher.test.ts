import { soleMachine } from '@stormglass/control';
import { mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Result, succeed } from '@stormglass/core';
import { memoryStore } from '@stormglass/runtime';
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { Cipher } from './cipher.ts';
import { nodePorts } from './node-ports.ts';

function makeFolder() {
  const dataDir = mkdtempSync(join(tmpdir(), 'stormglass-cipher-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const start = async (givenKey?: string): Promise<Cipher> => {
    const ports = nodePorts(pino({ level: 'silent' }));
    const cluster = {
      space: 'main',
      machines: soleMachine([], 0, ports, 'test'),
      ownStore: memoryStore(),
      ports,
    };
    const cipher = new Cipher({ cluster, dataDir, givenKey });
    await cipher.lead(new AbortController().signal);
    return cipher;
  };
  return { dataDir, file: join(dataDir, 'secrets.key'), start };
}

const bytesOf = (result: Result<Uint8Array>): Uint8Array =>
  result.ok ? result.value : expect.unreachable(result.failure.detail);

test('the key is made at first need; without it a value names the remedy until it is back', async () => {
  const { dataDir, file, start } = makeFolder();
  const first = await start();
  expect(readdirSync(dataDir)).toEqual([]);
  const encrypted = bytesOf(await first.encrypt('open sesame', 'door'));
  expect(Buffer.from(encrypted).includes('sesame')).toBe(false);
  expect(statSync(file).mode % 0o1000).toBe(0o600);
  expect((await first.decrypt(encrypted, 'another door')).ok).toBe(false);

  renameSync(file, `${file}.away`);
  const second = await start();
  expect(await second.decrypt(encrypted, 'door')).toMatchObject({
    failure: { detail: expect.stringContaining('put back DATA_DIR/secrets.key') },
  });
  renameSync(`${file}.away`, file);
  expect(await second.decrypt(encrypted, 'door')).toEqual(succeed('open sesame'));
});

test('SECRETS_KEY encrypts new values and is not stored, while the file still opens old ones', async () => {
  const { start } = makeFolder();
  const old = bytesOf(await (await start()).encrypt('old', ''));
  const given = await start('k'.repeat(32));
  const later = bytesOf(await given.encrypt('new', ''));
  expect([await given.decrypt(old, ''), await given.decrypt(later, '')]).toEqual(
    ['old', 'new'].map(succeed),
  );
  expect((await (await start()).decrypt(later, '')).ok).toBe(false);
});
