/**
 * Rights, limits and the life of spaces, over HTTP.
 */
import { untilIdle } from '@stormglass/control/testkit';
import { StoreRefusal } from '@stormglass/runtime';
import { pino } from 'pino';
import { expect, test, vi } from 'vitest';
import { makeTestApp } from '../testkit/test-app.ts';
import { makeTestClass } from '../testkit/test-class.ts';
import { startTestCluster } from '../testkit/test-cluster.ts';

const ONE = { source: 'export default () => 1' };
const NO_ROOM = { type: 'storage-full', detail: 'No room.' } as const;
const ASYNC = { prefer: 'respond-async' };

test('each role reads and changes only its spaces', async () => {
  await using room = await makeTestClass();
  const { owner, join } = room;
  const [fay, ed, pia] = [
    await join('follow', 'Fay'),
    await join('edit', 'Ed'),
    await join('present', 'Pia'),
  ];
  const rightsOf = (send: typeof owner.send) =>
    Promise.all(
      ['main', 'class', ed.space, pia.space].map(async (space) => {
        const read = await send('POST', `/spaces/${space}/key-lookups`, { keys: [{ key: 'k' }] });
        const written = await send('PUT', `/spaces/${space}/keys/k`, { value: space });
        return `${read.statusCode} ${written.statusCode}`;
      }),
    );
  const [none, reads, all] = ['403 403', '200 403', '200 200'];
  expect(await rightsOf(fay.send)).toEqual([none, reads, none, none]);
  expect(await rightsOf(ed.send)).toEqual([none, reads, all, none]);
  expect(await rightsOf(pia.send)).toEqual([none, all, none, all]);
  expect(await rightsOf(owner.send)).toEqual([all, all, all, all]);
  for (const { send, space } of [fay, ed, { ...owner, space: 'main' }])
    expect((await send('GET', '/keys/k')).json().value).toBe(space);
  expect((await fay.send('POST', '/functions/f/invocations')).json()).toMatchObject({
    needs: 'edit',
    detail: 'Saving or running in a space of your own needs Edit. Ask the person who invited you.',
  });
  expect((await pia.send('PUT', `/spaces/p-${fay.person}`)).json().type).toBe('invalid-name');
  expect((await ed.send('POST', '/spaces/class/functions/f/invocations')).json()).toMatchObject({
    needs: 'present',
    detail: 'Changing the class space needs Present. Take a copy to your own space.',
  });
  expect((await ed.send('GET', '/spaces')).json()).toMatchObject([
    { space: 'class', mayChange: false },
    { space: ed.space, title: 'Ed', people: [ed.person], keys: 1, mayChange: true },
  ]);
  expect((await ed.send('PUT', '/spaces/more')).statusCode).toBe(403);
  expect((await ed.send('DELETE', '/spaces/class')).statusCode).toBe(403);
  expect((await owner.send('DELETE', '/spaces/main')).statusCode).toBe(400);
  expect((await owner.send('PUT', '/spaces/a.b')).json().type).toBe('invalid-name');
});

test('a person works in a shared space, and watches it, only while they are added', async () => {
  await using room = await makeTestClass();
  const { join } = room;
  const [ann, ben] = [await join('edit', 'Ann'), await join('edit', 'Ben')];
  const path = `/spaces/${ann.space}`;
  const stream = await ben.follow();
  const subscribe = () => stream.send({ type: 'subscribe', space: ann.space, since: 0 });
  const refused = { problem: { type: 'role-needed' } };
  await subscribe();
  expect(await stream.until('problem', () => true)).toMatchObject(refused);

  expect((await ann.send('PUT', path, { people: ['nobody'] })).json().type).toBe(
    'person-not-found',
  );
  await ann.send('PUT', path, { people: [ben.person] });
  await subscribe();
  await ben.send('PUT', `${path}/keys/k`, { value: 'together' });
  await stream.until('events', () => JSON.stringify(stream.all('events')).includes('together'));
  expect((await ben.send('DELETE', path)).statusCode).toBe(403);

  await ann.send('PUT', path, { people: [] });
  await stream.until('problem', () => stream.all('problem').length > 1);
  expect(stream.all('problem')).toMatchObject([refused, refused]);
  expect((await ben.send('GET', `${path}/keys/k`)).statusCode).toBe(403);
});

test('the work of a person who leaves stays, and an empty space goes', async () => {
  await using room = await makeTestClass();
  const { owner, join } = room;
  const [ann, ben] = [await join('edit', 'Ann'), await join('edit', 'Ben')];
  await ann.send('PUT', '/functions/one', ONE);
  await ben.send('GET', '/keys');
  for (const { send } of [ann, ben]) await send('DELETE', '/me');
  expect((await owner.send('GET', '/spaces')).json().slice(2)).toMatchObject([
    { space: ann.space },
  ]);
  expect(await owner.json('GET', '/class/export')).toMatchObject({
    spaces: [{ functions: [ONE] }],
  });
});

