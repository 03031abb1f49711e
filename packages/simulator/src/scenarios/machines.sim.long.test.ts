// Three machines under load, while one of them or the engine fails. Clients change machine with every call.
import { type ConsistencyLevel, allLevels, must, valueOf, versionOf } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { violationsIn } from '../checks/check-workload.ts';
import { lostAttemptsIn } from '../checks/lost-attempts.ts';
import { type MachinesHandle, type MachinesOptions, runMachines } from '../run/run-machines.ts';
import { hostsOf, type MachineFault } from '../schedule/machines-plan.ts';
import { FAULT_FREE_SCENARIO, type ClientStep, type Scenario } from '../schedule/scenario.ts';
import { COUNTER, perform } from '../workload/drawn-plan.ts';
import { CROWD_DAG } from '../workload/workload.ts';

const HOSTS = hostsOf(3);
const PAUSE_MS = 1_000;
const WAIT_MS_MAX = 7_000;

const calling = (invocation: string, level: ConsistencyLevel, plan: readonly unknown[]) =>
  ({
    do: 'invoke',
    invocation,
    dag: CROWD_DAG.name,
    arguments: new Map([['n1', new Map([['plan', { value: plan }]])]]),
    level,
    continuesSession: true,
    idempotencyKey: invocation,
  }) satisfies ClientStep;

/** Two clients, whose calls each add 1 and write two more keys. */
const loadOf = (calls: number, level: ConsistencyLevel = 'causal') =>
  ['a', 'b'].map((own) =>
    Array.from({ length: calls }, (_, index): readonly ClientStep[] => {
      const name = `${own}${index}`;
      const plan = [
        { get: 'c' },
        { add: COUNTER },
        { put: own, value: name },
        { put: 'c', value: `${name}c` },
      ];
      return [calling(name, level, plan), { do: 'wait', durationMs: PAUSE_MS }];
    }).flat(),
  );

const scenarioOf = (
  clients: Scenario['clients'],
  faults: readonly MachineFault[] = [],
): Scenario => ({
  ...FAULT_FREE_SCENARIO,
  storages: ['s1', 's2', 's3', 's4', 's5', 's6'],
  functions: [perform],
  dags: [CROWD_DAG],
  clients,
  machines: { count: HOSTS.length, leaseMs: 4_000, faults },
});

/** Plays the scenario, which must break no rule. */
async function play(scenario: Scenario, options: MachinesOptions = {}) {
  const { history, faults } = await runMachines('1', scenario, {
    isStrict: false,
    keepsEvents: false,
    ...options,
  });
  expect(violationsIn(history, scenario)).toEqual([]);
  const answers = history.filter((entry) => entry.kind === 'answer');
  // A client calls again one pause after its last answer.
  const waitsMs = ['a', 'b'].flatMap((own) => {
    const times = answers
      .filter((answer) => answer.invocation.startsWith(own))
      .map(({ atUs }) => atUs / 1000);
    return times.slice(1).map((atMs, index) => atMs - times[index]! - PAUSE_MS);
  });
  const counter = history.findLast((entry) => entry.kind === 'stored' && entry.key === COUNTER);
  return {
    history,
    faults: Object.fromEntries(faults),
    failures: answers.flatMap(({ failure }) => failure ?? []),
    waitMsMax: Math.max(...waitsMs),
    counter: counter?.kind === 'stored' ? counter.capsule : undefined,
  };
}

const crashOf = (host: string, atMs: number): MachineFault => ({
  id: `crash of ${host}`,
  kind: 'crash',
  host,
  atMs,
  afterMessages: 12,
  isSilent: false,
  restartAfterMs: 1_000,
});
const crashesInTurn = HOSTS.map((host, index) => crashOf(host, 990 + index * 8_000));

