/** The page's side of the engine. Stories and searches have a worker each, so a search delays no story. */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Grade, Lesson, PlayedStory, SearchProgress } from '@stormglass/lessons';
import { enginePath, engineSource } from './engine-source.ts';
import type { EngineReply, EngineRequest } from './messages.ts';

const STORIES_KEPT = 200;

interface JobOptions {
  readonly onProgress?: (progress: SearchProgress) => void;
  /** Drops the job if it is still waiting for its turn. */
  readonly signal?: AbortSignal;
  /** The limit of a search. Time sets none, so that a slow device gives the same result. */
  readonly waysMax?: number | undefined;
}

/** A worker from a blob can be started again without the network. */
const workerUrl = engineSource.then((source) =>
  URL.createObjectURL(new Blob([source], { type: 'text/javascript' })),
);

const startWorker = async (): Promise<Worker> =>
  import.meta.env.DEV ? new Worker(enginePath, { type: 'module' }) : new Worker(await workerUrl);

/** Runs one job at a time. A worker that fails is ended, and the next job gets a new one. */
class JobQueue<Result> {
  #worker: Worker | undefined;
  #last: Promise<unknown> = Promise.resolve();

  add(request: EngineRequest, options: JobOptions = {}): Promise<Result> {
    const result = this.#last.then(() => this.#run(request, options));
    this.#last = result.catch(() => undefined);
    return result;
  }

  async #run(request: EngineRequest, options: JobOptions): Promise<Result> {
    options.signal?.throwIfAborted();
    const worker = (this.#worker ??= await startWorker());
    const listeners = new AbortController();
    return new Promise<Result>((resolve, reject) => {
      const fail = (reason: string) => {
        worker.terminate();
        this.#worker = undefined;
        reject(new Error(reason));
      };
      const receive = ({ data }: MessageEvent<EngineReply<Result>>) => {
        if (data.type === 'progress') options.onProgress?.(data.progress);
        else if (data.type === 'result') resolve(data.result);
        else fail(data.reason);
      };
      const { signal } = listeners;
      worker.addEventListener('message', receive, { signal });
      worker.addEventListener('error', ({ message }) => fail(`The simulator failed: ${message}`), {
        signal,
      });
      worker.postMessage(request);
    }).finally(() => listeners.abort());
  }
}

const plays = new JobQueue<PlayedStory>();
const searches = new JobQueue<Grade>();
const stories = new Map<string, Promise<PlayedStory>>();

export function play(lines: readonly string[], level: ConsistencyLevel): Promise<PlayedStory> {
  const key = [level, ...lines].join('\n');
  const story = stories.get(key) ?? plays.add({ type: 'play', lines, level });
  // A worker's first play costs a phone half a second of compiling, which no search should wait for.
  if (stories.size === 0)
    story.then(() => searches.add({ type: 'play', lines, level })).catch(() => undefined);
  if (stories.size >= STORIES_KEPT) stories.clear();
  stories.set(key, story);
  story.catch(() => stories.delete(key));
  return story;
}

export const grade = ({ task }: Lesson, solution: string, options?: JobOptions): Promise<Grade> =>
  searches.add({ type: 'grade', task, solution, waysMax: options?.waysMax }, options);