test('the work of a person who has left keeps their name, unless it has a title', async () => {
  await using room = await makeTestClass();
  const { owner, join } = room;
  const [ann, ben] = [await join('edit', 'Ann'), await join('edit', 'Ben')];
  await ben.send('PUT', `/spaces/${ben.space}`, { title: 'Shop' });
  for (const { send } of [ann, ben]) {
    await send('PUT', '/functions/one', ONE);
    await send('DELETE', '/me');
  }
  expect(await owner.json('GET', `/spaces/${ann.space}`)).toMatchObject({ title: 'Ann' });
  expect(await owner.json('GET', '/class/export')).toMatchObject({
    spaces: expect.arrayContaining([
      expect.objectContaining({ space: ann.space, title: 'Ann' }),
      expect.objectContaining({ space: ben.space, title: 'Shop' }),
    ]),
  });
});

test('an empty space goes with the last invited person in it, even if its holder left first', async () => {
  await using room = await makeTestClass();
  const { owner, join } = room;
  const [ann, ben] = [await join('edit', 'Ann'), await join('edit', 'Ben')];
  const path = `/spaces/${ann.space}`;
  await ann.send('PUT', path, { people: [ben.person, 'owner'] });
  await ann.send('DELETE', '/me');
  expect((await ben.send('GET', path)).statusCode).toBe(200);
  await ben.send('DELETE', '/me');
  expect((await owner.send('GET', path)).statusCode).toBe(404);
});

test('the candidates for a space are signed in, or were added before', async () => {
  await using room = await makeTestClass();
  const { owner, join, invite, signIn } = room;
  const [ann, ben] = [await join('edit', 'Ann'), await join('edit', 'Ben')];
  const { id, link } = await invite('edit');
  const cleo = await signIn(link, 'Cleo');
  await signIn(link, 'Dan');
  await ann.send('PUT', `/spaces/${ann.space}`, { people: [cleo.person] });
  await owner.send('PATCH', `/invitations/${id}`, { until: new Date(0).toISOString() });
  expect(await ann.json('GET', `/spaces/${ann.space}/candidates`)).toEqual([
    { id: ben.person, name: 'Ben' },
    { id: cleo.person, name: 'Cleo' },
  ]);
});

test('a creator who sends the request twice concurrently is not refused', async () => {
  await using room = await makeTestClass();
  const { send } = await room.join('present', 'Pia');
  const answers = await Promise.all([send('PUT', '/spaces/team'), send('PUT', '/spaces/team')]);
  expect(answers.map(({ statusCode }) => statusCode)).toEqual([201, 200]);
});

test('the queue of a space is bounded, and runs after a restart without a request', async () => {
  await using before = await makeTestClass(await startTestCluster({ workers: 0 }));
  await before.owner.send('PUT', '/spaces/team', { title: 'The team' });
  await before.owner.send('PUT', '/spaces/team/functions/one', ONE);
  const start = () =>
    before.owner.send('POST', '/spaces/team/functions/one/invocations', {}, ASYNC);
  const answers = await Promise.all(Array.from({ length: 20 }, start));
  expect(answers.flatMap((answer) => answer.json().limit ?? [])).toEqual(['runs', 'runs', 'runs']);

  await using room = await makeTestClass(await startTestCluster({ restarts: before.cluster }));
  const { owner, cluster } = room;
  await room.settled();
  expect(await cluster.client.schedulerStatus()).toMatchObject({ completed: 17 });
  const location = String(answers[0]?.headers.location).replace('/api/v1', '');
  expect((await owner.send('GET', location)).json()).toMatchObject({
    status: 'succeeded',
    result: 1,
  });
  expect((await owner.send('GET', '/spaces/team')).json().title).toBe('The team');
});

test('a delete ends the runs and leaves nothing for a new space of the same name', async () => {
  await using room = await makeTestClass(await startTestCluster({ workers: 0 }));
  const { owner, cluster } = room;
  for (const value of [1, 2]) {
    expect((await owner.send('PUT', '/spaces/team')).json()).toMatchObject({
      functions: 0,
      keys: 0,
      bytes: 0,
    });
    expect((await owner.send('GET', '/spaces/team/invocations')).json().invocations).toEqual([]);
    expect((await owner.send('PUT', '/spaces/team/functions/one', ONE)).json().version).toBe(1);
    const written = await owner.send(
      'PUT',
      '/spaces/team/keys/k',
      { value },
      { 'idempotency-key': 'same' },
    );
    expect(written.statusCode).toBe(200);
    await owner.send('POST', '/spaces/team/functions/one/invocations', {}, ASYNC);
    await owner.send('POST', '/spaces/team/functions/one/invocations', {}, ASYNC);

    expect((await owner.send('DELETE', '/spaces/team')).statusCode).toBe(204);
    expect((await owner.send('GET', '/spaces/team/keys')).json().type).toBe('space-not-found');
    expect((await cluster.client.schedulerStatus()).running).toBe(0);
    expect(await cluster.ownStore.count('space')).toBe(0);
    expect(await cluster.nodeStore.count('!answer/')).toBe(0);
    expect(await cluster.nodeStore.count('user@')).toBe(0);
  }
});

