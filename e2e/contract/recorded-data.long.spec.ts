/**
 * Data folders of every storage format open without loss, even after an import and an export. Each was
 * recorded after `kill -9`. Never replace a recording: add one for a new format.
 */
import { execFileSync } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as sdk from '@stormglass/client';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { flipBit } from '../fixtures/data-files.ts';
import type { ServerProcess } from '../drivers/server-process.ts';
import { findRuns, read } from './history-requests.ts';
import { bundleKeepsItsDefaults, hasSafeDefaults, keepsItsDefaults } from './recorded-defaults.ts';
import { keepsItsProject } from './recorded-project.ts';
import {
  stopEngine,
  testRecorded,
  testRecordedEngine,
  testRecordedFolder,
  withFolder,
} from './recorded-folders.ts';
import { keepsItsLectures } from './recorded-lectures.ts';
import { keepsItsNames } from './recorded-names.ts';
import { keepsItsDeliveries } from './recorded-redeliveries.ts';
import { SHOP_SETTINGS, shopContinues } from './recorded-shop.ts';

const BACKUP_MAIN = join(import.meta.dirname, '../../apps/server/src/commands/backup-main.ts');

test.afterAll(stopEngine);

/** Replaces the server's data with the file `backup` of its recording. */
async function restoreRecordedBackup(server: ServerProcess): Promise<void> {
  const { dataDir } = server;
  await server.stop();
  execFileSync(process.execPath, [BACKUP_MAIN, 'restore', join(dataDir, 'backup')], {
    env: { DATA_DIR: dataDir },
    stdio: 'pipe',
  });
  await server.start();
}

testRecorded(
  'format 1: an accepted invocation moves into the history once, with its original graph',
  1,
  async (api, server) => {
    await api.http.send('PATCH', '/api/v1/dags/hello', { name: 'welcome' });
    await server.stop();
    await server.start();
    const { invocations, history } = await read(api, 'invocations?dag=welcome');
    expect(invocations).toMatchObject([{ result: 'grüß dich, ann', dagVersion: 1, behind: 1 }]);
    expect(history.runs).toBe(1);
    const [{ marks }] = (await read(api, 'invocations?with=marks')).invocations;
    expect(marks.incomplete).toBe(true);
    expect((await read(api, `invocations/${invocations[0].invocation}/trace`)).nodes).toMatchObject(
      [{ id: 'before' }],
    );
    expect((await api.invokeDag('hello', { now: { who: 'ben' } })).result).toBe('grüß dich, ben');
  },
);

/** The value of a key, and the sizes that grew with its past in the first release. */
async function sizesOf(api: ApiDriver, key: string) {
  const { value, siblings, version } = await api.key(key);
  return { value, siblings: siblings.length, entries: Object.keys(version).length };
}

const CAUSAL = { consistency: 'causal' } as const;

// Written by the first release. Over three starts, `left` and `right` put 0 to 299 into each of the keys
// `siblings`, `resolved` and `deleted`, which left 300 siblings and 300 clock entries. Then `deleted` was
// deleted. One session, whose token is in `session-token.txt`, called `replace` (a get of `from`, a put of
// `to`) from `resolved` to itself and from `siblings` to `dependent`, which depends on both long versions.
testRecorded(
  'format 1: keys with long versions keep their values, and shrink',
  '1-long-versions',
  async (api) => {
    const { siblings } = await api.key('siblings');
    expect(siblings.map(({ value }) => Number(value)).toSorted((a, b) => a - b)).toEqual(
      Array.from({ length: 300 }, (_, value) => value),
    );
    expect(await sizesOf(api, 'siblings')).toEqual({ value: 299, siblings: 300, entries: 1 });
    expect(await sizesOf(api, 'resolved')).toEqual({ value: 'one', siblings: 1, entries: 1 });
    const dependent = await api.key('dependent');
    expect([dependent.value, dependent.dependencies]).toEqual(['after siblings', {}]);
    expect(await api.findKey('deleted')).toBeUndefined();

    await api.invokeFunction('replace', { from: 'siblings', to: 'siblings', value: 'new' }, CAUSAL);
    expect(await sizesOf(api, 'siblings')).toEqual({ value: 'new', siblings: 1, entries: 2 });
    await api.invokeFunction('replace', { from: 'dependent', to: 'deleted', value: 'new' }, CAUSAL);
    expect(await sizesOf(api, 'deleted')).toEqual({ value: 'new', siblings: 1, entries: 1 });
  },
);

