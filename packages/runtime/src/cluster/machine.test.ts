// Machines that join, fail and leave, on the in-memory fake of PostgreSQL.
import { describe, expect, test } from 'vitest';
import { memberlessState, readClusterState, stateText } from '../membership/cluster-state.ts';
import { CONTROLLER } from '../ports/engine.ts';
import { MachineStage, type StagedMachine } from '../testkit/machine-stage.ts';
import { Timekeeper } from '../time/timekeeper.ts';

const CODE = { language: 'javascript', source: '', javascript: '' } as const;
const FUNCTION = {
  name: 'f',
  version: 0,
  parameters: [],
  ...CODE,
  timeoutMs: 60_000,
  memoryMb: 32,
};

async function threeMachines() {
  const stage = new MachineStage();
  const [a, b, c] = [await stage.start(), await stage.start(), await stage.start()];
  return { stage, a, b, c };
}

const membersOf = ({ machine }: StagedMachine): string[] =>
  machine.view().machines.map(({ id, incarnation }) => `${id}.${incarnation}`);

/** A key of a storage node that this machine holds. */
function keyAt(holder: StagedMachine): string {
  const keys = Array.from({ length: 100 }, (_, index) => `k${index}`);
  return keys.find((key) => holder.nodes.includes(holder.ready.client.ownerOf(key))) ?? '';
}

const put = (stage: MachineStage, through: StagedMachine, key: string, value: string) =>
  stage.result(through.ready.client.put(key, value));

const read = async (stage: MachineStage, through: StagedMachine, key: string): Promise<string> =>
  JSON.stringify(await stage.result(through.ready.client.get(key)));

const invoke = ({ ready }: StagedMachine) =>
  ready.client.invoke({
    invocation: 'i1',
    target: { function: 'absent' },
    arguments: new Map(),
    trace: false,
  });

/** Changes the state as another release or an import would. */
async function rewrite(stage: MachineStage, fields: object): Promise<void> {
  const { epoch, state } = await stage.engine.view();
  const next = JSON.stringify({ ...(JSON.parse(state) as object), ...fields });
  await stage.engine.change({ epoch, state: next, ended: [], joined: [], moved: [] });
}

