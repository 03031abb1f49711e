/** Rounds from outside, played by phones without browsers. Their counts are held against the store. */
import { isDeepStrictEqual } from 'node:util';
import { keyDetail, type RoundState, roundState, shopRepairs } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { steadyRunningTime } from '../../testkit/steady-running-time.ts';
import { makeTestClass } from '../../testkit/test-class.ts';
import { startTestCluster, type TestCluster } from '../../testkit/test-cluster.ts';
import { BATCH_MAX, STOCK } from './rounds.ts';

type Room = Awaited<ReturnType<typeof makeTestClass>>;
type Visitor = Room['owner'];

const ROUNDS = '/class/rounds';

/** Repaired runs take turns, and 200 of the shop's waits would take 20 s. */
const QUICK_CHARGE = {
  name: 'chargeCard',
  source: 'export default (customer, price, left) => left',
};

async function draftsIn({ owner }: Room) {
  const [update, serializable, ...others] = shopRepairs.parse(
    await owner.json('GET', '/class/repairs'),
  ).repairs;
  expect(others).toEqual([]);
  return {
    update: { functions: [...(update?.draft?.functions ?? []), QUICK_CHARGE] },
    serializable: serializable?.draft,
  };
}

/** A batch of runs has two seconds, and shares its thread with all phones. */
const startCluster = (options: { restarts?: TestCluster } = {}) =>
  startTestCluster({ workers: 2, processPauseUs: steadyRunningTime(), ...options });

async function classOf(size: number) {
  const room = await makeTestClass(await startCluster());
  const { link } = await room.invite('follow', { peopleMax: size });
  const phones: Awaited<ReturnType<Room['signIn']>>[] = [];
  while (phones.length < size) phones.push(await room.signIn(link, `Person ${phones.length + 1}`));
  return { ...room, phones };
}

const open = async ({ owner }: Room, body = {}) =>
  roundState.parse(await owner.json('POST', ROUNDS, body));
const tap = (phone: Visitor, round: number) => phone.send('PUT', `${ROUNDS}/${round}/mine`);
const read = async (viewer: Visitor, round: number) =>
  roundState.parse(await viewer.json('GET', `${ROUNDS}/${round}`));
const close = async ({ owner }: Room, round: number) =>
  roundState.parse(await owner.json('PATCH', `${ROUNDS}/${round}`, { status: 'closed' }));

async function play(room: Room, phones: readonly Visitor[], body = {}): Promise<RoundState> {
  const { round } = await open(room, body);
  const answers = await Promise.all(phones.map((phone) => tap(phone, round)));
  expect(new Set(answers.map(({ statusCode }) => statusCode))).toEqual(new Set([200]));
  return close(room, round);
}

const stockIn = async ({ owner }: Room) =>
  keyDetail.parse(await owner.json('GET', '/spaces/class/keys/shop:stock:tea')).value;

async function expectAgreement(room: Room, { counts, stock, taps = [] }: RoundState) {
  expect([stock, await stockIn(room)]).toEqual([STOCK - counts.counted, STOCK - counts.counted]);
  // The counted runs make one chain, from the full stock down to the store's.
  const chain = taps
    .filter(({ status }) => status === 'counted')
    .map((counted) => counted.wrote ?? 0);
  expect(chain.toSorted((a, b) => b - a)).toEqual(chain.map((_, index) => STOCK - 1 - index));
}

