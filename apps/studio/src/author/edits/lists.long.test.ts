// Drawn lists on a real server, judged by the ledger of a service.
import {
  getInvocation,
  getKey,
  invokeDag,
  listInvocations,
  listKeys,
  putOutboundHosts,
  putTrigger,
  startDag,
  unwrap,
} from '@stormglass/client';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { startRealServer } from '../../base/backend/testkit/real-server.ts';
import { type NodeOptions, optionsOf, toDagBody } from '../../base/document/document.ts';
import type { Form, Pages } from '../../base/document/forms.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer, FUNCTIONS } from './testkit/drawer.ts';

const { api, server } = await startRealServer();
const { client } = api;

interface Answer {
  readonly body: unknown;
  readonly status?: number;
  readonly link?: string;
  readonly location?: string;
  readonly 'retry-after'?: string;
}

let ledger: { id: unknown; key: unknown; status: number; path: string }[];
let pageKeys: unknown[];
let pageOf: (query: URLSearchParams, path: string) => Answer;
let statusOf: (id: unknown, path: string) => number | Answer | Promise<number>;

const service = createServer((request, response) => {
  const key = request.headers['idempotency-key'];
  response.setHeader('content-type', 'application/json');
  if (request.method === 'GET') {
    pageKeys.push(key);
    const { searchParams, pathname } = new URL(request.url, 'http://shop');
    const { body, status = 200, ...headers } = pageOf(searchParams, pathname);
    return void response.writeHead(status, headers).end(JSON.stringify(body));
  }
  void json(request).then(async ({ id }) => {
    const entry = { id, key, status: 200, path: request.url };
    ledger.push(entry);
    const answer = await statusOf(id, request.url);
    const {
      body = {},
      status = 200,
      ...headers
    } = typeof answer === 'number' ? { status: answer } : answer;
    entry.status = status;
    return response.writeHead(status, headers).end(JSON.stringify(body));
  });
});
await once(service.listen(0, '127.0.0.1'), 'listening');
const HOST = `127.0.0.1:${(service.address() as AddressInfo).port}`;

beforeAll(async () => {
  for (const { name, source } of FUNCTIONS) await api.putFunction(name, source);
  await unwrap(putOutboundHosts(client, [HOST]));
});
beforeEach(() => {
  [ledger, pageKeys, statusOf] = [[], [], () => 200];
});
afterAll(() => void service.close().closeAllConnections());

const POST: Form = {
  block: 'request',
  method: 'POST',
  url: `http://${HOST}/rows`,
  body: { id: { $item: 'id', else: null } },
};
const withIds = (...ids: unknown[]) => ids.map((id) => ({ id }));
const range = (length: number) => Array.from({ length }, (_, at) => at + 1);
const sentIds = () => ledger.map(({ id }) => id).toSorted((a, b) => Number(a) - Number(b));

let count = 0;

async function publish(drawer: Drawer, consistency?: string): Promise<string> {
  const name = `lists${(count += 1)}`;
  await api.putDag(name, {
    ...toDagBody(drawer.sketch.document),
    ...(consistency && { consistency }),
  });
  return name;
}

/** A GET of the list, and a box with one block. */
function drawBox(settings: object, inner: Form = POST): Drawer {
  const drawer = new Drawer({ nodes: [] });
  drawer.add('feed', { block: 'request', method: 'GET', url: `http://${HOST}/feed` });
  drawer.add('all', { ...BLANK_FORMS.each, list: { $field: 'feed' }, ...settings }, 'feed');
  drawer.add('inner', inner, { kind: 'box', box: 'all' });
  return drawer;
}

const onlyNew = (limit: object = {}) => ({
  onlyNew: { prefix: `seen:${count}:`, atMost: 100, ...limit },
  by: { $text: [{ $item: 'id' }] },
});

async function run(name: string) {
  const { invocation } = await unwrap(startDag(client, name, {}));
  await api.settled(invocation);
  return unwrap(getInvocation(client, invocation));
}

async function summaryOfLast(dag: string) {
  const { invocations } = await unwrap(listInvocations(client, { dag, with: 'summary' }));
  return invocations[0]?.summary;
}