testRecordedFolder(
  'format 1: a session token with long versions is accepted, and brings none of them back',
  '1-long-versions',
  async (api, server) => {
    let session = readFileSync(join(server.dataDir, 'session-token.txt'), 'utf8');
    expect(session.length).toBeGreaterThan(8_000);
    const continueWith = async (name: string, args: Record<string, string>) => {
      ({ session } = await api.invokeFunction(name, args, { ...CAUSAL, session }));
    };
    await continueWith('left', { key: 'resolved', value: 'new' });
    expect(await sizesOf(api, 'resolved')).toEqual({ value: 'new', siblings: 1, entries: 2 });
    await continueWith('replace', { from: 'siblings', to: 'siblings', value: 'new' });
    expect(await sizesOf(api, 'siblings')).toEqual({ value: 'new', siblings: 1, entries: 2 });
    expect(session.length).toBeLessThan(500);
  },
);

// A commit of 3,000 keys was half merged, so it has a commit record in parts and dependency records.
testRecorded('format 2: an interrupted commit is completed', 2, async (api) => {
  expect((await api.key('text')).value).toEqual({ greeting: 'grüß dich' });
  expect((await api.key('tags')).value).toEqual(['a', 'b']);
  expect((await api.http.get('/api/v1/keys/deleted')).status).toBe(404);
  expect((await api.invokeFunction('count', {})).result).toBe(3);
  const filled = await api.invokeFunction('filled', {}, { consistency: 'causal' });
  expect(filled.result).toBe(3_000);
});

testRecorded(
  'format 3: a pinned run has its trace, its original source and its read',
  3,
  async (api) => {
    const [invocation] = await findRuns(api, { dag: 'hello', read: 'greeting' });
    const path = `invocations/${invocation}`;
    expect(await read(api, path)).toMatchObject({
      dag: 'welcome',
      pinned: true,
      arguments: { before: { who: 'ann' } },
      result: 'grüß dich, ann',
    });
    expect((await read(api, `${path}/trace`)).missing).toBeUndefined();
    const { invocations } = await read(api, 'invocations?read=greeting&with=marks');
    expect(invocations[0].marks).toEqual({ stale: [], siblings: [], 'lost-update': [] });
    expect((await read(api, `${path}/program`)).functions[0].source).toContain('greeting');
    expect((await read(api, 'keys/greeting/history')).versions).toMatchObject([
      { value: 'grüß dich', reads: [{ invocation }] },
    ]);
  },
);

test('format 2: a record without a checksum that cannot be read fails alone', () =>
  withFolder(2, async (api, server) => {
    await server.stop();
    flipBit(server.dataDir, '{"greeting"');
    await server.start();
    expect((await api.http.get('/api/v1/keys/text')).body.type).toBe('damaged-record');
    expect((await read(api, 'keys?prefix=t')).keys).toMatchObject([{ key: 'tags' }]);
  }));

testRecorded('format 4: records with checksums, also under a long key', 4, async (api) => {
  expect((await api.key('€'.repeat(1_000))).value).toBe('long');
  expect((await api.invokeFunction('greet')).result).toBe('grüß dich');
  expect((await read(api, 'functions/greet/versions/1')).source).toContain('first');
  // The engine of the import has no standby.
  const { conditions = [] } = await api.cluster();
  expect(conditions.filter(({ type }) => type !== 'engine-not-replicated')).toEqual([]);
  expect((await api.http.get('/readyz')).status).toBe(200);
});

// The keys of `main` were written in format 4, before a key could be mistaken for a qualified name.
testRecorded(
  'format 5: a space has its own data, and older keys of any spelling stay in main',
  5,
  async (api) => {
    for (const name of ['main', 'tern', 'a', 'b']) {
      expect((await api.key(`\uFDD0${name}\uFDD0price`)).value).toBe(name);
    }
    expect((await read(api, 'keys')).keys).toHaveLength(5);
    expect(await read(api, 'spaces/tern')).toMatchObject({
      title: 'Tern',
      functions: 1,
      dags: 1,
      keys: 2,
      bytes: 3_085,
    });
    expect((await read(api, 'spaces/tern/invocations')).invocations).toMatchObject([
      { result: 12 },
    ]);
    const { body } = await api.http.send('POST', '/api/v1/spaces/tern/dags/trip/invocations', {});
    expect(body).toMatchObject({ result: 12 });
  },
);

