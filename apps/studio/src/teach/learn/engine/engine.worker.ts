/** Plays stories and grades solutions on the simulated cluster, off the page's thread. */
import '../../../base/ui/polyfills.ts';
import { gradeSolution, type PlayedInterleavings, playStory } from '@stormglass/lessons/engine';
import type { EngineReply, EngineRequest } from './messages.ts';

/** Shared by all searches, so that one which continues begins where it stopped. */
const played: PlayedInterleavings = new Map();

const reply = (message: EngineReply): void => postMessage(message);

async function answer(request: EngineRequest): Promise<void> {
  const result =
    request.type === 'play'
      ? await playStory(request.lines, request.level)
      : await gradeSolution(request.task, request.solution, {
          interleavingsMax: request.interleavingsMax,
          played,
          onProgress: (progress) => reply({ type: 'progress', progress }),
        });
  reply({ type: 'result', result });
}

addEventListener('message', ({ data }: MessageEvent<EngineRequest>) => {
  answer(data).catch((error: unknown) =>
    reply({ type: 'failure', reason: error instanceof Error ? error.message : String(error) }),
  );
});