const LIMIT = { atMost: 3, items: ['data'] };
const CURSOR: Pages = { ...LIMIT, by: 'cursor', next: ['next'], parameter: 'page' };
const LINK: Pages = { ...LIMIT, by: 'link', next: ['next'] };
const NUMBER: Pages = { ...LIMIT, by: 'number', parameter: 'page' };

async function readPages(pages: Pages, answer: (page: number) => Answer) {
  pageOf = (query) => answer(Number(query.get('page')));
  const drawer = new Drawer({ nodes: [] });
  drawer.add('feed', { block: 'request', method: 'GET', url: `http://${HOST}/feed?page=1`, pages });
  const name = await publish(drawer);
  return { ...(await run(name)), name };
}

test.each<[string, Pages, (page: number) => Answer]>([
  ['a cursor', CURSOR, (page) => ({ body: { data: [page], next: page < 3 ? page + 1 : '' } })],
  [
    'a link',
    LINK,
    (page) => ({ body: { data: [page], next: page < 3 ? `?page=${page + 1}` : null } }),
  ],
  [
    'the header Link',
    { ...LIMIT, by: 'link' },
    (page) => ({
      body: { data: [page] },
      link: `</feed?page=1>; rel="first"${page < 3 ? `, </feed?page=${page + 1}>; rel="next"` : ''}`,
    }),
  ],
  ['a page number', NUMBER, (page) => ({ body: { data: page <= 3 ? [page] : [] } })],
])('%s reads as many pages as the limit, each with its own key', async (_, pages, answer) => {
  expect((await readPages(pages, answer)).result).toEqual({ items: [1, 2, 3], pages: 3 });
  expect(new Set(pageKeys).size).toBe(pageKeys.length);
});

test.each<[string, Pages, (page: number) => Answer]>([
  ['more pages than the limit of 3', NUMBER, (page) => ({ body: { data: [page] } })],
  ['answered 500', NUMBER, (page) => ({ body: { data: [page] }, status: page === 2 ? 500 : 200 })],
  ['Page 2 has no list in data', NUMBER, (page) => ({ body: page === 1 ? { data: [1] } : {} })],
  ['Page 2 repeats the items', NUMBER, () => ({ body: { data: [1] } })],
  ['leads back to an earlier page', CURSOR, () => ({ body: { data: [], next: 1 } })],
  ['another origin', LINK, () => ({ body: { data: [1], next: `https://${HOST}/feed` } })],
])('reading pages fails with “%s”', async (reason, pages, answer) => {
  expect((await readPages(pages, answer)).error?.detail).toContain(reason);
});

test('a relative next link starts from the address to which the page was redirected', async () => {
  const answers: Record<string, Answer> = {
    '/feed': { body: {}, status: 307, location: '/v2/feed' },
    '/v2/feed': { body: { data: [1], next: 'more' } },
    '/v2/more': { body: { data: [2] } },
  };
  pageOf = (_query, path) => answers[path] ?? { body: {}, status: 404 };
  const drawer = new Drawer({ nodes: [] });
  drawer.add('feed', { block: 'request', method: 'GET', url: `http://${HOST}/feed`, pages: LINK });
  expect((await run(await publish(drawer))).result).toEqual({ items: [1, 2], pages: 2 });
});

test('pages that stop at their limit say so, also in the list of runs', async () => {
  const { result, name } = await readPages({ ...CURSOR, thenStop: true }, (page) => ({
    body: { data: [page], next: page + 1 },
  }));
  expect(result).toEqual({ items: [1, 2, 3], pages: 3, hasMore: true });
  expect(await summaryOfLast(name)).toMatchObject({ stoppedAt: '3 pages' });
});

test('a repeated or missing id fails no other item, and shares no idempotency key', async () => {
  pageOf = () => ({ body: [...withIds(6, '6', '6#2', 7, null, ''), {}] });
  const { result } = await run(await publish(drawBox({ keyBy: 'id' })));
  expect(result).toMatchObject({ count: 7, failed: 0 });
  expect(new Set(ledger.map(({ key }) => key)).size).toBe(7);
});