describe('joining', () => {
  test('[MEMBER1] machines share the storage nodes and the generation, and reach every key', async () => {
    const { stage, a, b, c } = await threeMachines();
    expect(membersOf(a)).toEqual(['m1.1', 'm2.1', 'm3.1']);
    expect([a, b, c].map(({ nodes }) => nodes.length)).toEqual([2, 2, 2]);
    expect([a, b, c].map(({ ready }) => ready.bootstrap.era)).toEqual(['era1', 'era1', 'era1']);
    expect([a, b, c].map(({ controllerTerm }) => controllerTerm)).toEqual([
      1,
      undefined,
      undefined,
    ]);
    await put(stage, a, keyAt(b), '7654');
    expect(await read(stage, c, keyAt(b))).toContain('7654');
  });

  test('[MEMBER22] a machine takes no storage node until its host is ready, so its death moves none', async () => {
    const { stage, a, b, c } = await threeMachines();
    const before = a.machine.view().holders;
    const slow = await stage.start({ takesNodesLater: true });
    slow.isPaused = true;
    await stage.advance(10_000);
    slow.isPaused = false;
    await stage.advance(1_000);
    expect([slow.end, membersOf(a).length]).toEqual([undefined, 4]);
    expect(await read(stage, slow, 'k')).toBeUndefined();
    slow.kill();
    await stage.until(() => membersOf(a).length === 3);
    expect(a.machine.view().holders).toEqual(before);
    const next = await stage.start({ takesNodesLater: true });
    await stage.result(next.machine.takeNodes());
    expect([a, b, c, next].map(({ nodes }) => nodes.length).toSorted((x, y) => x - y)).toEqual([
      1, 1, 2, 2,
    ]);
  });

  test('[MEMBER22] a machine that is not ready gets the nodes and the controller only if no other machine is left', async () => {
    const stage = new MachineStage();
    const [a, b] = [await stage.start(), await stage.start()];
    const slow = await stage.start({ takesNodesLater: true });
    await stage.result(a.machine.leave());
    await stage.advance(100);
    expect([b.nodes.length, b.controllerTerm, slow.nodes.length]).toEqual([6, 2, 0]);
    b.kill();
    await stage.until(() => slow.controllerTerm !== undefined);
    expect(slow.nodes).toHaveLength(6);
  });

  test('[MEMBER2] when machines start together, exactly one bootstraps the generation', async () => {
    const stage = new MachineStage();
    const all = [stage.launch(), stage.launch(), stage.launch()];
    await stage.advance(2_000);
    expect(all.map(({ ready }) => ready.bootstrap.era)).toEqual(['era1', 'era1', 'era1']);
    expect(all.map(({ nodes }) => nodes.length)).toEqual([2, 2, 2]);
  });

  test('[MEMBER2] another machine bootstraps a generation if the bootstrapping machine dies', async () => {
    const stage = new MachineStage();
    const bootstrapper = stage.launch({ bootstrapGeneration: () => new Promise(() => undefined) });
    await stage.advance(1_000);
    const timekeeper = new Timekeeper(() => stage.nowMs, 0);
    const other = stage.launch({ timekeeper });
    await stage.advance(10_000);
    expect(other.started).toBeUndefined();
    bootstrapper.kill();
    await stage.until(() => other.started !== undefined);
    expect(other.machine.view().generation).toBe(2);
    expect(timekeeper.setting.originMs).toBe(other.machine.view().originMs);
    expect(other.nodes).toHaveLength(6);
  });

  test('[MEMBER2] a machine that finds only dead members evicts them, and starts a new era with their data', async () => {
    const { stage, a, b, c } = await threeMachines();
    await put(stage, a, 'k', '7654');
    for (const machine of [a, b, c]) machine.kill();
    const next = await stage.start();
    expect(membersOf(next)).toEqual(['m4.1']);
    expect(next.ready.bootstrap.era).toBe('era2');
    expect(next.machine.view().generation).toBe(2);
    expect(await read(stage, next, 'k')).toContain('7654');
    expect((await stage.start()).ready.id).toBe('m1');
  });

  test('[MEMBER1] a join whose reply is lost counts once', async () => {
    const stage = new MachineStage();
    const { change } = stage.engine;
    const joiner = stage.launch();
    stage.engine = {
      ...stage.engine,
      change: (asked) => {
        if (asked.joined.length > 0) joiner.engineFault = 'unanswered';
        return change(asked);
      },
    };
    await stage.advance(1_000);
    joiner.engineFault = undefined;
    await stage.until(() => joiner.started !== undefined);
    expect(membersOf(joiner)).toEqual(['m1.1']);
  });

  test.each([
    [{ storageNodes: 7, tokenDigest: '' }, {}, 'set it to 6'],
    [{ storageNodes: undefined, tokenDigest: 'other' }, {}, 'STORMGLASS_TOKEN'],
    [{ storageNodes: 6, tokenDigest: '' }, { protocol: 999 }, '1.0.0 with protocol 999'],
    [{ storageNodes: 6, tokenDigest: '' }, { protocol: 22 }, 'To upgrade, stop all machines'],
    [{ storageNodes: 6, tokenDigest: '' }, { version: 999 }, 'A newer release'],
    [{ storageNodes: 6, tokenDigest: '' }, { members: 1 }, 'damaged'],
    [{ storageNodes: 6, tokenDigest: '' }, { isImporting: true }, 'cluster import'],
  ])(
    '[MEMBER3] a machine with %j is refused by a cluster with %j',
    async (settings, state, text) => {
      const stage = new MachineStage();
      await stage.start();
      await rewrite(stage, state);
      const { started } = await stage.start({ settings });
      expect(started).toEqual({ reason: 'refused', detail: expect.stringContaining(text) });
    },
  );

  test('[MEMBER3] the token can change once every member is dead', async () => {
    const stage = new MachineStage();
    (await stage.start()).kill();
    const settings = { storageNodes: undefined, tokenDigest: 'new' };
    expect(membersOf(await stage.start({ settings }))).toEqual(['m1.2']);
    expect((await stage.start()).started).toMatchObject({ reason: 'refused' });
  });

  test('[MEMBER3] the 33rd machine is refused, unless members are dead', async () => {
    const stage = new MachineStage();
    const waiting = { bootstrapGeneration: () => new Promise<never>(() => undefined) };
    const all = Array.from({ length: 32 }, () => stage.launch(waiting));
    await stage.advance(0);
    expect((await stage.start()).started).toMatchObject({ detail: expect.stringContaining('32') });
    for (const machine of all) machine.kill();
    expect(membersOf(await stage.start())).toEqual(['m1.2']);
  });

  test('[MEMBER1] a machine that a member cannot reach waits, says why, and holds up no change', async () => {
    const { stage, a, b } = await threeMachines();
    stage.isCut = (one, other) => one === b && other.link?.self.id === 'm4';
    const joiner = stage.launch();
    await stage.advance(40_000);
    expect(joiner.started).toBeUndefined();
    expect(joiner.conditions.get('machine-unreachable')).toMatch(
      /host4:4700.*m2 at host2:4700.*CLUSTER_ADDRESS.*CLUSTER_PORT/u,
    );
    await stage.result(a.ready.client.register({ type: 'put-function', definition: FUNCTION }));
    stage.isCut = () => false;
    await stage.until(() => joiner.started !== undefined);
    expect(membersOf(joiner)).toEqual(['m1.1', 'm2.1', 'm3.1', 'm4.1']);
    expect(joiner.ready.client.registry.functions()).toMatchObject([{ name: 'f' }]);
  });

  test('[MEMBER2] the first machine after an import continues from its generation and terms', async () => {
    const stage = new MachineStage();
    const state = memberlessState({ storageNodes: 2, generation: 8, term: 1, isImporting: false });
    const moved = Object.keys(state.stores).map((store) => ({ store, term: 1 }));
    await stage.engine.change({ epoch: 0, state: stateText(state), ended: [], joined: [], moved });
    const first = await stage.start({ settings: { storageNodes: undefined, tokenDigest: 'any' } });
    expect(first.nodes).toEqual(['s1', 's2']);
    expect([first.machine.view().generation, first.controllerTerm]).toEqual([9, 2]);
  });
});

