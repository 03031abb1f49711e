// Invocations on the machines of a cluster, and the controller's view of them.
import { StoreRefusal } from '@stormglass/runtime';
import { expect, test, vi } from 'vitest';
import { COUNT_ONCE_OPEN, loseAllAttempts } from '../../testkit/lost-attempts.ts';
import { startTestMachines, type TestMachine } from '../../testkit/test-machines.ts';

const ASYNC = { prefer: 'respond-async' };
const COUNT = `export default async (cloud, n = 1) => {
  await cloud.merge('count', cloud.lattice.counter(n));
  return n;
}`;

interface Run {
  readonly invocation: string;
  readonly status: string;
  readonly workers?: readonly string[];
}

async function withCount(count: number, options?: { hasHistory: boolean }) {
  const machines = await startTestMachines(count, options);
  const saved = await machines[0]!.send('PUT', '/api/v1/functions/count', { source: COUNT });
  expect(saved.statusCode, saved.body).toBe(201);
  return machines as [TestMachine, TestMachine, TestMachine];
}

const addWorkers = (...machines: TestMachine[]) =>
  Promise.all(machines.map(({ cluster }) => cluster.supervisor.addWorker()));
const invoke = ({ send }: TestMachine, n = 1, headers = {}) =>
  send('POST', '/api/v1/functions/count/invocations', { arguments: { n } }, headers);
const get = async <T = Run>({ send }: TestMachine, path: string): Promise<T> =>
  (await send('GET', `/api/v1/${path}`)).json<T>();
const list = async (machine: TestMachine, query = ''): Promise<Run[]> =>
  (await get<{ invocations: Run[] }>(machine, `invocations?${query}`)).invocations;
const counted = async (machine: TestMachine) =>
  (await get<{ value?: number }>(machine, 'keys/count')).value;
const running = ({ cluster }: TestMachine) => cluster.client.unansweredInvocations;
const ends = (machine: TestMachine, ids: readonly string[]) =>
  Promise.all(ids.map(async (id) => (await get(machine, `invocations/${id}?wait=30000`)).status));

test.for([true, false])(
  'the controller has every run as soon as it is answered (history: %s)',
  async (hasHistory) => {
    const [a, b] = await withCount(2, { hasHistory });
    await addWorkers(a, b);
    const { invocation } = (await invoke(b, 7)).json<Run>();
    expect(await get(a, `invocations/${invocation}`)).toMatchObject({
      result: 7,
      workers: ['w17'],
    });
    await Promise.all([a, b, a, b, a, b].map((machine) => invoke(machine)));
    // One run to a page: runs that two machines began in one millisecond must not share a cursor.
    const paged: Run[] = [];
    for (let cursor: string | undefined = ''; cursor !== undefined;) {
      const page: { invocations: Run[]; cursor?: string } = await get(
        b,
        `invocations?limit=1${cursor}`,
      );
      paged.push(...page.invocations);
      cursor = page.cursor && `&cursor=${page.cursor}`;
    }
    expect(paged.map(({ status }) => status)).toEqual(Array(7).fill('succeeded'));
    expect(paged.at(-1)?.invocation).toBe(invocation);
  },
);

test('a draft and a dry run go to any machine, even when they are accepted', async () => {
  const [a, b] = await withCount(2);
  await addWorkers(a, b);
  const draft = { functions: [{ name: 'count', source: COUNT.replace('return n', 'return -n') }] };
  const send = (machine: TestMachine, headers = {}) =>
    machine.send('POST', '/api/v1/functions/count/invocations?dryRun=true', { draft }, headers);
  const answers = await Promise.all([
    send(a),
    send(b),
    ...[a, b, a, b].map((one) => send(one, ASYNC)),
  ]);
  const runs = await Promise.all(
    answers.map((answer) => get(a, `invocations/${answer.json<Run>().invocation}?wait=30000`)),
  );
  for (const run of runs) expect(run).toMatchObject({ result: -1, draft, isDryRun: true });
  expect(new Set(runs.slice(2).flatMap(({ workers }) => workers)).size).toBe(2);
  expect(await counted(b)).toBeUndefined();
});