// The invitation has ended since the recording.
testRecorded(
  'format 5: a class keeps its people, votes, solutions, lesson and place',
  '5-class',
  async (api) => {
    const person = '7af6ecb2e176';
    expect(await read(api, 'class/export')).toMatchObject({
      title: 'Verteilte Systeme',
      people: [{ id: person, name: 'Möwe', role: 'edit' }],
      questions: [{ text: 'How many?', status: 'shown', votes: [{ person, answer: 1 }] }],
      spaces: [{ people: [person], keys: [{ key: 'price', value: 12 }] }],
      solutions: [{ lesson: 'own-ferry', person, solution: 'level causal', verdict: 'broken' }],
    });
    expect(await read(api, 'lessons')).toContainEqual(
      expect.objectContaining({ id: 'own-ferry', title: 'Our own ferry' }),
    );
    expect((await read(api, 'lead')).at).toEqual({ lesson: { id: 'own-ferry', step: 3 } });
  },
);

// Written in the folder's second start. `issued.json` has a session token and two tags from that start, and
// `backup` is a backup of the running server.
async function continueFromFormat6(api: ApiDriver, { dataDir }: ServerProcess) {
  const issued = JSON.parse(readFileSync(join(dataDir, 'issued.json'), 'utf8'));
  expect((await read(api, 'functions/update')).etag).toBe(issued.functionTag);
  expect((await api.key('set')).etag).toBe(issued.setTag);
  const { session } = issued;
  const next = await api.invokeFunction('update', { value: 3 }, { ...CAUSAL, session });
  expect(next.result).toBe(2);
  expect(await sizesOf(api, 'k')).toEqual({ value: 3, siblings: 1, entries: 2 });
  expect(await findRuns(api, {})).toHaveLength(3);
}

testRecorded('format 6: a token with an era and the tags continue', 6, continueFromFormat6);

test('format 6: they also continue from a backup', () =>
  withFolder(6, async (api, server) => {
    await continueFromFormat6(api, server);
    await restoreRecordedBackup(server);
    await continueFromFormat6(api, server);
  }));

// Exported from a cluster of two machines after both were killed. `issued.json` has a token, a tag and a
// pinned run from that cluster.
testRecorded(
  "format 7: a cluster's token, tag and history continue",
  7,
  async (api, { dataDir }) => {
    const { session, tag, pinned } = JSON.parse(readFileSync(join(dataDir, 'issued.json'), 'utf8'));
    expect((await api.key('plain')).etag).toBe(tag);
    expect(await findRuns(api, { pinned: 'true' })).toEqual([pinned]);
    expect((await api.invokeFunction('update', { value: 3 }, { ...CAUSAL, session })).result).toBe(
      2,
    );
    expect(await sizesOf(api, 'k')).toEqual({ value: 3, siblings: 1, entries: 2 });
  },
);

// The folder has no `packages`. The set `large` is stored in layers, `likes` had two replicas, and `expired`
// had a second to live. `issued.json` has an API key.
testRecorded(
  'format 8: an artifact, a secret, triggers, an API key, expiry, layers and replicas',
  8,
  async (api, { dataDir }) => {
    const { apiKey } = JSON.parse(readFileSync(join(dataDir, 'issued.json'), 'utf8'));
    const { url } = await read(api, 'triggers/hook');
    const answer = await fetch(url, { method: 'POST', headers: { 'x-api-key': apiKey } });
    const signature = createHmac('sha256', 'open sesame').update('text').digest('hex');
    expect(await answer.json()).toEqual([2_000, signature]);
    expect((await read(api, 'functions/sign')).packages).toEqual({ ms: '2.1.3' });
    expect((await read(api, 'triggers/later')).nextRunAt).toMatch(/^2100-01-01/u);
    expect(await read(api, 'outbound-hosts')).toEqual({ hosts: ['api.pay.example'], harmless: [] });
    expect((await read(api, 'keys/kept')).expiresAt).toMatch(/^21/u);
    expect(await api.findKey('expired')).toBeUndefined();
    expect((await api.key('large')).value).toHaveLength(6_005);
    expect((await api.key('likes')).value).toBe(30);
  },
);

