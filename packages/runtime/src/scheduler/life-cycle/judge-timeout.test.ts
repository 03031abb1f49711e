import { expect, test } from 'vitest';
import { firstTime } from '../state/run-time.ts';
import { judgeTimeout } from './judge-timeout.ts';

/** A synchronous run of one second, at its deadline, that nothing has held up. */
const FACTS = {
  occasion: { kind: 'deadline' },
  target: { dag: 'd' },
  isAccepted: false,
  timeoutMs: 1_000,
  leftUs: 0,
  status: 'running',
  lost: undefined,
  hadOutage: false,
  mayLoop: false,
  heldUpUs: 0,
  stalledUs: 0,
  totalStalledUs: 0,
  serverPauseUs: 0,
};
const lost = { count: 1, hasHeldRequest: false, key: 'k', keys: new Set(['k']) };
const isAccepted = true;
/** The timeout of a call that had 100 ms. */
const call = (report) => ({
  occasion: { kind: 'call', report: { spanUs: 100_000, stalledUs: 0, ownStalledUs: 0, ...report } },
});

test.each([
  [{}, {}, 'stands'],
  [{}, { status: 'waiting' }, 'overloaded'],
  [{}, { status: 'locking', lost, leftUs: 500_000 }, 'serialization-failure'],
  [{}, { hadOutage: true, leftUs: 500_000 }, 'unavailable'],
  [{}, { lost, leftUs: 20_000 }, 'serialization-failure'],
  [{}, { lost, leftUs: 20_001 }, 'stands'],

  [{ waitedUs: 100_000 }, {}, 'stands'],
  [{ waitedUs: 100_001 }, {}, 'overloaded'],
  [{ waitedUs: 50_000 }, { heldUpUs: 50_001 }, 'overloaded'],
  [{ waitedUs: 900_000 }, { isAccepted }, 'stands'],
  [{ waitedUs: 500_000 }, { mayLoop: true }, 'stands'],
  [{ waitedUs: 500_001 }, { mayLoop: true }, 'overloaded'],

  [{ lostUs: 500_000 }, {}, 'stands'],
  [{ lostUs: 500_001 }, {}, 'unavailable'],
  [{ waitedUs: 1 }, { stalledUs: 499_999 }, 'stands'],
  [{ waitedUs: 1 }, { stalledUs: 500_000 }, 'unavailable'],
  [{}, { stalledUs: 200_000, totalStalledUs: 500_000 }, 'stands'],
  [{}, { stalledUs: 200_000, totalStalledUs: 500_001 }, 'unavailable'],
  [{}, { totalStalledUs: 500_001, occasion: { kind: 'failure' } }, 'unavailable'],
  [{}, { totalStalledUs: 500_001, occasion: { kind: 'failure' }, leftUs: 20_001 }, 'stands'],
  [{}, { totalStalledUs: 500_001, isAccepted }, 'stands'],

  [{}, { isAccepted, stalledUs: 99_999 }, 'stands'],
  [{}, { isAccepted, stalledUs: 100_000 }, 'run-again'],
  [{}, { isAccepted, stalledUs: 500_001 }, 'unavailable'],
  [{}, { isAccepted, stalledUs: 100_000, leftUs: 20_001 }, 'stands'],
  [{}, { isAccepted, stalledUs: 100_000, status: 'merging' }, 'stands'],
  [{}, { isAccepted, stalledUs: 100_000, occasion: { kind: 'failure' } }, 'stands'],
  [{ excuses: 4 }, { isAccepted, stalledUs: 100_000 }, 'run-again'],
  [{ excuses: 5 }, { isAccepted, stalledUs: 100_000 }, 'stands'],

  [{}, call({ cutShortUs: 9_999 }), 'stands'],
  [{}, call({ cutShortUs: 10_000 }), 'run-again'],
  [{}, call({ stalledUs: 90_000, ownStalledUs: 50_000 }), 'stands'],
  [{}, call({ stalledUs: 50_001, ownStalledUs: 50_001 }), 'unavailable'],
  [{}, call({ stalledUs: 50_001, ownStalledUs: 50_001, cutShortUs: 10_000 }), 'run-again'],
  [{ excuses: 5 }, { ...call({ stalledUs: 90_000, ownStalledUs: 90_000 }), isAccepted }, 'stands'],
  [{}, { ...call({ stalledUs: 10_000 }), isAccepted }, 'run-again'],
  [{}, { ...call({ workerStillUs: 40_001 }), serverPauseUs: 50_000 }, 'stands'],
  [{}, { ...call({ workerStillUs: 40_000 }), serverPauseUs: 50_000 }, 'run-again'],
  [{}, { ...call({}), serverPauseUs: 50_000 }, 'stands'],
  [{}, { ...call({}), hadOutage: true }, 'stands'],
])('a timeout after %j with %j: %s', (time, facts, expected) => {
  const judgement = judgeTimeout({ ...firstTime(0), ...time }, { ...FACTS, ...facts });
  expect(judgement.failure?.type ?? judgement.type).toBe(expected);
});
