// Moving waiting runs to new code, judged by the requests that reach a service.
import { expect, test } from 'vitest';
import { startShop } from '../../testkit/test-shop.ts';

const REVIEW = { id: 'review', wait: { answer: 'yes-no', timeoutMs: 60_000 } };
const [TAKE, PAY, SHIP] = [
  { id: 'take', function: 'take' },
  { id: 'pay', function: 'step' },
  { id: 'ship', function: 'ship' },
];
const [TO_PAY, TO_REVIEW, ORDER_TO_SHIP, TO_SHIP] = [
  { from: 'take', to: 'pay', parameter: 'x' },
  { from: 'pay', to: 'review' },
  { from: 'pay', to: 'ship', parameter: 'x' },
  { from: 'review', to: 'ship', when: 'result.ok' },
];
const ORDER = {
  nodes: [TAKE, PAY, REVIEW, SHIP],
  edges: [TO_PAY, TO_REVIEW, ORDER_TO_SHIP, TO_SHIP],
};

/** The DAG with other ids for its nodes. */
const withIds = (ids: Record<string, string>, dag: object = ORDER) =>
  JSON.parse(
    JSON.stringify(dag).replaceAll(
      /"(id|from|to)":"(\w+)"/gu,
      (_all, field, id) => `"${field}":"${ids[id] ?? id}"`,
    ),
  );

async function start(dag: object = ORDER) {
  const shop = await startShop();
  await shop.define('take', "async (x) => { await post('take/' + x); return x }");
  await shop.define('step', "async (x = '') => { await post('step/' + x); return x }");
  await shop.define('ship', "async (x) => { await post('old/' + x) }");
  await shop.define('undo', "async (results) => { await post('undo') }");
  await shop.put('dags/order', dag);
  return {
    ...shop,
    order: (x = 'a') => shop.accept('dags/order', { take: { x } }),
    move: (body: object = {}) => shop.send('POST', 'invocations/move', { dag: 'order', ...body }),
    fix: () => shop.define('ship', "async (x) => { await post('new/' + x) }"),
  };
}

test('a moved run continues with the newest code, even after a restart, and starts no handler', async () => {
  const { order, fix, move, resume, find, sent, restart } = await start({
    ...ORDER,
    onFailure: { function: 'undo' },
  });
  const [first, second] = [await order('a'), await order('b')];
  const { waits } = await find(second);
  await fix();
  expect(await move({ dryRun: true })).toEqual({ code: 200, moved: [first, second], unfit: [] });
  await resume(first, 'review');
  expect(await move({ dag: undefined, ids: [first, second, 'none'] })).toMatchObject({
    moved: [second],
    unfit: [{ id: first, detail: 'It has ended.' }, { id: 'none' }],
  });
  expect(await move()).toMatchObject({ moved: [second] });
  await restart();
  expect(await find(second)).toMatchObject({ status: 'suspended', waits });
  await resume(second, 'review');
  expect(sent().slice(4)).toEqual(['old/a', 'new/b']);
  expect(await find(second)).toMatchObject({
    status: 'succeeded',
    functionVersions: { ship: 2 },
    moves: [{ segment: 2, functionVersions: { ship: 1 } }],
  });
});

test('a renamed node keeps its arguments, and a renamed wait answers to its old paths', async () => {
  const { order, put, move, send, sent, find } = await start();
  const id = await order();
  await put('dags/order', withIds({ review: 'approve', take: 'begin' }));
  expect((await move()).unfit).toEqual([
    { id, detail: expect.stringContaining('"take" already ran') },
  ]);
  expect(await move({ renamed: { take: 'begin', review: 'approve' } })).toMatchObject({
    moved: [id],
  });
  await put('dags/order', withIds({ review: 'sign', take: 'begin', ship: 'send' }));
  expect(await move({ renamed: { approve: 'sign', ship: 'send' } })).toMatchObject({ moved: [id] });
  expect(await find(id)).toMatchObject({
    waits: [{ node: 'sign' }],
    arguments: { begin: { x: 'a' } },
  });
  const { events } = await send('GET', `invocations/${id}/trace`);
  expect(JSON.stringify(events)).not.toMatch(/"(node|from|to)":"(take|review|approve)"/u);
  expect(events.at(-1)).toMatchObject({ waits: [{ node: 'sign' }] });
  const answer = () =>
    send(
      'POST',
      `invocations/${id}/resume`,
      { node: 'review', value: { ok: true } },
      { 'idempotency-key': 'k' },
    );
  expect([await answer(), await answer()]).toMatchObject([{ code: 202 }, { code: 202 }]);
  expect(sent()).toEqual(['take/a', 'step/a', 'old/a']);
});

