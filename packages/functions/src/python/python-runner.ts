/**
 * The pool's runner for CPython. A sandbox is a jail, and an instance is a process in it. A call never holds
 * the worker's thread, so it has no time slice.
 */
import { randomUUID } from 'node:crypto';
import type { Failure, FunctionDefinition, PlaceholderOf } from '@stormglass/core';
import type { Outcome } from '@stormglass/runtime';
import { functionFailure, memoryFailure, timeoutFailure } from '../javascript/calls/outcomes.ts';
import type { FunctionInstances } from '../pool/function-instances.ts';
import { type CallParts, PooledCall, type Runner } from '../pool/pooled-call.ts';
import { gate, type PooledHost } from '../pool/pooled-host.ts';
import { noteSecret } from '../pool/readable-secrets.ts';
import type { MemoryBudget } from '../pool/sandbox.ts';
import { loadOf } from './load.ts';
import { PythonCall, secretOf } from './python-call.ts';
import {
  type JailListener,
  type ProcessEnd,
  PythonJail,
  type PythonProcess,
} from './python-jail.ts';

const MB = 2 ** 20;
/** For one function on one worker. */
const INSTANCES_MAX = 256;
const JAILS_MAX = 32;
/** Bounds installing and importing for a call without a deadline. */
const START_MS_MAX = 900_000;
/** Replies that an instance has not read lie in the worker's memory. */
const UNREAD_BYTES_MAX = 256 * MB;

export interface PythonOptions {
  /** The socket at which the server starts jails. */
  readonly launcherPath: string;
  readonly placeholderOf: PlaceholderOf;
}

class ActiveCall extends PooledCall<PythonProcess> {
  /** Absent until the instance is ready. */
  running: PythonCall | undefined;
}

function processFailure(definition: FunctionDefinition, end: ProcessEnd): Failure {
  const { name } = definition;
  const failure = (type: Failure['type'], what: string): Failure => ({
    type,
    detail: `The function ${name} ${what}.`,
    function: name,
  });
  if (end.cause === 'exit') {
    const how = end.code < 0 ? `signal ${-end.code}` : `exit code ${end.code}`;
    const message = `The process ended with ${how}`;
    return functionFailure(definition, { name: 'ProcessExit', message, stack: message });
  }
  return {
    memory: memoryFailure(definition),
    processes: failure(
      'function-failed',
      'had more than 64 processes or 1,024 threads concurrently',
    ),
    shed: failure(
      'overloaded',
      'was ended, because the Python functions of its machine used more than PYTHON_MEMORY_MB together',
    ),
    'too-large': failure('value-too-large', 'sent a value of more than 16 MB'),
    malformed: failure('function-failed', 'wrote to its connection to the worker'),
  }[end.cause];
}

/** Each instance is a process, and the workers of a machine share the memory for them. */
const IDLE_MS = 10_000;

export class PythonRunner implements Runner {
  readonly loadsSlowly = true;
  readonly memory: MemoryBudget = {
    instancesMax: INSTANCES_MAX,
    idleMs: IDLE_MS,
    sandboxesMbMax: ({ memoryMb }) => JAILS_MAX * memoryMb,
    excessBytes: (heldBytes, roomMb) => heldBytes + roomMb * MB - this.#allowedBytes,
  };

  readonly #host: PooledHost;
  readonly #options: PythonOptions;
  readonly #holder = randomUUID();
  readonly #calls = new Map<PythonProcess, ActiveCall>();
  #jails = 0;
  /** This worker's part of `PYTHON_MEMORY_MB`. The server says it only to a worker that has a jail. */
  #allowedBytes = Number.POSITIVE_INFINITY;

  constructor(host: PooledHost, options: PythonOptions) {
    this.#host = host;
    this.#options = options;
  }

  makeCall(parts: CallParts): ActiveCall {
    return new ActiveCall(parts);
  }

  makeSandbox(definition: FunctionDefinition, { call, instances }: PooledCall): PythonJail {
    const { launcherPath, placeholderOf } = this.#options;
    const inEnvironment: string[] = [];
    const load = loadOf(definition, (name) => {
      inEnvironment.push(name);
      return secretOf(call, placeholderOf, name);
    });
    const jail: PythonJail = new PythonJail({
      definition,
      launcherPath,
      holder: this.#holder,
      load,
      timers: this.#host.timers,
      listener: this.#listenerFor(instances, () => jail),
    });
    for (const name of inEnvironment) noteSecret(jail, name, call.secrets?.get(name));
    this.#jails += 1;
    return jail;
  }

  open(active: ActiveCall, jail: PythonJail): PythonProcess {
    active.instances.starting += 1;
    return jail.open();
  }

