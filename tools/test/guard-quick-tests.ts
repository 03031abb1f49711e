/**
 * Set-up of every test file in Node: a quick test fails if it starts a process or a thread.
 */
import childProcess from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { syncBuiltinESMExports } from 'node:module';
import { basename } from 'node:path';
import { afterAll, afterEach, expect } from 'vitest';
import { isLongFile } from './stages.mjs';

/** Calls back for each process and thread that this thread starts, until the result is called. */
function watchStarts(onStart: (what: string) => void): () => void {
  const onProcess = (): void => onStart('a process');
  const onThread = (): void => onStart('a thread');
  const { spawnSync, execSync, execFileSync } = childProcess;
  // Node announces only the processes that it does not wait for.
  const blocking = { spawnSync, execSync, execFileSync };
  for (const [name, start] of Object.entries(blocking)) {
    const announced = (...args: unknown[]): unknown => {
      onProcess();
      return Reflect.apply(start, childProcess, args);
    };
    Object.assign(childProcess, { [name]: announced });
  }
  syncBuiltinESMExports();
  subscribe('child_process', onProcess);
  subscribe('worker_threads', onThread);
  return () => {
    Object.assign(childProcess, blocking);
    syncBuiltinESMExports();
    unsubscribe('child_process', onProcess);
    unsubscribe('worker_threads', onThread);
  };
}

const file = basename(expect.getState().testPath ?? '');
if (!isLongFile(file)) {
  const started = new Set<string>();
  const stop = watchStarts((what) => started.add(what));
  const refuseStarts = (): void => {
    const what = [...started].join(' and ');
    started.clear();
    if (what === '') return;
    const longName = file.replace('.test.', '.long.test.');
    throw new Error(`This test has started ${what}. A quick test may not: move it to ${longName}.`);
  };
  afterEach(refuseStarts);
  afterAll(() => {
    stop();
    refuseStarts();
  });
}