describe('failures', () => {
  test("[MEMBER4] a dead machine's nodes and controller move after the lease, and waiting requests continue immediately", async () => {
    const { stage, a, b, c } = await threeMachines();
    const key = keyAt(a);
    await put(stage, a, key, '7654');
    a.kill();
    await stage.advance(250);
    const reading = read(stage, b, key);
    const ended = stage.nowMs;
    expect(await reading).toContain('7654');
    expect(stage.nowMs - ended).toBeGreaterThan(3_000);
    expect(stage.nowMs - ended).toBeLessThan(4_500);
    await stage.advance(0);
    expect([b, c].map(({ nodes }) => nodes.length)).toEqual([3, 3]);
    expect([b.controllerTerm, c.controllerTerm]).toEqual([undefined, 2]);
  });

  test('[MEMBER5] an outage of the engine evicts no machine', async () => {
    const { stage, a, b, c } = await threeMachines();
    for (const machine of [a, b, c]) machine.engineFault = 'unreachable';
    await stage.advance(25_000);
    expect(a.machine.hasLease()).toBe(false);
    expect(a.conditions.get('engine-unreachable')).toContain('No primary');
    a.engineFault = undefined;
    await stage.advance(3_000);
    for (const machine of [b, c]) machine.engineFault = undefined;
    await stage.advance(10_000);
    expect(membersOf(a)).toEqual(['m1.1', 'm2.1', 'm3.1']);
    expect(a.conditions.get('engine-unreachable')).toBeUndefined();
  });

  test.each([
    [3_300, undefined, undefined, undefined],
    [3_300, 'unreachable', expect.stringContaining('No primary'), undefined],
    [6_000, undefined, undefined, expect.stringContaining('was paused for 6000 ms')],
  ] as const)(
    '[MEMBER23] a machine that has been paused for %i ms says so; fault of the engine: %s',
    async (durationMs, fault, condition, end) => {
      const { stage } = await threeMachines();
      const [said, conditions]: [string[], (string | undefined)[]] = [[], []];
      const paused = await stage.start({
        onProcessPause: (detail) => said.push(detail),
        onCondition: (type, detail) => type === 'engine-unreachable' && conditions.push(detail),
      });
      paused.isPaused = true;
      await stage.advance(durationMs);
      Object.assign(paused, { isPaused: false, processPauseMs: durationMs, engineFault: fault });
      await stage.advance(4_000);
      expect([...said, paused.end?.detail].join()).toContain(`was paused for ${durationMs} ms`);
      expect(conditions[0]).toEqual(condition);
      expect(paused.end?.detail).toEqual(end);
    },
  );

  test('[MEMBER23] the engine is not blamed while many short delays take most of the time', async () => {
    const stage = new MachineStage();
    let delayedMs = 0;
    const slow = await stage.start({ delayedMs: () => delayedMs });
    slow.engineFault = 'unanswered';
    for (; delayedMs < 8_000; delayedMs += 80) await stage.advance(100);
    expect([slow.machine.hasLease(), slow.conditions.get('engine-unreachable')]).toEqual([
      false,
      undefined,
    ]);
    await stage.advance(6_000);
    expect(slow.conditions.get('engine-unreachable')).toContain('No primary');
  });

  test('[MEMBER6] without a lease no storage node replies and no run starts, until the next heartbeat', async () => {
    const stage = new MachineStage();
    const only = await stage.start();
    await put(stage, only, 'k', '7654');
    only.engineFault = 'unreachable';
    await stage.advance(3_000);
    const answered: string[] = [];
    void only.ready.client.get('k').then(() => answered.push('get'));
    void invoke(only).then(() => answered.push('invoke'));
    await stage.advance(5_100);
    expect(only.machine.hasLease()).toBe(false);
    expect(answered).toEqual([]);
    expect(only.sent.filter(({ message }) => message.type === 'invoked')).toEqual([]);
    only.engineFault = undefined;
    await stage.advance(1_000);
    expect(only.machine.hasLease()).toBe(true);
    expect(answered.toSorted()).toEqual(['get', 'invoke']);
  });

  test.each([
    ['engine', 0, 'timeout'],
    ['engine', 5_000, 'unavailable'],
    ['engine', 20_000, 'unavailable'],
    ['link', 5_000, 'unavailable'],
  ])('[MEMBER13] a run that times out, its %s gone for %i ms, has %s', async (what, ms, type) => {
    const stage = new MachineStage();
    const only = await stage.start({ attemptTimeoutMs: 60_000 });
    if (what === 'link') await stage.start();
    const { client } = only.ready;
    await stage.result(client.register({ type: 'put-function', definition: FUNCTION }));
    const worker = { worker: 'w1', executors: ['w1/e1'], status: 'joined' } as const;
    only.send('scheduler', { type: 'scheduler.worker', ...worker });
    const call = { target: { function: 'f' }, arguments: new Map(), trace: false };
    const answer = client.invoke({ invocation: 'i1', timeoutMs: 10_000, ...call });
    await stage.advance(100);
    if (what === 'link') stage.isCut = () => true;
    else only.engineFault = 'unreachable';
    await stage.advance(ms);
    stage.isCut = () => false;
    only.engineFault = undefined;
    expect((await stage.result(answer)).failure?.type).toBe(type);
  });

  test('[MEMBER6] a machine that was paused beyond its lease serves no old data, and exits', async () => {
    const { stage, a, b } = await threeMachines();
    const key = keyAt(b);
    await put(stage, a, key, '1');
    b.isPaused = true;
    await put(stage, a, key, '2');
    let isAnswered = false;
    b.isPaused = false;
    void b.ready.client.get(key).then(
      () => (isAnswered = true),
      () => undefined,
    );
    await stage.advance(1_000);
    expect(isAnswered).toBe(false);
    expect(b.end?.reason).toBe('ended');
    expect([...b.roles.keys()]).toEqual([]);
  });

  test('[MEMBER7] a broken link to a member that has died is not blamed on its address', async () => {
    const stage = new MachineStage();
    const [a, b] = [await stage.start({ leaseMs: 12_000 }), await stage.start({ leaseMs: 12_000 })];
    await stage.advance(5_000);
    b.kill();
    await stage.until(() => {
      expect(a.conditions.get('machine-unreachable')).toBeUndefined();
      return membersOf(a).length === 1;
    });
  });

  test('[MEMBER7] of two members without a link, the one that joined later leaves', async () => {
    const { stage, a, b, c } = await threeMachines();
    stage.isCut = (one, other) => one === a && other === b;
    await stage.advance(9_000);
    expect(a.conditions.get('machine-unreachable')).toContain('m2 at host2:4700');
    expect(membersOf(c)).toHaveLength(3);
    await stage.advance(3_000);
    expect([a.end, b.end?.reason, c.end]).toEqual([undefined, 'cut-off', undefined]);
    expect(a.conditions.get('machine-unreachable')).toBeUndefined();
  });

  test('[MEMBER15] a member that reaches no other member reports that and leaves early, even if it is the oldest', async () => {
    const { stage, a, b, c } = await threeMachines();
    stage.isCut = (one) => one === a;
    await stage.advance(1_000);
    expect([a, b, c].map(({ machine }) => machine.isIsolated())).toEqual([true, false, false]);
    expect(await stage.until(() => a.end !== undefined)).toBeLessThanOrEqual(1_500);
    await stage.advance(30_000);
    expect([a.end?.reason, b.end, c.end]).toEqual(['cut-off', undefined, undefined]);
  });

  test('[MEMBER15] silent links isolate a member before they break, but only while the others send heartbeats', async () => {
    const { stage, a, b, c } = await threeMachines();
    await stage.advance(1_000);
    a.areLinksQuiet = true;
    expect(a.machine.isIsolated()).toBe(true);
    for (const machine of [b, c]) machine.isPaused = true;
    await stage.advance(2_000);
    expect(a.machine.isIsolated()).toBe(false);
  });

  test('[MEMBER15] a member is not isolated by the death of all others', async () => {
    const { stage, a, b, c } = await threeMachines();
    for (const machine of [a, b]) machine.kill();
    await stage.until(() => c.machine.isIsolated() || c.nodes.length === 6);
    expect([c.nodes.length, c.end]).toEqual([6, undefined]);
  });

  test('[MEMBER7] of two halves of a cluster that cannot reach each other, one survives completely', async () => {
    const { stage, a, b, c } = await threeMachines();
    const d = await stage.start();
    stage.isCut = (one, other) => [a, c].includes(one) && [b, d].includes(other);
    await stage.advance(30_000);
    expect(membersOf(a)).toEqual(['m1.1', 'm3.1']);
  });

  test('[MEMBER8] when one machine finds that a write is lost, all machines exit', async () => {
    const { stage, a, b, c } = await threeMachines();
    const backup = stage.engine.copy();
    await put(stage, b, keyAt(b), '1');
    stage.engine = backup;
    void b.ready.client.put(keyAt(b), '2');
    await stage.advance(1_000);
    expect([a, b, c].map(({ end }) => end?.reason)).toEqual(Array(3).fill('writes-lost'));
  });

  test('[MEMBER8] machines exit when the engine is restored from a backup, and the next machine starts a new era', async () => {
    const { stage, a, b, c } = await threeMachines();
    const backup = stage.engine.copy();
    await stage.advance(2_000);
    stage.engine = backup;
    await stage.advance(1_000);
    expect([a, b, c].map(({ end }) => end?.reason)).toEqual(Array(3).fill('writes-lost'));
    expect((await stage.start()).ready.bootstrap.era).toBe('era2');
  });
});

