// A wait in a loop: values whose path names no round, and moves of runs that are in a later round.
import { expect, test } from 'vitest';
import { startShop } from '../../testkit/test-shop.ts';

const REPLY = { id: 'reply', wait: { timeoutMs: 60_000 } };
const HEAR = { id: 'hear', function: 'hear' };
const round = (reply: object = REPLY, id = 'reply') => ({
  nodes: [{ id: 'ask', function: 'ask' }, { ...reply, id }, HEAR],
  edges: [
    { from: 'ask', to: id },
    { from: id, to: 'hear', parameter: 'text' },
  ],
});
const CHAT = {
  runName: 'open.id',
  nodes: [
    { id: 'open', function: 'open' },
    { id: 'go', wait: { timeoutMs: 60_000 } },
    { id: 'r', dag: 'round', repeat: { while: "result !== 'bye'", max: 200 } },
  ],
  edges: [
    { from: 'open', to: 'go' },
    { from: 'go', to: 'r' },
  ],
};

async function start(inner: object = round()) {
  const shop = await startShop();
  await shop.define('open', '(id) => id');
  await shop.define('ask', '() => 1');
  const hear = `async (text, cloud) => {
    if (text == 'boom' && !(await cloud.get('fixed'))) throw new Error('no');
    await post(typeof text == 'string' ? text : JSON.stringify(text?.answer ?? text?.ok ?? null));
    return text;
  }`;
  await shop.define('hear', hear);
  await shop.define(
    'hook',
    "async (texts, cloud) => { for (const text of texts) await cloud.resume({ dag: 'chat', name: 1 }, 'r/reply', text) }",
  );
  await shop.put('dags/round', inner);
  await shop.put('dags/chat', CHAT);
  const run = await shop.accept('dags/chat', { open: { id: 1 } });
  return {
    ...shop,
    run,
    begin: () => shop.resume(run, 'go'),
    say: (value: unknown, key?: string) =>
      shop.send(
        'POST',
        `invocations/${run}/resume`,
        { node: 'r/reply', value },
        key === undefined ? {} : { 'idempotency-key': key },
      ),
    hook: async (...texts: unknown[]) =>
      shop.find(
        (await shop.send('POST', 'functions/hook/invocations', { arguments: { texts } }))
          .invocation,
      ),
    deploy: (dag: object, move: object = {}) =>
      shop.send('POST', 'bundles', {
        ...{ stormglass: 1, deploy: true, onConflict: 'replace', move },
        dags: [
          { name: 'round', ...dag },
          { name: 'chat', ...CHAT },
        ],
      }),
  };
}

test('early values reach one round each, in their order, even after a restart', async () => {
  const { run, begin, say, hook, sent, restart, find } = await start();
  await say('a', 'first');
  await say('b', 'second');
  await hook('c', 'c');
  await restart();
  await say('a', 'first');
  await begin();
  expect(await find(run)).toMatchObject({ waits: [{ node: 'r[4]/reply' }] });
  await say('b', 'second');
  await hook('d', 'bye');
  expect(sent()).toEqual(['a', 'b', 'c', 'c', 'd', 'bye']);
  expect(await find(run)).toMatchObject({ status: 'succeeded' });
  expect(await find(run)).not.toHaveProperty('needsPerson');
  expect(await say('late')).toMatchObject({ code: 409 });
  expect(await hook('late')).toMatchObject({ needsPerson: [{ type: 'missed-resume' }] });
});

test('a value for one round comes before the early ones', async () => {
  const { run, begin, say, resume, sent } = await start();
  await say('a');
  await resume(run, 'r[0]/reply', 'own');
  await begin();
  expect(sent()).toEqual(['own', 'a']);
});

test('the 101st early value is refused', async () => {
  const { say, hook } = await start();
  expect(await hook(...Array.from({ length: 100 }, String))).not.toHaveProperty('needsPerson');
  expect(await say('more')).toMatchObject({ code: 413, detail: expect.stringContaining('100') });
  expect(await hook('more')).toMatchObject({ needsPerson: [{ type: 'missed-resume' }] });
});

test.each(['succeeded', 'cancelled'])(
  'a run that has %s with values left says so',
  async (status) => {
    const { run, begin, hook, cancel, find, restart } = await start();
    await hook('bye', 'and', 'more');
    await (status === 'succeeded' ? begin() : cancel({ ids: [run] }));
    await restart();
    const message = expect.stringContaining(status === 'succeeded' ? '2 values' : '3 values');
    expect(await find(run)).toMatchObject({
      status,
      needsPerson: [{ type: 'missed-resume', node: 'r/reply', message }],
    });
  },
);