// Both DAGs have run once, and the sub-DAG of the example `order` has been renamed since.
testRecordedFolder(
  'format 9: a flow, its versions and its run, and the level serializable',
  9,
  async (api) => {
    const [{ invocation, arguments: args }] = (await read(api, 'invocations?dag=order'))
      .invocations;
    const program = await read(api, `invocations/${invocation}/program`);
    expect(program.subDags).toMatchObject([{ name: 'shipping', nodes: [{ each: 'item' }, {}] }]);
    expect(program.dag.edges).toContainEqual({ from: 'take', to: 'charge', when: 'else' });
    expect((await read(api, 'dags/order')).nodes).toContainEqual({ id: 'ship', dag: 'dispatch' });
    expect((await api.invokeDag('order', args)).result).toMatch(/^Ada gets 3 parcels/u);
    const expired = { take: { ...args.take, card: 'expired' } };
    expect((await api.invokeDag('order', expired)).result).toBe('Not sold: The card has expired.');
    expect((await api.key('order:held:tea')).value).toBe(4);
    expect(await api.invokeDag('visits', {})).toMatchObject({
      result: 2,
      consistency: 'serializable',
    });
  },
);

testRecordedFolder(
  'format 10: a named export, and a function behind an adapter',
  10,
  async (api) => {
    expect(await read(api, 'functions/remove')).toMatchObject({ export: 'remove', form: 'lambda' });
    expect((await api.invokeFunction('remove', { event: { id: 7 } })).result).toBe('removed 7');
    expect(await read(api, 'functions/greet')).toMatchObject({ runsAs: 'google' });
    expect((await api.invokeFunction('greet', { event: { name: 'Ada' } })).result).toBe(
      'Hello, Ada',
    );
    // Saving it again brings the present adapter, with Express.
    const saved = await sdk.unwrap(sdk.getFunction(api.client, 'greet'));
    const again = await sdk.unwrap(sdk.putFunction(api.client, 'greet', saved));
    expect(again.artifactBytes).toBeGreaterThan(saved.artifactBytes!);
    expect((await api.invokeFunction('greet', { event: { name: 'Bo' } })).result).toBe('Hello, Bo');
  },
);

// The run waits at `first`, for a year, and has the value of `second`. `ship` has been replaced since it
// began. A started run was suspended for another half minute.
const continues = (invocation: string) => async (api: ApiDriver) => {
  await api.http.send('POST', `/api/v1/invocations/${invocation}/resume`, { node: 'first' });
  expect(await api.awaitInvocation(invocation)).toMatchObject({ result: 'tea: early' });
  expect((await api.key('asked')).value).toBe(1);
  await api.putKey('order:1', 'milk');
  const valueOf = async (key: string) => (await api.findKey(key))?.value;
  await expect.poll(() => Promise.all(['copy', 'reminded'].map(valueOf))).toEqual(['milk', true]);
};

testRecorded(
  'format 11: a suspended run, a start and a key trigger',
  11,
  continues('imy8druoqysrne'),
);
testRecordedEngine('format 11: the same in an engine', 11, continues('imy8ds40xys5s7'));

// The run has read three keys twice, and its hits are one line. In the engine it ran on the second machine,
// which closed its events. The kill came just after a commit over several nodes, which the folder has in its
// journal.
const hasReadsAndCommit = (invocation: string) => async (api: ApiDriver) => {
  const reads = (await api.trace(invocation)).filter(({ kind }) => kind === 'cache.read');
  expect(reads.slice(3)).toMatchObject([
    { key: 'a', outcome: 'hit', preview: '1' },
    { key: 'b', outcome: 'hit', preview: String.raw`"two\t"` },
    { key: 'c', outcome: 'hit', preview: '[3]' },
  ]);
  expect(await findRuns(api, { read: 'c' })).toEqual([invocation]);
  for (let at = 0; at < 8; at += 1) expect((await api.key(`${at}:last`)).value).toBe(at);
};

testRecorded('format 12: packed reads and a journal', 12, hasReadsAndCommit('imy8j5ju35o73v'));
testRecordedEngine(
  'format 12: closed parts in an engine',
  12,
  hasReadsAndCommit('imy8jdig0iv3xx-m2'),
);

