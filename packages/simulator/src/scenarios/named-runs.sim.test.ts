// Messages for a run with a name, while its controller dies.
import { expect, test } from 'vitest';
import { checkChats } from '../checks/check-chats.ts';
import { violationsIn } from '../checks/check-workload.ts';
import { runMachines } from '../run/run-machines.ts';
import { chatKeyOf, type ChatStep } from '../schedule/chat-step.ts';
import type { MachineFault } from '../schedule/machines-plan.ts';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { withNeedsOf } from '../workload/with-services.ts';

const step: ChatStep = {
  ...{ do: 'chat', name: 'chat', level: 'causal', timeoutMs: 20_000, movesAfter: 2 },
  turns: (['function', 'function', 'request', 'function'] as const).map((by, turn) => ({
    ...{ by, afterMs: 20, starts: turn === 0, sends: true },
  })),
};
const crash: MachineFault = {
  ...{ id: 'crash', host: 'h1', atMs: 0, kind: 'crash', isSilent: false, restartAfterMs: 500 },
  aim: { moment: 'committed', count: 2, at: 'controller' },
};
const scenario = withNeedsOf({
  ...FAULT_FREE_SCENARIO,
  clients: [[step]],
  machines: { count: 3, leaseMs: 4_000, faults: [crash], hasServices: true },
});

test('[NAME1] each message reaches one round, in its order, and the checker knows the opposite', async () => {
  const { history } = await runMachines('1', scenario, { isStrict: false });
  expect(violationsIn(history, scenario)).toEqual([]);
  const key = chatKeyOf('chat', 0);
  const log = JSON.parse(history.find((one) => one.kind === 'effects')!.values.get(key)!);
  expect(log.heard).toEqual([0, 1, 2, 3]);
  const alarmsOf = (...heard: number[]) => {
    const values = new Map([[key, JSON.stringify({ ...log, heard })]]);
    const changed = history.map((one) => (one.kind === 'effects' ? { ...one, values } : one));
    return checkChats(changed, scenario).map(({ sentence }) => sentence);
  };
  expect(alarmsOf(0, 1, 1, 2, 3)).toEqual(['chat has received the message 1 2 times']);
  expect(alarmsOf(0, 2, 1, 3)).toEqual(['chat has received its messages in the order 0, 2, 1, 3']);
  expect(alarmsOf(0, 1, 2)).toEqual(['chat has not received the message 3, and nobody was told']);
  expect(alarmsOf(1, 2, 3)).toContain(
    'chat has not received the message 0, which followed its start',
  );
});

test('[NAME1] a request must not overtake the message of a function, however long it has waited', () => {
  const atUs = 3_000_000;
  const log = { turn: 1, heard: [2, 1] };
  const history = [
    { kind: 'looked-up', name: 'chat/1', status: 'succeeded', isLast: false },
    { kind: 'requested', what: 'chat message', name: 'chat/2', outcome: 'ok', sinceUs: 0, atUs },
    { kind: 'effects', values: new Map([[chatKeyOf('chat', 0), JSON.stringify(log)]]) },
  ];
  expect(checkChats(history, scenario).map(({ sentence }) => sentence)).toEqual([
    'chat has received its messages in the order 2, 1',
  ]);
});

test.each(['1', '3'])(
  '[NAME1] seed %s: a worker’s wrong clock does not reorder messages',
  async (seed) => {
    const turns = Array.from({ length: 12 }, (_, turn) => ({
      ...({ by: 'function', afterMs: 0 } as const),
      ...{ starts: turn === 0, sends: true },
    }));
    const names = ['chatA', 'chatB', 'chatC', 'chatD'];
    const skewed = withNeedsOf({
      ...FAULT_FREE_SCENARIO,
      workers: [5_000, 0].map((skewMs, at) => ({
        ...{ id: `w${at + 1}`, executors: 1 },
        clock: { skewMs, driftPpm: 0 },
      })),
      network: {
        ...FAULT_FREE_SCENARIO.network,
        slowShare: 0.2,
        slowUs: { min: 5_000, max: 100_000 },
      },
      // Several concurrently, so that the calls of each go to both workers.
      clients: names.map((name) => [{ ...step, name, movesAfter: undefined, turns }]),
      machines: { count: 3, leaseMs: 4_000, faults: [], hasServices: true },
    });
    const { history } = await runMachines(seed, skewed, { isStrict: false });
    const { values } = history.find((one) => one.kind === 'effects')!;
    for (const name of names)
      expect(JSON.parse(values.get(chatKeyOf(name, 0))!).heard).toEqual([...turns.keys()]);
  },
);

test.each([0, 30, 60])(
  '[NAME1] a message reaches the start of its own commit, although the controller drains after %s ms',
  async (atMs) => {
    const drain: MachineFault = {
      id: 'drain',
      host: 'h1',
      atMs,
      kind: 'drain',
      restartAfterMs: 500,
    };
    const draining = withNeedsOf({
      ...FAULT_FREE_SCENARIO,
      diskUs: { min: 30_000, max: 30_000 },
      clients: [[{ ...step, movesAfter: undefined }]],
      machines: { count: 3, leaseMs: 4_000, faults: [drain], hasServices: true },
    });
    const { history } = await runMachines('1', draining, { isStrict: false });
    expect(violationsIn(history, draining)).toEqual([]);
  },
);
