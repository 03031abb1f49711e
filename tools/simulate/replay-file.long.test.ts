import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { experimentOf } from '../../packages/lab/src/testkit/lab-experiments.ts';

const folder = mkdtempSync(join(tmpdir(), 'replay-'));
afterAll(() => rmSync(folder, { recursive: true }));

const saved = experimentOf({ a: `(cloud) => cloud.get('k')` }, [], {
  writes: [{ key: 'k', value: 1 }],
  schedule: 'write k',
  rule: { title: 'a sees the write', source: 'export default ({ read }) => read.a.k === 1' },
});

function replay(content: object, encoding: BufferEncoding, ...flags: string[]) {
  const path = join(folder, 'test.json');
  writeFileSync(path, `\uFEFF${JSON.stringify(content)}`, encoding);
  const main = join(import.meta.dirname, 'simulate-main.ts');
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [main, '--replay', path, ...flags],
    { encoding: 'utf8' },
  );
  return [status, stdout + stderr];
}

describe('--replay', () => {
  test('finishes and judges the schedule of a file in UTF-16', () => {
    expect(replay(saved, 'utf16le')).toEqual([0, expect.stringContaining('The rule holds.')]);
  });

  test('searches the other ways', () => {
    expect(replay(saved, 'utf8', '--search', '--level', 'lww')).toEqual([
      1,
      expect.stringContaining('At lww: 1 of 2 break it'),
    ]);
  });

  test('gives no verdict, and no success, if nothing ran side by side', () => {
    const alone = { ...saved, writes: [], data: saved.writes };
    expect(replay(alone, 'utf8', '--search', '--level', 'lww')).toEqual([
      2,
      expect.stringMatching(/No verdict: nothing ran side by side\.[^]*Not varied: /u),
    ]);
  });

  test('names the field that is wrong', () => {
    expect(replay({ ...saved, level: 'strict' }, 'utf8')).toEqual([
      2,
      expect.stringContaining('test.json: level:'),
    ]);
  });
});
