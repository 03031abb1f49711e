import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { RuntimeEvent } from '@stormglass/contract';
import { callAddress, MAIN_SPACE } from '@stormglass/core';
import { cacheAddress, type MessageOf, SCHEDULER } from '@stormglass/runtime';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { ServerHub } from '../links/server-hub.ts';
import type { Log } from '../log.ts';
import { openLmdbStore } from '../stores/lmdb-store.ts';
import { monotonicNs, systemClock } from '../system-ports.ts';
import { FIXTURE_JAIL } from '../testkit/fixture-jail.ts';
import { Supervisor, type SupervisorOptions } from './supervisor.ts';

const entry = fileURLToPath(new URL('../testkit/worker-fixture-main.ts', import.meta.url));

/** Asks bubblewrap itself, so that a jail of ours that no longer starts fails its test and is not skipped. */
const canJail =
  spawnSync('bwrap', ['--unshare-all', '--ro-bind', '/', '/', '--proc', '/proc', 'true']).status ===
  0;
const NO_JAIL = 'bubblewrap is not installed, or may not make namespaces here';

interface TestCluster {
  readonly supervisor: Supervisor;
  readonly hub: ServerHub;
  readonly reports: MessageOf<'scheduler.worker'>[];
  /** By executor, as reported to the scheduler. */
  readonly utilisations: ReadonlyMap<string, number>;
  /** Ids of the events in the log, in order. */
  readonly events: string[];
  readonly answers: string[];
  readonly lines: string[];
  readonly sendCommand: (worker: string, command: string) => void;
}

const open: Supervisor[] = [];
afterEach(async () => {
  await Promise.all(open.splice(0).map((supervisor) => supervisor.close()));
});

function openFiles(pid: number): readonly string[] {
  const directory = `/proc/${pid}/fd`;
  return readdirSync(directory).flatMap((name) => {
    try {
      return [readlinkSync(join(directory, name))];
    } catch {
      return [];
    }
  });
}

const nameOf = (event: RuntimeEvent): string =>
  event.kind === 'cluster.changed' && event.change !== 'storage-joined'
    ? `${event.change} ${event.id}`
    : event.kind === 'cluster.changed'
      ? event.id
      : event.kind;

async function startCluster(
  workers: number,
  overrides: Partial<SupervisorOptions> = {},
): Promise<TestCluster> {
  const startedAtNs = monotonicNs();
  const [events, answers, lines]: string[][] = [[], [], []];
  const reports: MessageOf<'scheduler.worker'>[] = [];
  const utilisations = new Map<string, number>();
  const write: Log['info'] = (fields, text) => lines!.push(`${text} ${JSON.stringify(fields)}`);
  const log: Log = { debug: () => undefined, info: write, warn: write, error: write };
  const clock = systemClock(startedAtNs);
  const hub = new ServerHub({
    clock,
    log,
    onEvent: (logged) => events!.push(nameOf(logged.event())),
  });
  hub.transport.add({
    address: SCHEDULER,
    receive: (message) => {
      if (message.type === 'scheduler.report')
        answers!.push(`${message.worker}: ${message.added[0]}`);
    },
    close: () => undefined,
  });
  const incarnations = new Map<string, number>();
  const supervisor = await Supervisor.open({
    hub,
    entry,
    storageNodes: ['s1', 's2'],
    startedAtNs,
    nextIncarnation: async (worker) => {
      incarnations.set(worker, (incarnations.get(worker) ?? 0) + 1);
      return incarnations.get(worker) ?? 0;
    },
    report: (message) => {
      if (message.type === 'scheduler.worker') reports.push(message);
      else if (message.type === 'scheduler.utilisation')
        for (const pair of message.executors) utilisations.set(...pair);
    },
    log,
    jail: false,
    ...overrides,
  });
  open.push(supervisor);
  await Promise.all(Array.from({ length: workers }, () => supervisor.addWorker()));
  const sendCommand = (worker: string, cache: string): void =>
    hub.transport.send(cacheAddress(worker), { type: 'storage.forget', cache });
  const logs = { events: events!, answers: answers!, lines: lines! };
  return { supervisor, hub, reports, utilisations, ...logs, sendCommand };
}

