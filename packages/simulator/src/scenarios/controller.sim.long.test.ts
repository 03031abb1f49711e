// The controller's services on three machines, while the controller dies.
import { succeed, valueOf } from '@stormglass/core';
import { CONTROLLER } from '@stormglass/runtime';
import { describe, expect, test } from 'vitest';
import { violationsIn } from '../checks/check-workload.ts';
import type { Planted } from '../cluster/planted.ts';
import { type MachinesHandle, type MachinesOptions, runMachines } from '../run/run-machines.ts';
import { submit, valuesOf } from '../run/service-requests.ts';
import { definitionOf } from '../schedule/definitions.ts';
import type { MachineFault } from '../schedule/machines-plan.ts';
import { FAULT_FREE_SCENARIO, type ClientStep, type Scenario } from '../schedule/scenario.ts';
import { SERVICE_KEYS } from '../schedule/service-steps.ts';
import { stayHome } from '../workload/home-keys.ts';
import { leaveEffect } from '../workload/leave-effect.ts';
import { start } from '../world/script.ts';
import { WALL_START_MS } from '../world/sim-clock.ts';

const IN_AN_HOUR = new Date(WALL_START_MS + 3_600_000).toISOString();
const starter = {
  name: 'starter',
  parameters: [],
  script: () => start(stayHome.name, {}, IN_AN_HOUR),
};

/** Plays the clients, which must break no rule. */
async function play(
  clients: Scenario['clients'],
  faults: readonly MachineFault[],
  options: MachinesOptions = {},
) {
  const scenario: Scenario = {
    ...FAULT_FREE_SCENARIO,
    storages: ['s1', 's2', 's3', 's4', 's5', 's6'],
    functions: [leaveEffect, stayHome, starter],
    clients,
    machines: { count: 3, leaseMs: 4_000, faults, hasServices: true },
  };
  const played = await runMachines('1', scenario, { isStrict: false, ...options });
  expect(violationsIn(played.history, scenario)).toEqual([]);
  return played;
}

const crashAt = (aim: MachineFault['aim']): MachineFault => ({
  ...{ id: 'crash', host: 'h1', atMs: 0, aim },
  ...{ kind: 'crash', isSilent: false, restartAfterMs: 1_000 },
});

test('C7: accepted invocations and due times take effect once and are found, although the controller dies', async () => {
  // The first ones end before the crash, the next outlast the controller's move, and the last come after it.
  const lanes = Array.from({ length: 10 }, (_, lane) =>
    Array.from({ length: 20 }, (_unused, at): readonly ClientStep[] => {
      const [name, workMs] = [`accepted${lane}-${at}`, (at % 5) ** 2 * 400];
      return [
        { do: 'accept', name, level: 'lww', workMs, hasKey: true },
        { do: 'wait', durationMs: 100 },
      ];
    }).flat(),
  );
  const due = { everyMs: 1_000 };
  const ticks: ClientStep = { do: 'schedule', name: 'tick', level: 'lww', workMs: 1, due };
  let listed: unknown;
  const steerMachines = async ({ machines, queue }: MachinesHandle): Promise<void> => {
    await queue.wait(25_000);
    const { runs } = machines.holderOf(CONTROLLER)!.services!.all;
    const all = (await runs.list({ targets: [] }, 1_000)).runs.filter(({ trigger }) => !trigger);
    const hosts = all.map(({ workers }) => Math.floor(Number(workers[0]?.slice(1)) / 16));
    listed = { runs: all.length, machines: new Set(hosts).size };
  };
  const crash = crashAt({ moment: 'answered', count: 120, at: 'controller' });
  const { history, faults } = await play([...lanes, [ticks]], [crash], { steerMachines });
  expect(faults.get('machine crash')).toBe(1);
  expect(history.filter((entry) => entry.kind === 'looked-up' && entry.isLast)).toHaveLength(200);
  // The crashed machine's successor has a number of its own.
  expect(listed).toEqual({ runs: 200, machines: 4 });
});

