/**
 * A server as a child process on loopback, for benches and end-to-end tests. It can be stopped or killed,
 * and started again on the same port and data.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { signalGroup } from '../../launch/child-process.mjs';
import { descendantsOf, isAlive, kill } from './process-tree.ts';

/** The launcher kills a bench 15 s after Ctrl-C, and its servers must have ended by then. */
const STOP_TIMEOUT_MS = 10_000;
const POLL_INTERVAL_MS = 25;
const OUTPUT_KEPT_MAX = 20_000;

/** Waits until `check` is true, and throws with `what` when it is not in time. */
export async function waitUntil(
  what: string,
  timeoutMs: number,
  check: () => boolean | Promise<boolean>,
): Promise<void> {
  const deadlineMs = performance.now() + timeoutMs;
  while (!(await check())) {
    if (performance.now() > deadlineMs) throw new Error(`${what}: not within ${timeoutMs} ms`);
    await delay(POLL_INTERVAL_MS);
  }
}

interface Launch {
  readonly command: readonly string[];
  readonly cwd?: string;
  /** The whole environment. The ports and the data folder are added unless it names them. */
  readonly env: NodeJS.ProcessEnv;
  readonly readyMsMax: number;
  /** How long a stop or a kill may take. Default 10 s. */
  readonly endMsMax?: number;
  /** Passes the server's errors to the console, and kills its process group when it exits. */
  readonly isMeasured?: boolean;
}

export class ChildServer {
  readonly port: number;
  readonly dataDir: string;
  #child: ChildProcess | undefined;
  #launched: Launch | undefined;
  #output = '';

  constructor(port: number, dataDir: string) {
    this.port = port;
    this.dataDir = dataDir;
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}`;
  }

  get pid(): number {
    const pid = this.#child?.pid;
    if (pid === undefined) throw new Error('The server is not running.');
    return pid;
  }

  get isRunning(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null;
  }

  /** The exit code of the last process; `null` while it runs, and after a kill. */
  get exitCode(): number | null {
    return this.#child?.exitCode ?? null;
  }

  /** The tail of the server's stdout and stderr. */
  get output(): string {
    return this.#output;
  }

  /** The server and every process that it started. */
  processes(): readonly number[] {
    return [this.pid, ...descendantsOf(this.pid)];
  }

  /** Resolves when the server is ready. Otherwise it is killed, and the error has its output. */
  async launch(launch: Launch): Promise<void> {
    this.#launched = launch;
    const { command, cwd, env, readyMsMax, isMeasured = false } = launch;
    const [program = '', ...args] = command;
    const child = spawn(program, args, {
      cwd,
      // The port after a free one may be taken, so the endpoints take any.
      env: { PORT: String(this.port), ENDPOINTS_PORT: '0', DATA_DIR: this.dataDir, ...env },
      // The channel ends the server when this process is gone, however it ended.
      stdio: isMeasured
        ? ['ignore', 'ignore', 'inherit', 'ipc']
        : ['ignore', 'pipe', 'pipe', 'ipc'],
      // A session of its own, as under `npm start`. Linux shares the cores among sessions first, and each
      // worker has one, so servers that shared the test's session would starve and lose their leases.
      detached: true,
    });
    // A contestant that crashes would leave its program behind.
    if (isMeasured) child.once('exit', () => signalGroup(child, 'SIGKILL'));
    this.#child = child;
    const keep = (chunk: Buffer): void => {
      this.#output = (this.#output + chunk.toString('utf8')).slice(-OUTPUT_KEPT_MAX);
    };
    child.stdout?.on('data', keep);
    child.stderr?.on('data', keep);
    try {
      await waitUntil('the server is ready', readyMsMax, () => this.#isReady(child));
    } catch (error) {
      this.signal('SIGKILL');
      const said = isMeasured ? 'The console has its output.' : `It said:\n${this.#output}`;
      throw new Error(`${String(error)}\n${said}`, { cause: error });
    }
  }

  /** Starts the server as it was last started, after it has ended. */
  async relaunch(): Promise<void> {
    if (this.#launched === undefined) throw new Error('The server has never run.');
    await this.launch(this.#launched);
  }

  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal);
  }

  /**
   * SIGKILL to the server and to everything it started, together; resolves when they are gone.
   */
  async killEverything(): Promise<void> {
    const pids = this.processes();
    pids.forEach(kill);
    await this.#waitForEnd(pids);
  }

  /** Resolves when the server and its workers have exited. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    if (!this.isRunning) return;
    const pids = this.processes();
    this.signal(signal);
    try {
      await this.#waitForEnd(pids);
    } catch (error) {
      pids.forEach(kill);
      throw error;
    }
  }

  /** Stops the server and removes its data. */
  async dispose(): Promise<void> {
    try {
      await this.stop();
    } finally {
      await rm(this.dataDir, { recursive: true, force: true, maxRetries: 3 });
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.dispose();
  }

  async #isReady(child: ChildProcess): Promise<boolean> {
    if (child.exitCode !== null || child.signalCode !== null) {
      throw new Error(`the server ended with exit code ${child.exitCode}`);
    }
    try {
      return (await fetch(`${this.url}/readyz`)).ok;
    } catch {
      return false;
    }
  }

  #waitForEnd(pids: readonly number[]): Promise<void> {
    return waitUntil(
      'the server and its workers have ended',
      this.#launched?.endMsMax ?? STOP_TIMEOUT_MS,
      () => !this.isRunning && !pids.some(isAlive),
    );
  }
}
