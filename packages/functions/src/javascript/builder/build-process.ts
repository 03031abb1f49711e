/**
 * Runs builds in processes that are jailed like a worker and see only the packages of recent tasks. Starting
 * one takes longer than most builds, so a process stays for the tasks that follow, as those of a deploy do.
 */
import { hash } from 'node:crypto';
import { statSync } from 'node:fs';
import { constants } from 'node:os';
import { PassThrough } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { fail, fewAtATime, type Result, succeed } from '@stormglass/core';
import { LRUCache } from 'lru-cache';
import {
  BUILD_MEMORY_MB_MAX,
  BUILD_MS_MAX,
  BUILD_WAIT_MS_MAX,
  type BuildAnswer,
  type BuildTask,
  type Bundled,
  MEMORY_LIMIT_NOTICE,
  TIME_LIMIT_NOTICE,
  unsupported,
} from '../build/build-task.ts';
import type { NodeInJail, ProgramEnd } from '../packages/programs.ts';

const ENTRY = fileURLToPath(new URL('../build/build-main.ts', import.meta.url));
const BUILDS_AT_ONCE = 2;
/** A process ends when it has had no task for this long. */
const IDLE_MS = 1_000;
/** The most folders that a process sees for the sake of later tasks. */
const FOLDERS_MAX = 200;
/** A dry run is usually followed by the same request in earnest, so artifacts outlast the last build. */
const RECENT_MS = 60_000;
const RECENT_LENGTH_MAX = 128 * 2 ** 20;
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

function failureOfEnd(end: ProgramEnd): Result<never> {
  if (end.status === 'time-limit')
    return fail({
      type: 'overloaded',
      detail: 'The server is too busy to bundle the imports. Try again.',
    });
  if (end.status === 'not-started')
    return fail({ type: 'unavailable', detail: `The build could not be started (${end.reason}).` });
  if (end.code === null || end.code >= SIGNALLED_CODE_MIN) return failureOfSignal(end);
  throw new Error(`The build ended with ${end.code}: ${end.errors.slice(-2_000)}`);
}

const hasUsedItsTime = (end: ProgramEnd): boolean =>
  end.status === 'time-limit' || (end.status === 'ended' && end.errors.includes(TIME_LIMIT_NOTICE));

/** A jail does not see a folder that was deleted and installed again under the same path. */
const inodeOf = (path: string): number | undefined =>
  statSync(path, { throwIfNoEntry: false })?.ino;

/** One process, which takes one task at a time. */
class BuildProcess {
  /** By path, the inode of each folder of packages that it sees. */
  readonly folders: ReadonlyMap<string, number | undefined>;
  isOpen = true;
  readonly #input = new PassThrough();
  #settle: ((outcome: BuildAnswer | ProgramEnd) => void) | undefined;
  #idleTimer: NodeJS.Timeout | undefined;

  constructor(node: NodeInJail, paths: readonly string[]) {
    this.folders = new Map(paths.map((path) => [path, inodeOf(path)]));
    void node
      .run([...HEAP_FLAGS, ENTRY], {
        input: this.#input,
        onLine: (line) => this.#settle?.(JSON.parse(line)),
        environment: ENVIRONMENT,
        readPaths: [...this.folders.keys()],
        timeLimitMs: BUILD_WAIT_MS_MAX,
      })
      .catch((error: unknown): ProgramEnd => ({ status: 'not-started', reason: String(error) }))
      .then((end) => {
        this.close();
        return this.#settle?.(end);
      });
  }

  canRead(paths: readonly string[]): boolean {
    return paths.every(
      (path) => this.folders.has(path) && this.folders.get(path) === inodeOf(path),
    );
  }

  /** Resolves to the end of the process if that comes before the answer. */
  async build(input: string): Promise<BuildAnswer | ProgramEnd> {
    clearTimeout(this.#idleTimer);
    const outcome = await new Promise<BuildAnswer | ProgramEnd>((settle) => {
      this.#settle = settle;
      this.#input.write(`${input}\n`);
    });
    if ('built' in outcome && outcome.hasRoom)
      this.#idleTimer = setTimeout(() => this.close(), IDLE_MS);
    else this.close();
    return outcome;
  }

  close(): void {
    clearTimeout(this.#idleTimer);
    this.isOpen = false;
    this.#input.end();
  }
}

export class BuildProcesses {
  readonly #inTurn = fewAtATime(BUILDS_AT_ONCE);
  /** The folders of each task that waits for its turn. */
  readonly #wanted = new Set<readonly string[]>();
  #idle: BuildProcess[] = [];
  readonly #recent = new LRUCache<string, Bundled>({
    maxSize: RECENT_LENGTH_MAX,
    sizeCalculation: ({ code, map }) => code.length + map.length,
  });
  #recentTimer: NodeJS.Timeout | undefined;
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
    const paths = task.packages.map(({ root }) => root);
    this.#wanted.add(paths);
    const built = await this.#inTurn(() => this.#buildNow(input, paths));
    if (built.ok) this.#recent.set(key, built.value);
    clearTimeout(this.#recentTimer);
    this.#recentTimer = setTimeout(() => this.#recent.clear(), RECENT_MS).unref();
    return built;
  }

  async #buildNow(input: string, paths: readonly string[]): Promise<Result<Bundled>> {
    this.#wanted.delete(paths);
    this.#idle = this.#idle.filter(({ isOpen }) => isOpen);
    const index = this.#idle.findLastIndex((idle) => idle.canRead(paths));
    const [used] = index === -1 ? [] : this.#idle.splice(index, 1);
    let builder = used ?? this.#start(paths);
    let outcome = await builder.build(input);
    // What earlier builds have left in memory must not count against this one.
    if (used !== undefined && !('built' in outcome) && !hasUsedItsTime(outcome)) {
      builder = this.#start(paths);
      outcome = await builder.build(input);
    }
    this.#idle.push(builder);
    return 'built' in outcome ? outcome.built : failureOfEnd(outcome);
  }

  /** Replaces an idle process, if there is one. The new one can also serve the tasks that are likely next. */
  #start(paths: readonly string[]): BuildProcess {
    const replaced = this.#idle.shift();
    replaced?.close();
    const likely = new Set([...this.#wanted, [...(replaced?.folders.keys() ?? [])]].flat());
    const present = [...likely].slice(0, FOLDERS_MAX).filter((path) => inodeOf(path) !== undefined);
    return new BuildProcess(this.#node, [...paths, ...present]);
  }
}
