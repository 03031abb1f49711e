// Runs that wait, through the API, on timers that the test ends.
import type { ServerResponse } from 'node:http';
import { retryAsksFirst } from '@stormglass/contract';
import { writesOf } from '@stormglass/control';
import { ManualClock, untilIdle } from '@stormglass/control/testkit';
import { SPACE_LIMITS } from '@stormglass/core';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { COUNT_ONCE_OPEN, loseAllAttempts } from '../../testkit/lost-attempts.ts';
import { makeTestApp } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';

const DAY_MS = 24 * 3_600_000;
const COUNTING = `export default async (cloud, value) => {
  await cloud.update('count', (count = 0) => count + 1);
  return value;
}`;
const APPROVAL = {
  nodes: [
    { id: 'ask', function: 'count' },
    { id: 'ok', wait: { timeoutMs: DAY_MS, prompt: 'Ship it?' } },
    { id: 'ship', function: 'count' },
  ],
  edges: [
    { from: 'ask', to: 'ok', parameter: 'question' },
    { from: 'ok', to: 'ship', parameter: 'value' },
  ],
};
const shippingWith = (name: string) => ({
  ...APPROVAL,
  nodes: [...APPROVAL.nodes.slice(0, 2), { id: 'ship', function: name }],
});
const ORDER = { arguments: { ask: { value: 'order' } } };

async function start(restarts?, aheadMs = 0) {
  const cluster = await startTestCluster({ restarts });
  // The scheduler computes a wait's end on the real clock.
  const clock = new ManualClock(() => Date.now() + aheadMs);
  const server = await makeTestApp({ cluster, clock });
  onTestFinished(() => server.app.close());
  const send = async (method, path: string, body?: unknown, headers?) => {
    const answer = await server.send(method, `/api/v1/${path}`, body, headers);
    return { code: answer.statusCode, ...(answer.body === '' ? {} : answer.json()) };
  };
  const register = async (path: string, body: unknown) =>
    expect(await send('PUT', path, body)).not.toHaveProperty('detail');
  if (restarts === undefined) {
    await register('functions/count', { source: COUNTING });
    await register('dags/d', APPROVAL);
  }
  const invoke = (body: object = ORDER, headers?) =>
    send('POST', 'dags/d/invocations', body, headers);
  return {
    ...{ cluster, server, send, register, invoke },
    advance: server.advance,
    settled: server.settled,
    suspend: async (): Promise<string> => (await invoke()).invocation,
    resume: (id: string, value?: unknown, node = 'ok') =>
      send('POST', `invocations/${id}/resume`, { node, value }),
    statusOf: (id: string) => send('GET', `invocations/${id}`),
    endOf: (id: string) => send('GET', `invocations/${id}?wait=30000`),
    count: async () => (await send('GET', 'keys/count')).value,
    outlineOf: async (id: string) =>
      (await send('GET', `invocations/${id}/trace`)).events
        .filter(({ kind }) => kind.startsWith('invocation.'))
        .map(({ kind, segment = 1 }) => `${segment} ${kind.slice('invocation.'.length)}`),
  };
}

test('a run is suspended at its wait, and the first value takes it to its end', async () => {
  const { server, send, resume, statusOf, endOf, count, outlineOf } = await start();
  const key = { 'idempotency-key': 'k' };
  const order = async () => {
    const answer = await server.send('POST', '/api/v1/dags/d/invocations', ORDER, key);
    return [answer.statusCode, answer.headers['idempotent-replayed'], answer.json().invocation];
  };
  const [code, replayed, id] = await order();
  expect([code, replayed]).toEqual([202, undefined]);
  expect(await order()).toEqual([202, 'true', id]);
  const waits = [{ node: 'ok', prompt: 'Ship it?', question: 'order' }];
  expect(await statusOf(id)).toMatchObject({ status: 'suspended', waits });
  expect((await send('GET', 'invocations?status=suspended')).invocations).toMatchObject([
    { invocation: id, status: 'suspended' },
  ]);
  expect(await count()).toBe(1);

  expect(await resume(id, 1, 'ship')).toMatchObject({ type: 'unknown-node' });
  expect(await resume('none')).toMatchObject({ code: 404 });
  const ended = endOf(id);
  const answers = await Promise.all([resume(id, 'yes'), resume(id, 'no')]);
  expect(answers).toMatchObject([{ code: 202 }, { code: 409, type: 'already-resumed' }]);
  expect(await ended).toMatchObject({ status: 'succeeded', result: 'yes' });
  expect(await resume(id, 'late')).toMatchObject({ code: 409 });
  expect(await count()).toBe(2);
  expect(await outlineOf(id)).toEqual([
    '1 started',
    '1 suspended',
    '2 resumed',
    '2 started',
    '2 finished',
  ]);
  expect((await send('GET', 'invocations')).invocations).toHaveLength(1);
});

test('a repeated resume gets its first answer, even after a restart, and a late one learns what came first', async () => {
  const first = await start();
  const [id, cancelled, overdue] = [
    await first.suspend(),
    await first.suspend(),
    await first.suspend(),
  ];
  const resume = ({ send }, key: string, value = key) =>
    send('POST', `invocations/${id}/resume`, { node: 'ok', value }, { 'idempotency-key': key });
  const lost = { code: 409, endedBy: 'request', endedAt: expect.stringMatching(/Z$/u) };
  const both = (server) => Promise.all([resume(server, 'ann'), resume(server, 'bob')]);
  expect(await both(first)).toMatchObject([{ code: 202 }, lost]);
  expect(await first.endOf(id)).toMatchObject({ result: 'ann' });
  await first.send('DELETE', `invocations/${cancelled}`);
  const { until } = (await first.statusOf(overdue)).waits[0];
  await first.server.app.close();
  const second = await start(first.cluster, DAY_MS);
  expect(await both(second)).toMatchObject([{ code: 202 }, lost]);
  expect(await resume(second, 'ann', 'no')).toMatchObject({ type: 'idempotency-key-reused' });
  expect(await second.resume(cancelled)).toMatchObject({ endedBy: 'cancellation' });
  const timedOut = { endedBy: 'timeout', endedAt: until };
  expect(await second.resume(overdue)).toMatchObject(timedOut);
  await second.advance(0);
  await second.endOf(overdue);
  expect(await second.resume(overdue)).toMatchObject(timedOut);
  await second.advance(9 * DAY_MS);
  await second.endOf(await second.suspend());
  await second.settled();
  expect(await second.cluster.ownStore.count('wait-end/')).toBe(1);
});

test('a segment carries only the newest results of a list, which has them all at its end', async () => {
  const first = await start();
  const source = `export default (cloud, n) => (cloud.update('count', (c = 0) => c + 1)).then(() => \`\${n}\`.repeat(100_000))`;
  await first.register('functions/large', { source });
  await first.register('functions/heads', {
    source: 'export default (all) => all.map((one) => one[0] + one.length)',
  });
  await first.register('dags/item', {
    nodes: [
      { id: 'ok', wait: {} },
      { id: 'large', function: 'large' },
    ],
    edges: [{ from: 'ok', to: 'large' }],
  });
  await first.register('dags/d', {
    nodes: [
      { id: 'list', dag: 'item', each: 'n', concurrency: 2 },
      { id: 'heads', function: 'heads' },
    ],
    edges: [{ from: 'list', to: 'heads', parameter: 'all' }],
  });
  const items = [0, 1, 2, 3, 4, 5];
  const { invocation: id } = await first.invoke({ arguments: { list: { n: items } } });
  for (const index of items.slice(1)) {
    await first.resume(id, null, `list[${index}]/ok`);
    await first.settled();
    expect(await first.statusOf(id)).toHaveProperty('waits');
  }
  expect((await first.cluster.ownStore.load(`suspended/${id}`)).length).toBeLessThan(5_000);
  expect(await first.resume(id, null, 'list[2]/ok')).toMatchObject({ code: 409 });
  await first.server.app.close();
  const { resume, endOf, count, cluster } = await start(first.cluster);
  await resume(id, null, 'list[0]/ok');
  expect(await endOf(id)).toMatchObject({ result: items.map((n) => `${n}100000`) });
  expect([await count(), await cluster.ownStore.count('item-results/')]).toEqual([6, 0]);
});