  begin(active: ActiveCall, process: PythonProcess): void {
    active.instance = process;
    this.#calls.set(process, active);
    process.sandbox.wake();
    if (process.isReady) {
      this.#send(active, process);
      return;
    }
    const { name } = active.call.definition;
    const detail = `The function ${name} ran out of time while its packages were installed or imported.`;
    active.call.meter?.setWaitsForInstance(true);
    const leftMs = Math.min(START_MS_MAX, active.deadlineMs - this.#host.runningMs());
    this.#host.wakeAfter(active, leftMs, () =>
      this.#fail(active, { type: 'timeout', detail, function: name }),
    );
  }

  leave(active: ActiveCall, process: PythonProcess): void {
    active.running?.end();
    this.#calls.delete(process);
    process.onFrame = () => undefined;
  }

  /** The function's own time begins here. Installing and importing count only for the run. */
  #send(active: ActiveCall, process: PythonProcess): void {
    const host = this.#host;
    const { call, listener, loads } = active;
    const { definition } = call;
    const { socket, sandbox } = process;
    call.meter?.setWaitsForInstance(false);
    const leftMs = Math.min(definition.timeoutMs, active.deadlineMs - host.runningMs());
    // The result may have arrived while this thread was busy, so the sockets are read first.
    host.wakeAfter(active, leftMs, () =>
      setImmediate(() =>
        gate.advance(() =>
          this.#fail(active, running.withRefusal(timeoutFailure(definition, leftMs))),
        ),
      ),
    );
    const finished = (outcome: Outcome, instance: 'keep' | 'discard'): void => {
      active.isInterrupted ||= instance === 'discard';
      host.decide(active, outcome);
      gate.advance(() => host.reportDecided());
    };
    if (loads === 'imports') {
      finished({ status: 'returned', value: undefined }, 'keep');
      return;
    }
    for (const line of process.earlyLog.splice(0)) listener.log(...line);
    const keepLine: typeof listener.log = (...line) => void process.earlyLog.push(line);
    const running = new PythonCall({
      call,
      listener: loads === 'module' ? { request: listener.request, log: keepLine } : listener,
      loadsOnly: loads === 'module',
      socket,
      leftMs,
      finished,
      placeholderOf: this.#options.placeholderOf,
      onSecret: (name) => noteSecret(sandbox, name, call.secrets?.get(name)),
    });
    active.running = running;
    process.onFrame = (...frame) => {
      if (active.isOver) return;
      if (socket.writableLength <= UNREAD_BYTES_MAX) running.onFrame(...frame);
      else gate.advance(() => this.#fail(active, memoryFailure(definition)));
    };
  }

  #fail(active: ActiveCall, failure: Failure): void {
    if (active.outcome === undefined) this.#host.interrupt(active, { status: 'failed', failure });
  }

  #listenerFor(instances: FunctionInstances<PooledCall>, jail: () => PythonJail): JailListener {
    const host = this.#host;
    const { definition } = instances;
    const { name } = definition;
    const abandon = (type: Failure['type'], detail: string): void => {
      host.abandon(instances, jail(), { type, detail, function: name });
      instances.measure();
      gate.advance(() => host.reportDecided());
    };
    return {
      started: (process) => {
        instances.starting -= 1;
        host.growLater(instances);
        const active = this.#calls.get(process);
        if (process.isReady && active?.isOver === false) this.#send(active, process);
      },
      processEnded: (process, end) => {
        // Immediately, so that no further call takes the process.
        instances.discard(process);
        const active = this.#calls.get(process);
        if (active !== undefined)
          gate.advance(() => this.#fail(active, processFailure(definition, end)));
        host.growLater(instances);
      },
      rests: (process) => this.#calls.get(process)?.call.onWait?.(),
      measured: (isFull) =>
        gate.advance(() => {
          if (isFull) instances.retire(jail());
          instances.measure();
          host.wakeStarved();
        }),
      allowed: (bytes) => {
        this.#allowedBytes = bytes;
        gate.advance(() => {
          if (!host.pool.evictFor(this.memory, undefined, 0)) instances.discardIdle(() => true);
          host.wakeStarved();
        });
      },
      broke: (cause) =>
        abandon(
          'unavailable',
          `The Python jail of the function ${name} has ended. ${cause}`.trim(),
        ),
      refused: (cause) => abandon('no-placement', `The function ${name} is Python. ${cause}`),
      disposed: () => {
        this.#jails -= 1;
        if (this.#jails === 0) this.#allowedBytes = Number.POSITIVE_INFINITY;
        instances.measure();
        host.wakeStarved();
      },
    };
  }
}
