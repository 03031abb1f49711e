// A deploy that moves the waiting runs, and the resumes that come meanwhile.
import { expect, test } from 'vitest';
import { startShop } from '../../testkit/test-shop.ts';

const dag = (name: string, ...waits: string[]) => ({
  name,
  nodes: [{ id: 'first', function: 'first' }, ...waits.map((id) => ({ id, wait: {} }))],
  edges: waits.map((to) => ({ from: 'first', to })),
});

const bundle = (dags: object[], renamed?: object) => ({
  stormglass: 1,
  deploy: true,
  onConflict: 'replace',
  dags,
  move: { renamed },
});

/** The deploy is live, and waits for a run that is on its way to the old wait. */
async function deployBesideRunningRun() {
  const shop = await startShop();
  const { define, send, sendOnly, accept, arrived } = shop;
  await define('first', "async (to = 'quick') => { await post(to) }");
  await send('POST', 'bundles', bundle([dag('invoice', 'settled')]));
  const waiting = await accept('dags/invoice');
  const body = { arguments: { first: { to: 'slow' } } };
  const headers = { prefer: 'respond-async' };
  const started = await sendOnly('POST', '/api/v1/dags/invoice/invocations', body, headers);
  const response = await arrived('/slow');
  const renaming = bundle([dag('invoice', 'confirmed')], { settled: 'confirmed' });
  const deployed = sendOnly('POST', '/api/v1/bundles', renaming);
  const movesOf = async () =>
    (await sendOnly('GET', `/api/v1/invocations/${waiting}`)).json().moves;
  await expect.poll(movesOf).toHaveLength(1);
  return { ...shop, waiting, running: started.json().invocation, response, deployed };
}

test('a resume under the new name waits for the move of its run', async () => {
  const { waiting, running, response, deployed, sendOnly, find, settled } =
    await deployBesideRunningRun();
  const resume = (id: string, node: string) =>
    sendOnly('POST', `/api/v1/invocations/${id}/resume`, { node, value: 1 });
  const early = resume(running, 'confirmed');
  expect((await resume(waiting, 'settled')).statusCode).toBeLessThan(300);
  response.end();
  expect((await early).json()).not.toHaveProperty('detail');
  expect((await deployed).json().moves).toEqual([
    { dag: 'invoice', moved: [waiting, running], unfit: [] },
  ]);
  await settled();
  for (const id of [waiting, running])
    expect(await find(id)).toMatchObject({ status: 'succeeded' });
});

test('a rename leaves alone another DAG with the same names, and a mistyped one deploys nothing', async () => {
  const { define, send, accept, find } = await startShop();
  await define('first', '() => 1');
  const other = dag('other', 'settled', 'confirmed');
  await send('POST', 'bundles', bundle([dag('invoice', 'settled'), other]));
  const ids = [await accept('dags/invoice'), await accept('dags/other')];
  const dags = [dag('invoice', 'confirmed'), { ...other, timeoutMs: 5_000 }];
  expect(await send('POST', 'bundles', bundle(dags, { settled: 'confimed' }))).toMatchObject({
    type: 'unknown-node',
  });
  expect(await send('GET', 'dags/invoice')).toMatchObject({ version: 1 });
  const { moves } = await send('POST', 'bundles', bundle(dags, { settled: 'confirmed' }));
  expect(moves.flatMap(({ moved }) => moved)).toEqual(ids);
  const waitsOf = async (id: string) => (await find(id)).waits.map(({ node }) => node).toSorted();
  expect([await waitsOf(ids[0]!), await waitsOf(ids[1]!)]).toEqual([
    ['confirmed'],
    ['confirmed', 'settled'],
  ]);
});