test('the last item of a key wins', async () => {
  pageOf = () => ({ body: withIds(...range(8)) });
  const name = await publish(
    drawBox({}, { block: 'put', key: 'parcel', value: { $item: 'id' } }),
    'causal',
  );
  for (const _ of range(10)) {
    await unwrap(invokeDag(client, name, {}));
    const stored = await unwrap(getKey(client, 'parcel'));
    expect(stored.value).toBe(8);
  }
});

test('a failed item stays new, and is sent again with the same idempotency key', async () => {
  pageOf = () => ({ body: [...withIds(1, 2, 2, 3), {}] });
  statusOf = (id) => (id === 3 ? 500 : 200);
  const name = await publish(drawBox(onlyNew()));
  expect((await run(name)).result).toMatchObject({
    items: withIds(1, 2),
    failures: [{ item: {} }, { item: { id: 3 }, error: { name: 'Error', node: 'inner' } }],
  });
  expect(await summaryOfLast(name)).toMatchObject({ items: { failed: 2, total: 4 } });
  statusOf = () => 200;
  await run(name);
  await run(name);
  expect(sentIds()).toEqual([1, 2, 3, 3]);
  expect(new Set(ledger.map(({ key }) => key)).size).toBe(3);
});

function setBoxOptions(drawer: Drawer, options: NodeOptions): void {
  const { node } = drawer.sketch.card('all');
  drawer.edit([{ type: 'set-options', id: node.id, options: { ...optionsOf(node), ...options } }]);
}

test('an item that the service refuses with status 200 stays new', async () => {
  pageOf = () => ({ body: withIds(1, 2) });
  statusOf = () => ({ body: { ok: false, error: 'not_in_channel' } });
  const name = await publish(drawBox(onlyNew()));
  expect((await run(name)).result).toMatchObject({
    failed: 2,
    failures: [{ error: { message: 'The service refused: not_in_channel' } }, {}],
  });
  statusOf = () => 200;
  await run(name);
  await run(name);
  expect(sentIds()).toEqual([1, 1, 2, 2]);
});

/** Each item is counted and charged, and its mail has the id of the charge. */
function drawChargeAndMail(): Drawer {
  const drawer = drawBox(onlyNew(), {
    block: 'merge',
    lattice: 'counter',
    key: `billed:${count}`,
    amount: 1,
  });
  const box = { kind: 'box', box: 'all' } as const;
  drawer.add('charge', { ...POST, url: `http://${HOST}/charge` }, box);
  drawer.add(
    'mail',
    { ...POST, url: `http://${HOST}/mail`, body: { id: { $field: 'charge.id' } } },
    box,
  );
  return drawer;
}

const sentTo = (wanted: string) => ledger.filter(({ path }) => path === wanted).map(({ id }) => id);

test('a later run repeats only those requests of a failed item that have not taken effect', async () => {
  pageOf = () => ({ body: withIds(1, 2) });
  let refused = 'ch2';
  statusOf = (id, path) =>
    path === '/charge' ? { body: { id: `ch${Number(id)}` } } : id === refused ? 400 : 200;
  const billed = `billed:${count}`;
  const name = await publish(drawChargeAndMail());
  for (const _ of range(3)) {
    expect((await run(name)).result).toMatchObject({
      failures: [{ item: { id: 2 }, error: { name: 'Error', node: 'mail', code: '400' } }],
    });
    expect((await summaryOfLast(name)).items.failed).toBe(1);
  }
  refused = '';
  await Promise.all([run(name), run(name)]);
  await run(name);
  expect([sentTo('/charge'), sentTo('/mail')]).toEqual([
    [1, 2],
    ['ch1', 'ch2', 'ch2', 'ch2', 'ch2'],
  ]);
  expect((await unwrap(getKey(client, billed))).value).toBe(2);
});