describe('a machine dies', () => {
  test.each(allLevels)(
    'C1, C6: each in turn, and sessions at %s continue within 7 s',
    async (level) => {
      const played = await play(scenarioOf(loadOf(16, level), crashesInTurn));
      expect(played.faults).toMatchObject({ 'machine crash': 3 });
      expect([played.failures, valueOf(played.counter!)]).toEqual([[], '32']);
      expect(played.waitMsMax).toBeGreaterThan(2_000);
      expect(played.waitMsMax).toBeLessThan(WAIT_MS_MAX);
    },
  );

  test('a request with an idempotency key that runs on several machines takes effect once', async () => {
    const scenario = scenarioOf(loadOf(8), crashesInTurn.slice(0, 1));
    const played = await play({ ...scenario, machines: { ...scenario.machines!, patienceMs: 1 } });
    expect(played.history.filter(({ kind }) => kind === 'attempt').length).toBeGreaterThan(20);
    expect([played.failures, valueOf(played.counter!)]).toEqual([[], '16']);
  });

  test('C2: one that was paused for 10 s answers nothing old, and ends', async () => {
    const keys = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
    const answered: unknown[] = [];
    const steerMachines = async ({ machines, queue }: MachinesHandle): Promise<void> => {
      const [stopped, other] = machines.serving.map(
        ({ serving }) => must(serving, 'It serves').client,
      );
      for (const key of keys) await stopped!.put(key, '"old"');
      machines.pause('h1', 10_000);
      for (const key of keys) await other!.put(key, '"new"');
      for (const key of keys)
        void stopped!.get(key).then((found) => answered.push(found && valueOf(found)));
      await queue.wait(10_000);
    };
    const played = await play(scenarioOf([]), { steerMachines });
    expect(answered).not.toContain('"old"');
    expect(played.faults).toMatchObject({ 'machine ended': 1 });
  });
});

test('C5: of two writes with one tag, through two machines, one succeeds', async () => {
  const races = Array.from({ length: 4 }, (_, client) =>
    Array.from({ length: 50 }, (_unused, round): ClientStep => {
      const values = [`left ${client}.${round}`, `right ${client}.${round}`];
      return { do: 'race', key: `raced${client}`, values };
    }),
  );
  const { history } = await play(scenarioOf(races));
  const puts = history.filter((entry) => entry.kind === 'put');
  const pairs = [...Map.groupBy(puts, ({ key, ifTag }) => `${key} ${ifTag}`).values()];
  expect(pairs.map((pair) => pair.map(({ failure }) => failure ?? 'ok').toSorted())).toEqual(
    Array.from({ length: 200 }, () => ['ok', 'version-conflict']),
  );
  for (const { key, version } of history.filter((entry) => entry.kind === 'final'))
    expect(version).toEqual(puts.findLast((put) => put.key === key && !put.failure)?.version);
});

test('C15, C16: a replica dies under load; the count is exact, and a delete brings nothing back', async () => {
  const steerMachines = async ({ machines, queue }: MachinesHandle): Promise<void> => {
    let likes = 0;
    const gateway = (at = 0) => machines.serving[at % machines.serving.length]!.serving!.client;
    const like = async (): Promise<void> => {
      likes += 1;
      const { failure } = await gateway(likes).invoke({
        invocation: `like${likes}`,
        target: { dag: CROWD_DAG.name },
        arguments: new Map([['n1', new Map([['plan', { value: '[{"add":"likes"}]' }]])]]),
        consistency: allLevels[likes % allLevels.length],
        trace: false,
      });
      expect(failure).toBeUndefined();
    };
    const likeAtOnce = (length: number) => Promise.all(Array.from({ length }, like));
    const expectReplicas = async (value: string) => {
      await queue.wait(PAUSE_MS);
      const { holders } = (await gateway().replicas('likes'))!;
      expect(holders.map((holder) => valueOf(holder.value))).toEqual([value, value, value]);
      return holders.map(({ node }) => machines.holderOf(node)!);
    };
    await like();
    await gateway().replicas('likes', 3);
    await likeAtOnce(30);
    const holders = await expectReplicas('31');
    expect(new Set(holders).size).toBe(3);

    // Its last likes are acknowledged, and have not reached the other holders yet.
    await likeAtOnce(30);
    machines.crash(holders[1]!.host, 0);
    await likeAtOnce(30);
    expect(valueOf((await gateway().get('likes'))!)).toBe('91');
    await machines.whenWhole();
    await expectReplicas('91');

    await like();
    expect(await gateway(1).delete('likes')).toMatchObject({ ok: true });
    await gateway(2).put('likes', '"text"');
    await gateway().replicas('likes', 3);
    await expectReplicas('"text"');
    expect(valueOf((await gateway(1).get('likes'))!)).toBe('"text"');
  };
  const options = { steerMachines, isStrict: false, recordsRest: false };
  const { faults } = await runMachines('1', scenarioOf([]), options);
  expect(faults.get('machine crash')).toBe(1);
});

