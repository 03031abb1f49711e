// Writes while storage nodes move between machines, on the in-memory fake of PostgreSQL.
import { type Result, valueOf } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import type { KeyWrite } from '../gateway/key-writer.ts';
import { LOSSLESS_RETRY_MS } from '../limits.ts';
import { EngineFailure } from '../ports/engine.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import type { RequestIdentity } from '../protocol/values/request-identity.ts';
import { MachineStage, type StagedMachine } from '../testkit/machine-stage.ts';

async function threeMachines(storageNodes = 6) {
  const stage = new MachineStage();
  const start = () => stage.start({ settings: { storageNodes, tokenDigest: '' } });
  const [a, b, c] = [await start(), await start(), await start()];
  const write = (through: StagedMachine, keyWrite: KeyWrite, identity?: RequestIdentity) =>
    stage.result(through.ready.client.write(keyWrite, identity));
  const read = async (through: StagedMachine, key: string) =>
    valueOf((await stage.result(through.ready.client.get(key)))!);
  return { stage, a, b, c, write, read };
}

/** A key, or an idempotency key, of a storage node that this machine holds. */
const keyAt = ({ nodes, ready }: StagedMachine, prefix = 'k'): string =>
  Array.from({ length: 100 }, (_, index) => `${prefix}${index}`).find((key) =>
    nodes.includes(ready.client.ownerOf(key)),
  )!;

/** A request identity whose commit this machine coordinates. */
const identityAt = (machine: StagedMachine, prefix = 'i'): RequestIdentity => ({
  key: keyAt(machine, prefix),
  digests: new Map(),
});

const outcomeOf = (result: Result<unknown>): string => (result.ok ? 'ok' : result.failure.type);

const COUNT = { value: '1', operand: { kind: 'counter', add: 1 } } as const;
const IF_ABSENT = { ifNoneMatch: '*' } as const;

describe('prepared writes', () => {
  test('[STO25] a participant that moves between prepare and merge keeps its prepared writes (C3)', async () => {
    const { stage, a, b, c, write, read } = await threeMachines();
    const key = keyAt(b);
    a.isSavingBlocked = true;
    const counted = a.ready.client.write({ key, ...COUNT }, identityAt(a));
    await stage.advance(100);
    b.kill();
    await stage.advance(5_000);
    const [put, create] = [
      c.ready.client.write({ key, value: '"text"' }),
      a.ready.client.write({ key, ...COUNT, precondition: IF_ABSENT }),
    ];
    await stage.advance(100);
    a.isSavingBlocked = false;
    const results = await stage.result(Promise.all([counted, put, create]));
    expect(results.map(outcomeOf)).toEqual(['ok', 'lattice-mismatch', 'version-conflict']);
    expect(await read(c, key)).toBe('1');
    expect(outcomeOf(await write(c, { key, value: null }))).toBe('ok');
    expect(outcomeOf(await write(c, { key, value: '2', precondition: IF_ABSENT }))).toBe('ok');
  });

  test('[STO26] the writes prepared for a coordinator that dies with its gateway are released with its term (C4)', async () => {
    const { stage, a, b, c, write } = await threeMachines();
    const key = keyAt(b);
    a.isSavingBlocked = true;
    void a.ready.client.write({ key, ...COUNT }, identityAt(a));
    await stage.advance(100);
    const put = { key, value: '"text"', precondition: IF_ABSENT };
    expect(outcomeOf(await write(c, put))).toBe('version-conflict');
    a.kill();
    await stage.advance(5_000);
    expect(outcomeOf(await write(c, put))).toBe('ok');
  });

  test('[STO26] the prepared writes of a recorded commit survive its coordinator', async () => {
    const { stage, a, b, c, write, read } = await threeMachines();
    const key = keyAt(b);
    // The merge is lost, on whichever machine the coordinator runs.
    const owner = b.roles.get(`storage/${b.ready.client.ownerOf(key)}`)!;
    const isMerge = (message: RoleMessage) => message.type === 'storage.merge' && 'term' in message;
    b.loses = (_to, message) => isMerge(message);
    b.roles.set(owner.address, {
      ...owner,
      receive: (message) => void (isMerge(message) || owner.receive(message)),
    });
    void a.ready.client.write({ key, ...COUNT }, identityAt(a));
    await stage.advance(100);
    a.kill();
    await stage.advance(5_000);
    expect(outcomeOf(await write(c, { key, value: '"text"' }))).toBe('lattice-mismatch');
    b.loses = () => false;
    b.roles.set(owner.address, owner);
    await stage.advance(LOSSLESS_RETRY_MS);
    expect(await read(c, key)).toBe('1');
    expect(outcomeOf(await write(c, { key, value: null }))).toBe('ok');
  });

  test('[STO25] most of 32 nodes open together, without waiting for a retry', async () => {
    const { stage, a, b, c, write } = await threeMachines(32);
    const keys = [keyAt(a), keyAt(b)];
    for (const machine of [a, b]) machine.kill();
    await stage.until(() => c.nodes.length === 32);
    const sinceMs = stage.nowMs;
    for (const key of keys) expect(outcomeOf(await write(c, { key, value: '1' }))).toBe('ok');
    expect(stage.nowMs - sinceMs).toBeLessThan(100);
  });
});

