/**
 * A worker process for tests. Its only role, at `cache/<worker>`, executes the command in the `cache`
 * field of a `storage.forget` and replies with `scheduler.report`.
 */
import { existsSync, readdirSync, writeSync } from 'node:fs';
import { connect } from 'node:net';
import { clockOf, emptySession, type FunctionDefinition } from '@stormglass/core';
import { startWatchdog } from '@stormglass/functions';
import {
  cacheAddress,
  type FunctionHost,
  type FunctionUse,
  type RoleMessage,
  SCHEDULER,
  type WorkerSetup,
} from '@stormglass/runtime';
import { SILENT_LOG } from '../log.ts';
import { readWorkerStart, WATCHDOG_FD } from '../processes/worker-start.ts';
import { type HostedRoles, runWorker } from '../processes/worker.ts';

function spinFor(durationMs: number): void {
  const endMs = performance.now() + durationMs;
  while (performance.now() < endMs);
}

const busyFunction: FunctionDefinition = {
  name: 'busy',
  version: 1,
  language: 'javascript',
  source: '',
  javascript: '',
  parameters: [],
  timeoutMs: 0,
  memoryMb: 8,
};

/** The call's id is `<ms>` or `<ms>,<path>`. Blocks the thread that long, then while the path exists. */
const busyHost: FunctionHost = {
  start: (call, listener) => {
    const [durationMs, path = ''] = call.id.split(',');
    spinFor(Number(durationMs));
    while (existsSync(path));
    listener.finished({ status: 'returned', value: undefined });
  },
  cancel: () => undefined,
  pinnedFunctions: () => [],
  close: () => undefined,
};

/** Reports the process's environment, ids and root directory, and whether it reaches the loopback port. */
function describeProcess(port: number, report: (text: string) => void): void {
  const finish = (reached: string): void => {
    const { env, pid } = process;
    report(JSON.stringify({ env, pid, uid: process.getuid?.(), root: readdirSync('/'), reached }));
  };
  const socket = connect({ host: '127.0.0.1', port });
  socket.on('connect', () => finish('connected'));
  socket.on('error', (error) => finish('code' in error ? String(error.code) : error.message));
}

function createRoles(
  { worker, ports, executors, storages }: WorkerSetup,
  guard: (host: FunctionHost) => FunctionHost,
): HostedRoles {
  const report = (text: string): void =>
    ports.transport.send(SCHEDULER, {
      type: 'scheduler.report',
      worker,
      added: [text],
      removed: [],
    });
  const host = guard(busyHost);
  const used: FunctionUse[] = [];
  const commands: Readonly<Record<string, (text: string) => void>> = {
    echo: report,
    protocol: () => report(String(ports.clusterProtocol?.())),
    emit: (id) => ports.events.emit({ kind: 'cluster.changed', change: 'storage-joined', id }),
    /**
     * `<worker>,<worker>,…;<event>`: each worker emits `<event>@<worker>` and forwards; the last one
     * reports.
     */
    relay: (text) => {
      const [way = '', event = ''] = text.split(';');
      const [next, ...rest] = way === '' ? [] : way.split(',');
      commands['emit']?.(`${event}@${worker}`);
      if (next === undefined) report(`${event} arrived`);
      else {
        const cache = `relay:${rest.join(',')};${event}`;
        ports.transport.send(cacheAddress(next), { type: 'storage.forget', cache });
      }
    },
    /** Sends a megabyte to the address, and reports the whole megabytes that wait on its link. */
    backlog: (to) => {
      ports.transport.send(to, { type: 'storage.forget', cache: `none:${'x'.repeat(1_000_000)}` });
      report(`${Math.floor((ports.transport.backlogBytes?.(to) ?? 0) / 1_000_000)} MB to ${to}`);
    },
    spin: (durationMs) => spinFor(Number(durationMs)),
    /** Runs a guarded call of {@link busyHost}. */
    call: (id) => {
      report('before the call');
      host.start(
        { id, definition: busyFunction, arguments: [] },
        {
          request: () => undefined,
          log: () => undefined,
          finished: () => report('after the call'),
        },
      );
    },
    /** Sends the result of a session that knows this many keys. */
    sink: (keys) => {
      const clock = clockOf([['w1.1', 1]]);
      const causalContext = new Map(
        Array.from({ length: Number(keys) }, (_, n) => [`k${n}`, clock]),
      );
      const session = { ...emptySession('i', 1, 'causal'), causalContext };
      ports.transport.send(SCHEDULER, {
        type: 'scheduler.sink',
        invocation: 'i',
        attempt: 1,
        node: 'f',
        session,
      });
    },
    use: (name) =>
      used.push({ name, calls: 1, attempts: 1, computingUs: 0, storageUs: 0, outsideUs: 0 }),
    exit: (code) => process.exit(Number(code)),
    exitReport: (line) => {
      writeSync(WATCHDOG_FD, `${line}\n`);
      process.kill(process.pid, 'SIGKILL');
    },
    describe: (port) => describeProcess(Number(port), report),
    print: (line) => process.stdout.write(`${line}\n`),
  };
  const receive = (message: RoleMessage): void => {
    if (message.type !== 'storage.forget') return;
    const end = message.cache.indexOf(':');
    commands[message.cache.slice(0, end)]?.(message.cache.slice(end + 1));
  };
  return {
    all: [{ address: cacheAddress(worker), receive, close: () => undefined }],
    stats: () => ({
      executors: executors.map((id) => ({
        id,
        state: 'idle',
        calls: 0,
        utilisation: 0.5,
        pinnedFunctions: [...storages],
      })),
      cache: { keys: 1, bytes: 2, pinned: 0, hits: 3, misses: 4, upstream: 5 },
      used: used.splice(0),
    }),
  };
}

// As in a real worker, the watchdog ends the process when the server is gone.
startWatchdog({ reportFd: WATCHDOG_FD });

await runWorker({
  start: readWorkerStart(),
  createRoles,
  log: SILENT_LOG,
  exit: (code) => process.exit(code),
});