// The last release was killed just after a commit that put `journal` into the keys `put`, `deleted`, `kept`
// and `new`, and raised `count` a second time. The release before it, which knows no journal, then showed a
// part of that commit. There `later` was put into all keys `put`, and all keys `deleted` were deleted.
testRecordedFolder(
  'format 12: a journal is completed, and undoes nothing that an older release has written since',
  '12-gone-back',
  async (api, server) => {
    const valuesOf = (kind: string) =>
      Promise.all(
        Array.from({ length: 8 }, async (_, at) => (await api.findKey(`${at}:${kind}`))?.value),
      );
    const expected = {
      put: 'later',
      deleted: undefined,
      kept: 'journal',
      new: 'journal',
      count: 2,
    };
    for (const [kind, value] of Object.entries(expected))
      expect(await valuesOf(kind), kind).toEqual(Array.from({ length: 8 }, () => value));
    expect(server.output).toMatch(/could undo a later write: .*\d:put/u);
  },
);

// Each function counts under the key that it returns. The space takes one accepted run at a time, so its
// second one had not begun.
async function endEachRunOnce(api: ApiDriver, { dataDir }: ServerProcess) {
  const issued = JSON.parse(readFileSync(join(dataDir, 'issued.json'), 'utf8'));
  const resume = { node: 'ok', value: 'suspended' };
  await api.http.send('POST', `/api/v1/invocations/${issued.suspended}/resume`, resume);
  const spaces = { suspended: '', paused: '', running: 'spaces/team/', queued: 'spaces/team/' };
  for (const [state, space] of Object.entries(spaces)) {
    const run = await read(api, `${space}invocations/${issued[state]}?wait=20000`);
    expect(run).toMatchObject({ status: 'succeeded', result: state });
  }
  for (const [key, space] of Object.entries({ ...spaces, asked: '' }))
    expect((await read(api, `${space}keys/${key}`)).value, key).toBe(1);
}

testRecorded(
  'format 12: a queued, a running, a paused and a suspended run each end once',
  '12-runs',
  endEachRunOnce,
);

// `cloud.start` has begun the run. Three of its four items have been resumed, and their results have left the
// checkpoint. The owner has bought one tea in a round, and a function was saved with a warning.
const hasItemsAndRound = (invocation: string) => async (api: ApiDriver) => {
  const resume = (node: string, value: string) =>
    api.http.send('POST', `/api/v1/invocations/${invocation}/resume`, { node, value });
  expect((await resume('all[0]/ok', 'x')).body).toMatchObject({ type: 'already-resumed' });
  await resume('all[3]/ok', 'd');
  expect(await api.awaitInvocation(invocation)).toMatchObject({
    result: ['a150000', 'b150000', 'c150000', 'd150000'],
  });
  expect((await api.key('items')).value).toBe(4);
  expect(await read(api, 'class/rounds/1')).toMatchObject({ stock: 499, counts: { counted: 1 } });
  expect((await read(api, 'functions/cached')).warnings).toMatchObject([{ line: 1 }]);
};

// The project `shop` has deployed both DAGs. Two orders wait at `legal`, and a function has resumed the later
// `finance` of one. A parcel was cancelled and retried.
async function hasOrders(api: ApiDriver, [toCancel, approved, retried]: readonly string[]) {
  const send = (method: string, path: string, body?: object) =>
    api.http.send(method, `/api/v1/${path}`, body);
  await send('DELETE', `invocations/${toCancel}`);
  await send('POST', `invocations/${approved}/resume`, { node: 'legal', value: true });
  await send('POST', `invocations/${retried}/resume`, { node: 'ok', value: true });
  await expect.poll(async () => (await api.findKey('shipped'))?.value).toBe(2);
  await expect
    .poll(async () => (await api.findKey('given-back'))?.value)
    .toEqual(['reserved', 'cancelled']);
  expect((await read(api, 'dags/order')).edges[0]).toHaveProperty('required', true);
  expect((await read(api, 'triggers/order')).http).toHaveProperty('rollbackOn5xx', true);
  const functions = [{ name: 'ship', source: 'export default () => 1' }];
  const blog = { stormglass: 1, deploy: true, onConflict: 'replace', project: 'blog', functions };
  expect((await send('POST', 'bundles', { ...blog, takeOver: true })).body).toHaveProperty(
    'takenOver',
    [{ name: 'functions/ship', project: 'shop' }],
  );
}

