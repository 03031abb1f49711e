// Limits that come, change or go while runs are in progress, judged by the requests that reach a service.
import { expect, test } from 'vitest';
import { startBusyShop } from '../../testkit/test-shop.ts';

const SLOW = "async (n) => { await post('slow/' + n) }";

test('[LIM7] runs that have begun count for a new limit, also beyond it, and none is held again', async () => {
  const { define, accept, arrived, find, sent, settled } = await startBusyShop();
  await define('f', SLOW);
  const begun = [await accept('functions/f', { n: 1 }), await accept('functions/f', { n: 2 })];
  const [first, second] = await Promise.all([arrived('/slow/1'), arrived('/slow/2')]);
  await define('f', SLOW, { limits: [{ concurrent: 1 }] });
  const later = await accept('functions/f', { n: 3 });
  for (const id of begun) expect(await find(id)).not.toHaveProperty('heldBy');
  first.end();
  await expect.poll(async () => (await find(begun[0])).status).toBe('succeeded');
  expect(await find(later)).toHaveProperty('heldBy');
  second.end();
  (await arrived('/slow/3')).end();
  await settled();
  expect(sent()).toHaveLength(3);
});

test('a synchronous call keeps its place over a change of the limits, and ends well without any', async () => {
  const { define, send, arrived } = await startBusyShop();
  const call = (n: number) => send('POST', 'functions/f/invocations', { arguments: { n } });
  await define('f', SLOW, { limits: [{ concurrent: 2 }] });
  const first = call(1);
  const request = await arrived('/slow/1');
  await define('f', SLOW, { limits: [{ key: 'n', concurrent: 1 }] });
  expect(await call(1)).toMatchObject({
    code: 429,
    detail: expect.not.stringContaining('no value'),
  });
  await define('f', SLOW, { limits: [] });
  request.end();
  expect(await first).toMatchObject({ code: 200 });
});

test('a handler keeps the slot if any limit has whileSuspended, and ends well once that limit is gone', async () => {
  const { define, accept, arrived, find, sent, settled } = await startBusyShop();
  const onFailure = { function: 'undo' };
  const code = "async (n) => { if (n === 1) throw new Error('Planned.'); await post('slow/' + n) }";
  await define('undo', "async () => { await post('slow/undo') }");
  await define('f', code, {
    onFailure,
    limits: [{ concurrent: 9 }, { concurrent: 1, whileSuspended: true }],
  });
  const failed = await accept('functions/f', { n: 1 });
  const cleanUp = await arrived('/slow/undo');
  expect(await find(await accept('functions/f', { n: 2 }))).toMatchObject({ heldBy: { limit: 1 } });
  await define('f', code, { onFailure, limits: [] });
  (await arrived('/slow/2')).end();
  cleanUp.end();
  await settled();
  expect(await find((await find(failed)).handledBy)).toMatchObject({ status: 'succeeded' });
  expect(sent()).toEqual(['slow/undo', 'slow/2']);
});

test('a new rate counts no run that has begun before it, and no dry run', async () => {
  const { define, accept, arrived, find, send, settled } = await startBusyShop();
  const code = "async (n) => { if (n === 1) await post('slow') }";
  await define('f', code);
  await accept('functions/f', { n: 1 });
  const request = await arrived('/slow');
  await define('f', code, { limits: [{ runs: 1, perMs: 3_600_000 }] });
  const dry = { arguments: { n: 2 } };
  await send('POST', 'functions/f/invocations?dryRun=true', dry, { prefer: 'respond-async' });
  const [next, last] = [
    await accept('functions/f', { n: 3 }),
    await accept('functions/f', { n: 4 }),
  ];
  request.end();
  await settled();
  expect(await find(next)).toMatchObject({ status: 'succeeded' });
  expect(await find(last)).toHaveProperty('heldBy');
});

test('a suspended run frees its place, and takes its turn again when it is resumed', async () => {
  const { define, put, accept, resume, arrived, find, sent, settled } = await startBusyShop();
  await define('f', SLOW);
  await put('dags/d', {
    nodes: [
      { id: 'ok', wait: {} },
      { id: 'f', function: 'f' },
    ],
    edges: [{ from: 'ok', to: 'f' }],
    limits: [{ concurrent: 1 }],
  });
  const ids = [await accept('dags/d', { f: { n: 1 } }), await accept('dags/d', { f: { n: 2 } })];
  await settled();
  for (const id of ids) expect(await find(id)).toMatchObject({ status: 'suspended' });
  await resume(ids[1], 'ok');
  const request = await arrived('/slow/2');
  await resume(ids[0], 'ok');
  expect(await find(ids[0])).toHaveProperty('heldBy');
  request.end();
  (await arrived('/slow/1')).end();
  await settled();
  expect(sent()).toEqual(['slow/2', 'slow/1']);
});

test('callers learn of a missing value only at a limit that has a key', async () => {
  const { define, send } = await startBusyShop();
  await define('f', '() => 1', { limits: [{ runs: 1, perMs: 3_600_000 }] });
  await send('POST', 'functions/f/invocations', {});
  const { detail } = await send('POST', 'functions/f/invocations', {});
  expect(detail).toMatch(/is reached\. Try again in \d+ s\.$/u);
});
