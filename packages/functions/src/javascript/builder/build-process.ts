/**
 * Runs builds in processes that are jailed like a worker and see only the packages of their tasks. Starting
 * one takes longer than most builds, so the tasks that come together, as those of a bundle do, share it.
 */
import { hash } from 'node:crypto';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { fail, fewAtATime, must, type Result, succeed } from '@stormglass/core';
import { LRUCache } from 'lru-cache';
import {
  BUILD_MEMORY_MB_MAX,
  BUILD_MS_MAX,
  BUILD_WAIT_MS_MAX,
  type BuildTask,
  type Bundled,
  MEMORY_LIMIT_NOTICE,
  TIME_LIMIT_NOTICE,
  unsupported,
} from '../build/build-task.ts';
import type { NodeInJail, ProgramEnd } from '../packages/programs.ts';

const ENTRY = fileURLToPath(new URL('../build/build-main.ts', import.meta.url));
const BUILDS_AT_ONCE = 2;
/** The time that a task waits for others. */
const GATHER_MS = 25;
const TOGETHER_MAX = 8;
/** A slow task holds up the others of its process for no longer than this. */
const TOGETHER_MS_MAX = 10_000;
/** A dry run is usually followed by the same request in earnest. */
const RECENT = { maxSize: 16 * 2 ** 20, ttl: 60_000, ttlAutopurge: true };
/**
 * By default the bundler starts threads for every core, each with its own memory, and keeps what it has freed
 * for a while. Both would count against the limit, and so would V8's large young generation.
 */
const ENVIRONMENT = {
  MIMALLOC_PURGE_DELAY: '0',
  RAYON_NUM_THREADS: '2',
  ROLLDOWN_WORKER_THREADS: '2',
  ROLLDOWN_MAX_BLOCKING_THREADS: '4',
};
const HEAP_FLAGS = [`--max-old-space-size=${BUILD_MEMORY_MB_MAX}`, '--max-semi-space-size=4'];
/** How a jail reports that its process was ended by a signal. */
const SIGNALLED_CODE_MIN = 128;
/** On standard error before V8 aborts at the limit of its heap. */
const HEAP_LIMIT_NOTICE = 'JavaScript heap out of memory';

const beyond = (limit: string): Result<never> =>
  fail(unsupported(`Bundling the imports takes more than ${limit}. Import less.`, undefined));

/** The failure of a build that a signal has ended. Only the process can tell that a limit was the cause. */
export function failureOfSignal({
  code,
  signal,
  errors,
}: Extract<ProgramEnd, { status: 'ended' }>): Result<never> {
  if (errors.includes(MEMORY_LIMIT_NOTICE) || errors.includes(HEAP_LIMIT_NOTICE))
    return beyond(`${BUILD_MEMORY_MB_MAX} MB of memory`);
  if (errors.includes(TIME_LIMIT_NOTICE)) return beyond(`${BUILD_MS_MAX / 1_000} s of CPU time`);
  const name =
    signal ??
    Object.entries(constants.signals).find(
      ([, number]) => SIGNALLED_CODE_MIN + number === code,
    )?.[0];
  const detail = `Bundling the imports ended with ${name ?? `the code ${code}`}. One possible cause is that the machine lacks memory.`;
  return fail(unsupported(detail, undefined));
}

/** One task as JSON, and the folders that it reads. */
interface Job {
  readonly input: string;
  readonly readPaths: readonly string[];
}

interface Waiting extends Job {
  /** Gets `undefined` if the job has to be run again, alone. */
  readonly settle: (built: Result<Bundled> | undefined) => void;
}

export class BuildProcesses {
  readonly #inTurn = fewAtATime(BUILDS_AT_ONCE);
  readonly #waiting: Waiting[] = [];
  readonly #recent = new LRUCache<string, Bundled>({
    ...RECENT,
    sizeCalculation: ({ code, map }) => code.length + map.length,
  });
  readonly #node: NodeInJail;

  constructor(node: NodeInJail) {
    this.#node = node;
  }

  /** Fails with `syntax-error`, `unsupported-module`, `overloaded` or `unavailable`. */
  async build(task: Omit<BuildTask, 'codePaths'>): Promise<Result<Bundled>> {
    const input = JSON.stringify({ ...task, codePaths: this.#node.codePaths } satisfies BuildTask);
    const key = hash('sha256', input);
    const recent = this.#recent.get(key);
    if (recent !== undefined) return succeed(recent);
    const job = { input, readPaths: task.packages.map(({ root }) => root) };
    const built = (await this.#withOthers(job)) ?? (await this.#inTurn(() => this.#alone(job)));
    if (built.ok) this.#recent.set(key, built.value);
    return built;
  }

  #withOthers(job: Job): Promise<Result<Bundled> | undefined> {
    return new Promise((settle) => {
      this.#waiting.push({ ...job, settle });
      void sleep(GATHER_MS).then(() => this.#inTurn(() => this.#runWaiting()));
    });
  }

  /** Never rejects. If the process fails, only a run of each job alone can tell whose fault that was. */
  async #runWaiting(): Promise<void> {
    const jobs = this.#waiting.splice(0, TOGETHER_MAX);
    const all =
      jobs.length > 1 ? await this.#run(jobs, TOGETHER_MS_MAX).catch(() => undefined) : undefined;
    for (const [index, { settle }] of jobs.entries())
      settle(all?.ok === true ? all.value[index] : undefined);
  }

  async #alone(job: Job): Promise<Result<Bundled>> {
    const all = await this.#run([job], BUILD_WAIT_MS_MAX);
    return all.ok ? must(all.value[0], 'each task has its answer') : all;
  }

  async #run(jobs: readonly Job[], timeLimitMs: number): Promise<Result<Result<Bundled>[]>> {
    const readPaths = [...new Set(jobs.flatMap((job) => job.readPaths))];
    const end = await this.#node.run([...HEAP_FLAGS, ENTRY], {
      input: `[${jobs.map(({ input }) => input).join(',')}]`,
      environment: ENVIRONMENT,
      readPaths,
      timeLimitMs,
    });
    if (end.status === 'time-limit')
      return fail({
        type: 'overloaded',
        detail: 'The server is too busy to bundle the imports. Try again.',
      });
    if (end.status === 'not-started')
      return fail({
        type: 'unavailable',
        detail: `The build could not be started (${end.reason}).`,
      });
    if (end.code === null || end.code >= SIGNALLED_CODE_MIN) return failureOfSignal(end);
    if (end.code !== 0)
      throw new Error(`The build ended with ${end.code}: ${end.errors.slice(-2_000)}`);
    const built: Result<Bundled>[] = JSON.parse(end.output);
    return succeed(built);
  }
}