/** A process that is dead but not yet collected by its parent has ended, too. */
const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0);
    return !/\) [XZ]/u.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch (error) {
    return (
      error instanceof Error && 'code' in error && error.code !== 'ESRCH' && !existsSync('/proc')
    );
  }
};

const describeReport = ({ worker, status }: MessageOf<'scheduler.worker'>): string =>
  `${worker} ${status}`;

interface Description {
  readonly env: Record<string, string>;
  readonly pid: number;
  readonly uid: number;
  readonly root: readonly string[];
  readonly reached: string;
}

const described = (text: string): Description => JSON.parse(text.slice(text.indexOf('{')));

async function listeningPort(): Promise<number> {
  const server = createServer((socket) => socket.destroy());
  onTestFinished(() => void server.close());
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

/**
 * Two workers join, talk to each other, and one of them is killed: with and without a jail the
 * same.
 */
async function expectToLiveThrough(cluster: TestCluster): Promise<void> {
  const { supervisor, reports, answers, events, sendCommand } = cluster;
  const rounds = 200;
  const way = 'w2,w1,w2,w2,w1';
  for (let round = 0; round < rounds; round += 1) sendCommand('w1', `relay:${way};${round}`);
  await vi.waitFor(() => expect(answers).toHaveLength(rounds));
  await vi.waitFor(() => expect(events).toHaveLength(2 + rounds * 6));
  for (let round = 0; round < rounds; round += 1) {
    expect(events.filter((id) => id.startsWith(`${round}@`))).toEqual(
      `w1,${way}`.split(',').map((worker) => `${round}@${worker}`),
    );
  }

  const before = supervisor.workers().find(({ id }) => id === 'w2')!;
  process.kill(before.pid, 'SIGKILL');
  await vi.waitFor(() =>
    expect(reports.slice(2).map(describeReport)).toEqual(['w2 lost', 'w2 joined']),
  );
  expect(isAlive(before.pid)).toBe(false);
  expect(reports[2]?.failedCall).toBeUndefined();
  expect(reports[2]?.isCrash).toBeUndefined();
  const after = supervisor.workers().find(({ id }) => id === 'w2')!;
  expect(after).toMatchObject({ incarnation: 2, state: 'running', jailed: before.jailed });
  expect(after.pid).not.toBe(before.pid);
  expect(isAlive(after.pid)).toBe(true);
  expect(events.filter((id) => id.endsWith(' w2'))).toEqual([
    'worker-joined w2',
    'worker-crashed w2',
    'worker-joined w2',
  ]);
  // In both directions, over links to the new process.
  answers.length = 0;
  sendCommand('w1', 'relay:w2,w1;after');
  await vi.waitFor(() => expect(answers).toEqual(['w1: after arrived']));
  await vi.waitFor(() => expect(events.slice(-3)).toEqual(['after@w1', 'after@w2', 'after@w1']));
}

test('workers join and report their statistics', async () => {
  const { supervisor, reports, utilisations, events } = await startCluster(2);
  expect(reports.map(describeReport).toSorted()).toEqual(['w1 joined', 'w2 joined']);
  expect(events.toSorted()).toEqual(['worker-joined w1', 'worker-joined w2']);
  // On a busy machine a refresh can time out.
  await vi.waitFor(async () => {
    await supervisor.refresh();
    expect(supervisor.workers()[0]).toMatchObject({
      id: 'w1',
      incarnation: 1,
      state: 'running',
      jailed: false,
      executors: [
        { id: 'w1/e1', state: 'idle', calls: 0, utilisation: 0.5, pinnedFunctions: ['s1', 's2'] },
        { id: 'w1/e2' },
      ],
      cache: { keys: 1, bytes: 2, pinned: 0, hits: 3, misses: 4, upstream: 5 },
    });
  });
  expect(utilisations.get('w1/e1')).toBe(0.5);
});

test('workers talk directly, the log is in causal order, a killed worker is replaced', async () => {
  await expectToLiveThrough(await startCluster(2));
});

test('without bubblewrap workers run unjailed, and the log says so', async () => {
  vi.stubEnv('PATH', '');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { supervisor, lines } = await startCluster(1, { jail: FIXTURE_JAIL });
  expect(supervisor.workers()).toMatchObject([{ jailed: false }]);
  expect(lines.join('\n')).toContain('bubblewrap is not installed');
});

test('the same in a jail: no environment, no network, its own process ids', async ({ skip }) => {
  skip(!canJail, NO_JAIL);
  const cluster = await startCluster(2, { jail: FIXTURE_JAIL });
  const { supervisor, answers, sendCommand } = cluster;
  await expectToLiveThrough(cluster);
  const worker = supervisor.workers()[0]!;
  expect(worker.jailed).toBe(true);
  answers.length = 0;
  sendCommand('w1', `describe:${await listeningPort()}`);
  await vi.waitFor(() => expect(answers).toHaveLength(1));
  const inside = described(answers[0]!);
  expect(inside).toMatchObject({ reached: 'ECONNREFUSED' });
  expect(Object.keys(inside.env).filter((name) => name !== 'PWD')).toEqual(['TZ']);
  expect(inside.uid).not.toBe(0);
  expect(inside.pid).not.toBe(worker.pid);
  expect(inside.root).not.toContain('home');
  expect(inside.root).not.toContain('var');
});

test('a worker that a signal of its own ends is reported as a crash', async () => {
  const { supervisor, reports } = await startCluster(1);
  // Like SIGSEGV it is no signal for stopping, and it leaves no core file.
  process.kill(supervisor.workers()[0]!.pid, 'SIGUSR2');
  await vi.waitFor(() => expect(reports[1]).toMatchObject({ status: 'lost', isCrash: true }));
});

test('a worker’s exit report names the call that brought it down', async () => {
  const { reports, lines, sendCommand } = await startCluster(1);
  const place = { executor: 'w1/e2', invocation: 'i1', attempt: 3, node: 'sum' };
  const report = { failedCall: callAddress(place), type: 'timeout', detail: 'too long' };
  sendCommand('w1', `exitReport:${JSON.stringify(report)}`);
  await vi.waitFor(() => expect(reports.map(describeReport)).toContain('w1 lost'));
  expect(reports[1]?.failedCall).toEqual({
    invocation: 'i1',
    attempt: 3,
    node: 'sum',
    type: 'timeout',
    detail: 'too long',
  });
  expect(lines.at(-1)).toContain('It was ended by SIGKILL: too long"');
});

test('a drained worker continues until it is stopped, and is not replaced', async () => {
  const { supervisor, reports, answers, events, sendCommand } = await startCluster(2);
  const { pid } = supervisor.workers()[0]!;
  expect(supervisor.drainWorker('w1')).toBe(true);
  expect(supervisor.drainWorker('nobody')).toBe(false);
  expect(reports.at(-1)).toMatchObject({ worker: 'w1', status: 'draining' });
  expect(supervisor.workers()[0]).toMatchObject({ state: 'draining' });
  sendCommand('w1', 'emit:still here');
  sendCommand('w1', 'echo:still here');
  await vi.waitFor(() => expect(answers).toEqual(['w1: still here']));
  expect(supervisor.stopWorker('w1')).toBe(true);
  await vi.waitFor(() => expect(supervisor.workers().map(({ id }) => id)).toEqual(['w2']));
  expect(isAlive(pid)).toBe(false);
  expect(reports.at(-1)).toMatchObject({ worker: 'w1', status: 'lost' });
  expect(events.slice(2)).toEqual(['worker-draining w1', 'still here', 'worker-left w1']);
  expect(await supervisor.addWorker()).toBe('w3');
});

test('a worker that is stopped reports what it has used since the last heartbeat', async () => {
  const { supervisor, sendCommand } = await startCluster(1);
  sendCommand('w1', 'use:vote');
  supervisor.stopWorker('w1');
  await vi.waitFor(() => expect(supervisor.workers()).toEqual([]));
  expect(supervisor.use.functionsOf(MAIN_SPACE)).toMatchObject([{ name: 'vote', calls: 1 }]);
});

test('a worker is notified of an upgrade, and of its end', async () => {
  let protocol = 26;
  const clusterProtocol = () => protocol;
  const { answers, sendCommand } = await startCluster(1, { machine: 'm1', clusterProtocol });
  sendCommand('w1', 'protocol:');
  await vi.waitFor(() => expect(answers).toEqual(['w1: 26']));
  protocol += 1;
  await vi.waitFor(() => {
    sendCommand('w1', 'protocol:');
    expect(answers).toContain('w1: 27');
  });
});

test('without a jail the environment is empty all the same', async () => {
  const { answers, sendCommand } = await startCluster(1);
  sendCommand('w1', `describe:${await listeningPort()}`);
  await vi.waitFor(() => expect(answers).toHaveLength(1));
  // The same connection succeeds here, so the refusal in a jail is the jail's.
  expect(described(answers[0]!)).toMatchObject({ env: { TZ: 'UTC' }, reached: 'connected' });
});

test.for([false, true])(
  'no worker has a file of the store open (jail: %s)',
  async (jail, { skip }) => {
    skip(!existsSync('/proc/self/fd'), 'open files are read from /proc');
    skip(jail && !canJail, NO_JAIL);
    const path = await mkdtemp(join(tmpdir(), 'supervisor-test-'));
    onTestFinished(() => rm(path, { recursive: true }));
    const store = openLmdbStore({ path });
    onTestFinished(() => store.close());
    const { supervisor } = await startCluster(1, { jail: jail && FIXTURE_JAIL });
    expect(openFiles(process.pid).some((file) => file.startsWith(path))).toBe(true);
    const files = openFiles(supervisor.workers()[0]!.pid);
    expect(files.filter((file) => file.startsWith(path))).toEqual([]);
  },
);

test('a worker’s output is logged with its name', async () => {
  const { lines, sendCommand } = await startCluster(1);
  sendCommand('w1', 'print:a line of text');
  await vi.waitFor(() =>
    expect(lines.find((line) => line.startsWith('a line of text'))).toContain('"worker":"w1"'),
  );
});

test('[POOL1] a worker is dead when its watchdog is silent, not when a call keeps its thread', async () => {
  const { answers, reports, supervisor, sendCommand } = await startCluster(2, {
    heartbeatTimeoutMs: 4_000,
  });
  const hold = await mkdtemp(join(tmpdir(), 'supervisor-test-'));
  onTestFinished(() => rm(hold, { recursive: true, force: true }));
  sendCommand('w1', `call:7000,${hold}`);
  // The message sent before the call arrives although the call has not ended.
  await vi.waitFor(() => expect(answers).toEqual(['w1: before the call']));
  process.kill(supervisor.workers()[1]!.pid, 'SIGSTOP');
  await vi.waitFor(() => expect(reports.slice(2).map(describeReport)).toContain('w2 lost'));
  expect(answers).toEqual(['w1: before the call']);
  await rm(hold, { recursive: true });
  await vi.waitFor(() => expect(answers).toHaveLength(2));
  expect(reports.map(describeReport)).not.toContain('w1 lost');
});

test('[POOL2] a spare immediately replaces a lost worker or becomes an extra one', async () => {
  const { supervisor, events } = await startCluster(1, { spares: 1 });
  const spare = (): string => {
    const [firstSpare] = supervisor.spares();
    return firstSpare?.state === 'ready' ? `${firstSpare.id} ${firstSpare.pid}` : '';
  };
  await vi.waitFor(() => expect(spare()).not.toBe(''));
  const first = spare();
  expect(supervisor.workers().map(({ id }) => id)).toEqual(['w1']);
  expect(events).toEqual(['worker-joined w1']);
  supervisor.killWorker('w1');
  await vi.waitFor(() => expect(supervisor.workers()[0]).toMatchObject({ incarnation: 2 }));
  expect(first).toContain(String(supervisor.workers()[0]!.pid));
  // A new spare starts, and becomes the next worker.
  await vi.waitFor(() => expect(spare()).not.toBe(''));
  const second = spare();
  expect(second).not.toBe(first);
  expect(await supervisor.addWorker()).toBe('w2');
  expect(second).toContain(String(supervisor.workers()[1]!.pid));
  const { pid } = supervisor.spares()[0]!;
  await supervisor.close();
  expect(isAlive(pid)).toBe(false);
});

test.skipIf(!existsSync('/proc/self/autogroup'))(
  '[POOL2] a process leaves the cores to calls while it starts, unless a worker is lost',
  async () => {
    const { supervisor } = await startCluster(1, { spares: 1 });
    /** The niceness of the newest process's session; 0 is full priority. */
    const niceness = (): number => {
      const { pid } = supervisor.spares().at(-1)!;
      return Number(readFileSync(`/proc/${pid}/autogroup`, 'utf8').replace(/.*nice/su, ''));
    };
    expect(niceness()).toBe(0);
    await vi.waitFor(() => expect(supervisor.spares()[0]!.state).toBe('ready'));
    await supervisor.addWorker({ isExtra: true });
    expect(supervisor.spares()[0]!.state).toBe('starting');
    expect(niceness()).toBeGreaterThan(0);
    supervisor.killWorker('w1');
    await vi.waitFor(() => expect(supervisor.missing()).toBe(1));
    await vi.waitFor(() => expect(niceness()).toBe(0));
  },
);

test('[POOL6] a lost worker counts as missing until replaced; a starting extra worker does not', async () => {
  const { supervisor } = await startCluster(1);
  expect(supervisor.missing()).toBe(0);
  supervisor.killWorker('w1');
  await vi.waitFor(() => expect(supervisor.missing()).toBe(1));
  await vi.waitFor(() => expect(supervisor.missing()).toBe(0));
  const joined = [supervisor.addWorker({ isExtra: true }), supervisor.addWorker()];
  expect(supervisor.missing()).toBe(1);
  await Promise.all(joined);
  expect(supervisor.missing()).toBe(0);
});

test('[POOL6] an extra worker takes the id of one that has left, and never that of another worker', async () => {
  const { supervisor } = await startCluster(2);
  const addExtra = () => supervisor.addWorker({ isExtra: true });
  expect(await addExtra()).toBe('w3');
  for (const id of ['w2', 'w3']) supervisor.stopWorker(id);
  await vi.waitFor(() => expect(supervisor.workers()).toHaveLength(1));
  const added = await Promise.all([supervisor.addWorker(), addExtra(), addExtra()]);
  expect(added).toEqual(['w4', 'w3', 'w5']);
  expect(supervisor.workers().find(({ id }) => id === 'w3')?.incarnation).toBe(2);
});

test('[POOL6] workers that are added and drained in turn make do with a few ids', async () => {
  const { supervisor } = await startCluster(1);
  const ids = ['w1'];
  for (let round = 0; round < 4; round += 1) {
    supervisor.drainWorker(ids[round]!);
    supervisor.stopWorker(ids[round]!);
    await vi.waitFor(() => expect(supervisor.workers()).toEqual([]));
    ids.push(await supervisor.addWorker());
  }
  expect(ids).toEqual(['w1', 'w2', 'w3', 'w1', 'w2']);
});

test('the processes of workers that are expected start before those are added', async () => {
  const { supervisor } = await startCluster(0, { expected: 2, spares: 1 });
  const begun = supervisor.spares().map(({ pid }) => pid);
  expect(begun).toHaveLength(2);
  await Promise.all([supervisor.addWorker(), supervisor.addWorker()]);
  expect(new Set(supervisor.workers().map(({ pid }) => pid))).toEqual(new Set(begun));
  await vi.waitFor(() => expect(supervisor.spares()).toMatchObject([{ state: 'ready' }]));
});

test('a worker that cannot start is given up with the reason', async () => {
  const missing = fileURLToPath(new URL('no-such-worker.ts', import.meta.url));
  const { supervisor, lines } = await startCluster(0, { entry: missing });
  await expect(supervisor.addWorker()).rejects.toThrow(
    'The worker w1 did not start: It ended with code 1',
  );
  expect(supervisor.workers()).toEqual([]);
  expect(lines.join('\n')).toContain('Cannot find module');
});

test('where no worker ever starts in the jail, workers run without it', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'supervisor-test-'));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await rm(directory, { recursive: true });
  });
  // Passes the probe, and fails for a worker.
  const program =
    '#!/bin/sh\nwhile [ "$1" != -- ]; do [ "$1" = --info-fd ] && exit 1; shift; done; shift; exec "$@"\n';
  await writeFile(join(directory, 'bwrap'), program, { mode: 0o755 });
  vi.stubEnv('PATH', directory);
  const { supervisor, lines } = await startCluster(2, { jail: FIXTURE_JAIL });
  expect(supervisor.workers().map(({ jailed }) => jailed)).toEqual([false, false]);
  const warnings = lines.filter((line) => line.startsWith('no worker ever started in the jail'));
  expect(warnings).toHaveLength(1);
});

