// Warnings in the log of a run that succeeds, and that does not enter To do.
import { expect, test } from 'vitest';
import { startShop } from '../../testkit/test-shop.ts';

async function start() {
  const shop = await startShop();
  const warningsOf = async (id: string): Promise<string[]> => {
    expect(await shop.find(id)).toMatchObject({ status: 'succeeded' });
    expect(await shop.find(id)).not.toHaveProperty('needsPerson');
    const { events } = await shop.send('GET', `invocations/${id}/trace`);
    return events.filter(({ level }) => level === 'warn').map(({ text }) => text);
  };
  return { ...shop, warningsOf };
}

test('a resume that is dropped as a duplicate says if its value differs', async () => {
  const { define, put, accept, find, warningsOf } = await start();
  await define('open', '(room) => room');
  await define('tell', "(to, value, cloud) => cloud.resume(to, 'said', value)");
  await put('dags/room', {
    nodes: [
      { id: 'open', function: 'open' },
      { id: 'said', wait: {} },
    ],
    edges: [{ from: 'open', to: 'said' }],
    runName: 'open.room',
  });
  const id = await accept('dags/room', { open: { room: 'r1' } });
  const tell = async (to: unknown, value: unknown) =>
    warningsOf(await accept('functions/tell', { to, value }));
  expect(await tell(id, { a: 1, b: 2 })).toEqual([]);
  const name = { dag: 'room', name: 'r1' };
  for (const to of [id, name])
    expect(await tell(to, { b: 2, a: 1 })).toEqual([expect.not.stringContaining('differs')]);
  expect(await tell(id, 'second')).toEqual([
    expect.stringContaining(`its value differs from the one that resumed the run ${id}`),
  ]);
  // This value may be meant for the next run with the name, so it is probably lost.
  const early = await accept('functions/tell', { to: name, value: 'second' });
  expect(await find(early)).toHaveProperty('needsPerson');
});
