/**
 * A worker's end of a Python jail, as a sandbox of the pool. The jail lives as long as its lease, a
 * connection to the server. Each instance is a process in it with a connection of its own, and a control
 * connection leads to the fork server (stormglass/fork_server.py).
 */
import { createConnection, Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { FunctionDefinition } from '@stormglass/core';
import {
  type CallListener,
  type Cancel,
  type LeaseNotice,
  leaseNotice,
  type LeaseRequest,
  type Timers,
} from '@stormglass/runtime';
import type { Instance, Sandbox } from '../pool/sandbox.ts';
import { OutgoingFrame, readFrames } from './wire.ts';

/** A fork server that has not ended an instance and all its descendants by then loses its jail. */
const CONFIRM_MS = 1_000;
/** One to two such periods after the last call, the fork server stops all processes and measures no more. */
const IDLE_MS = 1_000;
/** The memory of a jail until its first report. */
const JAIL_BYTES_MIN = 8 * 2 ** 20;

const json = JSON.stringify;
const ignore = (): void => undefined;

export type ProcessEnd =
  /** `code` is a signal's number if it is negative. */
  | { readonly cause: 'exit'; readonly code: number }
  /** `shed`: for the memory of the machine. `too-large` and `malformed`: it sent such a frame. */
  | { readonly cause: 'memory' | 'processes' | 'shed' | 'too-large' | 'malformed' };

export interface JailListener {
  /** The process is ready for a call, or never will be. Called once for each. */
  readonly started: (process: PythonProcess) => void;
  /** Not called for a process that has been released. */
  readonly processEnded: (process: PythonProcess, end: ProcessEnd) => void;
  /** The process has been found asleep, with all its threads and descendants. */
  readonly rests: (process: PythonProcess) => void;
  /** `isFull`: the jail's `/tmp` has no room left. */
  readonly measured: (isFull: boolean) => void;
  readonly allowed: (bytes: number) => void;
  /** The jail has ended by itself, or must be ended. */
  readonly broke: (detail: string) => void;
  /** The machine cannot run Python. */
  readonly refused: (detail: string) => void;
  readonly disposed: () => void;
}

export interface JailOptions {
  readonly definition: FunctionDefinition;
  readonly launcherPath: string;
  /** As in {@link LeaseRequest}. */
  readonly holder: string;
  /** The function, as JSON for the fork server. */
  readonly load: string;
  readonly timers: Pick<Timers, 'after'>;
  readonly listener: JailListener;
}

export class PythonProcess implements Instance {
  readonly sandbox: PythonJail;
  readonly number: number;
  readonly socket = new Socket();
  readonly hasDropped = false;
  isBusy = false;
  isUsed = true;
  isReady = false;
  /** The lines that its module has logged while it was a spare. They go into the log of its first call. */
  readonly earlyLog: Parameters<CallListener['log']>[] = [];
  /** Takes the frames after `ready`. */
  onFrame: Parameters<typeof readFrames>[1] = ignore;

  constructor(sandbox: PythonJail, number: number) {
    this.sandbox = sandbox;
    this.number = number;
  }

  release(): void {
    this.sandbox.release(this);
  }
}

export class PythonJail implements Sandbox {
  isSeparate = false;
  isRetired = false;
  readonly secrets = new Map<string, string | undefined>();
  memoryBytes = JAIL_BYTES_MIN;
  readonly #options: JailOptions;
  /** Handlers take `/tmp` for their own, so the instances of a function that names it share no jail. */
  readonly #isForOne: boolean;
  readonly #lease: Socket;
  readonly #control = new Socket();
  readonly #processes = new Map<number, PythonProcess>();
  /** By the instance's number, the timers of the kills that the fork server has not confirmed. */
  readonly #unconfirmed = new Map<number, Cancel>();
  /** Set once the control connection stands, which must be the first. */
  #path: string | undefined;
  #lastNumber = 0;
  #idleTimer: NodeJS.Timeout | undefined;
  #wasCalled = false;
  #isDisposed = false;

  constructor(options: JailOptions) {
    this.#options = options;
    const {
      source,
      files = {},
      packages = {},
      hashes,
      locked,
      blobs,
      needs = [],
      memoryMb,
    } = options.definition;
    this.#isForOne = [source, ...Object.values(files)].some((text) => text.includes('/tmp'));
    const request: LeaseRequest = {
      holder: options.holder,
      packages,
      hashes,
      locked,
      blobs,
      needs: [...needs],
      memoryMb,
    };
    this.#lease = createConnection(options.launcherPath);
    this.#lease.on('close', () => this.#break('The server stopped it.'));
    this.#lease.write(`${json(request)}\n`);
    createInterface({ input: this.#lease.on('error', ignore) })
      .on('error', ignore)
      .on('line', (line) => this.#onNotice(leaseNotice.parse(JSON.parse(line))));
  }

  get instances(): number {
    return this.#processes.size;
  }

  get hasRoom(): boolean {
    return !this.#isForOne;
  }

  /** Each process has a `memoryMb` of its own. */
  get hasReserveLeft(): boolean {
    return true;
  }

  open(): PythonProcess {
    this.#lastNumber += 1;
    const process = new PythonProcess(this, this.#lastNumber);
    this.#processes.set(process.number, process);
    if (this.#path !== undefined) this.#connect(process, this.#path);
    return process;
  }

  /** Call this at the beginning of each call. */
  wake(): void {
    this.#wasCalled = true;
    if (this.#idleTimer !== undefined) return;
    this.#tell('busy');
    this.#idleTimer = setInterval(() => {
      const isIdle = !this.#wasCalled && !this.#processes.values().some(({ isBusy }) => isBusy);
      this.#wasCalled = false;
      if (!isIdle) return;
      clearInterval(this.#idleTimer);
      this.#idleTimer = undefined;
      this.#tell('idle');
    }, IDLE_MS).unref();
  }

  release(process: PythonProcess): void {
    if (!this.#processes.delete(process.number)) return;
    process.socket.destroy();
    // One that is not ready has run none of its function, and ends when it finds its connection closed.
    if (process.isReady) this.#kill(process.number);
    else this.#options.listener.started(process);
  }

  dispose(): void {
    if (this.#isDisposed) return;
    this.#isDisposed = true;
    for (const process of this.#processes.values()) this.release(process);
    for (const cancel of this.#unconfirmed.values()) cancel();
    clearInterval(this.#idleTimer);
    this.#control.destroy();
    this.#lease.destroy();
    this.#options.listener.disposed();
  }

  #break(detail: string): void {
    if (!this.#isDisposed) this.#options.listener.broke(detail);
  }

  #tell(order: 'busy' | 'idle' | 'shed' | 'kill', ...fields: readonly number[]): void {
    if (this.#path !== undefined && !this.#isDisposed)
      new OutgoingFrame().send(this.#control, json(order), ...fields);
  }

  #kill(number: number): void {
    if (this.#isDisposed || this.#unconfirmed.has(number)) return;
    this.#tell('kill', number);
    const check = (): void => {
      if (this.#unconfirmed.has(number)) this.#break('Another call in it could not be stopped.');
    };
    // The confirmation may have arrived while this thread was busy, so the sockets are read first.
    const cancel = this.#options.timers.after(CONFIRM_MS, () => setImmediate(check));
    this.#unconfirmed.set(number, cancel);
  }

  #onNotice(notice: LeaseNotice): void {
    if (this.#isDisposed) return;
    if (notice.type === 'started') this.#connectControl(notice.path);
    else if (notice.type === 'allowance') this.#options.listener.allowed(notice.bytes);
    else if (notice.type === 'shed') this.#tell('shed');
    else if (notice.type === 'refused') this.#options.listener.refused(notice.detail);
    else this.#break(notice.detail);
  }

  #connectControl(path: string): void {
    // The end of the jail closes the lease too, which has the cause.
    const control = this.#control.on('error', ignore);
    control.on('close', () => {
      if (!this.#isDisposed)
        this.#options.timers.after(CONFIRM_MS, () => this.#break('Its fork server is gone.'));
    });
    control.connect(path, () => {
      this.#path = path;
      new OutgoingFrame().send(control, '"load"', this.#options.load);
      for (const process of this.#processes.values()) this.#connect(process, path);
    });
    readFrames(control, (fields) => this.#onControl(fields));
  }

  #connect(process: PythonProcess, path: string): void {
    const { socket, number } = process;
    const head = Buffer.alloc(4);
    head.writeUInt32LE(number);
    socket.connect(path).write(head);
    socket.on('error', (error) => {
      if ('syscall' in error) return;
      this.#onEnd(number, {
        cause: error.message === 'value-too-large' ? 'too-large' : 'malformed',
      });
    });
    // The fork server then says how the process has ended.
    socket.on('close', () => {
      if (this.#processes.has(number)) this.#kill(number);
    });
    readFrames(socket, (...frame) => {
      if (process.isReady) {
        process.onFrame(...frame);
        return;
      }
      process.isReady = true;
      this.#options.listener.started(process);
    });
  }

  /** The fork server has imported the function's packages, so its frames are not trusted either. */
  #onControl([type, first, second, code]: readonly unknown[]): void {
    if (this.#isDisposed) return;
    if (typeof first !== 'number' || !Number.isSafeInteger(first) || first < 0) {
      this.#break('Its fork server sent a malformed frame.');
    } else if (type === 'memory') {
      this.memoryBytes = first;
      this.#lease.write(`${json({ bytes: first })}\n`);
      this.#options.listener.measured(second === true);
    } else if (type === 'rests') {
      const process = this.#processes.get(first);
      if (process?.isReady === true) this.#options.listener.rests(process);
    } else if (type === 'ending') {
      if (this.#processes.has(first)) this.#kill(first);
      const cause = (['memory', 'processes', 'shed'] as const).find((one) => one === second);
      const end: ProcessEnd = cause ? { cause } : { cause: 'exit', code: Number(code) };
      // Its last log lines come on another connection.
      setImmediate(() => this.#onEnd(first, end));
    } else {
      // After the end above, which releases the process.
      setImmediate(() => {
        this.#unconfirmed.get(first)?.();
        this.#unconfirmed.delete(first);
      });
    }
  }

  #onEnd(number: number, end: ProcessEnd): void {
    const process = this.#processes.get(number);
    if (process === undefined) return;
    this.release(process);
    this.#options.listener.processEnded(process, end);
  }
}