test('a run tells its waits from its work, even after a restart', async () => {
  const first = await start();
  const id = await first.suspend();
  await first.server.app.close();
  const { resume, endOf } = await start(first.cluster, 3_600_000);
  await resume(id, 'yes');
  const { status, durationMs, waitedMs } = await endOf(id);
  expect(status).toBe('succeeded');
  expect(waitedMs).toBeGreaterThanOrEqual(3_599_999);
  expect(waitedMs).toBeLessThan(durationMs);
});

test('a value that comes before its wait is kept', async () => {
  const { register, invoke, resume, endOf } = await start();
  await register('dags/d', {
    nodes: ['first', 'second'].map((id) => ({ id, wait: {} })),
    edges: [{ from: 'first', to: 'second', parameter: 'question' }],
  });
  const { invocation: id } = await invoke({});
  expect(await resume(id, 2, 'second')).toMatchObject({ code: 202 });
  await resume(id, 1, 'first');
  expect(await endOf(id)).toMatchObject({ result: 2 });
});

test('a wait times out, even if that was due while the server was down', async () => {
  const first = await start();
  const timedOut = { status: 'failed', error: { type: 'timeout', node: 'ok' } };
  const early = await first.suspend();
  await first.advance(DAY_MS - 60_000);
  expect(await first.statusOf(early)).toMatchObject({ status: 'suspended' });
  await first.advance(120_000);
  expect(await first.endOf(early)).toMatchObject(timedOut);

  const second = await start();
  const overdue = await second.suspend();
  await second.server.app.close();
  const third = await start(second.cluster, 2 * DAY_MS);
  await third.advance(0);
  expect(await third.endOf(overdue)).toMatchObject(timedOut);
});

test('a run keeps its versions over changes and a restart', async () => {
  const first = await start();
  const id = await first.suspend();
  await first.register('functions/count', { source: 'export default (cloud, value) => "new"' });
  await first.send('DELETE', 'dags/d');
  await first.server.app.close();
  const { advance, resume, endOf, count, cluster } = await start(first.cluster);
  await advance(3_600_000);
  await resume(id, 'old');
  expect(await endOf(id)).toMatchObject({ status: 'succeeded', result: 'old' });
  expect(await count()).toBe(2);
  expect(await cluster.ownStore.count('suspended')).toBe(0);
});

test('a run keeps what its sources invoke by name, and a later run gets the newer ones', async () => {
  const { register, send, suspend, resume, endOf } = await start();
  const deploy = async (parameter: string) => {
    const source = `export default (cloud, value) => cloud.invoke('inner', { ${parameter}: value })`;
    await register('functions/helper', { source: `export default (${parameter}) => ${parameter}` });
    await register('dags/inner', { nodes: [{ id: 'n', function: 'helper' }] });
    await register('functions/after', { source });
  };
  await deploy('a');
  await register('dags/d', shippingWith('after'));
  const first = await suspend();
  await register('functions/helper', { source: 'export default (a) => a + 1' });
  const second = await suspend();
  await deploy('b');
  await resume(first, 1);
  expect(await endOf(first)).toMatchObject({ status: 'succeeded', result: 1 });
  for (const path of ['dags/d', 'functions/after', 'dags/inner', 'functions/helper'])
    expect(await send('DELETE', path)).toEqual({ code: 204 });
  await resume(second, 1);
  expect(await endOf(second)).toMatchObject({ status: 'succeeded', result: 2 });
});

test('a delayed start runs the newest version that takes its values, else the one that they fitted', async () => {
  const first = await start();
  const { register, send, settled } = first;
  const code = (name: string, source: string) =>
    register(`functions/${name}`, { source: `export default ${source}` });
  const names = ['fits', 'renamed', 'added', 'optional', 'moved', 'deleted'];
  await code('helper', '(who) => `old ${who}`');
  for (const name of names) await code(name, `(cloud, who) => cloud.invoke('helper', { who })`);
  await code('greet', '(who) => `hi ${who}`');
  await register('dags/flow', { nodes: [{ id: 'before', function: 'greet' }] });
  await register('dags/gone', { nodes: [{ id: 'n', function: 'deleted' }] });
  await code(
    'later',
    `(cloud, names, at) => Promise.all(names.map((name) => cloud.start(name, { who: 'ann' }, { at })))`,
  );
  const at = new Date(Date.now() + DAY_MS).toISOString();
  const { result: ids } = await send('POST', 'functions/later/invocations', {
    arguments: { names: [...names, 'flow', 'gone'], at },
  });
  await settled();
  expect(await send('GET', 'invocations?status=suspended')).toMatchObject({
    invocations: ids.map(() => ({})),
  });
  await code('helper', '(user) => `new ${user}`');
  await code('fits', '(who, more = "!") => `new ${who}${more}`');
  await code('renamed', '(user) => `new ${user}`');
  await code('added', '(who, more) => `new ${more}`');
  await code('optional', '(user = "nobody") => `new ${user}`');
  await send('PATCH', 'functions/moved', { name: 'there' });
  await code('there', '(user) => `new ${user}`');
  await register('dags/flow', { nodes: [{ id: 'after', function: 'greet' }] });
  for (const path of ['dags/gone', 'functions/deleted', 'functions/helper'])
    expect(await send('DELETE', path)).toEqual({ code: 204 });
  await first.server.app.close();
  const { advance, endOf } = await start(first.cluster, DAY_MS + 1);
  await advance(0);
  const ends = await Promise.all(ids.map(endOf));
  expect(ends.map(({ result, error }) => error ?? result)).toEqual([
    'new ann!',
    ...Array.from({ length: 5 }, () => 'old ann'),
    'hi ann',
    'old ann',
  ]);
  expect([ends[1].functionVersions, ends[6].dagVersion]).toEqual([{ renamed: 1, helper: 1 }, 2]);
});

test('a suspended run is cancelled, and keeps what it has committed', async () => {
  const { send, suspend, resume, endOf, count, outlineOf } = await start();
  const id = await suspend();
  await send('DELETE', `invocations/${id}`);
  expect(await endOf(id)).toMatchObject({ status: 'cancelled' });
  expect(await resume(id)).toMatchObject({ code: 409 });
  expect(await count()).toBe(1);
  expect((await outlineOf(id)).at(-1)).toBe('2 finished');
});

test('a start that is cancelled before its time runs nothing, even if its DAG waits', async () => {
  const { register, send, endOf, count, settled } = await start();
  const source = `export default (cloud, at) => cloud.start('d', { value: 1 }, { at })`;
  await register('functions/later', { source });
  const at = new Date(Date.now() + DAY_MS).toISOString();
  const { result: id } = await send('POST', 'functions/later/invocations', { arguments: { at } });
  await settled();
  expect(await send('GET', 'invocations?status=suspended')).toMatchObject({ invocations: [{}] });
  await send('DELETE', `invocations/${id}`);
  expect(await endOf(id)).toMatchObject({ status: 'cancelled' });
  expect(await count()).toBeUndefined();
});

const SIGNAL = `export default async (cloud, code) => {
  const id = await cloud.get('id');
  return { resume: () => cloud.resume(id, 'ok', 'paid'), cancel: () => cloud.cancel(id),
    wrong: () => cloud.resume(id, 'ship'),
    throws: async () => { await cloud.resume(id, 'ok', 'lost'); await cloud.cancel(id); throw new Error() },
    early: async () => { const run = await cloud.start('d', { value: 1 });
      cloud.resume(run, 'ok', 'first'); cloud.resume(run, 'ok', 'second'); return run },
  }[code]();
}`;