describe('conditions through two machines (C5)', () => {
  const pairs = [
    ['puts', '2', '3'],
    ['deletes', null, null],
    ['a delete and a put', null, '3'],
  ] as const;
  const cases = pairs.flatMap((pair) =>
    [false, true].map((isOnce) => ({ name: pair[0], values: pair.slice(1), isOnce })),
  );

  test.each(cases)(
    '[STO27] of $name with one tag, one succeeds; with idempotency keys: $isOnce',
    async ({ values, isOnce }) => {
      const { stage, a, b, c, write } = await threeMachines();
      // The later timestamp arrives first in one of the orders.
      for (const [round, order] of [[a, c] as const, [c, a] as const].entries()) {
        const key = keyAt(b, `k${round}-`);
        const first = await write(b, { key, value: '1' });
        const precondition = { ifMatch: [first.ok ? first.value.etag! : ''] };
        const both = order.map((through, index) =>
          through.ready.client.write(
            { key, value: values[index] ?? null, precondition },
            isOnce ? identityAt(through, `i${round}-`) : undefined,
          ),
        );
        const outcomes = (await stage.result(Promise.all(both))).map(outcomeOf);
        expect(outcomes.toSorted()).toEqual(['ok', 'version-conflict']);
      }
    },
  );

  test('[STO27] of two requests that create a key, exactly one succeeds', async () => {
    const { stage, a, b, c } = await threeMachines();
    for (const [round, order] of [[a, c] as const, [c, a] as const].entries()) {
      const keyWrite = { key: keyAt(b, `k${round}-`), value: '1', precondition: IF_ABSENT };
      const both = order.map(({ ready }) => ready.client.write(keyWrite));
      const outcomes = (await stage.result(Promise.all(both))).map(outcomeOf);
      expect(outcomes.toSorted()).toEqual(['ok', 'version-conflict']);
    }
  });

  test.each([
    [false, 'ok'],
    [true, 'unavailable'],
  ])(
    '[GATE3] a conditional write whose answer is lost, replaced meanwhile: %s, is %s',
    async (isReplaced, outcome) => {
      const { stage, a, b, c, write } = await threeMachines();
      const key = keyAt(b);
      a.loses = (_to, { type }) => type === 'storage.write-result';
      const created = a.ready.client.write({ key, value: '1', precondition: IF_ABSENT });
      await stage.advance(100);
      if (isReplaced) await write(c, { key, value: '2' });
      a.loses = () => false;
      expect(outcomeOf(await stage.result(created))).toBe(outcome);
    },
  );

  test.each(['immediately', 'between its look-up and its read'])(
    '[GATE4] a conditional write that another machine commits %s is replayed',
    async (moment) => {
      const { stage, a, b, c } = await threeMachines();
      const keyWrite = { key: keyAt(b), value: '1', precondition: IF_ABSENT };
      a.loses = (_to, { type }) => moment !== 'immediately' && type === 'storage.get-result';
      const both = [a, c].map(({ ready }) => ready.client.write(keyWrite, identityAt(b)));
      await stage.advance(100);
      a.loses = () => false;
      const written = (await stage.result(Promise.all(both))).map((done) => done.ok && done.value);
      expect(written.filter((value) => value && value.isReplayed)).toHaveLength(1);
      expect(written[0]).toEqual({ ...written[1], isReplayed: expect.any(Boolean) });
    },
  );
});

