import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  addWorker,
  createClient,
  deleteDag,
  getHealth,
  getPublish,
  getReadiness,
  getRecordedRequest,
  getScalingHistory,
  getKey,
  getTrace,
  invokeFunction,
  listInvocations,
  previewFunction,
  orAbsent,
  ProblemError,
  putKey,
  putSpace,
  Session,
  unwrap,
  withRetries,
} from './index.ts';

const client = createClient({ url: 'http://server.test/', token: 'secret' });
const problem = (type: string, status: number) =>
  Response.json({ type, status, title: '', detail: '' }, { status });
const invoked = (session: string) =>
  Response.json({ invocation: 'i', consistency: 'causal', durationMs: 1, attempts: 1, session });

/** Answers with `responses` in order. `undefined`, or the end of the list, is a lost connection. */
function stubFetch(...responses: (Response | undefined)[]): Request[] {
  const requests: Request[] = [];
  vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
    init.signal?.throwIfAborted();
    requests.push(new Request(url, init));
    return responses.shift() ?? Promise.reject(new TypeError('fetch failed'));
  });
  return requests;
}

async function settled<T>(pending: Promise<T>): Promise<T> {
  await vi.runAllTimersAsync();
  return pending;
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

test('the token and options become headers, and the key is escaped', async () => {
  const requests = stubFetch();
  await putKey(client, 'a/b?', 1, { ifMatch: 'tag', idempotencyKey: 'once' });
  expect(requests[0]!.url).toBe('http://server.test/api/v1/key?name=a%2Fb%3F');
  expect(Object.fromEntries(requests[0]!.headers)).toMatchObject({
    authorization: 'Bearer secret',
    'if-match': '"tag"',
    'idempotency-key': 'once',
  });
});

test.each([
  ['no response', 'unreachable', undefined],
  ['the error page of a proxy', 'unreachable', new Response('<html>', { status: 502 })],
  ['a body outside the contract', 'unexpected-answer', Response.json({})],
  ['a problem document', 'key-not-found', problem('key-not-found', 404)],
])('%s is the problem %s', async (_case, type, response) => {
  stubFetch(response);
  const pending = getKey(client, 'k');
  expect(await pending).toMatchObject({ ok: false, problem: { type } });
  await expect(unwrap(pending)).rejects.toThrow(ProblemError);
});

test.each(['.', '..', '../keys/k'])(
  'the name %s stays one segment, even when decoded',
  async (name) => {
    const requests = stubFetch();
    await deleteDag(client, name);
    expect(decodeURIComponent(requests[0]!.url)).toMatch(/\/dags\/(?!\.\.?$)[^/]+$/u);
  },
);

test('the arguments of a route are those of its path, then its body or its query, then options', async () => {
  const requests = stubFetch();
  const options = { headers: { 'x-given': 'yes' } };
  await previewFunction(client, 'f', { source: 's' }, options);
  await putSpace(client, 'lab', undefined, options);
  await getPublish(client, 'd', '2', { deleted: 'x' }, options);
  await deleteDag(client, 'd', options);
  await getRecordedRequest(client, 'i', 'shop/pay 1', options);
  const sent = requests.map(
    async (one) => `${one.method} ${one.url.split('/v1')[1]} ${await one.text()}`,
  );
  expect(await Promise.all(sent)).toEqual([
    'PUT /functions/f?dryRun=true {"source":"s"}',
    'PUT /spaces/lab {}',
    'GET /dags/d/publishes/2?deleted=x ',
    'DELETE /dags/d ',
    'GET /invocations/i/requests/shop%2Fpay%201 ',
  ]);
  expect(requests.filter(({ headers }) => !headers.has('x-given'))).toEqual([]);
});

test('a missing name is not sent as the name "undefined"', () => {
  expect(() => deleteDag(client, undefined!)).toThrow(TypeError);
});

test.each([
  [200, 'answered instead of the server'],
  [404, 'answered instead of the server'],
  [413, 'refused the size'],
  [502, 'cannot reach the server'],
  [504, 'stopped waiting'],
])('a page with the status %i says that a proxy %s', async (status, words) => {
  stubFetch(new Response('<html>', { status, headers: { 'content-type': 'text/html' } }));
  await expect(unwrap(getKey(client, 'k').then(orAbsent))).rejects.toThrow(
    `a proxy in front of Stormglass ${words}`,
  );
});

const run = {
  invocation: 'i',
  status: 'suspended',
  consistency: 'serializable',
  startedAt: '',
  attempts: 1,
};

test.each([
  ['a run', listInvocations, { invocations: [run] }],
  ['a condition', getReadiness, { status: 'tired', conditions: [{ type: 'eclipse', detail: '' }] }],
  ['a variant', getScalingHistory, { samples: [], decisions: [{ type: 'zones' }] }],
])('%s with values of a later version is passed on as it came', async (_case, get, body) => {
  stubFetch(Response.json(body));
  expect(await get(client)).toEqual({ ok: true, value: body });
});

test.each([{ status: undefined }, { status: 7 }, { attempts: 'one' }])(
  'an unknown value does not excuse %o',
  async (malformed) => {
    stubFetch(Response.json({ invocations: [{ ...run, ...malformed }] }));
    expect(await listInvocations(client)).toMatchObject({ problem: { type: 'unexpected-answer' } });
  },
);

test('a trace leaves out events of a later version, but refuses a malformed one', async () => {
  const head = { invocation: 'i', consistency: 'lww', status: 'suspended', nodes: [], edges: [] };
  const known = { seq: 2, at: 1, kind: 'cluster.changed', change: 'worker-joined', id: 'w1' };
  const trace = (other: object) => Response.json({ ...head, events: [other, known] });
  stubFetch(trace({ seq: 1, at: 1, kind: 'flow.rested' }), trace({ ...known, id: 7 }));
  expect(await getTrace(client, 'i')).toMatchObject({ ok: true, value: { events: [known] } });
  expect(await getTrace(client, 'i')).toMatchObject({ problem: { type: 'unexpected-answer' } });
});

test('retries repeat one idempotency key and one body; the next call has a new key', async () => {
  const requests = stubFetch(undefined, problem('overloaded', 503), invoked('a'), invoked('b'));
  const retrying = withRetries(client);
  const args = { x: 1 };
  const pending = invokeFunction(retrying, 'f', { arguments: args });
  args.x = 2;
  expect((await settled(pending)).ok).toBe(true);
  await invokeFunction(retrying, 'f');
  const keys = requests.map(({ headers }) => headers.get('idempotency-key'));
  expect(keys.map((key) => key === keys[0])).toEqual([true, true, true, false]);
  expect(await requests[2]!.json()).toEqual({ arguments: { x: 1 } });
});

test.each([
  ['seconds', () => '3'],
  ['a date', () => new Date(Date.now() + 4_000).toUTCString()],
])('a retry waits as long as Retry-After says in %s', async (_, header) => {
  const refusal = problem('overloaded', 503);
  refusal.headers.set('retry-after', header());
  const requests = stubFetch(refusal, invoked('a'));
  const pending = invokeFunction(withRetries(client), 'f');
  await vi.advanceTimersByTimeAsync(2_999);
  expect(requests).toHaveLength(1);
  expect((await settled(pending)).ok).toBe(true);
});

test.each([
  ['1', true],
  ['60', false],
])('a run limit that asks for %s s is waited for: %s', async (seconds, isWaitedFor) => {
  const refusal = problem('too-many-runs', 429);
  refusal.headers.set('retry-after', seconds);
  stubFetch(refusal, invoked('a'));
  expect((await settled(invokeFunction(withRetries(client), 'f'))).ok).toBe(isWaitedFor);
});

test('lasting failures, and writes that the server does not deduplicate, are not retried', async () => {
  const requests = stubFetch(problem('function-failed', 422));
  await invokeFunction(withRetries(client), 'f');
  await addWorker(withRetries(client));
  await deleteDag(withRetries(client), 'd');
  expect(requests).toHaveLength(3);
});

test('a full disk after a try that may be in progress leaves the outcome open', async () => {
  const outcomeAfter = async (...earlier) => {
    stubFetch(...earlier, problem('storage-full', 507));
    return (await settled(putKey(withRetries(client), 'k', 1))).problem;
  };
  expect(await outcomeAfter(undefined)).toMatchObject({ type: 'unavailable', status: 503 });
  expect(await outcomeAfter()).toMatchObject({ type: 'storage-full', status: 507 });
  expect(await outcomeAfter(problem('overloaded', 503))).toMatchObject({ status: 507 });
});

test('retries end after the last attempt', async () => {
  const requests = stubFetch();
  expect((await settled(getHealth(withRetries(client, { attemptsMax: 3 })))).ok).toBe(false);
  expect(requests).toHaveLength(3);
});

test('an abort ends the back-off', async () => {
  stubFetch();
  const controller = new AbortController();
  const pending = getHealth(withRetries(client), { signal: controller.signal });
  await vi.advanceTimersByTimeAsync(1);
  controller.abort();
  expect(await pending).toMatchObject({ problem: { type: 'aborted' } });
  expect(vi.getTimerCount()).toBe(0);
});

test('a session orders concurrent calls and keeps its token through failures', async () => {
  const requests = stubFetch(invoked('b'), problem('function-failed', 422), invoked('c'));
  const session = new Session(client, { token: 'a' });
  await expect(session.invokeFunction('f', { arguments: { x: 1n } })).rejects.toThrow(TypeError);
  await Promise.all([session.invokeFunction('f'), session.invokeDag('d'), session.invokeDag('d')]);
  expect(await Promise.all(requests.map((request) => request.json()))).toEqual(
    ['a', 'b', 'b'].map((token) => ({ session: token })),
  );
  expect(session.token).toBe('c');
});

test("the caller's header replaces the client's, in whatever case it is written", async () => {
  const requests = stubFetch(invoked('a'));
  await invokeFunction(withRetries(client), 'f', {}, { headers: { 'Idempotency-Key': 'mine' } });
  expect(requests[0]!.headers.get('idempotency-key')).toBe('mine');
});

test("an invocation lifts the five minutes that Node's fetch waits, through the program's own dispatcher", async () => {
  // Node sets its own dispatcher when it loads `Headers`.
  void new Headers();
  const own = globalThis[Symbol.for('undici.globalDispatcher.1')];
  const dispatch = vi.spyOn(own, 'dispatch').mockReturnValue(true);
  vi.stubGlobal('fetch', async (path, { dispatcher }) => {
    dispatcher?.dispatch({ path }, 'handler');
    return invoked('');
  });
  await invokeFunction(client, 'f');
  await getHealth(client);
  expect(dispatch.mock.calls).toEqual([
    [{ path: expect.any(String), headersTimeout: 0 }, 'handler'],
  ]);
});
