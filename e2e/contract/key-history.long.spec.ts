/**
 * The history of a key continues over a restart.
 */
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { read } from './history-requests.ts';

test('a read after a restart belongs to the version from before it', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);
  await api.putFunction(
    'add',
    'export default (cloud) => cloud.merge("n", cloud.lattice.counter(2))',
  );
  await api.putFunction('get', 'export default (cloud) => cloud.get("n")');
  const writer = (await api.invokeFunction('add')).invocation;
  await ownServer.stop();
  await ownServer.start();
  const { invocation } = await api.invokeFunction('get');
  await api.settled(invocation);
  expect((await read(api, 'keys/n/history')).versions).toMatchObject([
    { value: 2, invocation: writer, reads: [{ invocation, stale: false }] },
  ]);
  const { before } = await read(api, `invocations/${invocation}/trace?with=keys`);
  expect(before).toMatchObject([{ invocation: writer, version: (await api.key('n')).version }]);
});
