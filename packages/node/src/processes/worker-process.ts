/**
 * One worker process from outside: started with an empty environment, in a jail where there is one,
 * its output in the log, and its last words kept.
 */
import { threadReport, type ThreadReport } from '@stormglass/runtime';
import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { withoutOwnFiles } from './child-descriptors.ts';
import type { Jail } from './jail.ts';
import { withFields, type Log } from '../log.ts';
import { readHostPid } from './host-pid.ts';
import { prioritise, type ProcessPriority } from './process-priority.ts';
import { startErrorOf, type WorkerExit } from './worker-exit.ts';
import { WATCHDOG_FD } from './worker-start.ts';

/** The file descriptor on which bubblewrap tells the process that it started. */
const JAIL_INFO_FD = 4;
const LINE_LENGTH_MAX = 64 * 1024;

/**
 * Isolates do not go together with Node's own start-up snapshot. The last three let V8 optimise a
 * function after fewer calls, so that a new worker is fast sooner.
 */
const NODE_FLAGS = [
  '--no-node-snapshot',
  '--disable-warning=ExperimentalWarning',
  // By default a heap grows to four times what lives in it: with a full cache, past the watchdog's limit.
  '--heap-growing-percent=50',
  // `Uint8Array.toBase64`, for session tokens.
  '--js-base-64',
  '--invocation-count-for-maglev=50',
  '--invocation-count-for-turbofan=500',
  '--minimum-invocations-after-ic-update=50',
];

/** The same time zone in and outside a jail, and no environment otherwise. */
const ENVIRONMENT = { TZ: 'UTC' };

export interface WorkerProcessOptions {
  /** The module that a worker runs. */
  readonly entry: string;
  readonly arguments: readonly string[];
  /** Written to its standard input, which then ends. */
  readonly input: string;
  readonly jail: Jail | undefined;
  readonly log: Log;
}

/** `undefined` for what is no report of the thread: last words, or anything that user code wrote. */
function threadReportOf(line: string): ThreadReport | undefined {
  try {
    return threadReport.safeParse(JSON.parse(line)).data;
  } catch {
    return undefined;
  }
}

const isReadable = (stream: Readable | Writable | null | undefined): stream is Readable =>
  stream !== null && stream !== undefined && 'read' in stream;

export class WorkerProcess {
  /** Resolves when the process and everything it wrote are over. Never rejects. */
  readonly exited: Promise<WorkerExit>;
  /** Told of every report of its watchdog. */
  onThread: (report: ThreadReport) => void = () => undefined;
  /** When its watchdog was last heard; milliseconds as `performance.now` counts. */
  heardAtMs = performance.now();
  readonly #child: ChildProcess;
  readonly #isJailed: boolean;
  readonly #log: Log;
  #fields: Readonly<Record<string, unknown>> = {};
  #jailInfo = '';
  #priority: ProcessPriority = 'full';
  #line = '';
  #lastWords: string | undefined;
  #jailedPid: number | undefined;

  constructor(options: WorkerProcessOptions) {
    const { entry, jail, log, input } = options;
    const node = [process.execPath, ...NODE_FLAGS, entry, ...options.arguments];
    const [command = '', ...rest] =
      jail === undefined
        ? node
        : jail.wrap(node, { infoFd: JAIL_INFO_FD, environment: ENVIRONMENT });
    this.#isJailed = jail !== undefined;
    this.#log = log;
    const lastPipe = jail === undefined ? WATCHDOG_FD : JAIL_INFO_FD;
    this.#child = withoutOwnFiles(lastPipe + 1, (stdio) =>
      spawn(command, rest, {
        env: ENVIRONMENT,
        cwd: '/',
        stdio,
        // A session of its own: Ctrl-C in a terminal is for the server, which then stops its workers.
        detached: true,
      }),
    );
    // First: without anybody who listens to it, the error of a failed start would end the server.
    this.exited = this.#watchExit();
    this.#follow();
    // Whoever is gone before it reads this is seen by its exit.
    this.#child.stdin?.on('error', () => undefined);
    this.#child.stdin?.end(input);
  }

  /**
   * Of the worker itself, as this machine counts; of its jail while the worker in it is not known
   * yet.
   */
  get pid(): number {
    if (!this.#isJailed) return this.#child.pid ?? 0;
    this.#jailedPid ??= readHostPid(this.#jailInfo);
    return this.#jailedPid ?? this.#child.pid ?? 0;
  }

  /** SIGKILL. A jail takes its worker along. */
  kill(): void {
    if (this.#child.pid !== undefined) this.#child.kill('SIGKILL');
  }

  /** May be called again and again: what the system refuses for the moment is tried anew. */
  prioritise(priority: ProcessPriority): void {
    if (priority === this.#priority || this.#child.pid === undefined) return;
    if (prioritise(this.pid, priority)) this.#priority = priority;
  }

  /** From now on these stand beside what it prints. */
  name(fields: Readonly<Record<string, unknown>>): void {
    this.#fields = fields;
  }

  #follow(): void {
    // A process that was not started has no streams, whatever the types say.
    if (this.#child.pid === undefined) return;
    const { stdout, stderr, stdio } = this.#child;
    const print = (level: 'info' | 'warn', stream: string, line: string): void =>
      withFields(this.#log, this.#fields)[level]({ stream }, line);
    if (stdout !== null) {
      createInterface({ input: stdout }).on('line', (line) => print('info', 'stdout', line));
    }
    if (stderr !== null) {
      createInterface({ input: stderr }).on('line', (line) => print('warn', 'stderr', line));
    }
    const watchdog = stdio[WATCHDOG_FD];
    if (isReadable(watchdog)) watchdog.setEncoding('utf8').on('data', this.#onWatchdog);
    const [, , , , jailInfo] = stdio;
    if (isReadable(jailInfo)) {
      jailInfo.setEncoding('utf8').on('data', (text: string) => {
        this.#jailInfo += text;
      });
    }
  }

  readonly #onWatchdog = (text: string): void => {
    this.heardAtMs = performance.now();
    const lines = (this.#line + text).split('\n');
    this.#line = lines.pop()?.slice(-LINE_LENGTH_MAX) ?? '';
    for (const line of lines) {
      const report = threadReportOf(line);
      if (report === undefined) this.#lastWords = line;
      else this.onThread(report);
    }
  };

  #watchExit(): Promise<WorkerExit> {
    return new Promise((resolve) => {
      this.#child.on('error', (error) => {
        this.#log.error({ error: error.message }, 'a worker process could not be started');
        if (this.#child.pid === undefined)
          resolve({
            code: null,
            signal: null,
            lastWords: undefined,
            startError: startErrorOf(error),
          });
      });
      this.#child.on('close', (code, signal) => {
        resolve({ code, signal, lastWords: this.#lastWords });
      });
    });
  }
}
