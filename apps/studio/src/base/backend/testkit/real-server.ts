/** A real server for the long tests of stores. The studio reaches it over HTTP, without the live stream. */
import { afterAll, beforeAll } from 'vitest';
import { ApiDriver } from '../../../../../../e2e/drivers/api-driver.ts';
import { ServerProcess } from '../../../../../../e2e/drivers/server-process.ts';

/** Starts one server for the tests of a file. Each test takes names of its own. */
export async function startRealServer() {
  const server = await ServerProcess.create();
  beforeAll(() => server.start());
  afterAll(() => server.dispose());
  return { server, api: new ApiDriver(server.url) };
}
