import { existsSync, mkdirSync, mkdtempSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { makeScratchFolder, refuseEmbeddedData } from './scratch-folder.ts';

function newDataDir() {
  const dataDir = mkdtempSync(join(tmpdir(), 'stormglass-scratch-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  return dataDir;
}

test("a new machine removes a killed machine's folder, and leaves a running machine's", () => {
  const dataDir = newDataDir();
  const running = makeScratchFolder(dataDir);
  const killed = join(dataDir, 'scratch', 'machine-killed');
  mkdirSync(killed);
  for (const folder of [running.path, killed]) utimesSync(folder, 0, 0);
  const next = makeScratchFolder(dataDir);
  expect([running.path, killed, next.path].map(existsSync)).toEqual([true, false, true]);
  running.remove();
  next.remove();
  expect([running.path, next.path].map(existsSync)).toEqual([false, false]);
});

test("a folder with a single server's data is refused, with the way to take it along", () => {
  const dataDir = newDataDir();
  expect(() => refuseEmbeddedData(dataDir)).not.toThrow();
  mkdirSync(join(dataDir, 'storage'));
  expect(() => refuseEmbeddedData(dataDir)).toThrow(`cluster import ${dataDir}`);
});
