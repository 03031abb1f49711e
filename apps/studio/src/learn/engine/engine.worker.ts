/** Plays stories and grades solutions on the simulated cluster, off the page's thread. */
import { gradeSolution, playStory } from '@stormglass/lessons/engine';
import type { EngineReply, EngineRequest } from './messages.ts';

const reply = (message: EngineReply): void => postMessage(message);

async function answer(request: EngineRequest): Promise<void> {
  const result =
    request.type === 'play'
      ? await playStory(request.lines, request.level)
      : await gradeSolution(request.task, request.solution, {
          // The page keeps the time, and ends this worker when the budget is spent.
          nowMs: () => 0,
          onProgress: (progress) => reply({ type: 'progress', progress }),
        });
  reply({ type: 'result', result });
}

addEventListener('message', ({ data }: MessageEvent<EngineRequest>) => {
  answer(data).catch((error: unknown) =>
    reply({ type: 'failure', reason: error instanceof Error ? error.message : String(error) }),
  );
});