test('a first start that is killed from outside is repeated in the jail', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'supervisor-test-'));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await rm(directory, { recursive: true });
  });
  // Passes the probe, and ends for a worker as when the kernel has run out of memory.
  const program =
    '#!/bin/sh\nwhile [ "$1" != -- ]; do [ "$1" = --info-fd ] && exit 137; shift; done; shift; exec "$@"\n';
  await writeFile(join(directory, 'bwrap'), program, { mode: 0o755 });
  vi.stubEnv('PATH', directory);
  const { supervisor } = await startCluster(0, { jail: FIXTURE_JAIL });
  await expect(supervisor.addWorker()).rejects.toThrow('It ended with code 137');
});

test('a first start that takes too long does not give up the jail', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'supervisor-test-'));
  onTestFinished(async () => {
    vi.useRealTimers();
    vi.unstubAllEnvs();
    await rm(directory, { recursive: true });
  });
  // Passes the probe, and never gets to start a worker, as on a machine that is too busy.
  const started = join(directory, 'started');
  const program = `#!/bin/sh\nwhile [ "$1" != -- ]; do [ "$1" = --info-fd ] && : > '${started}' && exec /bin/sleep 600; shift; done; shift; exec "$@"\n`;
  await writeFile(join(directory, 'bwrap'), program, { mode: 0o755 });
  vi.stubEnv('PATH', directory);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { supervisor, lines } = await startCluster(0, { jail: FIXTURE_JAIL });
  supervisor.addWorker().catch(() => undefined);
  await vi.waitFor(() => expect(existsSync(started)).toBe(true));
  vi.advanceTimersByTime(30_000);
  await vi.waitFor(() => expect(lines.join('\n')).toContain('a spare worker process ended'));
  expect(lines.filter((line) => line.startsWith('no worker ever started in the jail'))).toEqual([]);
});

