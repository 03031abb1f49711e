// Where functions that need labels run, and how their workers are borrowed and given back.
import { type Labels, MAIN_SPACE, offeredLabels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { lostReason } from '../../protocol/values/restart-reason.ts';
import { startScheduler } from '../../testkit/scheduler-stage.ts';
import { borrowingBy } from '../workers/borrowing.ts';
import type { Lender } from '../workers/fleet.ts';

const M2 = { id: 'm2', labels: ['gpu'] };
const M3 = { id: 'm3', labels: ['zone-a', 'gpu'] };

/** A machine with two workers, and the DAG `plain → infer`, whose second function has these needs. */
function start(
  lenders: Lender[],
  { needs = ['gpu'], labels = [] as Labels, space = MAIN_SPACE, isPython = false } = {},
) {
  const asked: { lender: Lender; over: (hasJoined: boolean) => void }[] = [];
  const givenBack: string[] = [];
  const { scheduler, stage, added, cancel } = startScheduler(2, 6, {
    labels,
    openBorrowing: borrowingBy({
      lenders: () => lenders,
      borrow: (lender, over) => asked.push({ lender, over }),
      giveBack: (worker) => {
        givenBack.push(worker);
        report(worker, 'draining');
      },
    }),
  });
  const registry = scheduler.registryOf(space);
  const code = { version: 1, language: 'javascript', source: '', javascript: '' } as const;
  const rest = { ...code, parameters: [], timeoutMs: 2_000, memoryMb: 32 };
  registry.putFunction({ name: 'plain', ...rest });
  registry.putFunction({
    name: 'infer',
    ...rest,
    ...(isPython && { language: 'python' }),
    needs,
    parameters: [{ name: 'x', required: false }],
  });
  registry.putDag({
    name: 'd',
    version: 1,
    nodes: ['plain', 'infer'].map((id) => ({ id, function: id })),
    edges: [{ from: 'plain', to: 'infer', parameter: 'x' }],
  });
  function report(worker: string, status: 'joined' | 'draining' | 'lost', lender?: Lender): void {
    scheduler.receive({
      type: 'scheduler.worker',
      worker,
      executors: [`${worker}/e1`],
      status,
      lender,
    });
  }
  /** The workers of the attempts that were started since the last call, in the order of their nodes. */
  const placed = () => [
    ...new Map(
      stage
        .take('executor.start')
        .map(({ session, schedule }) => [
          `${session.invocation}.${session.attempt}`,
          [...schedule.values()].map(({ worker }) => worker),
        ]),
    ).values(),
  ];
  function invoke(invocation: string, name?: string) {
    scheduler.receive({
      ...({ type: 'scheduler.invoke', request: 1, from: 'client', trace: true } as const),
      space: space === MAIN_SPACE ? undefined : space,
      invocation,
      target: name === undefined ? { dag: 'd' } : { function: name },
      arguments: new Map(),
    });
    return placed();
  }
  /** Answers the oldest request with this worker, or with none. Returns the machine that was asked. */
  function answer(worker?: string) {
    const { lender, over } = asked.shift()!;
    if (worker !== undefined) report(worker, 'joined', lender);
    over(worker !== undefined);
    return lender.id;
  }
  const failures = () => stage.take('invoked').map(({ failure }) => failure);
  const steps = { report, placed, invoke, answer, failures, cancel };
  return { scheduler, stage, added, asked, givenBack, ...steps };
}

test('a call is refused immediately unless one machine has all its labels', () => {
  const { invoke, failures, asked } = start([M2], { needs: ['gpu', 'zone-a'], labels: ['zone-a'] });
  expect(invoke('i1')).toEqual([]);
  expect(failures()).toMatchObject([{ type: 'no-placement', function: 'infer', node: 'infer' }]);
  expect(asked).toEqual([]);
});

test('Python is placed like a label, but no refusal names it as one', () => {
  const python = { isPython: true, needs: [] };
  const lender = { id: 'm3', labels: offeredLabels({ python: '3.12.1' }) };
  const { invoke, answer, placed } = start([M2, lender], python);
  invoke('i1');
  expect(answer('w9')).toBe('m3');
  expect(placed()).toEqual([['w1', 'w9']]);

  const details = [start([M2], python), start([M2, lender], { isPython: true })].map((stage) => {
    stage.invoke('i1');
    return stage.failures()[0]?.detail;
  });
  expect(details).toEqual([
    'infer needs Python, and no machine has it. Start one with Python.',
    'infer needs gpu and Python, and no machine has them all. Start one with LABELS=gpu and Python.',
  ]);
});

test('[POOL6] the pool grows if the local node of a DAG must stay off the only local worker', () => {
  const { scheduler, stage, invoke, answer, report, placed, added } = start([M2]);
  report('w2', 'lost');
  invoke('i1');
  answer('w9');
  expect(placed()).toEqual([['w1', 'w9']]);
  scheduler.receive({
    ...({ type: 'scheduler.restart', invocation: 'i1', attempt: 1, isCutOff: true } as const),
    ...{ node: 'plain', reason: lostReason('long'), participants: [] },
  });
  stage.advance(200);
  expect(added).toHaveLength(1);
  report('w3', 'joined');
  expect(placed()).toHaveLength(1);
});

test('a machine that has the labels runs the function itself', () => {
  const { invoke, asked } = start([M2], { labels: ['gpu'] });
  expect(invoke('i1')).toEqual([['w1', 'w1']]);
  expect(asked).toEqual([]);
});

test.each([MAIN_SPACE, 'other'])(
  'in %s, only the node that needs the label runs on the lent worker, even after a move',
  (space) => {
    const { scheduler, invoke, answer, placed, added } = start([M2], { space });
    expect(invoke('i1')).toEqual([]);
    expect(added).toEqual([]);
    answer('w9');
    expect(placed()).toEqual([['w1', 'w9']]);
    scheduler.receive({
      ...({ type: 'scheduler.restart', invocation: 'i1', attempt: 1, isCutOff: true } as const),
      ...{ node: 'infer', reason: lostReason('long'), participants: [] },
    });
    expect(placed()).toEqual([[expect.stringMatching(/^w[12]$/u), 'w9']]);
  },
);

test('the trace names the machine of a lent worker', () => {
  const { stage, invoke, answer } = start([M2]);
  invoke('i1');
  answer('w9');
  expect(stage.emitted.find(({ kind }) => kind === 'invocation.started')).toMatchObject({
    schedule: { infer: { worker: 'w9', machine: 'm2' } },
  });
});

test('a lent worker takes no other function, however busy the machine’s own workers are', () => {
  const { invoke, answer, cancel, placed } = start([M2]);
  invoke('first', 'infer');
  answer('w9');
  expect(placed()).toEqual([['w9']]);
  cancel('first');
  const workers = Array.from({ length: 12 }, (_, at) => invoke(`i${at}`, 'plain')).flat(2);
  expect(new Set(workers)).toEqual(new Set(['w1', 'w2']));
});

test('a call does not wait behind one that computes on the lent worker', () => {
  const { scheduler, invoke, answer, placed } = start([M2, M3]);
  invoke('long', 'infer');
  answer('w9');
  placed();
  const computing = {
    invocation: 'long',
    attempt: 1,
    node: 'infer',
    function: 'infer',
    forMs: 500,
  };
  scheduler.receive({ type: 'scheduler.busy', worker: 'w9', computing });
  expect(invoke('next', 'infer')).toEqual([]);
  expect(answer('w10')).toBe('m3');
  expect(placed()).toEqual([['w10']]);
});

test('C18: when the machine dies the node runs on another, and without one the run fails', () => {
  const lenders = [M2, M3];
  const { scheduler, invoke, answer, report, placed, failures } = start(lenders);
  invoke('i1');
  answer('w9');
  placed();
  report('w9', 'lost');
  // The dead machine is still a member of the cluster.
  expect(answer()).toBe('m2');
  expect(answer('w10')).toBe('m3');
  expect(placed()).toEqual([['w1', 'w10']]);
  report('w10', 'lost');
  expect([placed(), failures()]).toEqual([[], []]);
  lenders.length = 0;
  scheduler.onLenders();
  expect(failures()).toMatchObject([{ type: 'no-placement' }]);
});

test('a worker is given back when it has been idle for long, or when its machine stops', () => {
  const lenders = [M2];
  const { scheduler, stage, invoke, answer, cancel, givenBack } = start(lenders);
  invoke('i1');
  answer('w9');
  stage.advance(20_000);
  cancel('i1');
  stage.advance(20_000);
  expect(givenBack).toEqual([]);
  stage.advance(11_000);
  expect(givenBack).toEqual(['w9']);
  invoke('i2');
  answer('w10');
  lenders.length = 0;
  scheduler.onLenders();
  expect(givenBack).toEqual(['w9', 'w10']);
});