const countOf = ({ sent }: StagedMachine, type: string): number =>
  sent.filter(({ message }) => message.type === type).length;

describe('saves and reads that do not get through', () => {
  test('[MEMBER16] a database lock sets a condition with its reason, evicts no machine, and repeats no request', async () => {
    const { stage, a, b, c } = await threeMachines();
    for (const machine of [a, b, c]) machine.isSavingBlocked = true;
    const written = a.ready.client.put(keyAt(b), '1');
    await stage.advance(9_000);
    expect(countOf(a, 'storage.merge')).toBe(1);
    await stage.advance(18_000);
    // The idle machines learn of the stall from their trial saves.
    for (const { conditions } of [a, b, c])
      expect(conditions.get('engine-unreachable')).toContain('saves (Lock timeout)');
    expect(a.machine.waits().storageMs).toBe(27_000);
    expect(b.machine.waits().engineMs).toBeCloseTo(27_000, -1);
    for (const machine of [a, b, c]) machine.isSavingBlocked = false;
    expect(await stage.result(written)).toMatchObject({ ok: true });
    await stage.advance(10_000);
    for (const { conditions, end, machine } of [a, b, c]) {
      expect([conditions.get('engine-unreachable'), end]).toEqual([undefined, undefined]);
      expect(machine.waits()).toEqual({ engineMs: 0, storageMs: 0 });
    }
  });

  test.each(['save', 'read'])('[MEMBER17] a machine leaves if it alone cannot %s', async (kind) => {
    const { stage, a, b, c } = await threeMachines();
    const key = keyAt(b);
    if (kind === 'save') await put(stage, a, key, '1');
    b.areRecordsUnreachable = true;
    const sinceMs = stage.nowMs;
    expect(await put(stage, a, key, '2')).toMatchObject({ ok: true });
    expect(stage.nowMs - sinceMs).toBeLessThan(10_000);
    expect(b.end).toEqual({
      reason: 'cut-off',
      detail: expect.stringContaining(`${kind}s (No answer)`),
    });
    expect([a.end, c.end]).toEqual([undefined, undefined]);
  });

  test('[MEMBER17] a save that stalls on every machine makes only its first holder leave', async () => {
    const { stage, a, b, c } = await threeMachines();
    const d = await stage.start();
    const key = keyAt(b);
    const written = d.ready.client.put(key, '1');
    b.areRecordsUnreachable = true;
    await stage.until(() => b.end !== undefined);
    const node = d.ready.client.ownerOf(key);
    const nextHolder = () => [a, c, d].find(({ nodes }) => nodes.includes(node));
    await stage.until(() => nextHolder() !== undefined);
    const next = nextHolder();
    next.areRecordsUnreachable = true;
    await stage.advance(40_000);
    expect([a.end, c.end, d.end]).toEqual([undefined, undefined, undefined]);
    expect(next.conditions.get('engine-unreachable')).toContain('No answer');
    next.areRecordsUnreachable = false;
    expect(await stage.result(written)).toMatchObject({ ok: true });
    // A later stall is again attributed to the machine itself.
    next.areRecordsUnreachable = true;
    void next.ready.client.put(key, '2');
    await stage.until(() => next.end !== undefined);
  });

  test('[MEMBER17] no machine leaves if no other one does better, or if the engine itself refuses', async () => {
    const { stage, a, b, c } = await threeMachines();
    for (const machine of [a, b, c]) machine.areRecordsUnreachable = true;
    const written = a.ready.client.put(keyAt(b), '1');
    await stage.advance(20_000);
    b.isSavingBlocked = true;
    for (const machine of [a, b, c]) machine.areRecordsUnreachable = false;
    await stage.advance(20_000);
    b.isSavingBlocked = false;
    await stage.result(written);
    expect([a.end, b.end, c.end]).toEqual([undefined, undefined, undefined]);
  });

  test('[MEMBER18] requests that a suspended machine has dropped are repeated when it resumes', async () => {
    const { stage, a, b, c } = await threeMachines();
    for (const machine of [a, b, c]) machine.engineFault = 'unreachable';
    await stage.advance(4_000);
    const written = [a, b].map(({ ready }) => ready.client.put(keyAt(b), '1'));
    await stage.advance(3_000);
    for (const machine of [a, b, c]) machine.engineFault = undefined;
    const sinceMs = stage.nowMs;
    await stage.result(Promise.all(written));
    expect(stage.nowMs - sinceMs).toBeLessThan(1_000);
  });
});

