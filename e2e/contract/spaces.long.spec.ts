/**
 * Many spaces stay apart, even after a crash.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import * as sdk from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { fill, newSpace } from './space-requests.ts';

/** A run in a space has two seconds, which must not go into waiting behind the requests of 199 others. */
const AT_ONCE = 20;

test('200 spaces with the same names never meet, outlast a crash, and go with the class', async ({
  ownServer,
}) => {
  test.slow();
  const { url } = ownServer;
  const main = new ApiDriver(url);
  await fill(main, 'same', 'main');
  const makeSpace = async (name: string) => {
    const api = await newSpace(url, name);
    const { result, invocation } = await fill(api, 'same', name);
    expect(result).toBe(`old ${name}`);
    // Reading the run waits until the history has written it.
    await api.awaitInvocation(invocation);
    return { name, api, invocation };
  };
  const spaces: Awaited<ReturnType<typeof makeSpace>>[] = [];
  while (spaces.length < 200) {
    const names = Array.from({ length: AT_ONCE }, (_none, at) => `s${spaces.length + at}`);
    spaces.push(...(await Promise.all(names.map(makeSpace))));
  }
  await ownServer.killEverything();
  await ownServer.start();
  await Promise.all(
    spaces.map(async ({ name, api, invocation }) => {
      expect((await api.key('same')).value).toBe(name);
      const { invocations } = await sdk.unwrap(sdk.listInvocations(api.client));
      expect(invocations).toMatchObject([{ invocation, dag: 'same', result: `old ${name}` }]);
    }),
  );

  expect((await fetch(`${url}/api/v1/class`, { method: 'DELETE' })).ok).toBe(true);
  expect(await sdk.unwrap(sdk.listSpaces(main.client))).toMatchObject([
    { space: 'main', functions: 1, dags: 1, keys: 1 },
    { space: 'class', functions: 0 },
  ]);
  expect(readdirSync(join(ownServer.dataDir, 'history', 'spaces'))).toEqual([]);
});