test('a retry gets the values that the failed run had left', async () => {
  const { run, begin, hook, send, put, sent } = await start();
  await hook('boom', 'next');
  await begin();
  await put('keys/fixed', { value: true });
  await send('POST', 'dags/chat/invocations', { rerun: { invocation: run } });
  await hook('bye');
  expect(sent()).toEqual(['boom', 'next', 'bye']);
});

test('a doubled approval does not answer the next question', async () => {
  const asking = round({ wait: { answer: 'yes-no', timeoutMs: 60_000 } });
  const { run, begin, say, hook, sent, find, put, send, advance } = await start(asking);
  expect(await say({ ok: true })).toMatchObject({ code: 409 });
  expect(await hook({ ok: true })).toMatchObject({ needsPerson: [{ type: 'missed-resume' }] });
  await begin();
  await put('holds/dags/chat', {});
  expect(await hook({ ok: true }, { ok: true })).not.toHaveProperty('needsPerson');
  await send('DELETE', 'holds/dags/chat');
  await advance(1);
  expect(sent()).toEqual(['true']);
  expect(await find(run)).toMatchObject({ waits: [{ node: 'r[1]/reply' }] });
});

test('an answer that comes after its round has timed out needs attention', async () => {
  const { nodes, edges } = round({ wait: { answer: 'yes-no', timeoutMs: 60_000 } });
  const { begin, hook, advance, put, send } = await start({
    nodes,
    edges: [...edges, { from: 'reply', to: 'hear', parameter: 'text', when: 'timeout' }],
  });
  const [open, go, loop] = CHAT.nodes;
  const pausing = { ...loop, repeat: { ...loop!.repeat, waitMs: 600_000 } };
  await put('dags/chat', { ...CHAT, nodes: [open, go, pausing] });
  await send('POST', 'invocations/move', { dag: 'chat' });
  await begin();
  expect(await hook({ ok: true })).not.toHaveProperty('needsPerson');
  expect(await hook({ ok: true })).not.toHaveProperty('needsPerson');
  for (const ms of [601_000, 61_000]) await advance(ms);
  expect(await hook({ ok: true })).toMatchObject({ needsPerson: [{ type: 'missed-resume' }] });
});

test('a run in its second round moves to a round with a further step, and keeps its values', async () => {
  const { run, begin, say, sent, deploy, define, resume } = await start();
  await begin();
  await say('a');
  await define('note', "async (text) => { await post('noted'); return text }");
  const { nodes, edges } = round();
  const note = { id: 'note', function: 'note' };
  const before = { nodes: [note, ...nodes], edges: [{ from: 'note', to: 'ask' }, ...edges] };
  expect(
    await deploy({ ...before, nodes: [{ ...note, arguments: { text: '' } }, ...nodes] }),
  ).toMatchObject({
    moves: [{ unfit: [{ id: run, detail: expect.stringContaining('r/note comes before') }] }],
  });
  const behind = {
    nodes: [...nodes, note],
    edges: [...edges, { from: 'hear', to: 'note', parameter: 'text' }],
  };
  expect(await deploy(behind)).toMatchObject({ moves: [{ moved: [run] }] });
  await resume(run, 'r/reply', 'b');
  expect(sent()).toEqual(['a', 'b', 'noted']);
});

test('a rename that matches no node is refused with its spelling, and may be repeated', async () => {
  const { run, begin, say, sent, deploy, send, resume } = await start();
  await say('a');
  const renamed = round(REPLY, 'customer');
  for (const wrong of [{ reply: 'customer' }, { 'r/replay': 'r/customer' }, { replay: 'customer' }])
    expect(await deploy(renamed, { renamed: wrong })).toMatchObject({
      type: 'unknown-node',
      detail: expect.stringContaining('Did you mean r/reply=r/customer?'),
    });
  expect(await send('GET', 'dags/round')).toMatchObject({ version: 1 });
  await send('PUT', 'dags/other', { nodes: [REPLY], edges: [] });
  const dags = [
    { name: 'other', nodes: [{ ...REPLY, id: 'customer' }], edges: [] },
    { name: 'chat', ...CHAT },
  ];
  const ofOther = { stormglass: 1, deploy: true, onConflict: 'replace', dags };
  expect(
    await send('POST', 'bundles', { ...ofOther, move: { renamed: { reply: 'customer' } } }),
  ).toMatchObject({ code: 200 });
  const move = { renamed: { 'r/reply': 'r/customer', old: null } };
  expect(await deploy(renamed, move)).toMatchObject({ moves: [{ moved: [run] }] });
  expect(await deploy(renamed, move)).toMatchObject({ moves: [{ moved: [run] }] });
  await say('b');
  await begin();
  await resume(run, 'r/customer', 'c');
  expect(sent()).toEqual(['a', 'b', 'c']);
});
