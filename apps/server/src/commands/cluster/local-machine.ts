/**
 * One place in a local cluster: it runs a machine's process, watches its readiness, and replaces it when
 * it ends while the place is wanted.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { connect, type Socket } from 'node:net';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Writable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { backOffMs, type Result } from '@stormglass/core';
import { freePort } from '@stormglass/node';
import { MACHINE_HEADER } from '../../api/forwarding/forwarder.ts';
import { request } from '../../http/node-http.ts';
import type { CutOffCall } from '../../startup/cut-off-calls.ts';
import { type FrontAnswer, frontRequest } from '../../startup/open-front.ts';

/** Long enough to watch the storage nodes move away before they come back. */
const REPLACE_AFTER_MS = 6_000;
const REPLACE_AFTER_MS_MAX = 30_000;
const CHECK_EVERY_MS = 250;
/** A machine that is not ready by then counts as started, and its own `/readyz` says why. */
const TAKE_OVER_MS_MAX = 30_000;
const CHECK_MS_MAX = 2_000;
const EXIT_CANNOT_START = 1;

export interface LocalMachineOptions {
  /** The arguments with which Node runs a machine. */
  readonly arguments: readonly string[];
  readonly env: () => NodeJS.ProcessEnv;
  /** The address at which the process is reached. */
  readonly host: string;
  /** Keeps the cluster's own PostgreSQL running for as long as the process does. */
  readonly lifeline: () => Writable | undefined;
  /** Returns the text to print for a line of the process's standard error, if any. */
  readonly textOf: (line: string) => string | undefined;
  /** Opens the cluster's port for HTTP endpoints, and gives its number. */
  readonly openFront: () => Promise<Result<number>>;
  readonly stopping: AbortSignal;
}

/** `unready`: the process has started, but its `/readyz` does not say so now. */
export type LocalMachineState = 'down' | 'starting' | 'ready' | 'unready';

export class LocalMachine {
  state: LocalMachineState = 'down';
  readonly #options: LocalMachineOptions;
  #child: ChildProcess | undefined;
  #id: string | undefined;
  #port = 0;
  #endpointsPort: number | undefined;
  #ended: Promise<unknown> = Promise.resolve();
  #isWanted: boolean;
  /** The process ends because its place was not wanted, or there has been none yet. */
  #isRetired: boolean;
  #wake: (() => void) | undefined;

  constructor(options: LocalMachineOptions, isWanted: boolean) {
    this.#options = options;
    this.#isWanted = isWanted;
    this.#isRetired = !isWanted;
    options.stopping.addEventListener('abort', () => this.want(false));
  }

  get isWanted(): boolean {
    return this.#isWanted;
  }