// One run of `turn` is suspended and keeps the only place, for which the other waits.
async function hasLimitsStreamAndPython(api: ApiDriver, [ahead, held]: readonly string[]) {
  await expect.poll(() => read(api, `invocations/${held}`)).toMatchObject({ heldBy: { limit: 0 } });
  await api.http.send('POST', `/api/v1/invocations/${ahead}/resume`, { node: 'ok', value: 1 });
  await expect.poll(() => read(api, `invocations/${held}`)).toMatchObject({ status: 'suspended' });
  expect((await read(api, 'functions/words')).limits).toEqual([{ runs: 100, perMs: 1_000 }]);
  expect((await read(api, 'triggers/words')).http).toHaveProperty('stream', true);
  expect(await read(api, 'functions/half')).toMatchObject({
    language: 'python',
    runsAs: 'openlambda',
  });
}

const isFormat13 =
  (batch: string, orders: readonly string[], turns: readonly string[]) =>
  async (api: ApiDriver) => {
    await hasItemsAndRound(batch)(api);
    await hasOrders(api, orders);
    await hasLimitsStreamAndPython(api, turns);
    // Two calls have failed, and one of them was dismissed.
    await expect
      .poll(() => read(api, 'invocations/groups'))
      .toMatchObject({ failed: 1, dismissed: 1 });
  };

testRecorded(
  'format 13: results of items in parts, a round, a warning, a handler, a retry, a project, limits and Python',
  13,
  isFormat13(
    'sfpqpyzowt4kck86vj6',
    ['imy9tew0hjcpf9', 'imy9tewaue9mk4', 'imy9tewncy01mz'],
    ['imy9tezk942m9x', 'imy9tezrw78z7j'],
  ),
);
testRecordedEngine(
  'format 13: the same in an engine',
  13,
  isFormat13(
    'si2nzw6vr8bjm5qdru4',
    ['imy9thfdsej7s1', 'imy9thfqf9rowp', 'imy9thg2w7mj2j'],
    ['imy9thhlh8khx5', 'imy9thhsi3o15x'],
  ),
);

// `reader` has received four cached keys twice, so its second hits are numbers. The last run has overwritten
// the update of `overwritten`. Each of `grouped` has squared 4 + 1 in the middle of a call group.
const isFormat14 =
  (reader: string, overwritten: string, grouped: readonly string[]) => async (api: ApiDriver) => {
    const reads = (await api.trace(reader)).filter(({ kind }) => kind === 'cache.read');
    const hits = [
      { key: 'a', outcome: 'hit', preview: '1' },
      { key: 'b', outcome: 'hit', preview: String.raw`"two\t"` },
      { key: 'c"x', outcome: 'hit', preview: '[3]' },
      { key: 'none', outcome: 'hit', siblings: 0 },
    ];
    expect(reads).toMatchObject([...hits, ...hits]);
    expect(await findRuns(api, { read: 'b' })).toContain(reader);
    const { invocations } = await read(api, 'invocations?read=n&with=marks');
    expect(invocations[0].marks['lost-update']).toEqual([{ key: 'n', other: overwritten }]);
    for (const invocation of grouped) {
      const calls = (await api.trace(invocation)).filter(({ kind }) =>
        kind.startsWith('function.'),
      );
      expect(calls).toMatchObject([
        { kind: 'function.started', node: 'inc', invocation },
        { kind: 'function.finished', node: 'inc', result: '5' },
        { kind: 'function.triggered', from: 'inc' },
        { kind: 'function.started', node: 'square' },
        { kind: 'function.finished', node: 'square', result: '25' },
      ]);
    }
  };

testRecorded(
  'format 14: run lines, also of a call group',
  14,
  isFormat14('imya8s2rgo57cm', 'imya8s4dzbjgby', ['imya8s8j2k2rnw']),
);
// The controller was m1. The other machine has closed its events.
testRecordedEngine(
  'format 14: the same in an engine',
  14,
  isFormat14('imya8ts3u9bt4x-m2', 'imya8ttxafymcr-m2', ['imya8toqb0oauf-m2', 'imya8tr7rqregu-m1']),
);

