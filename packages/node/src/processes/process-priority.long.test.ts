import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { getPriority } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { prioritise } from './process-priority.ts';

/** Whether Linux schedules by session on this machine. */
const hasShares = existsSync('/proc/self/autogroup');

test.skipIf(!hasShares)('[POOL2] a session’s priority is lowered and restored', () => {
  const child = spawn('sleep', ['60'], { detached: true, stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  const { pid = 0 } = child;
  const niceness = (): string => readFileSync(`/proc/${pid}/autogroup`, 'utf8').trim();
  expect(niceness()).toMatch(/nice 0$/u);
  expect(prioritise(pid, 'computing')).toBe(true);
  expect(niceness()).toMatch(/nice [1-9]/u);
  // An ordinary user is refused for a tenth of a second.
  while (!prioritise(pid, 'full'));
  expect(niceness()).toMatch(/nice 0$/u);
  expect(getPriority(pid)).toBe(0);
});

test('prioritising a process that has ended does not fail', () => {
  expect(prioritise(2 ** 30, 'computing')).toBe(true);
});