  /** Lets `keepRunning` start a process, or stops the one that runs in order. */
  want(isWanted: boolean): void {
    this.#isWanted = isWanted;
    this.#wake?.();
    if (isWanted || this.#isRetired) return;
    this.#isRetired = true;
    this.state = 'down';
    this.#child?.kill('SIGTERM');
  }

  get description(): string {
    return `${this.#id ?? 'A machine'} (process ${this.#child?.pid}, port ${this.#port})`;
  }

  /** Resolves to whether the machine came up. If not, it has printed why. */
  async start(): Promise<boolean> {
    const { stopping, env, lifeline } = this.#options;
    this.#port = await freePort();
    if (stopping.aborted || !this.#isWanted) return false;
    this.#isRetired = false;
    this.#id = undefined;
    this.#endpointsPort = undefined;
    this.state = 'starting';
    const child = spawn(process.execPath, this.#options.arguments, {
      env: { ...env(), PORT: String(this.#port) },
      // The machine stops when the channel closes, so it does not outlive this process.
      stdio: ['ignore', 'ignore', 'pipe', 'ipc', lifeline() ?? 'ignore'],
    });
    this.#child = child;
    if (child.stderr !== null)
      createInterface({ input: child.stderr }).on('line', (line) => {
        const text = this.#options.textOf(line);
        if (text !== undefined) console.error(`  ${this.#id ?? 'A new machine'}: ${text}`);
      });
    child.once('exit', () => (this.state = 'down'));
    this.#ended = once(child, 'close');
    const ready = Promise.withResolvers<true>();
    child.on('message', (message) => {
      const { data } = frontRequest.safeParse(message);
      if (data === undefined) ready.resolve(true);
      else void this.#openFront(child, data.endpointsPort);
    });
    const hasStarted = await Promise.race([ready.promise, this.#ended]);
    if (hasStarted !== true) return false;
    await this.#untilReady(child);
    void this.#watch(child);
    return true;
  }

  /** Replaces the process whenever it ends. Resolves when the cluster stops and the last one has ended. */
  async keepRunning(): Promise<void> {
    const { stopping } = this.#options;
    let failures = 0;
    for (await this.#ended; !stopping.aborted; await this.#ended) {
      if (!this.#isRetired) {
        const pauseMs = backOffMs(failures, REPLACE_AFTER_MS, REPLACE_AFTER_MS_MAX);
        console.log(
          `  ${this.description} ${this.#exitText}. A new machine starts in ${pauseMs / 1000} s.`,
        );
        await delay(pauseMs, undefined, { signal: stopping }).catch(() => undefined);
      } else if (this.#child !== undefined) console.log(`  ${this.description} ${this.#exitText}.`);
      this.#child = undefined;
      if (!this.#isWanted && !stopping.aborted) await this.#whenWantedOrStopping();
      const hasStarted = await this.start();
      if (hasStarted) console.log(`  ${this.description} has joined.`);
      failures = hasStarted ? 0 : failures + 1;
    }
  }

  async connect(port = this.#port): Promise<Socket> {
    const socket = connect({ host: this.#options.host, port, noDelay: true });
    await once(socket, 'connect');
    return socket;
  }

  connectToEndpoints(): Promise<Socket> {
    return this.#endpointsPort === undefined
      ? Promise.reject(new Error('The machine has not opened its port for endpoints'))
      : this.connect(this.#endpointsPort);
  }

  /** Tells the machine of a call that has died with another, which only the load balancer has seen. */
  countCutOff(cutOffAfterMs: number): void {
    this.#child?.send({ cutOffAfterMs } satisfies CutOffCall, () => undefined);
  }

  #whenWantedOrStopping(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = () => {
        if (this.#isWanted || this.#options.stopping.aborted) resolve();
      };
    });
  }

  async #openFront(child: ChildProcess, endpointsPort: number): Promise<void> {
    this.#endpointsPort = endpointsPort;
    const opened = await this.#options.openFront();
    const answer: FrontAnswer = opened.ok
      ? { port: opened.value }
      : { refusal: opened.failure.detail };
    // The callback takes the error if the process has ended.
    child.send(answer, () => undefined);
  }

  get #exitText(): string {
    const code = this.#child?.exitCode ?? null;
    if (code === null) return `was killed by ${this.#child?.signalCode}`;
    if (code === EXIT_CANNOT_START) return 'could not start';
    return code === 0 ? 'has stopped' : `exited with code ${code}`;
  }

  /** A machine that has started gets no request while it is taking over its storage nodes. */
  async #untilReady(child: ChildProcess): Promise<void> {
    const untilMs = performance.now() + TAKE_OVER_MS_MAX;
    await this.#check(child);
    while (
      this.state === 'unready' &&
      !this.#options.stopping.aborted &&
      performance.now() < untilMs
    ) {
      await delay(CHECK_EVERY_MS);
      await this.#check(child);
    }
  }

  async #watch(child: ChildProcess): Promise<void> {
    while (child.connected) {
      await delay(CHECK_EVERY_MS);
      await this.#check(child);
    }
  }

  async #check(child: ChildProcess): Promise<void> {
    const isReady = await new Promise<boolean>((resolve) => {
      const signal = AbortSignal.timeout(CHECK_MS_MAX);
      request({ host: this.#options.host, port: this.#port, path: '/readyz', signal }, (answer) => {
        if (child.connected) this.#id ??= answer.headers[MACHINE_HEADER]?.toString();
        resolve(answer.resume().statusCode === 200);
      })
        .on('error', () => resolve(false))
        .end();
    });
    if (child.connected && this.state !== 'down') this.state = isReady ? 'ready' : 'unready';
  }
}
