/** A real server for the long tests of stores. The studio reaches it over HTTP, without the live stream. */
import { createClient } from '@stormglass/client';
import { afterAll, beforeAll } from 'vitest';
import { ApiSteps } from '../../../../../../tools/bench/harness/api-steps.ts';
import { Barrier } from '../../../../../../tools/bench/harness/barrier.ts';
import { ServerProcess } from '../../../../../../tools/bench/harness/server-process.ts';

/** Starts one server for the tests of a file. Each test takes names of its own. */
export async function startRealServer() {
  const server = await ServerProcess.create();
  beforeAll(() => server.start());
  afterAll(() => server.dispose());
  const { url } = server;
  const barrier = new Barrier(async (path) => {
    const response = await fetch(url + path);
    return { status: response.status, body: await response.json() };
  });
  const api = Object.assign(new ApiSteps(createClient({ url })), {
    url,
    settled: (...ids: readonly string[]) => barrier.settled(ids),
    trace: (id: string) => barrier.trace(id),
  });
  return { server, api };
}