test('200 phones lose updates for real, and none after either repair', async () => {
  await using room = await classOf(200);
  const { phones } = room;
  const streams = await Promise.all(phones.map((phone) => phone.follow({ rounds: true })));
  const withoutRounds = await room.owner.follow();

  const first = await play(room, [...phones, ...phones], { consistency: 'causal' });
  expect(first.counts).toMatchObject({ waiting: 0, unjudged: 0, failed: 0 });
  expect(first.counts.lost + first.counts.counted).toBe(200);
  expect(first.counts.lost).toBeGreaterThan(100);
  expect(new Set(first.taps?.map(({ invocation }) => invocation)).size).toBe(200);
  await expectAgreement(room, first);

  const byName = new Map(first.taps?.map(({ name, ...rest }) => [name, rest]));
  for (const [index, stream] of streams.entries()) {
    // A round closes first, and its last purchases are judged afterwards.
    const mine = byName.get(phones[index]?.name);
    await stream.until(
      'rounds',
      ({ current }) => current?.status === 'closed' && isDeepStrictEqual(current.mine, mine),
    );
    expect(JSON.stringify(stream.all('rounds'))).not.toContain('Person');
    stream.socket.close();
  }
  expect(withoutRounds.all('rounds')).toEqual([]);

  const { update, serializable } = await draftsIn(room);
  for (const [buyers, draft] of [
    [phones, update],
    [phones.slice(0, BATCH_MAX), serializable],
  ] as const) {
    const repaired = await play(room, buyers, { draft });
    expect(repaired.counts).toMatchObject({ counted: buyers.length, lost: 0, failed: 0 });
    expect(repaired.taps?.some(({ attempts = 1 }) => attempts > 1)).toBe(true);
    await expectAgreement(room, repaired);
  }
});

test('three phones lose an update in every round, also where the shop never waits, and none after a repair', async () => {
  await using room = await classOf(3);
  const [ann, ...others] = room.phones;
  const quick = { draft: { functions: [QUICK_CHARGE] } };
  for (const consistency of ['causal', 'lww', 'causal-cut', 'causal', 'causal']) {
    const round = await play(room, room.phones, { ...quick, consistency });
    expect(round.counts).toMatchObject({ counted: 1, lost: 2 });
    expect(round.code?.lines.map(({ text }) => /cloud\.\w+/u.exec(text)?.[0])).toEqual([
      'cloud.get',
      'cloud.put',
    ]);
    await expectAgreement(room, round);
  }

  // A first tap is still waiting when its second of gathering is long over.
  const { round } = await open(room, quick);
  await tap(ann!, round);
  const tappedMs = performance.now();
  await expect.poll(() => performance.now() - tappedMs).toBeGreaterThan(1_500);
  await Promise.all(others.map((phone) => tap(phone, round)));
  expect((await close(room, round)).counts).toMatchObject({ counted: 1, lost: 2 });

  for (const draft of Object.values(await draftsIn(room))) {
    const repaired = await play(room, room.phones, { draft });
    expect(repaired.counts).toMatchObject({ counted: 3, lost: 0 });
    expect(repaired.taps?.some(({ conflicts = 0 }) => conflicts > 0)).toBe(true);
    await expectAgreement(room, repaired);
  }
  expect((await play(room, [ann!])).taps).toMatchObject([{ status: 'counted', isAlone: true }]);
});

test('a follower taps once, chooses nothing, and finds the tap again after a reload', async () => {
  await using room = await classOf(3);
  const [ann, ben, cleo] = room.phones;
  expect((await tap(ann!, 1)).statusCode).toBe(404);
  expect((await ann!.send('POST', ROUNDS, {})).statusCode).toBe(403);
  await open(room, { consistency: 'lww' });
  const chosen = await ann!.send('PUT', `${ROUNDS}/1/mine`, { arguments: { order: {} } });
  expect(chosen.statusCode).toBe(400);
  await Promise.all([tap(ann!, 1), tap(ben!, 1)]);
  await expect.poll(() => read(room.owner, 1)).toMatchObject({ counts: { counted: 1, lost: 1 } });
  expect((await tap(ann!, 1)).json()).toMatchObject({ counts: { waiting: 0 } });
  await ben!.send('DELETE', '/me');
  const closed = await close(room, 1);
  expect(closed.taps?.map(({ name }) => name)).toEqual(['Person 1', undefined]);
  await expectAgreement(room, closed);
  expect((await tap(cleo!, 1)).json()).toMatchObject({ status: 409 });

  await open(room);
  expect(await ann!.json('POST', '/class/poll', {})).toMatchObject({
    rounds: {
      current: { round: 2, stock: STOCK },
      before: { mine: { read: STOCK }, others: [{ read: STOCK }] },
    },
  });
  expect((await room.owner.json('GET', '/class/export'))['rounds']).toHaveLength(2);
  await tap(ann!, 2);
  await room.owner.send('DELETE', '/class');
  expect(await room.owner.json('GET', ROUNDS)).toEqual([]);
});