/** @param send reaches the API of one space */
async function signalling(send, settled: () => Promise<void>) {
  await send('PUT', 'functions/signal', { source: SIGNAL });
  const signal = async (code: string, id = '', query = '') => {
    await send('PUT', 'keys/id', { value: id });
    return send('POST', `functions/signal/invocations${query}`, { arguments: { code } });
  };
  const warningsOf = async ({ invocation }) =>
    (await settled().then(() => send('GET', `invocations/${invocation}/trace`))).events
      .filter(({ kind, level }) => kind === 'log' && level === 'warn')
      .map(({ text }) => text);
  const expectWarning = async (sender, text: RegExp) =>
    expect(await warningsOf(sender)).toEqual([expect.stringMatching(text)]);
  return { signal, warningsOf, expectWarning };
}

test('[NOTE5] a function resumes and cancels runs only if it commits, and is warned of a miss', async () => {
  const { send, suspend, endOf, count, settled } = await start();
  const { signal, warningsOf, expectWarning } = await signalling(send, settled);
  const [paid, stopped] = [await suspend(), await suspend()];
  expect(await signal('throws', paid)).toMatchObject({ type: 'function-failed' });
  expect(await signal('cancel', paid, '?dryRun=true')).toMatchObject({ code: 200 });
  await expectWarning(await signal('wrong', paid), /has no wait "ship"/u);
  const [payer, stopper] = [await signal('resume', paid), await signal('cancel', stopped)];
  expect(await endOf(paid)).toMatchObject({ result: 'paid' });
  expect((await send('GET', `invocations/${paid}/trace`)).events).toContainEqual(
    expect.objectContaining({ kind: 'invocation.resumed', caller: payer.invocation }),
  );
  expect((await endOf(stopped)).error.detail).toContain(
    `${stopper.invocation} called cloud.cancel`,
  );
  await expectWarning(await signal('resume', stopped), /has ended: cancelled/u);
  await expectWarning(await signal('cancel', paid), /has ended: succeeded/u);
  await expectWarning(await signal('cancel', `s${'0'.repeat(18)}`), /no such run/u);
  expect([await warningsOf(payer), await warningsOf(stopper), await count()]).toEqual([[], [], 3]);

  const retryOf = async (invocation: string) =>
    (await send('POST', 'dags/d/invocations', { rerun: { invocation } })).invocation;
  const retried = await retryOf(stopped);
  const follower = await signal('cancel', stopped);
  expect((await endOf(retried)).error.detail).toContain(`${follower.invocation} called`);
  const last = await retryOf(stopped);
  await signal('resume', stopped);
  expect(await endOf(last)).toMatchObject({ result: 'paid' });
  await expectWarning(await signal('cancel', stopped), /Its retry \w+ has ended: succeeded/u);

  const early = await signal('early');
  expect(await endOf(early.result)).toMatchObject({ result: 'first' });
  await expectWarning(early, /"ok"\) had no effect/u);
});

test('the token of a started run is signed with the time of its start', async () => {
  const { cluster, register, send, endOf, settled } = await start();
  const sign = vi.spyOn(cluster.signer, 'sign');
  await register('functions/now', {
    source: `export default (cloud) => cloud.start('count', { value: 1 })`,
  });
  const { result: id } = await send('POST', 'functions/now/invocations', {});
  await settled();
  expect(await send('GET', 'invocations?function=count')).toMatchObject({ invocations: [{}] });
  const { startedAt } = await endOf(id);
  expect(sign.mock.lastCall?.[1]).toBe(Date.parse(startedAt));
});

test('a sub-DAG that is retried behind its wait starts its runs again', async () => {
  const { register, invoke, resume, statusOf, settled } = await start();
  await register('functions/now', {
    source: `export default (cloud) => cloud.start('count', { value: 1 })`,
  });
  await register('functions/fail', { source: 'export default () => { throw new Error("no") }' });
  const nodes = [
    { id: 'ask', function: 'now' },
    APPROVAL.nodes[1],
    { id: 'ship', function: 'fail' },
  ];
  await register('dags/inner', { nodes, edges: [APPROVAL.edges[0], { from: 'ok', to: 'ship' }] });
  const retry = { maxRetries: 1, delayMs: 0 };
  await register('dags/d', { nodes: [{ id: 'in', dag: 'inner', retry }], edges: [] });
  const { invocation: id } = await invoke({});
  const [first] = (await statusOf(id)).waits;
  await resume(id, 1, 'in/ok');
  await settled();
  expect(await statusOf(id)).toHaveProperty('waits');
  expect((await statusOf(id)).waits[0].question).not.toBe(first.question);
});

test('each round of a loop with `waitMs` commits before its pause', async () => {
  const { register, invoke, advance, statusOf, count } = await start();
  const source = `export default async (cloud, n) => (await cloud.update('count', (count = 0) => count + 1), n + 1)`;
  await register('functions/poll', { source });
  const repeat = { into: 'n', while: 'result < 3', waitMs: DAY_MS };
  await register('dags/d', { nodes: [{ id: 'poll', function: 'poll', repeat }], edges: [] });
  const { invocation: id } = await invoke({ arguments: { poll: { n: 0 } } });
  expect(await count()).toBe(1);
  for (let pause = 0; pause < 2; pause += 1) await advance(2 * DAY_MS);
  expect(await statusOf(id)).toMatchObject({ status: 'succeeded', result: 3 });
  expect(await count()).toBe(3);
});

test('a link shows its wait and ends it once; an endpoint answers 202', async () => {
  const { server, register, statusOf, endOf } = await start();
  const source = 'export default (cloud) => cloud.resumeUrl("ok")';
  await register('functions/link', { source });
  const nodes = [{ id: 'ask', function: 'link' }, ...APPROVAL.nodes.slice(1)];
  await register('dags/d', { ...APPROVAL, nodes });
  const url = await endpointsOf(server.send).trigger('d', {}, { dag: 'd' });
  const { status, json } = await call(`${url}/d`);
  expect(status).toBe(202);
  const id = json.invocation;
  const link = (await statusOf(id)).waits[0].question;
  expect(await call(link)).toMatchObject({ status: 200, json: { prompt: 'Ship it?' } });
  expect(await call(link.slice(0, -1), postJson(0))).toMatchObject({ status: 404 });
  const headers = { 'content-type': 'application/json', 'idempotency-key': 'k' };
  const keyed = { ...postJson({ by: 'mail' }), headers };
  expect(await call(link, keyed)).toMatchObject({ status: 202 });
  expect(await endOf(id)).toMatchObject({ result: { by: 'mail' } });
  expect(await call(link, postJson(1))).toMatchObject({ status: 409 });
  expect(await call(link, keyed)).toMatchObject({ status: 202 });
  expect(await call(link)).toMatchObject({ status: 409, json: { endedBy: 'link' } });
});

const FORM = 'application/x-www-form-urlencoded';
const BROWSER = { accept: 'text/html,application/xhtml+xml,*/*;q=0.8' };

/** Returns the function that starts a run whose wait has this condition, and gives its link. */
async function linking(send, wait: object = { prompt: 'Ship <b>it</b>?' }) {
  const source =
    'export default async (cloud) => ({ "<i>": "</dd>", link: await cloud.resumeUrl("ok") })';
  await send('PUT', 'functions/link', { source });
  await send('PUT', 'functions/echo', { source: 'export default (value) => value' });
  return async (when: string) => {
    const echoes = ['yes', 'no'].map((id) => ({ id, function: 'echo' }));
    await send('PUT', 'dags/d', {
      nodes: [{ id: 'ask', function: 'link' }, { id: 'ok', wait }, ...echoes],
      edges: [
        APPROVAL.edges[0],
        { from: 'ok', to: 'yes', parameter: 'value', when },
        { from: 'ok', to: 'no', parameter: 'value', when: 'else' },
      ],
    });
    const path = `invocations/${(await send('POST', 'dags/d/invocations', {})).invocation}`;
    const { link } = (await send('GET', path)).waits[0].question;
    const post = (body: string, type = FORM, headers = {}) =>
      call(link, { method: 'POST', body, headers: { 'content-type': type, ...headers } });
    return { link, post, results: async () => (await send('GET', `${path}?wait=30000`)).results };
  };
}