test('a later run signs in again, and the claim keeps no credential', async () => {
  pageOf = () => ({ body: withIds(1) });
  let mailStatus = 503;
  statusOf = (_id, path) =>
    path === '/mail'
      ? mailStatus
      : { body: { id: 'ch1', access_token: 'fresh', card: { client_secret: 'hush' } } };
  const settings = onlyNew();
  const drawer = drawBox(settings, { ...POST, url: `http://${HOST}/oauth/token` });
  const headers = { authorization: { $text: ['Bearer ', { $field: 'inner.access_token' }] } };
  const box = { kind: 'box', box: 'all' } as const;
  for (const id of ['charge', 'mail'])
    drawer.add(id, { ...POST, url: `http://${HOST}/${id}`, headers }, box);
  const name = await publish(drawer);
  await run(name);
  expect((await unwrap(getKey(client, `${settings.onlyNew.prefix}1`))).value).toEqual({
    done: { charge: { id: 'ch1', card: {} } },
  });
  mailStatus = 200;
  expect((await run(name)).result).toMatchObject({ count: 1 });
  expect(['/oauth/token', '/charge', '/mail'].map(sentTo)).toEqual([[1, 1], [1], [1, 1]]);
});

test('an item is not charged again after its mail has run out of time', async () => {
  pageOf = () => ({ body: withIds(1) });
  statusOf = (_id, path) =>
    path === '/charge' ? { body: { id: 'ch1' } } : new Promise(() => undefined);
  const drawer = drawChargeAndMail();
  setBoxOptions(drawer, { timeoutMs: 3_000 });
  const name = await publish(drawer);
  expect((await run(name)).result).toMatchObject({ failed: 1 });
  statusOf = () => 200;
  await run(name);
  expect([sentTo('/charge'), sentTo('/mail')]).toEqual([[1], ['ch1', 'ch1']]);
});

test('a run that fails behind the box sends no item a second time', async () => {
  pageOf = () => ({ body: withIds(1, 2) });
  statusOf = (_id, path) => (path === '/report' ? 400 : 200);
  const drawer = drawBox(onlyNew());
  drawer.add('report', { ...POST, url: `http://${HOST}/report`, body: { id: 0 } }, 'all');
  const name = await publish(drawer);
  expect(await run(name)).toMatchObject({ status: 'failed' });
  statusOf = () => 200;
  expect(await run(name)).toMatchObject({ status: 'succeeded' });
  expect(sentTo('/rows')).toEqual([1, 2]);
});

test.each([
  [{}, 1],
  [{ follows302: true }, 0],
])('with %j, a 302 after a POST fails %i items', async (rule, failed) => {
  pageOf = () => ({ body: withIds(1) });
  statusOf = () => ({ status: 302, location: '/login', body: {} });
  const { result } = await run(await publish(drawBox({}, { ...POST, ...rule })));
  expect(result).toMatchObject({ failed });
});

test('after a 429, the pages continue at the one that was refused', async () => {
  const asked: number[] = [];
  const { result } = await readPages(CURSOR, (page) => {
    asked.push(page);
    return asked.length === 3
      ? { body: {}, status: 429, 'retry-after': '0' }
      : { body: { data: [page], next: page < 3 ? page + 1 : null } };
  });
  expect([result, asked]).toEqual([{ items: [1, 2, 3], pages: 3 }, [1, 2, 3, 3]]);
});

test('a new box sends its items in order, also around a 429', async () => {
  pageOf = () => ({ body: withIds(...range(10)) });
  statusOf = () => (ledger.length === 6 ? { body: {}, status: 429, 'retry-after': '0' } : 200);
  expect((await run(await publish(drawBox(onlyNew())))).result).toMatchObject({ count: 10 });
  expect(ledger.map(({ id }) => id)).toEqual([1, 2, 3, 4, 5, 6, 6, 7, 8, 9, 10]);
});

test('a pause holds for all items of the box, so none is sent while it lasts', async () => {
  pageOf = () => ({ body: withIds(...range(10)) });
  statusOf = () => ({ body: {}, status: 429, 'retry-after': '3600' });
  const drawer = drawBox(onlyNew());
  setBoxOptions(drawer, { concurrency: 2 });
  const { result } = await run(await publish(drawer));
  expect(result.failures.map(({ error }) => error.message)).toEqual(
    range(10).map(() => expect.stringMatching(/asks for a pause of \d+ s/u)),
  );
  expect(sentIds().filter((id) => id > 2)).toEqual([]);
});

