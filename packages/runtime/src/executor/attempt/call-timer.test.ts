import { expect, test } from 'vitest';
import { ExecutorStage } from '../../testkit/executor-stage.ts';

const GET = { type: 'get', keys: ['k'] };
const SLEEP = { type: 'sleep', durationMs: 5_000 };

test.each([
  ['a read', [GET], 'unavailable'],
  ['a sleep', [SLEEP], 'timeout'],
  ['nothing', [], 'timeout'],
])('[QUEUE4] a function whose time ends while it waits for %s', (_, requests, type) => {
  const stage = new ExecutorStage('w1', 'lww');
  stage.start();
  const [call] = stage.calls;
  for (const request of requests) call.request(request, () => {});
  stage.advance(1_000);
  call.finished({ status: 'failed', failure: { type: 'timeout', detail: 'f ran too long.' } });
  expect(stage.take('scheduler.failed')).toMatchObject([{ failure: { type } }]);
});

test.each([10, 250])(
  '[QUEUE4] the scheduler judges a timeout after reads of %i ms each',
  (readMs) => {
    const stage = new ExecutorStage('w1', 'lww');
    stage.start();
    const [call] = stage.calls;
    for (let read = 0; read < 1_000 / readMs; read += 1) {
      call.request(GET, () => {});
      stage.advance(readMs);
      const [{ request, session }] = stage.take('cache.get');
      stage.executor.receive({ type: 'cache.get-result', request, session, found: ['absent'] });
    }
    stage.executor.receive({ type: 'executor.probe', invocation: 'i1', attempt: 1 });
    expect(stage.take('scheduler.progress')[0].totalStalledUs).toBe(
      readMs === 10 ? undefined : 1_000_000,
    );
    call.finished({ status: 'failed', failure: { type: 'timeout', detail: 'f ran too long.' } });
    const [{ request, stalledUs, ownStalledUs }] = stage.take('scheduler.timed-out');
    expect(stalledUs).toBe(readMs === 10 ? 0 : 1_000_000);
    expect(ownStalledUs).toBe(stalledUs);
    stage.executor.receive({ type: 'executor.timeout-stands', request });
    expect(stage.take('scheduler.failed')).toMatchObject([{ failure: { type: 'timeout' } }]);
  },
);

test.each([
  ['has computed', 30_000, []],
  ['was kept from its thread', 0, [{ stalledUs: expect.toSatisfy((us) => us >= 20_000_000) }]],
])(
  '[STILL2] a late timeout may be excused only if others are to blame: the call %s',
  (_, computedMs, asked) => {
    const stage = new ExecutorStage('w1', 'lww');
    stage.start({ timeoutMs: 60_000 });
    stage.meters[0].computedMs = computedMs;
    stage.advance(30_000);
    stage.calls[0].finished({
      status: 'failed',
      failure: { type: 'timeout', detail: 'f ran too long.' },
    });
    expect(stage.take('scheduler.timed-out')).toMatchObject(asked);
  },
);

test('[QUEUE4] a probe learns how long a call has waited for an instance and for storage', () => {
  const stage = new ExecutorStage('w1', 'lww');
  stage.start();
  for (const waits of [true, false]) {
    stage.meters[0].setWaitsForInstance(waits);
    stage.advance(300);
  }
  stage.calls[0].request(GET, () => {});
  stage.advance(200);
  stage.executor.receive({ type: 'executor.probe', invocation: 'i1', attempt: 1 });
  expect(stage.take('scheduler.progress')).toMatchObject([{ stalledUs: 500_000 }]);
});

test("[QUEUE4] another node's wait for storage is not the wait of a call that times out", () => {
  const stage = new ExecutorStage('w1', 'lww');
  const here = { worker: 'w1', executor: 'w1/e1' };
  stage.start({ edges: [], schedule: new Map(['f', 'g'].map((node) => [node, here])) });
  const [sleeper, reader] = stage.calls;
  sleeper.request(SLEEP, () => {});
  reader.request(GET, () => {});
  stage.advance(900);
  sleeper.finished({ status: 'failed', failure: { type: 'timeout', detail: 'f ran too long.' } });
  expect(stage.take('scheduler.timed-out')).toMatchObject([
    { stalledUs: 900_000, ownStalledUs: 0 },
  ]);
});