test('a link reads the answer that was meant, or refuses it and leaves the wait open', async () => {
  const suspend = await linking((await start()).send);
  const rows: [when: string, body: string, type: string, results: object][] = [
    ['result.ok', 'ok=false&late=True', FORM, { no: { ok: false, late: true } }],
    ['result.ok', 'ok=no', FORM, { no: { ok: false } }],
    ['result.error != null', 'OK', 'text/plain', { no: 'OK' }],
    ['result.ok', 'ok=yes', FORM, { yes: { ok: true } }],
    ['result.payment != null', 'payment=pi_1', FORM, { yes: { payment: 'pi_1' } }],
    ['result.ok == true', 'ok=on', FORM, { yes: { ok: true } }],
    ['result.ok', '{"ok": true, "why": "a=b&c"}', FORM, { yes: { ok: true, why: 'a=b&c' } }],
    ['result.ok', '{"ok": true}', 'text/plain;charset=UTF-8', { yes: { ok: true } }],
    ['result.ok', '{"ok": "false"}', 'application/json', { no: { ok: false } }],
    ["result.ok == 'true'", 'ok=true', FORM, { yes: { ok: 'true' } }],
    ['result.sum.net > 500', 'sum.net=900', FORM, { yes: { sum: { net: 900 } } }],
    ['result', 'false', FORM, { no: false }],
    ['result', '%24value=False', FORM, { no: false }],
    ['result != null', '123456', 'text/plain', { yes: '123456' }],
    ['result != null', '%24value=two+words', FORM, { yes: 'two words' }],
  ];
  for (const [when, body, type, results] of rows) {
    const run = await suspend(when);
    expect([body, (await run.post(body, type)).status]).toEqual([body, 202]);
    expect([body, await run.results()]).toEqual([body, results]);
  }
  expect(await (await suspend('result.ship')).post('ship=not+yet')).toMatchObject({ status: 400 });
  const { link, post } = await suspend('result.ok');
  for (const body of [
    '{"ok": tru',
    "{'ok': true}",
    '',
    'note=later',
    '{"ok": "rejected"}',
    'ok=approved',
    'ok=later',
    'ok=false&ok=true',
    'okay=true',
    'true',
    'ja',
  ])
    expect([body, (await post(body)).status]).toEqual([body, 400]);
  expect(await post('ok=true', 'text/plain')).toMatchObject({ status: 400 });
  expect(await call(link)).toMatchObject({ status: 200 });
});

test('a browser gets a page from a link, and only the named origins may call it', async () => {
  const cors = { origins: ['https://shop.example/'] };
  const suspend = await linking((await start()).send, { prompt: 'Ship <b>it</b>?', cors });
  const { link, post, results } = await suspend('result.ok');
  const { text, headers } = await call(link, { headers: BROWSER });
  for (const part of ['Ship &lt;b&gt;it', '&lt;i&gt;', '&lt;/dd&gt;', 'name="ok" value="false"'])
    expect(text).toContain(part);
  expect(headers['content-security-policy']).toContain("default-src 'none'");
  expect((await post('ok=maybe', FORM, BROWSER)).text).toContain('Nothing is saved.');
  expect((await post('note=true&ok=false', FORM, BROWSER)).text).toContain('The answer is No.');
  expect(await results()).toEqual({ no: { ok: false, note: 'true' } });
  expect(await post('ok=true', FORM, BROWSER)).toMatchObject({
    status: 409,
    text: expect.stringMatching(/Answered on .* UTC.*Ship .*changed nothing/u),
  });
  const allowed = async (origin: string) => {
    const asking = { origin, 'access-control-request-method': 'POST' };
    const answer = await call(link, { method: 'OPTIONS', headers: asking });
    return answer.headers['access-control-allow-origin'];
  };
  expect(await allowed('https://shop.example')).toBe('https://shop.example');
  expect(await allowed('https://other.example')).toBeUndefined();
});

test('a mock stands for a call or a wait, and a rerun runs only what it names', async () => {
  const { invoke, count } = await start();
  const mocked = await invoke({ ...ORDER, mockResults: { ok: 'yes' }, keepResults: true });
  expect(mocked).toMatchObject({ code: 200, result: 'yes' });
  expect(await invoke({ ...ORDER, mockResults: { no: 1 } })).toMatchObject({
    type: 'unknown-node',
  });
  const { invocation } = mocked;
  expect(await invoke({ rerun: { invocation, from: ['ship'] } })).toMatchObject({ result: 'yes' });
  expect(await invoke({ rerun: { invocation, only: ['ask'] } })).toMatchObject({ result: 'order' });
  expect(await count()).toBe(4);
});

test('a rerun of a failed run repeats none of its committed segments, and shows what they skipped', async () => {
  const { send, register, invoke, resume, endOf, count } = await start();
  const ship = (body: string) =>
    register('functions/ship', { source: `export default (cloud, value) => { ${body} }` });
  await ship('throw new Error("no")');
  const { nodes, edges } = shippingWith('ship');
  await register('dags/d', {
    nodes: [...nodes, { id: 'refuse', function: 'count' }],
    edges: [...edges, { from: 'ask', to: 'refuse', parameter: 'value', when: "result == 'none'" }],
  });
  const { invocation } = await invoke();
  await resume(invocation, 'yes');
  expect(await endOf(invocation)).toMatchObject({ error: { type: 'function-failed' } });
  await ship('return value');
  const retried = await invoke({ rerun: { invocation } });
  expect(retried).toMatchObject({ code: 200, results: { ship: 'yes' } });
  expect(await count()).toBe(1);
  const { events } = await send('GET', `invocations/${retried.invocation}/trace`);
  expect(events.filter(({ kind }) => kind === 'function.skipped')).toMatchObject([
    { node: 'refuse', because: 'not-rerun' },
  ]);
});

test('a later segment outlasts a fault of the platform', async () => {
  const { cluster, send, register, advance, suspend, resume, statusOf, endOf, count } =
    await start();
  await register('functions/slow', {
    source: COUNT_ONCE_OPEN.replace('(cloud)', '(cloud, value)').replace("'count'", "'shipped'"),
  });
  await register('dags/d', shippingWith('slow'));
  const id = await suspend();
  await resume(id);
  await untilIdle();
  expect(cluster.client.unansweredInvocations).toBe(1);
  await loseAllAttempts(cluster);
  expect(await statusOf(id)).toMatchObject({ retry: { error: { type: 'unavailable' } } });
  await send('PUT', 'keys/open', { value: true });
  await advance(500);
  expect(await endOf(id)).toMatchObject({ status: 'succeeded' });
  expect([await count(), (await send('GET', 'keys/shipped')).value]).toEqual([1, 1]);
});

test('a run fails if it keeps a value that its secret has lost during the wait', async () => {
  const { register, invoke, resume, endOf, count } = await start();
  const rotate = (value: string) => register('secrets/K', { value, hosts: [], readable: true });
  const suspend = async (value: string) =>
    (await invoke({ arguments: { ask: { value } } })).invocation;
  await rotate('first-value-0123');
  const done = await suspend('first-value-0123');
  const edges = [APPROVAL.edges[0], { from: 'ok', to: 'ship' }];
  const kept = { from: 'ask', to: 'ship', parameter: 'value' };
  await register('dags/d', { ...APPROVAL, edges: [...edges, kept] });
  const [before, after] = [await suspend('first-value-0123'), await suspend('first-value-0123')];
  const without = await suspend('order');
  await resume(before);
  expect(await endOf(before)).toMatchObject({ status: 'succeeded' });
  await rotate('second-value-0123');
  await Promise.all([resume(after), resume(without), resume(done, 'yes')]);
  expect(await endOf(done)).toMatchObject({ result: 'yes' });
  expect(await endOf(without)).toMatchObject({ result: 'order' });
  expect(await endOf(after)).toMatchObject({ error: { type: 'secret-not-found' } });
  expect(await invoke({ rerun: { invocation: after } })).toMatchObject({ type: 'result-not-kept' });
  expect(await count()).toBe(7);
});