test('a restart finishes a delete, and does not wait for it', async () => {
  await using before = await makeTestClass();
  await before.owner.send('PUT', '/spaces/class/keys/k', { value: 1 });
  // The storage node's disk never answers, so the delete stops before it has removed a key.
  const stuck = vi
    .spyOn(before.cluster.nodeStore, 'save')
    .mockReturnValue(new Promise(() => undefined));
  void before.owner.send('DELETE', '/spaces/class').then(() => undefined);
  await untilIdle();
  expect(stuck).toHaveBeenCalled();
  stuck.mockRestore();
  expect((await before.owner.send('GET', '/spaces/class')).json().keys).toBe(0);
  expect(await before.cluster.nodeStore.count('user@')).toBe(1);
  const cluster = await startTestCluster({ restarts: before.cluster });
  const { save } = cluster.nodeStore;
  const started = Promise.withResolvers<void>();
  vi.spyOn(cluster.nodeStore, 'save').mockImplementation((...write) =>
    started.promise.then(() => save(...write)),
  );
  await using room = await makeTestClass(cluster);
  started.resolve();
  await room.settled();
  expect(await room.cluster.nodeStore.count('user@')).toBe(0);
});

test('a refused delete is logged and retried', async () => {
  const lines: string[] = [];
  const logger = pino({ level: 'warn' }, { write: (line) => void lines.push(line) });
  await using server = await makeTestApp({ logger });
  const { ownStore } = server.cluster;
  await server.send('PUT', '/api/v1/spaces/team');
  vi.spyOn(ownStore, 'remove').mockRejectedValueOnce(new StoreRefusal(NO_ROOM));
  expect((await server.send('DELETE', '/api/v1/spaces/team')).statusCode).toBe(204);
  expect(lines.join('')).toContain('could not be removed');
  await expect.poll(() => ownStore.count('space')).toBe(0);
});

test('a save in main waits for only a few deletes while the class closes', async () => {
  await using room = await makeTestClass();
  const { owner, cluster } = room;
  for (let space = 0; space < 8; space += 1) {
    await owner.send('PUT', `/spaces/s${space}`);
    for (const name of 'abcd') await owner.send('PUT', `/spaces/s${space}/functions/${name}`, ONE);
  }
  await owner.send('PUT', '/functions/one', ONE);
  const { save } = cluster.nodeStore;
  const disk = Promise.withResolvers<void>();
  const saves = vi
    .spyOn(cluster.nodeStore, 'save')
    .mockImplementation((...write) => disk.promise.then(() => save(...write)));
  const closed = owner.send('DELETE', '/class').then(({ statusCode }) => statusCode);
  await untilIdle();
  expect(saves.mock.calls).toHaveLength(1);
  const changed = cluster.gateway.register({ type: 'delete-function', name: 'one' });
  disk.resolve();
  await changed;
  expect(await closed).toBe(204);
  const keys = saves.mock.calls.flatMap(([entries]) => entries.map(({ key }) => key));
  expect(keys.slice(0, 5)).toContain('functions/one');
  expect(await cluster.ownStore.count('space')).toBe(0);
});

test('the export has the keys of every space but main', async () => {
  await using room = await makeTestClass();
  const { owner } = room;
  const keys = Array.from({ length: 60 }, (_none, at) => ({
    key: `k${100 + at}`,
    kind: 'register',
    value: { text: `"é${at}` },
  }));
  for (const { key, value } of keys)
    await owner.send('PUT', `/spaces/class/keys/${key}`, { value });
  await owner.send('PUT', '/keys/private', { value: 1 });
  await owner.send('PUT', '/spaces/team');
  await owner.send('PUT', '/spaces/team/functions/one', ONE);
  expect(await owner.json('GET', '/class/export')).toMatchObject({
    spaces: [
      { space: 'class', keys },
      { space: 'team', keys: [] },
    ],
  });
});

test('a rename in a space does not begin on a full disk', async () => {
  await using room = await makeTestClass();
  Object.assign(room.cluster, { disk: { ...room.cluster.disk, reserve: () => NO_ROOM } });
  const { send } = await room.join('edit', 'Ann');
  await send('PUT', '/functions/one', ONE);
  expect((await send('PATCH', '/functions/one', { name: 'two' })).json().type).toBe('storage-full');
});

test('only candidates can be added to a space, and its people may stay', async () => {
  await using room = await makeTestClass();
  const { owner, join } = room;
  const [ann, ben, tern] = [await join('edit'), await join('edit'), await join('follow')];
  const path = `/spaces/${ann.space}`;
  const people = [tern.person];
  expect(await ann.json('PUT', path, { people })).toMatchObject({ status: 400 });
  expect(await owner.json('PUT', '/spaces/team', { people })).toMatchObject({ status: 400 });
  expect((await tern.send('GET', `${path}/keys`)).statusCode).toBe(403);
  const both = { people: [ann.person, ben.person] };
  await ann.send('PUT', path, both);
  await owner.send('PATCH', `/people/${ben.person}`, { role: 'follow' });
  expect(await ann.json('PUT', path, both)).toMatchObject(both);
});
