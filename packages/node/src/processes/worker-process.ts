/**
 * The server's handle on one worker process. Spawns it with an empty environment, in the jail if there
 * is one, logs its output, and reads its watchdog's reports.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { threadReport, type ThreadReport } from '@stormglass/runtime';
import { type Log, withFields } from '../log.ts';
import { withoutOwnFiles } from './child-descriptors.ts';
import { type Jail, readHostPid } from './jail.ts';
import { prioritise, type ProcessPriority } from './process-priority.ts';
import { startErrorOf, type WorkerExit } from './worker-exit.ts';
import { WORKER_FLAGS } from './worker-flags.ts';
import { WATCHDOG_FD } from './worker-start.ts';

/** The file descriptor on which bubblewrap reports its child's pid. */
const JAIL_INFO_FD = 4;
const LINE_LENGTH_MAX = 64 * 1024;

/** The same time zone in and outside a jail, and no environment otherwise. */
const ENVIRONMENT = { TZ: 'UTC' };

export interface WorkerProcessOptions {
  /** The module that a worker runs. */
  readonly entry: string;
  readonly arguments: readonly string[];
  /** Written to the process's standard input, which is then closed. */
  readonly input: string;
  readonly jail: Jail | undefined;
  readonly log: Log;
}

/** Returns `undefined` for any other line, such as the watchdog's exit report. */
function threadReportOf(line: string): ThreadReport | undefined {
  try {
    return threadReport.safeParse(JSON.parse(line)).data;
  } catch {
    return undefined;
  }
}

const isReadable = (stream: Readable | Writable | null | undefined): stream is Readable =>
  stream !== null && stream !== undefined && 'read' in stream;

/** The part of a process that the supervisor needs. The process may run on another machine. */
export type ProcessHandle = Pick<
  WorkerProcess,
  'exited' | 'onThread' | 'lastReportAtMs' | 'pid' | 'kill' | 'prioritise' | 'name'
>;

export class WorkerProcess {
  /** Resolves when the process has exited and its output has been read. Never rejects. */
  readonly exited: Promise<WorkerExit>;
  /** Called for every thread report of the watchdog. */
  onThread: (report: ThreadReport) => void = () => undefined;
  /** When the watchdog last reported, on the `performance.now` clock. */
  lastReportAtMs = performance.now();
  readonly #child: ChildProcess;
  readonly #isJailed: boolean;
  readonly #log: Log;
  #fields: Readonly<Record<string, unknown>> = {};
  #jailInfo = '';
  #priority: ProcessPriority = 'full';
  #line = '';
  #exitReport: string | undefined;
  #jailedPid: number | undefined;

  constructor(options: WorkerProcessOptions) {
    const { entry, jail, log, input } = options;
    const node = [process.execPath, ...WORKER_FLAGS, entry, ...options.arguments];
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
        // Start a new session, so that Ctrl-C reaches only the server, which then stops its workers.
        detached: true,
      }),
    );
    // Attach the error listener first: an unhandled spawn error would end the server.
    this.exited = this.#watchExit();
    this.#follow();
    // A process that dies before reading its input is reported through `exited`.
    this.#child.stdin?.on('error', () => undefined);
    this.#child.stdin?.end(input);
  }

  /** The worker's pid outside the jail, or the jail's own pid until the worker's is known. */
  get pid(): number {
    if (!this.#isJailed) return this.#child.pid ?? 0;
    this.#jailedPid ??= readHostPid(this.#jailInfo);
    return this.#jailedPid ?? this.#child.pid ?? 0;
  }

  /** Sends SIGKILL. Killing a jail also kills the worker inside. */
  kill(): void {
    if (this.#child.pid !== undefined) this.#child.kill('SIGKILL');
  }

  /** Idempotent. A change that the system rate-limits is retried by the next call. */
  prioritise(priority: ProcessPriority): void {
    if (priority === this.#priority || this.#child.pid === undefined) return;
    if (prioritise(this.pid, priority)) this.#priority = priority;
  }

  /** Sets the fields that are logged with the process's output. */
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
    this.lastReportAtMs = performance.now();
    const lines = (this.#line + text).split('\n');
    this.#line = lines.pop()?.slice(-LINE_LENGTH_MAX) ?? '';
    for (const line of lines) {
      const report = threadReportOf(line);
      if (report === undefined) this.#exitReport = line;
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
            exitReport: undefined,
            startError: startErrorOf(error),
          });
      });
      this.#child.on('close', (code, signal) => {
        resolve({ code, signal, exitReport: this.#exitReport });
      });
    });
  }
}
