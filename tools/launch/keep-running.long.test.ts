// `npm start` restarts a server that crashes, but not one that was stopped or cannot start.
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, expect, onTestFinished, test } from 'vitest';

const moduleUrl = (name: string): string => pathToFileURL(join(import.meta.dirname, name)).href;

const launcher = `
  import { endTogether, startProcess } from ${JSON.stringify(moduleUrl('child-process.mjs'))};
  import { keepRunning } from ${JSON.stringify(moduleUrl('keep-running.mjs'))};
  endTogether();
  const stdio = ['ignore', 'inherit', 'inherit', 'ipc'];
  const start = (env) =>
    startProcess(process.execPath, ['-e', process.env.SERVER], { stdio, env }, 'program');
  process.exit(await keepRunning(start, { firstDelayMs: Number(process.env.DELAY_MS), isMachine: true }));
`;

const started: ChildProcess[] = [];
afterEach(() => {
  for (const child of started.splice(0)) child.kill('SIGKILL');
});

/** Collects the launcher's output. Each server prints `server <pid>` when it is ready. */
function launch(server: string, delayMs = 10) {
  const child = spawn(process.execPath, ['--input-type=module', '-e', launcher], {
    env: { ...process.env, SERVER: server, DELAY_MS: String(delayMs) },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  started.push(child);
  const lines: string[] = [];
  for (const input of [child.stdout, child.stderr]) {
    createInterface({ input }).on('line', (line) => lines.push(line));
  }
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  const pids = () => lines.flatMap((line) => /^server (\d+)$/u.exec(line)?.[1] ?? []).map(Number);
  return { child, lines, ended, pids };
}

const answering = `
  process.on('SIGINT', () => process.exit(0));
  process.on('disconnect', () => process.exit(0));
  process.send('ready', () => console.log('server ' + process.pid));
`;

test('a server that was killed, or ended with a bug, is started again; Ctrl-C ends it', async () => {
  const { child, lines, ended, pids } = launch(answering);
  await expect.poll(pids).toHaveLength(1);
  process.kill(pids()[0]!, 'SIGKILL');
  await expect.poll(pids).toHaveLength(2);
  expect(lines.filter((line) => line.includes('signal 9; somebody killed it'))).toHaveLength(1);
  child.kill('SIGINT');
  expect(await ended).toBe(0);
});

test('after a crash the next server checks its data, and its refusal is the end', async () => {
  const { ended, lines } = launch(
    `process.send('ready', () => process.exit(process.env.CHECK_DATA === 'yes' ? 1 : 139))`,
  );
  expect(await ended).toBe(1);
  expect(lines).toEqual([expect.stringContaining('a damaged file in DATA_DIR')]);
});

test('the pause grows, and Ctrl-C ends it too', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'keep-running-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  // The third server stays, so that a signal that comes after the pause has the same effect.
  const failsTwice = `
    const starts = ${JSON.stringify(join(folder, 'starts'))};
    fs.appendFileSync(starts, '.');
    if (fs.statSync(starts).size > 2) process.on('disconnect', () => process.exit(0));
    else process.send('ready', () => process.exit(70));
  `;
  const { child, lines, ended } = launch(failsTwice, 250);
  await expect.poll(() => lines.join('\n')).toContain('again in 0.5 s');
  expect(lines.join('\n')).toContain('exit code 70');
  child.kill('SIGINT');
  expect(await ended).toBe(130);
});

test('a machine that lost its place in the cluster is started again, even if it never answered', async () => {
  const { lines } = launch('process.exit(75)');
  await expect.poll(() => lines.length).toBeGreaterThan(1);
  expect(lines[1]).toMatch(/lost its place in the cluster.*starts again/u);
});

test('a machine that was killed while it waited for its engine is started again', async () => {
  const { lines } = launch(`process.kill(process.pid, 'SIGKILL')`);
  await expect.poll(() => lines.length).toBeGreaterThan(1);
  expect(lines[1]).toMatch(/somebody killed it.*starts again/u);
});

test.each([
  ['that can never work', 'process.exit(1)', 1],
  ['that fails for an unknown reason', 'process.exit(70)', 70],
])('a start %s is not tried again', async (_what, server, code) => {
  const { ended, lines } = launch(server);
  expect(await ended).toBe(code);
  expect(lines.join('\n')).not.toContain('again');
});
