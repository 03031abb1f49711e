/** Two durable steps of one Restate handler, which costs less than two services that call one another. */
import { sdk, startRestate, type Steps } from './restate-server.ts';
import { listen } from './serve.ts';

const composition = sdk.service({
  name: 'composition',
  handlers: {
    run: async (steps: Steps, { x }: { x: number }) => {
      const next = await steps.run('increment', () => x + 1);
      return steps.run('square', () => next * next);
    },
  },
});

await startRestate(composition);
await listen();
