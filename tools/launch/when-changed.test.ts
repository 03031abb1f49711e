// A build is never older than its sources.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { sourcesBelow, whenChanged } from './when-changed.mjs';

let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'stormglass-built-'));
  mkdirSync(join(root, 'src/deep'), { recursive: true });
  write('src/one.ts', 'one');
  write('src/deep/two.ts', 'two');
});
afterEach(() => {
  rmSync(root, { recursive: true, force: true });
});

const write = (path: string, text: string): void => {
  writeFileSync(join(root, path), text);
};

/** A build that concatenates its sources. Returns whether it ran, and its output. */
async function build({ fails = false } = {}) {
  const files = sourcesBelow(root, 'src');
  let hasRun = false;
  const buildStep = { root, files, result: 'built', stampFile: '.cache/stamp' };
  const isCurrent = await whenChanged(buildStep, () => {
    hasRun = true;
    write('built', fails ? 'half of' : files.map((file) => readFileSync(join(root, file))).join());
    return Promise.resolve(!fails);
  });
  return { hasRun, isCurrent, built: readFileSync(join(root, 'built'), 'utf8') };
}

test('nothing changed: nothing is built again', async () => {
  expect(await build()).toEqual({ hasRun: true, isCurrent: true, built: 'two,one' });
  expect(await build()).toEqual({ hasRun: false, isCurrent: true, built: 'two,one' });
});

test('an edit of the same length is built, even with the time of the file set back', async () => {
  const then = new Date('2026-01-01');
  utimesSync(join(root, 'src/one.ts'), then, then);
  await build();
  write('src/one.ts', 'eno');
  utimesSync(join(root, 'src/one.ts'), then, then);
  expect(await build()).toMatchObject({ hasRun: true, built: 'two,eno' });
});

test('a file that is added, renamed or removed is a change, a test is none', async () => {
  await build();
  write('src/three.ts', 'three');
  expect(await build()).toMatchObject({ hasRun: true, built: 'two,one,three' });
  rmSync(join(root, 'src/one.ts'));
  expect(await build()).toMatchObject({ hasRun: true, built: 'two,three' });
  write('src/three.test.ts', 'test');
  expect(await build()).toMatchObject({ hasRun: false });
});

test('a change of metadata alone causes no build', async () => {
  await build();
  write('src/one.ts', 'one');
  expect(await build()).toMatchObject({ hasRun: false, isCurrent: true });
});

test('a failed build is repeated, even after its sources are reverted', async () => {
  await build();
  write('src/one.ts', 'broken');
  expect(await build({ fails: true })).toMatchObject({ hasRun: true, isCurrent: false });
  write('src/one.ts', 'one');
  expect(await build()).toEqual({ hasRun: true, isCurrent: true, built: 'two,one' });
});

test('a result that is gone is built again', async () => {
  await build();
  rmSync(join(root, 'built'));
  expect(await build()).toMatchObject({ hasRun: true, built: 'two,one' });
});