test('a kept secret outlasts a restart, even if the wait is overdue then', async () => {
  const first = await start();
  const value = 'first-value-0123';
  await first.register('secrets/K', { value, hosts: [], readable: true });
  const source = `export default (cloud, value, token) => token === cloud.secret('K')`;
  await first.register('functions/same', { source });
  const { nodes, edges } = shippingWith('same');
  await first.register('dags/d', { nodes, edges: [edges[0], { ...edges[1], when: 'timeout' }] });
  const { invocation } = await first.invoke({
    arguments: { ...ORDER.arguments, ship: { token: value } },
  });
  await first.server.app.close();
  const { advance, endOf } = await start(first.cluster, 2 * DAY_MS);
  await advance(0);
  expect(await endOf(invocation)).toMatchObject({ result: true });
});

test("a suspended run has its caller's credentials only sealed, and continues with them", async () => {
  const { server, cluster, register, resume, endOf } = await start();
  await register('functions/use', {
    source: 'export default (value) => /^Bearer q7Zk-.*-ada$/.test(value)',
  });
  const isSaved = async (dag: string, source: string) => {
    await register(`functions/${dag}`, { source });
    await register(`dags/${dag}`, {
      nodes: [{ id: 'ask', function: dag }, APPROVAL.nodes[1], { id: 'use', function: 'use' }],
      edges: [
        APPROVAL.edges[0],
        { from: 'ok', to: 'use' },
        { from: 'ask', to: 'use', parameter: 'value' },
      ],
    });
    const url = await endpointsOf(server.send).trigger(dag, {}, { dag });
    const headers = { authorization: 'Bearer q7Zk-token-of-ada' };
    const id = (await call(`${url}/${dag}`, { headers })).json.invocation;
    const record = Buffer.from(await cluster.ownStore.load(`suspended/${id}`));
    const { waits } = (await server.send('GET', `/api/v1/invocations/${id}`)).json();
    await resume(id);
    return [record.includes('token-of-ada'), waits[0].question, (await endOf(id)).result];
  };
  expect(await isSaved('blind', 'export default () => 1')).toEqual([false, 1, false]);
  const echo = 'export default (request) => request.headers.authorization';
  expect(await isSaved('echo', echo)).toEqual([false, '[masked]', true]);
});

test("what a cancelled run's record keeps for a retry lacks its caller's credentials", async () => {
  const first = await start();
  await first.register('functions/echo', {
    source: 'export default (request) => request.headers.authorization',
  });
  await first.register('dags/echo', {
    nodes: [{ id: 'ask', function: 'echo' }, APPROVAL.nodes[1]],
    edges: [APPROVAL.edges[0]],
  });
  const url = await endpointsOf(first.server.send).trigger('echo', {}, { dag: 'echo' });
  const headers = { authorization: 'Bearer q7Zk-token-of-ada' };
  const id = (await call(`${url}/echo`, { headers })).json.invocation;
  await first.server.app.close();
  const { server, cluster, send } = await start(first.cluster);
  await send('DELETE', `invocations/${id}`);
  await server.settled();
  const record = Buffer.from(await cluster.ownStore.load(`accepted/${id}`));
  expect([record.includes('forRetry'), record.includes('token-of-ada')]).toEqual([true, false]);
});

test('a limited space has its own links and signals, and room for a number of suspended runs', async () => {
  const clock = new ManualClock(Date.now);
  const { owner, settled, advance } = await makeTestClass(undefined, undefined, { clock });
  await owner.send('PUT', '/spaces/team', {});
  const sendIn = (prefix: string) => (method, path: string, body) =>
    owner.json(method, `${prefix}/${path}`, body);
  const linked = await (await linking(sendIn('/spaces/team')))('result.ok');
  expect(await call(linked.link.replace(/\/s\/\w+/u, ''))).toMatchObject({ status: 404 });
  expect(await call(linked.link.replace(/\/s\/\w+/u, '/s/team'))).toMatchObject({ status: 200 });
  expect(await linked.post('ok=true')).toMatchObject({ status: 202 });
  expect(await linked.results()).toEqual({ yes: { ok: true } });
  await owner.send('PUT', '/spaces/team/dags/d', { nodes: [{ id: 'ok', wait: {} }], edges: [] });
  const invoke = () => owner.json('POST', '/spaces/team/dags/d/invocations', {});
  const ids: string[] = [];
  while (ids.length < SPACE_LIMITS.suspendedRuns) ids.push(String((await invoke())['invocation']));
  expect(await invoke()).toMatchObject({ type: 'space-full', limit: 'suspended' });
  await owner.send('PUT', '/spaces/team/triggers/t', {
    dag: 'd',
    schedule: { at: new Date().toISOString() },
  });
  await advance(1_000);
  expect(await owner.json('GET', '/spaces/team/invocations?trigger=t')).toMatchObject({
    invocations: [{ status: 'failed', error: { type: 'space-full' } }],
  });
  const [main, team] = [
    await signalling(sendIn(''), settled),
    await signalling(sendIn('/spaces/team'), settled),
  ];
  await main.expectWarning(await main.signal('cancel', ids[0]), /no such run/u);
  await team.expectWarning(await team.signal('wrong', ids[0]), /has no wait/u);
  await team.signal('resume', ids[0]);
  await owner.send('GET', `/spaces/team/invocations/${ids[0]}?wait=30000`);
  expect(await invoke()).toHaveProperty('invocation');
});

test('a retry addresses the family: it ships once, under one key, and the first link leads to it', async () => {
  const { send, register, invoke, resume, statusOf, endOf } = await start();
  await register('functions/link', {
    source: 'export default (cloud, value) => cloud.resumeUrl("ok")',
  });
  await register('functions/pay', {
    source: `export default async (cloud) => {
      if (!(await cloud.get('open'))) throw new Error(cloud.invocation.key);
      await cloud.update('count', (count = 0) => count + 1);
      return cloud.invocation.key;
    }`,
  });
  await register('dags/d', {
    nodes: [
      { id: 'ask', function: 'link' },
      { id: 'go', wait: {} },
      { id: 'pay', function: 'pay' },
      APPROVAL.nodes[1],
    ],
    edges: [
      { from: 'ask', to: 'go', parameter: 'question' },
      { from: 'go', to: 'pay' },
      { from: 'pay', to: 'ok', parameter: 'question' },
    ],
  });
  const retry = (invocation: string, headers?) => invoke({ rerun: { invocation } }, headers);
  const { invocation: first } = await invoke();
  const link = (await statusOf(first)).waits[0].question;
  await resume(first, 1, 'go');
  const key = (await endOf(first)).error.error.message;
  const second = await retry(first);
  expect(second).toMatchObject({ type: 'function-failed', error: { message: key } });

  await send('PUT', 'keys/open', { value: true });
  const [{ invocation: third }, twin] = await Promise.all([retry(first), retry(first)]);
  expect(twin).toEqual({ code: 202, invocation: third });
  expect(await retry(second.invocation)).toEqual({ code: 202, invocation: third });
  expect(await statusOf(first)).toMatchObject({ retriedBy: second.invocation });
  expect(await statusOf(third)).toMatchObject({ retryOf: second.invocation, ...ORDER });
  expect((await call(link)).json).toMatchObject({ node: 'ok', question: key });
  expect((await call(link, postJson('"yes"'))).status).toBe(202);
  expect(await endOf(third)).toMatchObject({ result: 'yes' });
  expect((await call(link, postJson('"no"'))).json).toMatchObject({ endedBy: 'link' });
  expect(await retry(first)).toMatchObject({ code: 200, invocation: third, result: 'yes' });
  expect(await retry(first, { prefer: 'respond-async' })).toEqual({ code: 202, invocation: third });
  expect((await send('GET', 'keys/count')).value).toBe(1);

  const { invocation: cancelled } = await invoke();
  await send('DELETE', `invocations/${cancelled}`);
  const listed = async (query: string) =>
    (await send('GET', `invocations?${query}`)).invocations.map((invocation) => [
      invocation.invocation,
      invocation.retriedBy,
    ]);
  expect(await listed('status=failed,cancelled&retried=false')).toEqual([[cancelled, undefined]]);
  expect(await listed('retried=true')).toEqual([
    [second.invocation, third],
    [first, second.invocation],
  ]);
  const part = await invoke({ rerun: { invocation: cancelled, only: ['ask'] } });
  expect(await statusOf(part.invocation)).not.toHaveProperty('retryOf');

  await send('PUT', 'keys/open', { value: false });
  const { invocation: early } = await invoke();
  await resume(early, 'early', 'ok');
  await resume(early, 1, 'go');
  await endOf(early);
  expect(await retry(early)).toMatchObject({ type: 'function-failed' });
  await send('PUT', 'keys/open', { value: true });
  expect(await endOf((await retry(early)).invocation)).toMatchObject({ result: 'early' });
});