describe('refusals', () => {
  test('[STO30] a refusal counts only if it comes from the term that now has the request', async () => {
    const { stage, a, b, c } = await threeMachines();
    const identity = identityAt(b);
    const from = `storage/${a.ready.client.ownerOf(identity.key)}`;
    const { term } = a.machine.view().holders.get(a.ready.client.ownerOf(identity.key))!;
    a.loses = (_to, { type }) => type === 'storage.write-result';
    const written = a.ready.client.write({ key: keyAt(c), value: '1' }, identity);
    await stage.advance(100);
    const { request } = a.sent
      .map(({ message }) => message)
      .find((message) => message.type === 'storage.commit')!;
    const failure = { type: 'storage-full', detail: 'Full' } as const;
    const late = { request, from, term: term - 1, versions: [], failure };
    a.link!.listener.onMessage('m3', 'client/m1', { type: 'storage.write-result', ...late });
    a.loses = () => false;
    // After a refusal the gateway would find the record, and replay it.
    expect(await stage.result(written)).toMatchObject({ value: { isReplayed: false } });
  });

  test('[GATE5] a write that took effect is not reported as refused when its repeat finds the engine full', async () => {
    const { stage, a, b, c, write, read } = await threeMachines();
    const key = keyAt(b);
    a.loses = (_to, { type }) => type === 'storage.write-result';
    const written = a.ready.client.write({ key, value: '1' });
    await stage.advance(100);
    stage.engine = {
      ...stage.engine,
      save: () => Promise.reject(new EngineFailure('full', 'No space left on device')),
    };
    expect(outcomeOf(await write(c, { key: keyAt(c), value: '1' }))).toBe('storage-full');
    b.kill();
    a.loses = () => false;
    expect(outcomeOf(await stage.result(written))).toBe('unavailable');
    expect(await read(c, key)).toBe('1');
  });
});

test('[STO28] a node that has moved knows the usage of spaces, and keeps counting', async () => {
  const { stage, a, b, c } = await threeMachines();
  const space = Array.from({ length: 50 }, (_, index) => `s${index}`).find((id) =>
    b.nodes.includes(a.ready.client.in(id).ownerOf('k')),
  )!;
  const { client } = c.ready;
  const key = keyAt(b);
  await stage.result(Promise.all([client.put(key, '1'), client.in(space).put('k', '12')]));
  b.kill();
  await stage.result(Promise.all([client.put(`${key}+`, '1'), client.in(space).put('l', '1')]));
  const usageOf = await stage.result(client.usageOfAll([space, 'main']));
  expect(usageOf(space)).toMatchObject({ keys: 2, bytes: 5 });
  expect(usageOf('main').keys).toBe(2);
});

test('[GATE6] listing a page of keys asks each other machine once, and is complete while nodes move', async () => {
  const { stage, a, b } = await threeMachines();
  const { client } = a.ready;
  const keys = Array.from({ length: 26 }, (_, index) => String.fromCodePoint(97 + index));
  await stage.result(Promise.all(keys.map((key) => client.put(key, `"${key}"`))));
  const page = async () => {
    const { entries, complete } = await stage.result(client.scan({ prefix: '', limit: 20 }));
    return [entries.map(([, capsule]) => valueOf(capsule)), complete];
  };
  const expected = [keys.slice(0, 20).map((key) => `"${key}"`), false];
  a.sent.length = 0;
  expect(await page()).toEqual(expected);
  expect(a.sent.filter(({ message }) => message.type === 'storage.scan')).toHaveLength(2 + 2);
  b.kill();
  expect(await page()).toEqual(expected);
});
