/**
 * Runs builds, each in a process of its own that is jailed like a worker and sees only its own packages.
 */
import { hash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { type Artifact, fail, type Result, succeed } from '@stormglass/core';
import { type Jail, openJail, runProgram, SILENT_LOG } from '@stormglass/node';
import { LRUCache } from 'lru-cache';
import { CODE_PATHS } from '../cluster/code-paths.ts';
import {
  BUILD_MEMORY_MB_MAX,
  BUILD_MS_MAX,
  type BuildTask,
  unsupported,
} from './build/build-task.ts';
import { fewAtATime } from './few-at-a-time.ts';

const ENTRY = fileURLToPath(new URL('build/build-main.ts', import.meta.url));
const BUILDS_AT_ONCE = 2;
/** A dry run is usually followed by the same request in earnest. */
const RECENT = { maxSize: 16 * 2 ** 20, ttl: 60_000, ttlAutopurge: true };
/** By default the bundler starts threads for every core, each with its own memory. */
const ENVIRONMENT = {
  RAYON_NUM_THREADS: '2',
  ROLLDOWN_WORKER_THREADS: '2',
  ROLLDOWN_MAX_BLOCKING_THREADS: '4',
};
/** How a jail reports that its process was ended by a signal. */
const SIGNALLED_CODE_MIN = 128;

const beyond = (limit: string): Result<never> =>
  fail(unsupported(`Bundling the imports takes more than ${limit}. Import less.`, undefined));

export class BuildProcesses {
  readonly #inTurn = fewAtATime(BUILDS_AT_ONCE);
  readonly #recent = new LRUCache<string, Artifact>({
    ...RECENT,
    sizeCalculation: ({ code, map }) => code.length + map.length,
  });
  /** The workers' supervisor has said already if there is no jail. */
  readonly #jail: Promise<Jail | undefined> = openJail({ codePaths: CODE_PATHS, log: SILENT_LOG });

  /** Fails with `syntax-error`, `unsupported-module` or `unavailable`. */
  async build(task: Omit<BuildTask, 'codePaths'>): Promise<Result<Artifact>> {
    const input = JSON.stringify({ ...task, codePaths: CODE_PATHS } satisfies BuildTask);
    const key = hash('sha256', input);
    return this.#inTurn(async () => {
      const recent = this.#recent.get(key);
      if (recent !== undefined) return succeed(recent);
      const built = await this.#run(
        input,
        task.packages.map(({ root }) => root),
      );
      if (built.ok) this.#recent.set(key, built.value);
      return built;
    });
  }

  async #run(input: string, readPaths: readonly string[]): Promise<Result<Artifact>> {
    const node = [
      process.execPath,
      '--disable-warning=ExperimentalWarning',
      `--max-old-space-size=${BUILD_MEMORY_MB_MAX}`,
      ENTRY,
    ];
    const command = (await this.#jail)?.wrap(node, { environment: ENVIRONMENT, readPaths }) ?? node;
    const end = await runProgram(command, {
      input,
      environment: ENVIRONMENT,
      folder: '/',
      timeLimitMs: BUILD_MS_MAX,
    });
    if (end.status === 'time-limit') return beyond(`${BUILD_MS_MAX / 1_000} s`);
    if (end.status === 'not-started')
      return fail({
        type: 'unavailable',
        detail: `The build could not be started (${end.reason}).`,
      });
    if (end.code === null || end.code >= SIGNALLED_CODE_MIN)
      return beyond(`${BUILD_MEMORY_MB_MAX} MB of memory`);
    if (end.code !== 0)
      throw new Error(`The build ended with ${end.code}: ${end.errors.slice(-2_000)}`);
    const built: Result<Artifact> = JSON.parse(end.output);
    return built;
  }
}