test('a worker counts as busy while the parts of a session arrive', async () => {
  const busy: string[] = [];
  const { sendCommand, answers } = await startCluster(1, {
    report: (message) => {
      if (message.type === 'scheduler.busy') busy.push(message.worker);
    },
  });
  sendCommand('w1', 'echo:started');
  await vi.waitFor(() => expect(answers).toHaveLength(1));
  busy.length = 0;
  sendCommand('w1', 'sink:1001');
  sendCommand('w1', 'echo:sent');
  await vi.waitFor(() => expect(answers).toHaveLength(2));
  expect(busy).toContain('w1');
});

test('close ends every process, a busy one too', async () => {
  const { supervisor, sendCommand, answers } = await startCluster(2);
  const pids = supervisor.workers().map(({ pid }) => pid);
  sendCommand('w1', 'call:60000');
  await vi.waitFor(() => expect(answers).toHaveLength(1));
  await supervisor.close();
  expect(pids.filter(isAlive)).toEqual([]);
  expect(supervisor.workers()).toEqual([]);
});

test.for([
  ['no-jail', ''],
  ['jail', 'spin:60000'],
] as const)(
  'kill -9 of the server leaves no worker alive (%s)',
  async ([jail, command], { skip }) => {
    skip(jail === 'jail' && !canJail, NO_JAIL);
    const fixture = fileURLToPath(new URL('../testkit/server-fixture.ts', import.meta.url));
    const server = spawn(process.execPath, [fixture, jail, command], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    onTestFinished(() => void server.kill('SIGKILL'));
    const [line] = await once(createInterface({ input: server.stdout }), 'line');
    const pids: number[] = JSON.parse(String(line));
    expect(pids).toHaveLength(2);
    expect(pids.every(isAlive)).toBe(true);
    server.kill('SIGKILL');
    await vi.waitFor(() => expect(pids.filter(isAlive)).toEqual([]));
  },
);

test.each([cacheAddress('w2'), SCHEDULER])(
  '[EXEC13] the roles of a worker see the backlog of its link to %s',
  async (to) => {
    const { answers, sendCommand } = await startCluster(2);
    sendCommand('w1', `backlog:${to}`);
    await vi.waitFor(() => expect(answers).toHaveLength(1));
    expect(answers).toEqual([`w1: 1 MB to ${to}`]);
  },
);