test('the start day is that of a schedule which is added or changed later', async () => {
  const drawer = new Drawer({ nodes: [] });
  drawer.add('day', { block: 'make', name: 'day', value: { $run: 'day' } });
  const name = await publish(drawer);
  // These two zones never have the same day.
  for (const timezone of ['Pacific/Kiritimati', 'Pacific/Pago_Pago']) {
    await unwrap(
      putTrigger(client, name, { dag: name, schedule: { cron: '0 7 29 2 *', timezone } }),
    );
    const { result, startedAt, arguments: recorded } = await run(name);
    expect(result).toBe(new Date(startedAt).toLocaleDateString('en-CA', { timeZone: timezone }));
    expect(recorded ?? {}).toEqual({});
  }
});

test('with too many new items it sends none, or else stops and leaves the rest new', async () => {
  pageOf = () => ({ body: withIds(1, 2, 3) });
  const failing = await run(await publish(drawBox(onlyNew({ atMost: 2 }))));
  expect([failing.status, ledger]).toEqual(['failed', []]);
  const name = await publish(drawBox(onlyNew({ atMost: 2, thenStop: true })));
  expect((await run(name)).result).toMatchObject({ items: withIds(1, 2), hasMore: true });
  expect((await run(name)).result).toMatchObject({ items: withIds(3), hasMore: false });
});

test.each(['lww', 'causal', 'serializable'])(
  'overlapping syncs send each item once at %s',
  async (level) => {
    // Each run sees another part of the list, in another order.
    let calls = 0;
    pageOf = () => {
      const ids = range(60).slice(0, 40 + 10 * (calls += 1));
      return { body: withIds(...(calls % 2 === 0 ? ids.toReversed() : ids)) };
    };
    const refused = new Set<unknown>([7, 33]);
    statusOf = (id) => (refused.delete(id) ? 500 : 200);
    const name = await publish(drawBox(onlyNew()), level);
    const runs = [...(await Promise.all(range(4).map(() => run(name)))), await run(name)];
    expect(runs.map(({ status }) => status)).toEqual(range(5).map(() => 'succeeded'));
    expect(sentIds()).toEqual([...range(60), 7, 33].toSorted((a, b) => a - b));
  },
);

test('after a kill, only the requests without an answer are repeated, with their keys', async () => {
  pageOf = () => ({ body: withIds(...range(30)) });
  const never = new Promise<number>(() => undefined);
  statusOf = (id) => (Number(id) > 20 ? never : 200);
  const settings = onlyNew();
  const name = await publish(drawBox(settings));
  const { invocation } = await unwrap(startDag(client, name, {}));
  await vi.waitUntil(() => ledger.length === 21, { timeout: 20_000 });
  await server.killEverything();
  statusOf = () => 200;
  await server.start();
  await Promise.all([api.settled(invocation), run(name)]);
  const keysById = Map.groupBy(ledger, ({ id }) => id);
  expect(keysById.size).toBe(30);
  expect(new Set(ledger.map(({ key }) => key)).size).toBe(30);
  expect(ledger).toHaveLength(30 + 1);
  const { keys } = await unwrap(listKeys(client, { prefix: settings.onlyNew.prefix }));
  expect(keys).toHaveLength(30);
});

test('a list whose offset counts from 1 grows after its first run, and each item is sent once', async () => {
  let total = 3;
  pageOf = (query) => {
    const startIndex = Number(query.get('startIndex') ?? 1);
    const Resources = withIds(...range(total)).slice(startIndex - 1, startIndex + 9);
    return { body: { totalResults: total, startIndex, Resources } };
  };
  const pages: Pages = { by: 'offset', parameter: 'startIndex', items: ['Resources'], atMost: 3 };
  const drawer = drawBox({ ...onlyNew(), list: { $field: 'feed.items' } });
  drawer.change('feed', { block: 'request', method: 'GET', url: `http://${HOST}/feed`, pages });
  const name = await publish(drawer);
  await run(name);
  total = 21;
  await run(name);
  await run(name);
  expect(sentTo('/rows')).toEqual(range(21));
});