test('onFailure starts once with what was committed, follows a rename, and bars a retry', async () => {
  const { send, register, invoke, suspend, resume, statusOf, endOf } = await start();
  await register('functions/undo', {
    source: `export default async (cloud, error, results, invocation, args) =>
      ({ type: error.type, args, results, invocation, count: await cloud.get('count') })`,
  });
  await register('functions/show', {
    source: 'module.exports = function (arguments) { return arguments; };',
  });
  const source = 'export default (value) => { throw new Error(value); }';
  const onFailure = { function: 'undo', when: "error.message != 'later'" };
  await register('functions/ship', { source, onFailure: { function: 'show' } });
  await register('triggers/ship', { function: 'ship', http: { method: 'POST', path: '/ship' } });
  await register('dags/d', { ...shippingWith('ship'), onFailure });
  const handlerOf = async (id: string) => endOf((await endOf(id)).handledBy);

  const [cancelled, failed, kept] = [await suspend(), await suspend(), await suspend()];
  await send('PATCH', 'functions/undo', { name: 'giveBack' });
  await send('DELETE', `invocations/${cancelled}`);
  expect(await handlerOf(cancelled)).toMatchObject({
    ...{ function: 'giveBack', handles: cancelled },
    result: {
      type: 'cancelled',
      args: ORDER.arguments,
      results: { ask: 'order' },
      invocation: cancelled,
      count: 3,
    },
  });
  await Promise.all([resume(failed, 'no'), resume(kept, 'later')]);
  expect((await handlerOf(failed)).result.results).toEqual({ ask: 'order', ok: 'no' });
  expect(await invoke({ rerun: { invocation: failed } })).toMatchObject({
    code: 409,
    type: 'already-handled',
  });
  expect(await endOf(kept)).not.toHaveProperty('handledBy');

  const ship = (query = '') =>
    send('POST', `functions/ship/invocations${query}`, { arguments: { value: 7 } });
  expect((await handlerOf((await ship()).invocation)).result).toEqual({ value: 7 });
  expect(await statusOf((await ship('?dryRun=true')).invocation)).not.toHaveProperty('handledBy');
  await register('functions/ship', {
    source: source.replace('value', 'value = 0'),
    onFailure: { function: 'ship' },
  });
  const own = await handlerOf((await ship()).invocation);
  expect([own.status, own.handledBy]).toEqual(['failed', undefined]);

  const refusalOf = async (changed: object) =>
    (await send('PUT', 'dags/d', { ...APPROVAL, onFailure: changed })).type;
  expect(await refusalOf({ dag: 'none' })).toBe('unknown-dag');
  expect(await refusalOf({ function: 'count' })).toBe('missing-argument');
  expect(await refusalOf({ function: 'undo', when: 'result.ok' })).toBe('invalid-condition');
  expect(await send('DELETE', 'functions/giveBack')).toMatchObject({
    type: 'function-in-use',
    dag: 'd',
  });
  const renamed = { ...onFailure, function: 'giveBack' };
  expect((await send('GET', 'dags/d')).onFailure).toEqual(renamed);
  await send('PUT', 'dags/d', { ...APPROVAL, onFailure: renamed });

  const { dag, functions } = await send('GET', 'dags/d/bundle');
  expect(functions.map(({ name }) => name)).toEqual(['count', 'giveBack']);
  const deploy = (body: object) => send('POST', 'bundles', { stormglass: 1, ...body });
  const pruned = {
    onConflict: 'replace',
    deploy: true,
    prune: true,
    dags: [dag],
    functions: [functions[0]],
  };
  await deploy({ onConflict: 'replace', deploy: true, dags: [dag], functions, project: 'shop' });
  expect(await deploy({ ...pruned, project: 'shop' })).toMatchObject({
    type: 'function-in-use',
    function: 'giveBack',
  });
  const changed = [functions[0], { ...functions[1], source: 'export default () => 1' }];
  const { copies } = await deploy({ onConflict: 'copy', dags: [dag], functions: changed });
  expect(`functions/${(await send('GET', copies['dags/d'])).onFailure.function}`).toBe(
    copies['functions/giveBack'],
  );
});

test('waits and failures are grouped until they are settled, and two people retry a run once', async () => {
  const { cluster, server, send, register, invoke, suspend, resume, statusOf, endOf } =
    await start();
  await register('functions/pay', {
    source: `export default (value) => { throw new Error('Order ' + value + ' was declined') }`,
  });
  await register('dags/d', shippingWith('pay'));
  const groups = (query = '') => send('GET', `invocations/groups${query}`);
  const [a, b, c] = [await suspend(), await suspend(), await suspend()];
  await invoke({ ...ORDER, draft: { dag: APPROVAL } });
  const asking = { status: 'suspended', dag: 'd', node: 'ok', cause: 'Ship it?' };
  expect(await groups()).toMatchObject({ suspended: 3, groups: [{ ...asking, runs: 3 }] });

  await Promise.all([resume(a, 'o-17'), resume(b, 'ann@example.com')]);
  const [{ group }] = await Promise.all([endOf(a), endOf(b)]);
  await suspend();
  await send('POST', 'functions/pay/invocations', { arguments: { value: 1 } });
  await send('POST', 'functions/pay/invocations?dryRun=true', { arguments: { value: 1 } });
  expect((await groups()).groups).toMatchObject([
    { ...asking, runs: 2, id: (await statusOf(c)).group },
    { status: 'failed', dag: 'd', node: 'ship', cause: 'Order … was declined', runs: 2, id: group },
    { function: 'pay', cause: 'Order 1 was declined', runs: 1 },
  ]);
  expect(await groups('?dag=d&limit=1')).toMatchObject({ suspended: 2, failed: 2, omitted: 1 });
  const page = await send('GET', `invocations/groups/${group}?limit=1`);
  expect(page).toMatchObject({ invocations: [{ invocation: a }], total: { runs: 2 } });
  const rest = await send('GET', `invocations/groups/${group}?cursor=${page.cursor}`);
  expect(rest).toMatchObject({ invocations: [{ invocation: b }] });

  const dismiss = (id: string, dismissed = true) =>
    send('PATCH', `invocations/${id}`, { dismissed });
  expect(await dismiss(c)).toMatchObject({ code: 400 });
  expect(await dismiss(a)).toMatchObject({ dismissed: true });
  expect(await statusOf(a)).not.toHaveProperty('group');
  expect(await groups('?dag=d')).toMatchObject({ failed: 1, dismissed: 1 });
  const dismissed = await send('GET', 'invocations?dismissed=true');
  expect(dismissed.invocations).toMatchObject([{ invocation: a, dismissed: true }]);
  expect(await dismiss(a, false)).toMatchObject({ group });
  expect(await groups('?dag=d')).toMatchObject({ failed: 2, dismissed: 0 });

  // The second person's page is older than the first retry's failure.
  const headers = { 'idempotency-key': `retry-${a}`, prefer: 'respond-async' };
  const { invocation: retry } = await invoke({ rerun: { invocation: a } }, headers);
  await endOf(retry);
  expect(await invoke({ rerun: { invocation: a } }, headers)).toMatchObject({ invocation: retry });
  expect(await statusOf(retry)).not.toHaveProperty('retriedBy');
  expect(await groups('?dag=d')).toMatchObject({ failed: 2, retried: 1 });

  await server.app.close();
  const restarted = await start(cluster);
  expect(await restarted.send('GET', 'invocations/groups')).toMatchObject({ suspended: 2 });
});

