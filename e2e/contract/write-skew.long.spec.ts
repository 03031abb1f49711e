/**
 * Runs with write skew or read skew are marked and found, and runs that take turns are not.
 */
import type { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { findRuns, read } from './history-requests.ts';

const LOOKS = {
  list: `(await cloud.list(room + ':')).length > 1`,
  get: `(await cloud.get([room + ':ann', room + ':ben'].filter((key) => !key.endsWith(who))))[0]`,
};

/** Pauses between its look and its put, until it gets a message. */
const bookingBy = (look: string) => `export default async (room, who, cloud) => {
  const isTaken = ${look}
  console.log(cloud.id)
  await cloud.recv()
  await cloud.put(room + ':' + who, !isTaken)
}`;

/** Resolves when the run has looked, to a function that lets it end. */
async function startBooking(api: ApiDriver, name: string, room: string, who: string, consistency) {
  const id = await api.startFunction(name, { room, who }, { consistency });
  const { text: address } = await api.event(id, { kind: 'log' });
  return async () => {
    await api.http.invokeFunction(`${name}_wake`, { id: address });
    await api.settled(id);
    return id;
  };
}

test('two bookings of one room are marked only if neither saw the other', async ({
  api,
  unique,
}) => {
  for (const [way, consistency] of [
    ['list', 'lww'],
    ['get', 'causal'],
  ] as const) {
    const [name, room, quiet] = [unique(`book_${way}`), unique(`room-${way}`), unique(`q-${way}`)];
    await api.putFunction(name, bookingBy(LOOKS[way]), { timeoutMs: 120_000 });
    await api.putFunction(`${name}_wake`, 'export default (id, cloud) => cloud.send(id, 1)');
    // The new keys come after the last one that the lists find.
    await api.putKey(`${room}:about`, 'a room');
    const endAnn = await startBooking(api, name, room, 'ann', consistency);
    const endBen = await startBooking(api, name, room, 'ben', consistency);
    const ann = await endAnn();
    const marksOfRuns = async () => {
      const { invocations } = await read(api, `invocations?function=${name}&with=marks`);
      return Object.fromEntries(
        invocations.map((invocation) => [invocation.invocation, invocation.marks['write-skew']]),
      );
    };
    expect((await marksOfRuns())[ann], 'until the other run commits').toBeUndefined();
    const ben = await endBen();
    for (const who of ['ann', 'ben'])
      await (
        await startBooking(api, name, quiet, who, consistency)
      )();

    expect(await marksOfRuns()).toEqual({
      [ann]: [{ key: `${room}:ben`, other: ben }],
      [ben]: [{ key: `${room}:ann`, other: ann }],
    });
    expect(await findRuns(api, { function: name, 'write-skew': 'true' })).toEqual([ben, ann]);
    expect(await findRuns(api, { wrote: `${room}:ann`, 'write-skew': 'true' })).toEqual([ann]);
    const row = async () => (await read(api, 'traffic')).functions.find((fn) => fn.name === name);
    expect(await row()).toMatchObject({ runs: 4, writeSkews: 2 });
  }
});

test('a run that reads only a part of a commit is marked for read skew', async ({
  api,
  unique,
}) => {
  const [name, room] = [unique('quote'), unique('prices')];
  const quote = `export default async (room, who, cloud) => {
    const base = await cloud.get(room + ':base')
    console.log(cloud.id)
    await cloud.recv()
    while (who === 'torn' && (await cloud.get(room + ':discount')) !== 40) await cloud.sleep(5)
    return [base, await cloud.get(room + ':discount')]
  }`;
  await api.putFunction(name, quote, { timeoutMs: 120_000 });
  await api.putFunction(`${name}_wake`, 'export default (id, cloud) => cloud.send(id, 1)');
  await api.putFunction(
    `${name}_set`,
    `export default async (room, base, discount, cloud) => {
      await cloud.put(room + ':base', base)
      await cloud.put(room + ':discount', discount)
    }`,
  );
  const setPrices = async (base: number, discount: number) => {
    const id = await api.startFunction(
      `${name}_set`,
      { room, base, discount },
      { consistency: 'lww' },
    );
    await api.settled(id);
    return id;
  };
  await setPrices(5_000, 10);
  await (
    await startBooking(api, name, room, 'whole', 'lww')
  )();
  const endTorn = await startBooking(api, name, room, 'torn', 'lww');
  const other = await setPrices(8_000, 40);
  const torn = await endTorn();

  const { invocations } = await read(api, `invocations?function=${name}&with=marks`);
  expect(invocations.map(({ marks }) => marks['read-skew'])).toEqual([
    [{ key: `${room}:base`, seen: `${room}:discount`, other }],
    undefined,
  ]);
  expect(await findRuns(api, { 'read-skew': 'true' })).toContain(torn);
  expect(await findRuns(api, { function: name, 'read-skew': 'true' })).toEqual([torn]);
});