describe('leaving', () => {
  test('[MEMBER9] a machine hands over its nodes when it drains, and the controller when it leaves', async () => {
    const { stage, a, b, c } = await threeMachines();
    const [key, sinceMs] = [keyAt(a), stage.nowMs];
    const written = b.ready.client.put(key, '7654');
    await stage.result(a.machine.drain());
    expect(a.nodes).toEqual([]);
    expect(a.machine.view().holders.get(CONTROLLER)?.machine).toBe('m1');
    expect(await put(stage, a, 'other', '1')).toMatchObject({ ok: true });
    await stage.result(a.machine.leave());
    expect(await stage.result(written)).toMatchObject({ ok: true });
    await stage.until(() => c.controllerTerm === 2);
    expect(await read(stage, c, key)).toContain('7654');
    expect(stage.nowMs - sinceMs).toBeLessThan(200);
    expect(a.end?.reason).toBe('left');
  });

  test('[MEMBER9] a machine that has released the controller keeps serving, with the next controller’s functions', async () => {
    const { stage, a, c } = await threeMachines();
    await stage.result(a.machine.drain());
    a.machine.releaseController();
    await stage.until(() => c.controllerTerm === 2);
    const change = { type: 'put-function', definition: { ...FUNCTION, name: 'later' } } as const;
    expect((await stage.result(c.ready.client.register(change))).failure).toBeUndefined();
    expect(a.ready.client.registry.function('later')).toBeDefined();
    expect((await stage.result(a.ready.client.register(change))).failure?.type).toBe('unavailable');
    expect(await put(stage, a, 'other', '1')).toMatchObject({ ok: true });
  });

  test('[MEMBER9] the last machines keep their nodes, and leave a cluster without members', async () => {
    const { stage, a, b, c } = await threeMachines();
    await stage.result(Promise.all([a, b, c].map(({ machine }) => machine.drain())));
    await stage.advance(100);
    expect([a, b, c].flatMap(({ nodes }) => nodes)).toHaveLength(6);
    await stage.result(Promise.all([a, b, c].map(({ machine }) => machine.leave())));
    expect(readClusterState(await stage.engine.view())).toMatchObject({ state: { members: [] } });
  });

  test('[MEMBER10] machines that are replaced 20 times reuse their numbers', async () => {
    const { stage, a, b, c } = await threeMachines();
    const all = [a, b, c];
    for (let round = 0; round < 20; round += 1) {
      const [oldest] = all.splice(0, 1);
      if (round % 2 === 0) oldest?.kill();
      else await stage.result(oldest!.machine.drain().then(oldest!.machine.leave));
      await stage.advance(round % 2 === 0 ? 5_500 : 600);
      all.push(await stage.start());
    }
    expect(membersOf(all[0]!)).toEqual(['m1.8', 'm2.8', 'm3.7']);
    expect(all[0]?.machine.view().generation).toBe(1);
  });

  test('[MEMBER10] a machine number is not reused while a node is saving a write of its last owner', async () => {
    const { stage, a, b, c } = await threeMachines();
    const key = keyAt(a);
    a.isSavingBlocked = true;
    void b.ready.client.put(key, '7654').catch(() => undefined);
    await stage.advance(100);
    b.kill();
    await stage.advance(10_000);
    const early = stage.launch();
    await stage.advance(0);
    expect(membersOf(c)).toEqual(['m1.1', 'm3.1', 'm4.1']);
    a.isSavingBlocked = false;
    await stage.until(() => early.started !== undefined);
    await stage.advance(2_000);
    expect((await stage.start()).ready.id).toBe('m2');
  });
});
