/**
 * Runs the server as a child process, on a free port and a temporary data folder. Tests can stop or kill
 * the server, and restart it on the same data.
 */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePort } from '../packages/node/src/free-port.ts';

const PROJECT = fileURLToPath(new URL('..', import.meta.url));
/** `npm test` names the built server, which users run and which starts faster than its sources. */
const MAIN = join(PROJECT, process.env['STORMGLASS_E2E_SERVER'] ?? 'apps/server/src/main.ts');
const READY_TIMEOUT_MS = 30_000;
const STOP_TIMEOUT_MS = 10_000;
const POLL_INTERVAL_MS = 25;
const OUTPUT_KEPT_MAX = 20_000;

export { freePort };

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

/** The state and parent from `/proc/<pid>/stat`; `undefined` without such a process or without `/proc`. */
function processState(
  pid: number,
): { readonly state: string; readonly parent: number } | undefined {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const [state = '', parent = '0'] = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return { state, parent: Number(parent) };
  } catch {
    return undefined;
  }
}

/** A zombie counts as dead. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
  } catch {
    return false;
  }
  const state = processState(pid)?.state;
  return state !== 'Z' && state !== 'X';
}

/** Ignores a process that has already exited. */
function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch (error) {
    if (isAlive(pid)) throw error;
  }
}

/** Each process's parent. macOS has no /proc, and a small Linux may have no `ps`. */
function parentsOfProcesses(): ReadonlyMap<number, number | undefined> {
  if (process.platform === 'linux') {
    const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
    return new Map(pids.map((pid) => [pid, processState(pid)?.parent]));
  }
  const table = execFileSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid='], { encoding: 'utf8' });
  return new Map(
    [...table.matchAll(/(\d+) +(\d+)/gu)].map((row) => [Number(row[1]), Number(row[2])]),
  );
}

/** Every process below `root`. */
export function descendantsOf(root: number): readonly number[] {
  const parents = parentsOfProcesses();
  const isBelow = (pid: number): boolean => {
    const parent = parents.get(pid);
    // On macOS process 0 is its own parent.
    return parent !== undefined && parent !== pid && (parent === root || isBelow(parent));
  };
  return [...parents.keys()].filter(isBelow);
}

interface ServerOptions {
  /** Further environment variables, such as WORKERS. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** How many files and connections the server may have open; default what the system allows. */
  readonly openFilesMax?: number | undefined;
  /** A `.tar.gz` of the data folder to start with; default an empty one. */
  readonly dataArchive?: string | undefined;
}

/** Options that apply to a single start. */
interface StartOptions {
  readonly env?: ServerOptions['env'];
  /** A command that execs the server, such as `prlimit` with its options. */
  readonly wrapper?: readonly string[];
  /** For a machine that has to outlast a fault first. */
  readonly readyMsMax?: number;
}

export class ServerProcess {
  readonly port: number;
  readonly #dataDir: string;
  readonly #env: Readonly<Record<string, string>>;
  readonly #command: readonly string[];
  #child: ChildProcess | undefined;
  #output = '';

  private constructor(port: number, dataDir: string, { env = {}, openFilesMax }: ServerOptions) {
    this.port = port;
    this.#dataDir = dataDir;
    this.#env = env;
    const limited = ['sh', '-c', 'ulimit -n "$0" && exec "$@"', String(openFilesMax)];
    this.#command = [...(openFilesMax === undefined ? [] : limited), process.execPath, MAIN];
  }

  /** Does not start the server. */
  static async create(options: ServerOptions = {}): Promise<ServerProcess> {
    const dataDir = await mkdtemp(join(tmpdir(), 'stormglass-e2e-'));
    if (options.dataArchive !== undefined)
      execFileSync('tar', ['-xzf', options.dataArchive, '-C', dataDir]);
    return new ServerProcess(await freePort(), dataDir, options);
  }

  static async start(options: ServerOptions = {}): Promise<ServerProcess> {
    const server = await ServerProcess.create(options);
    await server.start();
    return server;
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

  get dataDir(): string {
    return this.#dataDir;
  }

  /** The tail of the server's stdout and stderr. */
  get output(): string {
    return this.#output;
  }

  /** The server and every process that it started. */
  processes(): readonly number[] {
    return [this.pid, ...descendantsOf(this.pid)];
  }

  /** Starts or restarts the server on the same port and data. Resolves when it is ready. */
  async start({
    env,
    wrapper = [],
    readyMsMax = READY_TIMEOUT_MS,
  }: StartOptions = {}): Promise<void> {
    const [command = '', ...rest] = [...wrapper, ...this.#command];
    const child = spawn(command, rest, {
      cwd: PROJECT,
      env: {
        PATH: process.env['PATH'] ?? '',
        HOME: process.env['HOME'] ?? '',
        PORT: String(this.port),
        // The port after a free one may be taken.
        ENDPOINTS_PORT: '0',
        DATA_DIR: this.#dataDir,
        LOG_LEVEL: 'warn',
        ...this.#env,
        ...env,
      },
      // The channel ends the server when this process is gone, however it ended.
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    });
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
      throw new Error(`${String(error)}\nIt said:\n${this.#output}`, { cause: error });
    }
  }

  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal);
  }

  /**
   * SIGKILL to the server and to everything it started, all at once; resolves when they are gone.
   */
  async killEverything(): Promise<void> {
    const pids = this.processes();
    pids.forEach(kill);
    await this.#waitForEnd(pids);
  }

  /** Sends SIGTERM. Resolves when the server and its workers have exited. */
  async stop(): Promise<void> {
    if (!this.isRunning) return;
    const pids = this.processes();
    this.signal('SIGTERM');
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
      await rm(this.#dataDir, { recursive: true, force: true });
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
      STOP_TIMEOUT_MS,
      () => !this.isRunning && !pids.some(isAlive),
    );
  }
}