test('a failed run is no purchase, says why, and may be tapped again', async () => {
  await using room = await classOf(1);
  const [ann] = room.phones;
  const broken = await room.owner.json('POST', ROUNDS, {
    draft: { functions: [{ name: 'reserveItem', source: 'export default (' }] },
  });
  expect(broken).toMatchObject({ type: expect.stringContaining('syntax-error') });
  await open(room);
  const price = '/spaces/class/functions/loadPrice';
  const { source } = await room.owner.json('GET', price);
  await room.owner.send('PUT', price, {
    source: 'export default (order) => { throw new Error("The till is shut"); }',
  });
  await tap(ann!, 1);
  await expect
    .poll(() => read(ann!, 1))
    .toMatchObject({
      stock: STOCK,
      mine: { status: 'failed', detail: expect.stringContaining('The till is shut') },
    });
  await room.owner.send('PUT', price, { source });
  await tap(ann!, 1);
  const closed = await close(room, 1);
  expect(closed.counts).toMatchObject({ counted: 1, failed: 0 });
  await expectAgreement(room, closed);
});

test('taps that a full space refuses are placed again', async () => {
  await using room = await classOf(BATCH_MAX);
  await open(room);
  await room.owner.send('PUT', '/spaces/class/functions/nap', {
    source: 'export default (cloud) => cloud.sleep(400)',
  });
  const nap = () => room.owner.send('POST', '/spaces/class/functions/nap/invocations', {});
  const naps = Promise.all(Array.from({ length: 8 }, nap));
  await Promise.all(room.phones.map((phone) => tap(phone, 1)));
  const closed = await close(room, 1);
  await naps;
  expect(closed.counts.counted + closed.counts.lost).toBe(BATCH_MAX);
  await expectAgreement(room, closed);
});

test('a round continues after a restart, with its repair and its waiting taps', async () => {
  const before = await classOf(4);
  const [ann, ...others] = before.phones;
  await open(before);
  await open(before, { draft: (await draftsIn(before)).update });
  await tap(ann!, 2);
  await expect.poll(() => read(ann!, 2)).toMatchObject({ mine: { status: 'counted' } });
  await Promise.all(others.map((phone) => tap(phone, 2)));
  await before.app.close();

  const cluster = await startCluster({ restarts: before.cluster });
  await using room = await makeTestClass(cluster);
  await tap(room.visitor(ann!.headers), 2);
  const closed = await close(room, 2);
  expect(closed.counts).toMatchObject({ counted: 4, lost: 0 });
  await expectAgreement(room, closed);
});

test('a run that committed just before a crash takes effect once, and stays unjudged', async () => {
  const before = await classOf(1);
  const { ownStore } = before.cluster;
  await open(before);
  await tap(before.phones[0]!, 1);
  const withWaitingTap = await ownStore.scan({ prefix: 'class/round/', limit: 1 });
  await close(before, 1);
  await before.app.close();
  // The crash came before the round's record was written again.
  await ownStore.save(withWaitingTap);

  await using room = await makeTestClass(await startTestCluster({ restarts: before.cluster }));
  expect(await close(room, 1)).toMatchObject({ stock: STOCK - 1, counts: { unjudged: 1 } });
  expect(await stockIn(room)).toBe(STOCK - 1);
});