test('a renamed node keeps its keys', async () => {
  const { define, order, put, move, resume, send, sent, find } = await start();
  await define(
    'ship',
    'async (x, cloud) => { const { key } = cloud.invocation; await post(key); throw new Error(key) }',
  );
  const id = await order();
  await resume(id, 'review');
  await put('holds/all');
  const retry = await send('POST', 'dags/order/invocations', { rerun: { invocation: id } });
  await put('dags/order', withIds({ ship: 'send' }));
  expect(await move({ renamed: { ship: 'send' } })).toMatchObject({ moved: [retry.invocation] });
  await send('DELETE', 'holds/all');
  const key = sent()[2];
  // The retry makes the same request, and so gets the recorded response.
  expect(sent()).toEqual(['take/a', 'step/a', key]);
  expect((await find(retry.invocation)).error).toMatchObject({
    type: 'function-failed',
    detail: expect.stringContaining(String(key)),
  });
});

const NEW = { id: 'check', function: 'step' };
const changed = (nodes: object[], edges: object[] = ORDER.edges, more = {}) => ({
  nodes,
  edges,
  ...more,
});
const added = (node: object | undefined, ...edges: object[]) =>
  changed([...ORDER.nodes, ...(node ? [node] : [])], [...ORDER.edges, ...edges]);

test.each([
  ['Its wait "review" no longer exists', withIds({ review: 'approve' })],
  ['The new node check comes before review', added(NEW, { from: 'check', to: 'review' })],
  ['The new node check comes before take', added(NEW, { from: 'check', to: 'take' })],
  ['The edge from take to review is new', added(undefined, { from: 'take', to: 'review' })],
  [
    'The edge from pay to review is new',
    changed(ORDER.nodes, ORDER.edges.with(1, { ...TO_REVIEW, when: 'result' })),
  ],
  ['check needs the result of take', added(NEW, { from: 'take', to: 'check', parameter: 'x' })],
  [
    'The handler of "onFailure" needs the result of take',
    { ...ORDER, onFailure: { function: 'undo' } },
  ],
  ['The level has changed', { ...ORDER, consistency: 'causal' }],
  ['The "answer" of its wait', changed(ORDER.nodes.with(2, { id: 'review', wait: {} }))],
  ['pay has become another kind', changed(ORDER.nodes.with(1, { ...PAY, each: 'x' }))],
  ['check needs a value for x', added({ id: 'check', function: 'take' })],
])('a run does not fit, and continues as before: %s', async (reason, dag) => {
  const { order, put, fix, move, resume, sent } = await start();
  const id = await order();
  await put('dags/order', dag);
  await fix();
  expect(await move()).toMatchObject({
    moved: [],
    unfit: [{ id, detail: expect.stringContaining(reason) }],
  });
  await resume(id, 'review');
  expect(sent()).toEqual(['take/a', 'step/a', 'old/a']);
});

test('a new node behind the wait runs, and a node that has committed may go', async () => {
  const { order, put, move, resume, sent } = await start();
  const id = await order();
  await put(
    'dags/order',
    changed(
      [{ ...PAY, arguments: { x: 'b' } }, REVIEW, NEW, SHIP],
      [
        TO_REVIEW,
        ORDER_TO_SHIP,
        { ...TO_SHIP, to: 'check' },
        { from: 'check', to: 'ship', required: true },
      ],
    ),
  );
  expect(await move({ renamed: { take: null } })).toMatchObject({ moved: [id] });
  await resume(id, 'review');
  expect(sent()).toEqual(['take/a', 'step/a', 'step/', 'old/a']);
});

