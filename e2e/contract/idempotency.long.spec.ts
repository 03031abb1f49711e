/**
 * A request with an `Idempotency-Key` takes effect once, even if every process is killed in between.
 */
import type { KeyWritten, Problem } from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { keyPath, type RawResponse } from '../drivers/raw-http.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { waitUntil } from '../drivers/server-process.ts';
import { ADD, FAIL, idempotent, READ } from './idempotent-requests.ts';

test('requests take effect once over crashes', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);

  await test.step('the answer outlives every process', async () => {
    await api.putFunction('add', ADD);
    await api.putFunction('read', READ);
    await api.putFunction('fail', FAIL, { consistency: 'lww' });
    const requests = ['add', 'read', 'fail'].map((name) => {
      const args = name === 'add' ? { key: 'count', n: 2 } : { key: 'count' };
      return () => idempotent(api, name, args, `the ${name}`.replace(' ', '-'));
    });
    const before: unknown[] = [];
    for (const request of requests) before.push((await request()).body);
    expect((await api.key('count')).value).toBe(3);
    await ownServer.killEverything();
    await ownServer.start();
    for (const [index, request] of requests.entries()) {
      expect((await request()).body).toEqual(before[index]);
    }
    expect(await api.key('count')).toMatchObject({ value: 3, kind: 'counter', siblings: [] });
  });

  await test.step('a key is written once by the same request, and deleted once', async () => {
    const write = <Body = KeyWritten>(
      method: 'PUT' | 'DELETE',
      key: string,
      name: string,
      value?: unknown,
    ): Promise<RawResponse<Body>> =>
      api.http.send<Body>(method, keyPath(key), value === undefined ? undefined : { value }, {
        'idempotency-key': name,
      });
    const versionOf = async (key: string): Promise<unknown> => (await api.key(key)).version;

    const first = await write('PUT', 'a/b', 'first', { x: 1 });
    expect(first.status).toBe(200);
    expect(first.headers.get('idempotent-replayed')).toBeNull();
    expect(first.body).toEqual({
      key: 'a/b',
      version: await versionOf('a/b'),
      etag: expect.any(String),
    });
    // Somebody else writes in between: the repeated request changes nothing.
    await api.putKey('a/b', 'other');
    const after = await versionOf('a/b');
    const again = await write('PUT', 'a/b', 'first', { x: 1 });
    expect(again.headers.get('idempotent-replayed')).toBe('true');
    expect(again.body).toEqual(first.body);
    expect(await api.key('a/b')).toMatchObject({ value: 'other', version: after });

    const together = await Promise.all([1, 2, 3].map(() => write('PUT', 'c', 'together', 'c')));
    expect(together.map(({ body }) => body)).toEqual(together.map(() => together[0]!.body));

    const others = [
      await write<Problem>('PUT', 'a/b', 'first', { x: 2 }),
      await write<Problem>('PUT', 'b', 'first', { x: 1 }),
      await write<Problem>('DELETE', 'a/b', 'first'),
    ];
    expect(others.map(({ status }) => status)).toEqual([422, 422, 422]);
    expect(others.map(({ body }) => body['differs'])).toEqual([
      ['value'],
      ['path'],
      ['path', 'value'],
    ]);
    expect((await write<Problem>('PUT', 'b', 'no key', 1)).body.type).toBe(
      'invalid-idempotency-key',
    );

    const deleted = await write('DELETE', 'a/b', 'second');
    await api.putKey('a/b', 'back');
    await ownServer.killEverything();
    await ownServer.start();
    const replayed = await write('DELETE', 'a/b', 'second');
    expect([replayed.status, replayed.headers.get('idempotent-replayed')]).toEqual([200, 'true']);
    expect(replayed.body).toEqual(deleted.body);
    expect((await api.key('a/b')).value).toBe('back');
    expect((await write('PUT', 'a/b', 'first', { x: 1 })).body).toEqual(first.body);

    const none = await write('DELETE', 'never', 'third');
    expect(none.body).toEqual({ key: 'never', version: {} });
    expect((await write('DELETE', 'never', 'third')).body).toEqual(none.body);
  });

  await test.step('killed in the middle of many requests: each has taken effect once when it is answered', async () => {
    await api.putFunction(
      'transfer',
      `export default async (n, cloud) => {
      await cloud.merge('from', cloud.lattice.counter(-1))
      await cloud.merge('to', cloud.lattice.counter(1))
      await cloud.put('last:' + n, n)
      return n
    }`,
    );
    const transfer = (n: number) => idempotent(api, 'transfer', { n }, `transfer-${n}`);
    let sent = 0;
    let answered = 0;
    /** Sends requests until the server is gone, so that some are in flight when it dies. */
    const sendUntilDown = async (): Promise<void> => {
      for (;;) {
        const n = sent;
        sent += 1;
        if (!(await transfer(n).then(Boolean, () => false))) return;
        answered += 1;
      }
    };
    const clients = Array.from({ length: 30 }, sendUntilDown);
    await waitUntil('some are answered', 20_000, () => answered > 5);
    await ownServer.killEverything();
    await Promise.all(clients);
    const numbers = Array.from({ length: sent }, (_, n) => n);
    expect(answered).toBe(sent - clients.length);
    await ownServer.start();
    const answers = await Promise.all(numbers.map((n) => transfer(n)));
    expect(answers.map(({ body }) => body.result)).toEqual(numbers);
    expect((await api.key('to')).value).toBe(sent);
    expect((await api.key('from')).value).toBe(-sent);
  });
});
