// Tests a deploy that happens after a retry is fitted and before it starts.
import { assert, expect, test } from 'vitest';
import { startMemoryServer } from '../memory/memory-server.ts';
import { ManualClock, untilIdle } from '../testkit/manual-clock.ts';
import { hostOf, putFunction, testOptions } from '../testkit/test-server.ts';
import { requestRun } from './request-run.ts';

const paying = (name: string, id: string, last = 'close') => ({
  name,
  nodes: [
    { id, function: 'pay' },
    { id: 'saved', wait: { timeoutMs: 0 } },
    { id: last, function: 'close' },
  ],
  edges: [
    { from: id, to: 'saved' },
    { from: 'saved', to: last },
  ],
});

/** The retry of a DAG without a wait does not pin its versions. */
const withoutWait = (name: string, id: string) => ({
  name,
  nodes: paying(name, id).nodes.filter(({ wait }) => wait === undefined),
  edges: [{ from: id, to: 'close' }],
});

/** The run pays, commits, and then fails. The deploy happens during the request for its retry. */
async function retryDuring(moment: string, name: string, id: string, last?: string) {
  const called: string[] = [];
  const host = hostOf(({ definition }, listener) =>
    listener.finished(
      called.push(definition.name) === 2
        ? { status: 'failed', failure: { type: 'function-failed', detail: 'Planned.' } }
        : { status: 'returned', value: '1' },
    ),
  );
  const clock = new ManualClock();
  const server = await startMemoryServer({ ...testOptions(), host, clock });
  const { catalog, runs, retries } = server;
  for (const functionName of ['pay', 'close']) await putFunction(catalog, functionName);
  await catalog.putDag(paying(name, 'take'));
  if (name === 'inner')
    await catalog.putDag({ name: 'order', nodes: [{ id: 'sub', dag: name }], edges: [] });
  const request = async (options = {}) => {
    const target = { kind: 'dag', name: 'order' } as const;
    const answer = await requestRun(server, target, { raw: {}, options }, { isAsync: true });
    await clock.advance(1_000);
    await untilIdle();
    return answer;
  };
  const first = await request();
  assert(first.ok && first.value.status === 'accepted');
  const deployBefore = (
    holder,
    method: string,
    deploy = () => catalog.putDag(paying(name, id, last)),
  ): void => {
    const original = holder[method].bind(holder);
    holder[method] = async (...args) => {
      holder[method] = original;
      await deploy();
      return original(...args);
    };
  };
  if (moment === 'reading') deployBefore(runs, 'findPast');
  else if (moment === 'forgetting') {
    await catalog.putDag(paying(name, id, last));
    // The history forgets the run after the request has found it once.
    const find = runs.find.bind(runs);
    runs.find = (run) => {
      runs.find = async () => undefined;
      return find(run);
    };
  } else if (moment === 'submitting') deployBefore(retries, 'retry');
  else {
    await catalog.putDag(withoutWait(name, 'take'));
    deployBefore(server.cluster.gateway, 'invokeUnlocked', async () => {
      await catalog.putDag(withoutWait(name, id));
      // The DAGs that were checked need the functions as they were at that time.
      assert((await catalog.rename('function', 'close', 'finish')).ok);
    });
  }
  const answer = await request({ rerun: { invocation: first.value.invocation } });
  return { answer, called };
}

const MOMENTS = [
  ['reading', 'order'],
  ['reading', 'inner'],
  ['forgetting', 'order'],
  ['forgetting', 'inner'],
  ['submitting', 'order'],
  ['submitting', 'inner'],
];

test.each(MOMENTS)('a node that is renamed while %s does not pay again: %s', async (...where) => {
  const { answer, called } = await retryDuring(...where, 'charge');
  expect(called.filter((name) => name === 'pay')).toHaveLength(1);
  // A retry that pinned its versions before the deploy continues with them.
  const isBefore = where.join() === 'submitting,order';
  expect(answer).toMatchObject(
    isBefore ? { ok: true } : { failure: { type: 'retry-does-not-fit' } },
  );
});

test.each(['order', 'inner'])(
  'a node that is renamed while the retry goes to its scheduler does not pay again: %s',
  async (name) => {
    const { answer, called } = await retryDuring('sending', name, 'charge');
    expect([answer.ok, called]).toEqual([true, ['pay', 'close', 'close']]);
  },
);

test.each(MOMENTS)('another change while %s lets the retry run: %s', async (...where) => {
  const { answer, called } = await retryDuring(...where, 'take', 'finish');
  expect([answer.ok, called]).toEqual([true, ['pay', 'close', 'close']]);
});

test.each(['function', 'dag'])(
  '`cloud.invoke` of a retry gets the %s that was deployed during the run',
  async (kind) => {
    const called: string[] = [];
    const host = hostOf(({ definition: { name, parameters } }, listener) => {
      const done = () => listener.finished({ status: 'returned', value: '1' });
      const count = called.push(name + parameters.length);
      const failure = { type: 'function-failed', detail: 'Planned.' } as const;
      if (name !== 'close') done();
      else if (count === 2) listener.finished({ status: 'failed', failure });
      else
        void deploy().then((callee) =>
          listener.request({ type: 'invoke', ...callee, values: new Map(callee.values) }, done),
        );
    });
    const clock = new ManualClock();
    const server = await startMemoryServer({ ...testOptions(), host, clock });
    const { catalog } = server;
    const putInner = (name: string) =>
      catalog.putDag({ name: 'inner', nodes: [{ id: 'one', function: name }], edges: [] });
    const deploy = async () => {
      await (kind === 'dag' ? putInner('later') : putFunction(catalog, 'look', ['id']));
      return kind === 'dag' ? { name: 'inner' } : { name: 'look', values: [['id', '1']] };
    };
    for (const name of ['look', 'close', 'later']) await putFunction(catalog, name);
    await putInner('look');
    const putOrder = ({ nodes, ...dag }) =>
      catalog.putDag({ ...dag, nodes: nodes.with(0, { id: 'sub', dag: 'inner' }) });
    await putOrder(paying('order', 'sub'));
    const request = async (options = {}) => {
      const target = { kind: 'dag', name: 'order' } as const;
      const answer = await requestRun(server, target, { raw: {}, options }, { isAsync: true });
      await clock.advance(1_000);
      await untilIdle();
      assert(answer.ok && answer.value.status === 'accepted');
      return answer.value.invocation;
    };
    const invocation = await request();
    await putOrder(withoutWait('order', 'sub'));
    await request({ rerun: { invocation } });
    expect(called.slice(-2)).toEqual(['close0', kind === 'dag' ? 'later0' : 'look1']);
  },
);
