// The disk refuses each save of a run's way once. Afterwards no place is held, and nothing waits for a
// restart.
import { ManualClock } from '@stormglass/control/testkit';
import { memoryStore, StoreRefusal } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

const COUNT = 'export default (id, cloud) => cloud.merge(id, cloud.lattice.counter(1))';
const ONE_AT_A_TIME = [{ concurrent: 1 }];

async function startRefusing() {
  const [disk, clock] = [memoryStore(), new ManualClock(Date.now)];
  let savesLeft = Infinity;
  const refusing =
    (change) =>
    (...given) =>
      (savesLeft -= 1) === 0
        ? Promise.reject(new StoreRefusal({ type: 'storage-full', detail: 'The disk is full.' }))
        : change(...given);
  const ownStore = { ...disk, save: refusing(disk.save), remove: refusing(disk.remove) };
  const cluster = await startTestCluster({ restarts: { ownStore, close: () => undefined } });
  const app = await makeTestApp({ cluster, clock });
  const put = (path, body) => app.send('PUT', `/api/v1/${path}`, body);
  await put('functions/count', { source: COUNT, limits: ONE_AT_A_TIME });
  await put('functions/starter', {
    source: "export default (id, cloud) => cloud.start('count', { id })",
  });
  await put('functions/changed', {
    source:
      'export default (change, cloud) => cloud.merge(change.key.slice(3), cloud.lattice.counter(1))',
    limits: ONE_AT_A_TIME,
  });
  await put('triggers/changed', { function: 'changed', key: { prefix: 'in:' } });
  const invoke = (name, id, headers) =>
    app.send('POST', `/api/v1/functions/${name}/invocations`, { arguments: { id } }, headers);
  return {
    app,
    ways: {
      accepted: (id) => invoke('count', id, { prefer: 'respond-async' }),
      started: (id) => invoke('starter', id),
      triggered: (id) => put(`keys/in:${id}`, { value: 1 }),
    },
    refuse: (number) => void (savesLeft = number),
    hasRefused: () => savesLeft <= 0,
    /** Lets the pauses before further tries pass. */
    countOf: async (id) => {
      await clock.advance(10_000);
      return (await app.send('GET', `/api/v1/keys/${id}`)).json().value ?? 0;
    },
  };
}

test.each(['accepted', 'started', 'triggered'])(
  'a run that is %s under a limit takes effect once or is refused, and the next one runs',
  async (way) => {
    const { app, ways, refuse, hasRefused, countOf } = await startRefusing();
    await using _ = app;
    let step = 0;
    for (let isRefused = true; isRefused;) {
      refuse((step += 1));
      const isTaken = (await ways[way](`first${step}`)).statusCode < 300;
      await expect.poll(() => countOf(`first${step}`), { interval: 1 }).toBe(Number(isTaken));
      await app.advance(10_000);
      isRefused = hasRefused();
      refuse(Infinity);
      expect((await ways[way](`next${step}`)).statusCode).toBeLessThan(300);
      await app.advance(10_000);
      expect([await countOf(`first${step}`), await countOf(`next${step}`)]).toEqual([
        Number(isTaken),
        1,
      ]);
    }
    expect(step).toBeGreaterThan(2);
  },
);