describe('invocations on three machines', () => {
  const step = { do: 'accept', level: 'lww', workMs: 9_000, hasKey: false } as const;
  const running = ({ machines }: MachinesHandle) =>
    machines.serving.map(({ serving }) => serving!.client.unansweredInvocations);

  test('those that are accepted together are spread evenly', async () => {
    let counts: unknown;
    const steerMachines = async (handle: MachinesHandle): Promise<void> => {
      await handle.queue.wait(2_000);
      counts = running(handle);
    };
    const burst = Array.from({ length: 9 }, (_, at) => [{ ...step, name: `accepted${at}` }]);
    await play(burst, [], { steerMachines });
    expect(counts).toEqual([3, 3, 3]);
  });

  const leader = async ({ machines, queue }: MachinesHandle) => {
    while (machines.holderOf(CONTROLLER)?.services?.isLeading !== true) await queue.wait(20);
    return machines.holderOf(CONTROLLER)!;
  };
  const statuses = async (handle: MachinesHandle) => {
    const { runs } = await (await leader(handle)).services!.all.runs.list({ targets: [] }, 100);
    return runs.map(({ status }) => status).toSorted();
  };
  const nine = Array.from({ length: 9 }, (_, at) => ({ ...step, name: `accepted${at}` }));

  test('an accepted one goes to the least busy, and to another when that one ends', async () => {
    const steerMachines = async (handle: MachinesHandle): Promise<void> => {
      const { machines, queue } = handle;
      await queue.wait(500);
      expect(running(handle)).toEqual([3, 3, 3]);
      const controller = await leader(handle);
      machines.crash(machines.serving.find((one) => one !== controller)!.host, 8_000);
      await queue.wait(6_000);
      expect(running(handle).toSorted((a, b) => a - b)).toEqual([4, 5]);
    };
    await play([nine], [], { steerMachines });
  });

  test('the next controller takes accepted ones over where they run, and can cancel one', async () => {
    const steerMachines = async (handle: MachinesHandle): Promise<void> => {
      const { machines, queue } = handle;
      const first = await leader(handle);
      for (const invocation of nine) await submit(first.services!.all, invocation, true);
      await queue.wait(500);
      expect(running(handle)).toEqual([3, 3, 3]);
      machines.crash(first.host, 16_000);
      expect(await statuses(handle)).toEqual(Array(9).fill('running'));
      await queue.wait(500);
      expect(running(handle).reduce((sum, count) => sum + count)).toBe(9);
      const { runs, cluster } = (await leader(handle)).services!.all;
      await runs.cancel((await runs.list({ targets: [] }, 1)).runs[0]!.id);
      await queue.wait(10_000);
      expect(await statuses(handle)).toEqual(['cancelled', ...Array(8).fill('succeeded')]);
      const schedulers = machines.serving.map(({ serving }) => serving!.client.schedulerStatus());
      const completed = (await Promise.all(schedulers)).map((status) => status.completed);
      expect(completed.reduce((sum, count) => sum + count)).toBe(9);
      const { entries } = await cluster.gateway.scan({
        prefix: `${SERVICE_KEYS}count/`,
        limit: 99,
      });
      expect(entries.map(([, count]) => valueOf(count))).toEqual(Array(8).fill('1'));
    };
    await play([], [], { steerMachines });
  });

  test('[SVC6] a start that was cancelled stays so when the next controller gets its note', async () => {
    let keepsNotes = true;
    const machine: Planted['machine'] = (options, create) => {
      const { ports } = options;
      const send: typeof ports.transport.send = (to, message) => {
        if (!keepsNotes || message.type !== 'storage.remove-notes')
          ports.transport.send(to, message);
      };
      return create({ ...options, ports: { ...ports, transport: { send } } });
    };
    const steerMachines = async (handle: MachinesHandle): Promise<void> => {
      const { machines, queue } = handle;
      const first = await leader(handle);
      const { invocations, runs } = first.services!.all;
      const request = { arguments: new Map(), consistency: 'lww', trace: false } as const;
      const target = { kind: 'function', name: 'starter' } as const;
      await invocations.submit(succeed({ ...request, target }), undefined, false);
      await queue.wait(500);
      await runs.cancel((await runs.list({ targets: [], status: ['suspended'] }, 1)).runs[0]!.id);
      await queue.wait(500);
      expect(await statuses(handle)).toEqual(['cancelled', 'succeeded']);
      machines.crash(first.host, 0);
      keepsNotes = false;
      await leader(handle);
      await queue.wait(3_000);
      expect(await statuses(handle)).toEqual(['cancelled', 'succeeded']);
    };
    await play([], [], { steerMachines, plant: () => ({ machine }) });
  });

  test('runs that end while no machine is the controller reach the next one', async () => {
    const steerMachines = async (handle: MachinesHandle): Promise<void> => {
      const { machines } = handle;
      const controller = await leader(handle);
      const other = machines.serving.find((one) => one !== controller)!.services!.all;
      // It writes nothing, so it needs none of the controller's storage nodes.
      const request = succeed({
        target: { kind: 'function', name: stayHome.name },
        ...{ arguments: new Map(), consistency: 'lww', trace: false },
      } as const);
      machines.crash(controller.host, 0);
      const ids: unknown[] = [];
      for (const _ of [1, 2]) {
        const ended = await other.invocations.submit(request, undefined, false);
        ids.unshift(ended.ok && 'answer' in ended.value && ended.value.answer.invocation);
      }
      expect(machines.holderOf(CONTROLLER)).toBeUndefined();
      const { runs } = await (await leader(handle)).services!.all.runs.list({ targets: [] }, 9);
      expect(runs.map(({ id }) => id)).toEqual(ids);
    };
    await play([], [], { steerMachines });
  });
});

