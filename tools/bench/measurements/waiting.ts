/**
 * `npm run bench`: what an invocation costs beside a bare HTTP route that computes the same, in one run.
 * Ratios are the message; absolute times depend on the machine.
 */
import { reportLatency, measureLatency } from '../harness/one-client.ts';
import { startContestant, startStormglass } from '../harness/servers.ts';
import { fillStormglass, originFor, requests } from '../harness/workloads.ts';

export async function measureWaiting(): Promise<void> {
  const bare = await startContestant('bare');
  const stormglass = await startStormglass();
  try {
    await fillStormglass(stormglass.url);
    const { composition, lookup } = requests;
    const own = (name: string, request: ReturnType<typeof lookup>) => ({
      name,
      server: stormglass,
      request,
    });
    const atEndpoint = requests.compositionAtEndpoint();
    const endpoints = { url: await originFor(stormglass.url, atEndpoint) };
    const figures = await measureLatency([
      { name: 'bare Fastify route', server: bare, request: composition() },
      own('square(increment(x)), traced', composition()),
      { name: 'the same at an HTTP endpoint', server: endpoints, request: atEndpoint },
      own('square(increment(x)), trace off', composition({ trace: 'off' })),
      own('one function, one cached read', lookup()),
      own('the same at causal', lookup({ consistency: 'causal' })),
    ]);
    reportLatency(figures);
  } finally {
    await bare.dispose();
    await stormglass.dispose();
  }
}