const HOLD = `export default async (order, cloud) => {
  await cloud.update('sold', (sold = 0) => sold + 1);
  return { ...order };
}`;
const PAY = `export default async (order, cloud) => {
  await cloud.put('paid', 600);
  if (order.flushes) await cloud.flush();
  await cloud.update('sold', (sold = 0) => sold + 10);
  const { key, id, retry } = cloud.invocation;
  const random = crypto.randomUUID();
  const keys = { key, id, order: 'pay-' + order.id, random, retry: 'try-' + retry };
  keys.secret = order.key === 'secret' && 'pay-' + cloud.secret('BANK');
  const headers = order.key ? { 'Idempotency-Key': keys[order.key] } : {};
  if (!(await fetch(order.url, { method: 'POST', headers })).ok) throw new Error('The bank is down');
}`;
const CHECKOUT = {
  nodes: [
    { id: 'hold', function: 'hold' },
    { id: 'ok', wait: { timeoutMs: DAY_MS } },
    { id: 'pay', function: 'pay', retry: { maxRetries: 1, delayMs: 0 } },
    { id: 'mail', function: 'count' },
  ],
  edges: [
    { from: 'hold', to: 'ok', parameter: 'question' },
    { from: 'hold', to: 'pay', parameter: 'order' },
    { from: 'ok', to: 'pay', when: 'result.ok' },
    { from: 'pay', to: 'mail', parameter: 'value' },
  ],
};

/** The bank answers with `bank.status`, or with 0 leaves that to the test. */
async function startCheckout() {
  const started = await start();
  const { send, register, invoke, endOf } = started;
  const bank: { status: number; held?: ServerResponse } = { status: 503 };
  const mock = await startMockService((_, response) => {
    if (bank.status > 0) response.writeHead(bank.status).end();
    else bank.held = response;
  });
  await register('outbound-hosts', { hosts: [mock.host] });
  await register('functions/hold', { source: HOLD });
  await register('functions/pay', { source: PAY });
  await register('dags/d', CHECKOUT);
  const accept = async (body: object, query = ''): Promise<string> =>
    (await send('POST', `dags/d/invocations${query}`, body, { prefer: 'respond-async' }))
      .invocation;
  const argumentsOf = (order: object) => ({
    arguments: { hold: { order: { id: 'o-1041', url: mock.url, ...order } } },
  });
  return {
    ...{ ...started, bank, mock, accept, argumentsOf },
    order: async (order: object, options = {}): Promise<string> =>
      (await invoke({ ...argumentsOf(order), ...options })).invocation,
    effectsOf: (id: string) => send('GET', `invocations/${id}/effects`),
    finalEffectsOf: async (id: string) => {
      await endOf(id);
      return send('GET', `invocations/${id}/effects`);
    },
  };
}

test('effects tell what a checkpoint has kept, what a failure has dropped, and what a family has sent', async () => {
  const { send, order, accept, resume, bank, mock, effectsOf, finalEffectsOf } =
    await startCheckout();
  const first = await order({ key: 'key' });
  const sold = { key: 'sold', node: 'hold', invocation: first, before: null, after: '1' };
  expect(await effectsOf(first)).toMatchObject({ committed: [sold], dropped: [], requests: [] });
  const { open } = await send('GET', `invocations/${first}/waits`);
  expect(open).toMatchObject([
    {
      answers: [
        { label: 'Yes', value: { ok: true }, runs: ['pay', 'mail'], mayRun: [], skips: [] },
        { label: 'No', value: { ok: false }, runs: [], mayRun: [], skips: ['pay', 'mail'] },
      ],
      onTimeout: { outcome: 'fails' },
      link: expect.stringContaining(`/resume/${first}/`),
    },
  ]);

  await resume(first, { ok: true });
  const failed = await finalEffectsOf(first);
  const request = { node: 'pay', method: 'POST', idempotencyKey: 'constant', mayRepeat: true };
  expect(failed).toMatchObject({
    committed: [sold],
    dropped: [
      { key: 'sold', node: 'pay', before: '1', after: '11' },
      { key: 'paid', after: '600' },
    ],
    requests: [{ ...request, count: 2, outcomes: [{ status: 503, count: 2 }] }],
  });
  expect([failed.unknown, retryAsksFirst(failed)]).toEqual([{}, false]);

  bank.status = 200;
  const second = await accept({ rerun: { invocation: first } });
  const requests = [{ count: 3, invocations: [first, second], mayRepeat: false }];
  const done = await finalEffectsOf(second);
  expect(done).toMatchObject({
    runs: [
      { invocation: first, status: 'failed', node: 'pay' },
      { invocation: second, status: 'succeeded' },
    ],
    dropped: [],
    requests,
  });
  expect(done.committed.map(({ key, before, after }) => [key, before, after]).toSorted()).toEqual([
    ['count', null, '1'],
    ['paid', null, '600'],
    ['sold', null, '1'],
    ['sold', '1', '11'],
  ]);
  expect(await effectsOf(first)).toMatchObject({ committed: [sold], requests });
  expect(mock.received).toHaveLength(3);
  expect(await send('GET', `invocations/${second}/waits`)).toMatchObject({
    open: [],
    ended: [{ node: 'ok', invocation: first, by: 'request', answer: 'Yes' }],
  });
});

test('a retry asks first unless the idempotency key will be the same again', async () => {
  const { send, register, accept, argumentsOf, finalEffectsOf, mock } = await startCheckout();
  const judge = async (key?: string, body = {}) => {
    const effects = await finalEffectsOf(await accept({ ...argumentsOf({ key }), ...body }));
    expect(effects.committed).toEqual([]);
    return `${effects.requests[0].idempotencyKey} ${retryAsksFirst(effects)}`;
  };
  const [hold, , pay] = CHECKOUT.nodes;
  const edges = CHECKOUT.edges.slice(1, 2);
  await register('dags/d', { nodes: [hold, pay], edges });
  expect(await judge()).toBe('none true');
  expect(await judge('retry', { onMismatch: 'send' })).toBe('changed true');
  // The second try goes out under the first one's key.
  expect(await judge('random')).toBe('unproven true');
  // It is the same in both tries, but a retry makes it again.
  expect(await judge('id')).toBe('unproven true');
  await register('dags/d', { nodes: [hold, { id: 'pay', function: 'pay' }], edges });
  expect([await judge('key'), await judge('order')]).toEqual(['constant false', 'unproven true']);

  const value = 'q7Zk-key-of-the-bank';
  await register('secrets/BANK', { value, hosts: [mock.host], readable: true });
  const { invocation } = await finalEffectsOf(await accept(argumentsOf({ key: 'secret' })));
  const trace = JSON.stringify(await send('GET', `invocations/${invocation}/trace`));
  expect(trace).toContain('"idempotencyKey":"pay-[secret BANK]"');
  expect(trace).not.toContain(value);
});

test('only those who may resume a wait get its link', async () => {
  await using room = await makeTestClass();
  const people = [await room.join('follow'), await room.join('edit'), await room.join('present')];
  await room.owner.send('PUT', '/spaces/class/dags/d', { nodes: [APPROVAL.nodes[1]], edges: [] });
  const { invocation } = await room.owner.json('POST', '/spaces/class/dags/d/invocations', {});
  const path = `/spaces/class/invocations/${String(invocation)}/waits`;
  const answers = await Promise.all(people.map(({ send }) => send('GET', path)));
  const seen = answers.map(({ body }) => [body.includes('Ship it?'), body.includes('/resume/')]);
  expect(seen).toEqual([
    [true, false],
    [true, false],
    [true, true],
  ]);
});