// At the kill, `asks` had a POST in flight, and two runs of `commits` had called `cloud.commit()`. The
// service's host had just been taken off the list, so a request that is sent again is refused.
async function isFormat15(api: ApiDriver): Promise<void> {
  const runOf = async (name: string): Promise<string> =>
    (await read(api, `invocations?function=${name}`)).invocations.at(-1).invocation;
  const accesses = (await api.trace(await runOf('lines'))).filter(
    ({ kind }) => kind === 'cache.read' || kind === 'cache.write',
  );
  expect(accesses).toMatchObject([{ line: 2 }, { line: 3 }]);

  const asks = await runOf('asks');
  expect(await api.awaitInvocation(asks)).toMatchObject({ result: 'host-not-allowed' });
  expect(await api.trace(asks)).toContainEqual(
    expect.objectContaining({ method: 'POST', error: 'interrupted' }),
  );
  const broken = { type: expect.stringContaining('stream-broken') };
  expect(await api.awaitInvocation(await runOf('commits'))).toMatchObject({ error: broken });
  const key = { 'idempotency-key': 'once' };
  expect(
    (await api.http.send('POST', '/api/v1/functions/commits/invocations', {}, key)).body,
  ).toMatchObject(broken);
  expect((await api.key('taken')).value).toBe(2);
}

// At the kill, the endpoint `hook` had queued a run that refuses. `choice` waited at `late`, for a year,
// after its first wait had timed out.
// A retry of `bills` was sending, with its list's node renamed and its items swapped.
async function hasDeclarations15(api: ApiDriver): Promise<void> {
  const [hook = ''] = await findRuns(api, { function: 'refuses' });
  expect(await api.awaitInvocation(hook)).toMatchObject({ status: 'succeeded' });
  expect((await api.http.send('GET', '/api/v1/keys/refused')).status).toBe(404);
  expect((await read(api, 'triggers/hook')).http).toMatchObject({
    async: true,
    rollbackOn4xx: true,
  });

  const [choice = ''] = await findRuns(api, { status: 'suspended' });
  const resume = (answer: string) =>
    api.http.send('POST', `/api/v1/invocations/${choice}/resume`, {
      node: 'late',
      value: { choice: answer },
    });
  expect([(await resume('c')).status, (await resume('b')).status]).toEqual([400, 202]);
  await expect.poll(() => api.awaitInvocation(choice)).toMatchObject({ result: { choice: 'b' } });

  const [retry = '', first = ''] = await findRuns(api, { dag: 'bills' });
  const keysOf = async (id: string): Promise<string> => {
    await api.awaitInvocation(id);
    return (await read(api, `invocations/${id}`)).error.error.message;
  };
  expect(await keysOf(first)).toContain(first);
  expect(await keysOf(retry)).toBe(await keysOf(first));
}

async function isAllOfFormat15(api: ApiDriver): Promise<void> {
  await isFormat15(api);
  await hasDeclarations15(api);
}

testRecorded(
  'format 15: lines, intents, provisional answers and declarations',
  15,
  isAllOfFormat15,
);
testRecordedEngine('format 15: the same in an engine', 15, isAllOfFormat15);

testRecorded('format 16: a shop with work in progress continues', 16, shopContinues, SHOP_SETTINGS);
testRecordedEngine('format 16: the same in an engine', 16, shopContinues, SHOP_SETTINGS);

testRecorded('format 17: a project keeps its settings', 17, keepsItsProject);
testRecordedEngine('format 17: the same in an engine', 17, keepsItsProject);

testRecorded('format 18: runs keep their names and their early values', 18, keepsItsNames);
testRecordedEngine('format 18: the same in an engine', 18, keepsItsNames);
testRecorded(
  'format 18: a lecture, a frame and the start time of a retry',
  '18-lectures',
  keepsItsLectures,
);
testRecordedEngine('format 18: those three in an engine', '18-lectures', keepsItsLectures);

testRecorded('format 19: retries and redeliveries stay the same work', 19, keepsItsDeliveries);
testRecordedEngine('format 19: the same in an engine', 19, keepsItsDeliveries);

testRecorded('format 19: definitions keep their defaults', '19-defaults', keepsItsDefaults);
testRecordedEngine('format 19: those defaults in an engine', '19-defaults', keepsItsDefaults);

test('format 19: those defaults in a backup', () =>
  withFolder('19-defaults', async (api, server) => {
    await restoreRecordedBackup(server);
    await keepsItsDefaults(api);
  }));

test('format 19: those defaults in a bundle', () => withFolder(1, bundleKeepsItsDefaults));

testRecorded('format 20: definitions state their settings', 20, hasSafeDefaults);
testRecordedEngine('format 20: the same in an engine', 20, hasSafeDefaults);