test('a run on another machine is listed, pinned, awaited and cancelled while it runs', async () => {
  const [a, b] = await withCount(2);
  const [first, second] = [invoke(b, 11), invoke(b, 22)];
  await expect.poll(() => list(a, 'status=running')).toHaveLength(2);
  const [kept] = await list(a, 'argument=n:11');
  const [cancelled] = await list(a, 'argument=n:22');
  await a.send('PATCH', `/api/v1/invocations/${kept!.invocation}`, { pinned: true });
  const deleted = await a.send('DELETE', `/api/v1/invocations/${cancelled!.invocation}`);
  expect(deleted.json()).toMatchObject({ status: 'cancelled' });
  expect((await second).json()).toMatchObject({ invocation: cancelled!.invocation });
  const awaited = ends(a, [kept!.invocation]);
  expect(await list(a, 'status=running')).toMatchObject([{ pinned: true }]);
  await addWorkers(b);
  expect(await awaited).toEqual(['succeeded']);
  expect((await first).statusCode).toBe(200);
  await expect
    .poll(() => list(a, 'pinned=true'))
    .toMatchObject([{ status: 'succeeded', result: 11 }]);
});

test('one idempotency key through several machines concurrently takes effect once, with one answer', async () => {
  const [a, b, c] = await withCount(3);
  const key = { 'idempotency-key': 'once' };
  const same = [invoke(a, 5, key), invoke(b, 5, key)];
  const other = invoke(c, 6, key);
  await expect.poll(() => [a, b, c].map(running)).toEqual([1, 1, 1]);

  await addWorkers(a, b);
  const answers = await Promise.all(same);
  expect(answers[0]!.json()).toMatchObject({ result: 5 });
  expect(answers[1]!.body).toBe(answers[0]!.body);
  expect(answers.filter(({ headers }) => headers['idempotent-replayed'] === 'true')).toHaveLength(
    1,
  );
  expect(await list(c, 'status=succeeded')).toMatchObject([
    { invocation: answers[0]!.json<Run>().invocation },
  ]);
  await addWorkers(c);
  expect((await other).body).toContain('idempotency-key-reused');
  expect(await counted(c)).toBe(5);
});

test('a duplicate that was answered with 202 is found, even if another machine was first', async () => {
  const [a, b] = await withCount(2);
  const key = { 'idempotency-key': 'once' };
  const first = invoke(b, 5, key);
  const beside = invoke(a, 5, key);
  await expect.poll(() => [a, b].map(running)).toEqual([1, 1]);
  const { invocation } = (await invoke(b, 5, { ...key, ...ASYNC })).json<Run>();
  await addWorkers(b);
  await first;
  await addWorkers(a);
  await beside;
  expect(await get(b, `invocations/${invocation}`)).toMatchObject({ result: 5 });
  expect(await counted(a)).toBe(5);
});

test('the next controller continues with a run that a fault has ended on a machine', async () => {
  const [a, b] = await withCount(2);
  await a.send('PUT', '/api/v1/functions/count', { source: COUNT_ONCE_OPEN });
  const send = () => a.send('POST', '/api/v1/functions/count/invocations', {}, ASYNC);
  const ids = [await send(), await send()].map((answer) => answer.json<Run>().invocation);
  await expect.poll(() => [a, b].map(running)).toEqual([1, 1]);
  await loseAllAttempts(b.cluster);
  await a.end();
  await b.send('PUT', '/api/v1/keys/open', { value: true });
  expect(await ends(b, ids)).toEqual(['succeeded', 'succeeded']);
  expect(await counted(b)).toBe(2);
});

