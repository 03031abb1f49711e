/** The page's side of the engine. Stories and searches have a worker each, so a search delays no story. */
import { type ConsistencyLevel, type Failure, succeed } from '@stormglass/core';
import type { Grade, LessonWithTask, PlayedStory, SearchProgress } from '@stormglass/lessons';
import { type QueuedWorker, WorkerQueue } from '../../../base/backend/worker-queue.ts';
import { enginePath, engineSource } from './engine-source.ts';
import type { EngineReply, EngineRequest } from './messages.ts';

const STORIES_KEPT = 200;

interface JobOptions {
  readonly onProgress?: (progress: SearchProgress) => void;
  /** Drops the job if it is still waiting for its turn. */
  readonly signal?: AbortSignal;
  /** The limit of a search. Time sets none, so that a slow device gives the same result. */
  readonly interleavingsMax?: number | undefined;
}

/** A worker from a blob can be started again without the network. */
const workerUrl = import.meta.env.DEV
  ? Promise.resolve(enginePath)
  : engineSource.then((source) =>
      URL.createObjectURL(new Blob([source], { type: 'text/javascript' })),
    );

function startWorker(url: string): QueuedWorker<Worker> {
  const worker = new Worker(url, { type: import.meta.env.DEV ? 'module' : 'classic' });
  const failed = new Promise<Failure>((resolve) => {
    worker.addEventListener('error', ({ message }) =>
      resolve({ type: 'internal', detail: `The simulator failed: ${message}` }),
    );
  });
  return { port: worker, failed, terminate: () => worker.terminate() };
}

const queues = workerUrl.then((url) => ({
  plays: new WorkerQueue(() => startWorker(url)),
  searches: new WorkerQueue(() => startWorker(url)),
}));

async function ask<Value>(
  name: 'plays' | 'searches',
  request: EngineRequest,
  { onProgress, signal }: JobOptions = {},
): Promise<Value> {
  const queue = (await queues)[name];
  const result = await queue.add<Value>(
    ({ port, finish, ended }) => {
      const receive = ({ data }: MessageEvent<EngineReply<Value>>) => {
        if (data.type === 'progress') onProgress?.(data.progress);
        else if (data.type === 'result') finish(succeed(data.result));
        else queue.terminate({ type: 'internal', detail: data.reason });
      };
      port.addEventListener('message', receive, { signal: ended });
      port.postMessage(request);
    },
    { signal },
  );
  if (!result.ok) throw new Error(result.failure.detail);
  return result.value;
}

const stories = new Map<string, Promise<PlayedStory>>();

export function play(lines: readonly string[], level: ConsistencyLevel): Promise<PlayedStory> {
  const key = [level, ...lines].join('\n');
  const story = stories.get(key) ?? ask<PlayedStory>('plays', { type: 'play', lines, level });
  // A worker's first play costs a phone half a second of compiling, which no search should wait for.
  if (stories.size === 0)
    story.then(() => ask('searches', { type: 'play', lines, level })).catch(() => undefined);
  if (stories.size >= STORIES_KEPT) stories.clear();
  stories.set(key, story);
  story.catch(() => stories.delete(key));
  return story;
}

export const grade = (
  { task }: LessonWithTask,
  solution: string,
  options?: JobOptions,
): Promise<Grade> =>
  ask(
    'searches',
    { type: 'grade', task, solution, interleavingsMax: options?.interleavingsMax },
    options,
  );