describe('the engine and the links', () => {
  const outage = { kind: 'engine', manner: 'outage', hitsAll: true, share: 1, lateMs: 0 } as const;

  test('C9: a failover of 25 s ends no machine and loses nothing', async () => {
    const fault = {
      ...outage,
      id: 'failover',
      host: 'h1',
      atMs: 990,
      afterMessages: 12,
      durationMs: 25_000,
    };
    const played = await play(scenarioOf(loadOf(5), [fault]));
    expect(played.waitMsMax).toBeGreaterThan(20_000);
    expect([played.failures, valueOf(played.counter!)]).toEqual([[], '10']);
    expect(played.faults).not.toHaveProperty('machine ended');
  });

  test('C10: of two machines without a link, one leaves within 15 s', async () => {
    const steerMachines = async ({ machines, queue }: MachinesHandle): Promise<void> => {
      machines.links.partition('cut', 'cut', 'h1', ['h2']);
      await queue.wait(15_000);
      expect(machines.ends.map(({ reason }) => reason)).toEqual(['cut-off']);
      machines.links.heal('cut');
    };
    const played = await play(scenarioOf(loadOf(4)), { steerMachines });
    expect([played.failures, valueOf(played.counter!)]).toEqual([[], '8']);
  });
});

describe('planned changes', () => {
  test('C11: all are replaced 20 times without an error, and a hot clock stops growing', async () => {
    const clockSizes: number[] = [];
    let calls = 0;
    const steerMachines = async ({ machines, queue }: MachinesHandle): Promise<void> => {
      const add = async ({ serving }: (typeof machines.serving)[number]): Promise<void> => {
        calls += 1;
        const { failure } = await serving!.client.invoke({
          invocation: `add${calls}`,
          target: { dag: CROWD_DAG.name },
          arguments: new Map([['n1', new Map([['plan', { value: '[{"add":"hot"}]' }]])]]),
          consistency: 'causal',
          trace: false,
        });
        expect(failure).toBeUndefined();
      };
      for (const host of Array.from({ length: 20 }, () => HOSTS).flat()) {
        machines.drain(host, 0);
        const startUs = queue.nowUs;
        await Promise.all(machines.serving.map(add));
        expect(queue.nowUs - startUs).toBeLessThan(1_000_000);
        await machines.whenWhole();
        clockSizes.push(versionOf((await machines.stored()).get('hot')).size);
      }
      expect(valueOf((await machines.stored()).get('hot')!)).toBe(`${calls}`);
    };
    const played = await play(scenarioOf([]), { steerMachines });
    expect(played.faults).toMatchObject({ 'machine drain': 60 });
    expect(played.faults).not.toHaveProperty('machine ended');
    expect(clockSizes.at(-1)).toBe(clockSizes[30]);
  });
});