test("a fault does not end a machine's own run whose duplicate was answered with 202", async () => {
  const [a] = await withCount(1);
  await a.send('PUT', '/api/v1/functions/count', { source: COUNT_ONCE_OPEN });
  const send = (headers = {}) =>
    a.send(
      'POST',
      '/api/v1/functions/count/invocations',
      {},
      { 'idempotency-key': 'k', ...headers },
    );
  const first = send();
  await expect.poll(() => running(a)).toBe(1);
  const { invocation } = (await send(ASYNC)).json<Run>();
  await loseAllAttempts(a.cluster);
  expect(await get(a, `invocations/${invocation}`)).toMatchObject({ status: 'running' });
  await a.send('PUT', '/api/v1/keys/open', { value: true });
  expect((await first).json()).toMatchObject({ invocation });
  expect(await ends(a, [invocation])).toEqual(['succeeded']);
  expect(await list(a)).toHaveLength(1);
  expect(await counted(a)).toBe(1);
});

test('a former name is invoked through any machine', async () => {
  const [a, b] = await withCount(2);
  await addWorkers(a);
  await a.send('PATCH', '/api/v1/functions/count', { name: 'tally' });
  expect((await invoke(b, 3)).json()).toMatchObject({ result: 3 });

  await addWorkers(b);
  const nodes = [{ id: 'n', function: 'tally' }];
  for (const name of ['inner', 'outer']) await a.send('PUT', `/api/v1/dags/${name}`, { nodes });
  await a.send('PATCH', '/api/v1/dags/inner', { name: 'within' });
  const run = async (machine: TestMachine, callee: object) => {
    const draft = { dag: { nodes: [{ id: 'n', ...callee }] } };
    return (await machine.send('POST', '/api/v1/dags/outer/invocations', { draft })).json();
  };
  for (const machine of [a, b]) {
    expect(await run(machine, { dag: 'inner' })).toMatchObject({ result: 1 });
    expect(await run(machine, { function: 'count' })).toMatchObject({ result: 1 });
    expect(await run(machine, { dag: 'none' })).toMatchObject({ type: 'unknown-dag' });
  }
});

test('the next controller resumes the suspended runs, on any machine, with one effect each', async () => {
  const [a, b, c] = await withCount(3);
  await addWorkers(a, b, c);
  await a.send('PUT', '/api/v1/dags/d', {
    nodes: [
      { id: 'before', function: 'count' },
      { id: 'ok', wait: {} },
      { id: 'after', function: 'count' },
    ],
    edges: [
      { from: 'before', to: 'ok', parameter: 'question' },
      { from: 'ok', to: 'after', parameter: 'n' },
    ],
  });
  const suspend = async (machine: TestMachine) =>
    (await machine.send('POST', '/api/v1/dags/d/invocations', {})).json<Run>().invocation;
  const ids = await Promise.all([a, b, c, a, b, c].map(suspend));
  const resume = (id: string) =>
    b.send('POST', `/api/v1/invocations/${id}/resume`, { node: 'ok', value: 10 });
  expect(await list(c, 'status=suspended')).toHaveLength(6);
  await Promise.all(ids.slice(0, 3).map(resume));
  await a.end();
  await Promise.all(ids.slice(3).map(resume));
  expect(await ends(b, ids)).toEqual(Array(6).fill('succeeded'));
  await expect.poll(() => counted(c)).toBe(66);
  expect(await list(c)).toHaveLength(6);
  const rerun = { rerun: { invocation: ids[5], only: ['before'] } };
  const again = async (machine: TestMachine) =>
    (await machine.send('POST', '/api/v1/dags/d/invocations', rerun)).json();
  expect(await again(c)).toMatchObject({ result: 1 });
  const refusal = { type: 'unavailable', detail: 'The store is out of reach.' } as const;
  for (const { cluster } of [b, c])
    vi.spyOn(cluster.ownStore, 'load').mockRejectedValue(new StoreRefusal(refusal));
  rerun.rerun.invocation = 'unknown';
  expect([await again(b), await again(c)]).toMatchObject([refusal, refusal]);
});
