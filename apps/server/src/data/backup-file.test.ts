import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { checkBackup, decodeBackup, encodeBackup, UnreadableBackup } from './backup-file.ts';

const manifest = {
  kind: 'manifest',
  takenAt: '2030-01-01T00:00:00.000Z',
  storageVersion: 6,
  stores: ['cluster', 's1'],
  omissions: [],
};
const framesWith = (path) => [
  { head: manifest, body: Buffer.alloc(0) },
  { head: { kind: 'records', store: 's1', progress: 0.5 }, body: Buffer.from('records') },
  { head: { kind: 'file', path, progress: 1 }, body: Buffer.from('content') },
];
const FRAMES = framesWith('history/history.sqlite');
const encoded = (frames) => buffer(encodeBackup(Readable.from(frames)));
const check = (bytes) => checkBackup(Readable.from([bytes]), () => undefined);

test('the frames come back, however the file is cut into chunks', async () => {
  const singly = Array.from(await encoded(FRAMES), (byte) => Buffer.of(byte));
  expect(await Array.fromAsync(decodeBackup(Readable.from(singly)))).toEqual(FRAMES);
});

test('a file that is cut anywhere is refused as cut', async () => {
  const whole = await encoded(FRAMES);
  for (let length = 1; length < whole.length; length += 1)
    await expect(check(whole.subarray(0, length))).rejects.toThrow('is truncated');
});

test('a flipped bit is refused, or changes no frame', async () => {
  const whole = await encoded(FRAMES);
  for (let at = 0; at < whole.length; at += 1) {
    const bytes = Buffer.from(whole);
    bytes[at] ^= 1 << (at % 8);
    const outcome = await Array.fromAsync(decodeBackup(Readable.from([bytes]))).catch((error) =>
      error instanceof UnreadableBackup ? 'refused' : error,
    );
    expect(['refused', FRAMES]).toContainEqual(outcome);
  }
});

test.each([
  ['', 'is empty'],
  ['BZh91AY&SY', 'is compressed, so decompress it first'],
  ['my notes', 'is not a file that `stormglass backup` has made'],
  ['Stormglass backup 2\n…', 'newer release'],
])('%j is refused: %s', async (text, cause) => {
  await expect(check(Buffer.from(text))).rejects.toThrow(cause);
});

test.each(['../token', 'history/../../x', '/etc/x', 'server.lock'])(
  'a backup cannot hold the file %s',
  async (path) => {
    await expect(check(await encoded(framesWith(path)))).rejects.toThrow('is damaged');
  },
);