test('a write without a merge is committed, unless an earlier attempt has made the commit', () => {
  const attemptWriting = (attempt: number, key: string) => [
    { kind: 'invocation.started', attempt },
    { kind: 'cache.write', attempt, key, version: { w1: attempt }, operation: 'put' },
  ];
  const merge = { kind: 'storage.merged', key: 'a', incoming: { w1: 1 }, relation: 'new' };
  const committedKeys = (merges: object[]) =>
    writesOf({
      ...{ run: { id: 'i', status: 'succeeded' }, others: [], before: [], timeOf: () => '' },
      events: [...attemptWriting(1, 'a'), ...merges, ...attemptWriting(2, 'b')],
    }).committed.map(({ key }) => key);
  expect([committedKeys([]), committedKeys([merge])]).toEqual([['b'], ['a']]);
});

test('effects follow flushes, handled failures and dry runs', async () => {
  const { register, accept, argumentsOf, finalEffectsOf, bank } = await startCheckout();
  const keysOf = async (order: object, query?: string) => {
    const { committed, dropped } = await finalEffectsOf(await accept(argumentsOf(order), query));
    return [committed, dropped].map((writes) => writes.map(({ key }) => key).toSorted());
  };
  const nodes = [CHECKOUT.nodes[0], { id: 'pay', function: 'pay' }];
  const edges = CHECKOUT.edges.slice(1, 2);
  await register('dags/d', {
    nodes: [{ id: 'hold', function: 'pay' }],
    edges: [],
    consistency: 'lww',
  });
  expect(await keysOf({ flushes: true })).toEqual([['paid'], ['sold']]);
  await register('dags/d', {
    nodes: [...nodes, { id: 'undo', function: 'count' }],
    edges: [...edges, { from: 'pay', to: 'undo', parameter: 'value', when: 'error' }],
  });
  expect(await keysOf({})).toEqual([
    ['count', 'sold'],
    ['paid', 'sold'],
  ]);
  bank.status = 200;
  expect(await keysOf({}, '?dryRun=true')).toEqual([[], ['paid', 'sold']]);
});

test('effects count a request once over a restart, and say unknown where the trace cannot tell', async () => {
  const { cluster, send, order, resume, bank, mock, effectsOf, finalEffectsOf } =
    await startCheckout();
  bank.status = 0;
  const cancelled = await order({ key: 'key' });
  await resume(cancelled, { ok: true });
  await mock.untilReceived(1);
  expect(await effectsOf(cancelled)).toMatchObject({ dropped: [] });
  await send('DELETE', `invocations/${cancelled}`);
  const cut = await finalEffectsOf(cancelled);
  expect(cut).toMatchObject({ committed: [{ after: '1' }], dropped: [{ after: '11' }, {}] });
  expect([cut.unknown.requests, retryAsksFirst(cut)]).toEqual([
    expect.stringContaining('pay was stopped'),
    true,
  ]);

  const restarted = await order({ key: 'key' });
  await resume(restarted, { ok: true });
  await mock.untilReceived(2);
  bank.status = 200;
  for (const { id } of cluster.supervisor.workers()) cluster.supervisor.killWorker(id);
  await cluster.supervisor.addWorker();
  bank.held?.writeHead(200).end();
  const once = await finalEffectsOf(restarted);
  expect(once).toMatchObject({ dropped: [], requests: [{ count: 1 }] });
  expect([once.committed.length, once.unknown, mock.received.length]).toEqual([4, {}, 2]);

  const untraced = await order({}, { trace: 'off' });
  await send('DELETE', `invocations/${untraced}`);
  const unknown = await finalEffectsOf(untraced);
  expect([Object.keys(unknown.unknown), retryAsksFirst(unknown)]).toEqual([
    ['writes', 'requests'],
    true,
  ]);
});

test('effects count a request that the server’s end has interrupted, and do not claim to know all', async () => {
  const { cluster, server, order, resume, bank, mock } = await startCheckout();
  bank.status = 0;
  const id = await order({ key: 'key' });
  await resume(id, { ok: true });
  await mock.untilReceived(1);
  await server.app.close();
  bank.status = 200;
  const { send, endOf } = await start(cluster);
  expect(await endOf(id)).toMatchObject({ status: 'succeeded' });
  const { requests, unknown } = await send('GET', `invocations/${id}/effects`);
  expect([mock.received.length, requests[0].count]).toEqual([2, 2]);
  expect(unknown).toHaveProperty('requests');
});

const ASYNC = { prefer: 'respond-async' };
const IN_TURN = [{ key: 'ask.value.customer', concurrent: 1, whileSuspended: true }];
const orderOf = (customer: string) => ({ arguments: { ask: { value: { customer } } } });

test('a suspended run keeps its place over a restart, and its key’s others follow in order', async () => {
  const first = await start();
  await first.register('dags/d', { ...APPROVAL, limits: IN_TURN });
  const { invocation: ann } = await first.invoke(orderOf('ann'));
  const accept = async () => (await first.invoke(orderOf('ann'), ASYNC)).invocation;
  const [second, dropped, third] = [await accept(), await accept(), await accept()];
  const { invocation: bob } = await first.invoke(orderOf('bob'));
  await first.server.app.close();

  const { send, invoke, resume, statusOf, endOf, register } = await start(first.cluster);
  const key = { 'idempotency-key': 'k' };
  expect(await invoke(orderOf('ann'), key)).toMatchObject({ code: 429, type: 'too-many-runs' });
  expect(await invoke(orderOf('cy'), key)).toMatchObject({ code: 202 });
  const held = { status: 'running', heldBy: { limit: 0, key: 'ann' } };
  expect(await statusOf(second)).toMatchObject(held);
  await send('DELETE', `invocations/${dropped}`);
  expect(await endOf(dropped)).toMatchObject({ status: 'cancelled' });
  await send('PATCH', 'dags/d', { name: 'e' });
  await resume(ann, 1);
  await endOf(ann);
  expect(await statusOf(second)).not.toHaveProperty('heldBy');
  expect(await statusOf(third)).toMatchObject(held);
  expect(await invoke(orderOf('bob'))).toMatchObject({ code: 429 });
  await send('DELETE', `invocations/${bob}`);
  expect(await invoke(orderOf('bob'))).toMatchObject({ code: 202 });
  await register('dags/e', APPROVAL);
  expect(await statusOf(third)).not.toHaveProperty('heldBy');
});

test('a rate refuses callers, and holds accepted runs', async () => {
  const { server, send, register, advance, statusOf, endOf, count } = await start();
  const put = (limits) => send('PUT', 'functions/count', { source: COUNTING, limits });
  expect((await put([{ key: 'valu.x', concurrent: 1 }])).detail).toContain('count has: value.');
  expect((await put([{ runs: 1 }])).detail).toContain('"runs" with "perMs"');
  const limits = [{ key: 'value', runs: 1, perMs: DAY_MS }];
  const url = await endpointsOf(server.send).trigger('count', {}, { function: 'count' });
  await put(limits);
  const post = (value, headers?, query = '') =>
    send('POST', `functions/count/invocations${query}`, { arguments: { value } }, headers);
  expect(await post(7)).toMatchObject({ code: 200 });
  const refused = await call(`${url}/count?value=7`);
  expect([refused.status, refused.json.type]).toEqual([429, 'too-many-runs']);
  expect(Number(refused.headers['retry-after'])).toBeGreaterThan(80_000);
  expect(await post(7, {}, '?dryRun=true')).toMatchObject({ code: 200 });
  const { invocation } = await post(7, ASYNC);
  await register('functions/count', { source: COUNTING, limits: [{ concurrent: 9 }, ...limits] });
  expect(await statusOf(invocation)).toMatchObject({ heldBy: { limit: 1, key: '7' } });
  await advance(DAY_MS);
  expect(await endOf(invocation)).toMatchObject({ status: 'succeeded' });
  expect(await count()).toBe(2);
});