test('a result that one move has done without is still missed by the next', async () => {
  const { order, put, move } = await start();
  const id = await order();
  const edges = [...ORDER.edges, { from: 'take', to: 'ship' }];
  await put('dags/order', changed(ORDER.nodes, edges.with(3, { ...TO_SHIP, required: true })));
  expect(await move()).toMatchObject({ moved: [id] });
  await put(
    'dags/order',
    changed(ORDER.nodes, ORDER.edges.with(2, { ...ORDER_TO_SHIP, from: 'take' })),
  );
  expect((await move()).unfit).toEqual([{ id, detail: expect.stringContaining('not saved') }]);
});

test('an early resume follows its wait, and no other wait may take the old path', async () => {
  const LATER = { id: 'later', wait: {} };
  const dag = added(
    LATER,
    { ...TO_SHIP, to: 'later' },
    { from: 'later', to: 'ship', required: true },
  );
  const { order, put, move, resume, find } = await start(dag);
  const id = await order();
  await resume(id, 'later');
  const renamed = withIds({ later: 'last' }, dag);
  await put('dags/order', renamed);
  expect((await move()).unfit[0].detail).toContain('It has a value for the wait "later"');
  await put('dags/order', { ...renamed, nodes: [...renamed.nodes, LATER] });
  expect((await move({ renamed: { later: 'last' } })).unfit[0].detail).toContain(
    'The links to "later"',
  );
  await put('dags/order', renamed);
  expect(await move({ renamed: { later: 'last' } })).toMatchObject({ moved: [id] });
  await resume(id, 'review');
  expect(await find(id)).toMatchObject({ status: 'succeeded' });
});

test('a string that is too long for the name of a DAG is refused, and not echoed', async () => {
  const { move } = await start();
  const refusal = await move({ dag: 'x'.repeat(50_000) });
  expect(refusal).toMatchObject({ type: 'invalid-request' });
  expect(JSON.stringify(refusal).length).toBeLessThan(1_000);
});

test('the items of an unfinished list continue in their sub-DAG', async () => {
  const { put, send, accept, fix, resume, sent } = await start();
  const list = { id: 'all', dag: 'order', each: 'x', eachKey: '.' };
  const putBatch = (more: object = {}) => put('dags/batch', changed([{ ...list, ...more }], []));
  const move = (renamed = {}) => send('POST', 'invocations/move', { dag: 'batch', renamed });
  await putBatch();
  const id = await accept('dags/batch', { all: { x: ['a', 'b', 'c'] } });
  await resume(id, 'all[0]/review');
  await fix();
  for (const [more, reason] of [
    [{ eachKey: undefined }, 'eachKey'],
    [{ concurrency: 1 }, 'concurrency'],
  ] as const) {
    await putBatch(more);
    expect((await move()).unfit[0].detail).toContain(reason);
  }
  await putBatch();
  await put('dags/order', added(NEW, { from: 'ship', to: 'check' }));
  const asked = await send('POST', 'invocations/move', { dag: 'batch', dryRun: true });
  expect(asked, 'the item that has ended does not count').toMatchObject({ moved: [id] });
  await put('dags/order', withIds({ review: 'approve' }));
  expect(await move({ 'all/review': 'all/approve' })).toMatchObject({ moved: [id] });
  await resume(id, 'all[1]/review');
  await resume(id, 'all[2]/approve');
  expect(sent().slice(6)).toEqual(['old/a', 'new/b', 'new/c']);
});

test('runs on hold are moved before their first segment and after a resume, and keep their slots', async () => {
  const limits = [{ key: 'take.x', concurrent: 1, whileSuspended: true }];
  const { order, put, send, fix, move, resume, find, sent, advance } = await start({
    ...ORDER,
    limits,
  });
  const first = await order();
  await put('holds/dags/order');
  const second = await order();
  await resume(first, 'review');
  await fix();
  expect(await move()).toMatchObject({ moved: [first, second] });
  await send('DELETE', 'holds/dags/order');
  await advance(1);
  expect(await find(second)).toMatchObject({ status: 'suspended' });
  await resume(second, 'review');
  expect(sent()).toEqual(['take/a', 'step/a', 'new/a', 'take/a', 'step/a', 'new/a']);
});