test('C8: no machine runs a function that was replaced, renamed or deleted, even while one dies', async () => {
  const steerMachines = async ({ machines, queue }: MachinesHandle): Promise<void> => {
    const catalog = async () => {
      while (machines.holderOf(CONTROLLER)?.services?.isLeading !== true) await queue.wait(20);
      return machines.holderOf(CONTROLLER)!.services!.all.catalog;
    };
    const expectAll = (name: string, source: string | undefined): void => {
      expect(machines.serving.length).toBeGreaterThan(1);
      for (const { serving } of machines.serving)
        expect(serving!.client.registry.function(name)?.source).toBe(source);
    };
    const put = async (name: string, source: string): Promise<void> => {
      const saved = await (
        await catalog()
      ).putFunction({ ...definitionOf(leaveEffect), name, source });
      expect(saved.ok).toBe(true);
      expectAll(name, source);
    };
    for (const dying of ['nobody', 'another', 'controller']) {
      const controller = machines.holderOf(CONTROLLER);
      const victim = machines.serving.find(
        (one) => (one === controller) === (dying === 'controller'),
      );
      await put('first', `made before ${dying} dies`);
      if (dying !== 'nobody') machines.crash(victim!.host, 0);
      await put('first', 'replaced');
      expect(await (await catalog()).rename('function', 'first', 'second')).toEqual(
        succeed(undefined),
      );
      await put('second', 'renamed');
      expectAll('first', undefined);
      const { functions } = await catalog();
      expect(functions.find('first')?.source).toBe('renamed');
      expect((await (await catalog()).remove('function', 'second')).ok).toBe(true);
      expectAll('second', undefined);
      expect(functions.find('first')).toBeUndefined();
      await machines.whenWhole();
    }
  };
  expect((await play([], [], { steerMachines })).faults.get('machine crash')).toBe(2);
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'a batch is whole or undone if the controller dies at its save %i',
  async (count) => {
    const clients = (['dag', 'triggers', 'history'] as const).map((endsWith): ClientStep[] => [
      { do: 'batch', name: endsWith, version: 1, endsWith },
      { do: 'wait', durationMs: 1_000, isFromStart: true },
      { do: 'batch', name: endsWith, version: 2, endsWith },
    ]);
    const crash = { ...crashAt({ moment: 'saved', count, at: 'controller' }), atMs: 1_000 };
    const { history } = await play(clients, [crash]);
    expect(history).toContainEqual(
      expect.objectContaining({ what: 'batch', outcome: 'unanswered' }),
    );
  },
);

test('a batch whose undoing a full engine has refused is undone when there is room', async () => {
  const batchOf = (version: number): ClientStep => ({
    do: 'batch',
    name: 'b',
    version,
    endsWith: 'history',
  });
  const waitUntil = (durationMs: number): ClientStep => ({
    do: 'wait',
    durationMs,
    isFromStart: true,
  });
  const full: MachineFault = {
    ...{ id: 'full', host: 'h1', atMs: 1_000, durationMs: 2_000 },
    ...{ kind: 'engine', manner: 'full', hitsAll: true, share: 1, lateMs: 0 },
    aim: { moment: 'committed', count: 3, at: 'controller' },
  };
  const { history } = await play(
    [[batchOf(1), waitUntil(1_100), batchOf(2), waitUntil(4_000)]],
    [full],
  );
  expect(history).toContainEqual(expect.objectContaining({ version: 2, outcome: 'storage-full' }));
});

const calledTimesOf = (history): number[] =>
  history.flatMap((entry) =>
    entry.kind === 'service-call' && entry.scheduledAt ? Date.parse(entry.scheduledAt) : [],
  );

test('a schedule skips no time because a machine that drains has held up its run', async () => {
  const due = { everyMs: 1_000 };
  const ticks: ClientStep = { do: 'schedule', name: 'tick', level: 'lww', workMs: 200, due };
  const steerMachines = async ({ machines, queue }: MachinesHandle): Promise<void> => {
    const isRunner = (member: (typeof machines.serving)[number]): boolean =>
      member !== machines.holderOf(CONTROLLER) && member.serving!.client.unansweredInvocations > 0;
    while (!machines.serving.some(isRunner)) await queue.wait(10);
    const { host } = machines.serving.find(isRunner)!;
    machines.drain(host, 0);
    await queue.wait(100);
    machines.pause(host, 2_500);
    await queue.wait(6_000);
  };
  // This keeps the controller busy, so that another machine gets the due times.
  const busy: ClientStep = {
    do: 'accept',
    name: 'busy',
    level: 'lww',
    workMs: 5_000,
    hasKey: false,
  };
  const { history } = await play([[busy, ticks]], [], { steerMachines });
  const timesMs = calledTimesOf(history);
  expect(timesMs).toEqual(timesMs.map((_, at) => timesMs[0]! + at * due.everyMs));
});

test.each([2_500, 9_000])(
  'a schedule skips no time because one machine has lost the engine for %i ms',
  async (durationMs) => {
    const due = { everyMs: 1_000 };
    const ticks: ClientStep = { do: 'schedule', name: 'tick', level: 'lww', workMs: 1, due };
    for (const host of ['h1', 'h2', 'h3']) {
      const cut: MachineFault = {
        ...{ id: 'cut', host, atMs: 2_000, durationMs },
        ...{ kind: 'engine', manner: 'outage', hitsAll: false, share: 1, lateMs: 0 },
      };
      const { history } = await play([[ticks, { do: 'wait', durationMs: 12_000 }]], [cut]);
      const timesMs = [...new Set(calledTimesOf(history))];
      expect(timesMs, host).toEqual(timesMs.map((_, at) => timesMs[0]! + at * due.everyMs));
    }
  },
);

test('a controller that stops hands over immediately, and the next has the handler of a call that then fails', async () => {
  const steerMachines = async ({ machines, queue }: MachinesHandle): Promise<void> => {
    while (machines.controller === undefined) await queue.wait(10);
    const old = machines.controller;
    const { catalog, invocations } = old.services!.all;
    const handler = stayHome;
    await catalog.putFunction({
      ...definitionOf(leaveEffect),
      onFailure: { function: handler.name },
    });
    const request = {
      target: { kind: 'function', name: leaveEffect.name },
      arguments: new Map([[leaveEffect.name, valuesOf({ name: 'x', workMs: 3_000, fails: true })]]),
      ...({ consistency: 'lww', trace: false } as const),
    } as const;
    const answer = invocations.submit(succeed(request), undefined, false);
    machines.drain(old.host, 0);
    await queue.wait(1_000);
    const next = machines.controller;
    expect([next === undefined, next === old, invocations.calls.length]).toEqual([false, false, 1]);
    expect(await answer).toMatchObject({
      value: { answer: { failure: { type: 'function-failed' } } },
    });
    await old.lost;
    await queue.wait(1_000);
    const { runs } = await next.services!.all.runs.list({ targets: [] }, 10);
    expect(runs.map(({ program, status }) => [program.name, status])).toEqual([
      [handler.name, 'succeeded'],
      [leaveEffect.name, 'failed'],
    ]);
  };
  await play([], [], { steerMachines });
});

test('a call that outlasts its controller frees its slot before its caller is answered', async () => {
  const callOf = (name: string, workMs: number) =>
    succeed({
      target: { kind: 'function', name: leaveEffect.name },
      arguments: new Map([[leaveEffect.name, valuesOf({ name, workMs })]]),
      consistency: 'lww',
      trace: false,
    } as const);
  const outcomes: string[] = [];
  const steerMachines = async ({ machines, queue }: MachinesHandle): Promise<void> => {
    const call = async (name: string, workMs: number): Promise<void> => {
      const { invocations } = machines.controller!.services!.all;
      const answer = await invocations.submit(callOf(name, workMs), undefined, false);
      outcomes.push(`${name} ${answer.ok ? answer.value.status : answer.failure.type}`);
    };
    while (machines.controller === undefined) await queue.wait(10);
    const old = machines.controller;
    await old.services!.all.catalog.putFunction({
      ...definitionOf(leaveEffect),
      limits: [{ concurrent: 1 }],
    });
    const first = call('first', 3_000);
    machines.drain(old.host, 0);
    await queue.wait(1_000);
    expect(machines.controller).not.toBe(old);
    await call('during', 1);
    await first;
    await call('after', 1);
  };
  await play([], [], { steerMachines });
  expect(outcomes).toEqual(['during too-many-runs', 'first ended', 'after ended']);
});