describe('a commit is interrupted after its keys were promised', () => {
  /** Writes six absent keys as counters. `victim` names the node whose machine dies before the first merge. */
  async function interrupt(
    victim: (coordinator: string, participant: string) => string,
    moment: string,
  ) {
    const keys = ['k1', 'k2', 'k3', 'k4', 'k5', 'k6'];
    const outcomes: (string | undefined)[] = [];
    let onMessage: MachinesOptions['onDelivery'];
    const steerMachines = async ({ machines, queue }: MachinesHandle): Promise<void> => {
      const { ring } = machines.serving[0]!.serving!;
      const coordinator = ring.ownerOf('user', 'k1');
      const first = machines.holderOf(coordinator)!;
      const key = keys.find(
        (candidate) => machines.holderOf(ring.ownerOf('user', candidate)) !== first,
      )!;
      const dying = machines.holderOf(victim(coordinator, ring.ownerOf('user', key)))!;
      const crashed = Promise.withResolvers<void>();
      onMessage = (to, message) => {
        const isDue = message.type === moment && 'from' in message;
        if (!isDue || ![to, message.from].includes(`storage/${ring.ownerOf('user', key)}`)) return;
        machines.crash(dying.host, 0);
        crashed.resolve();
      };
      void first.serving!.client.invoke({
        invocation: 'counters',
        target: { dag: CROWD_DAG.name },
        arguments: new Map([
          ['n1', new Map([['plan', { value: JSON.stringify(keys.map((add) => ({ add }))) }]])],
        ]),
        trace: false,
      });
      await crashed.promise;
      onMessage = undefined;
      const startUs = queue.nowUs;
      const { client } = machines.serving.findLast((one) => one !== first)!.serving!;
      const put = async () =>
        client.write({ key, value: '"text"', precondition: { ifNoneMatch: '*' } });
      let written = await (dying === first ? put() : client.put(key, '"text"'));
      const untilUs = dying === first ? startUs + WAIT_MS_MAX * 1000 : 0;
      while (!written.ok && queue.nowUs < untilUs) {
        await queue.wait(200);
        written = await put();
      }
      expect(queue.nowUs - startUs).toBeLessThan(WAIT_MS_MAX * 1000);
      outcomes.push(written.ok ? undefined : written.failure.type);
      await machines.whenWhole();
      await queue.wait(1_000);
      outcomes.push(...Array.from((await machines.stored()).values(), (capsule) => capsule.kind));
    };
    const onDelivery: MachinesOptions['onDelivery'] = (to, message) => onMessage?.(to, message);
    await runMachines('1', scenarioOf([]), { steerMachines, onDelivery, recordsRest: false });
    return outcomes;
  }

  test('C3: the next holder of a participant refuses another kind, and the commit is whole', async () => {
    const outcomes = await interrupt((_, participant) => participant, 'storage.merge');
    expect(outcomes).toEqual(['lattice-mismatch', ...Array.from({ length: 6 }, () => 'counter')]);
  });

  test('C4: if the coordinator dies with its scheduler, a key takes any kind within 7 s', async () => {
    expect(await interrupt((coordinator) => coordinator, 'storage.write-result')).toEqual([
      undefined,
      'register',
    ]);
  });
});

test('a client continues when a full engine refuses its request for replicas', async () => {
  const steps: readonly ClientStep[] = [
    calling('a0', 'lww', [{ add: COUNTER }]),
    { do: 'wait', durationMs: PAUSE_MS },
    { do: 'replicate', key: COUNTER, count: 3 },
  ];
  const full: MachineFault = {
    ...{ id: 'full', host: 'h1', atMs: PAUSE_MS / 2, durationMs: PAUSE_MS },
    ...{ kind: 'engine', manner: 'full', hitsAll: true, share: 1, lateMs: 0 },
  };
  const { history } = await play(scenarioOf([steps], [full]));
  expect(history.find((entry) => entry.kind === 'replicas')?.holders).toHaveLength(1);
});

test('[SIM17] a merge that only a replica has stored under its own dot is not taken for lost', async () => {
  const adds = Array.from({ length: 30 }, (_, at) => calling(`a${at}`, 'lww', [{ add: COUNTER }]));
  const steps: readonly ClientStep[] = [
    calling('first', 'lww', [{ add: COUNTER }]),
    { do: 'replicate', key: COUNTER, count: 3 },
    { do: 'wait', durationMs: PAUSE_MS },
    ...adds,
  ];
  const { history, failures } = await play(scenarioOf([steps]));
  expect([failures, [...lostAttemptsIn(history)]]).toEqual([[], []]);
});
