/**
 * Real machines of the last release are replaced one by one, under load, and with runs that wait,
 * triggers that are due and stored keys.
 */
import { expect, test } from '@playwright/test';
import type { InvocationResult, KeyDetail, KeyPage } from '@stormglass/client';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { keyPath } from '../drivers/raw-http.ts';
import { CountingLoad } from '../cluster/counting-load.ts';
import { unpackLastRelease, withoutLastRelease } from '../cluster/last-release.ts';
import type { RoamingClient } from '../cluster/roaming-client.ts';
import { TestCluster } from '../cluster/test-cluster.ts';
import { TestEngine, withoutPostgres } from '../cluster/test-engine.ts';

const COUNT = `export default async (key, value, cloud) => {
  await cloud.merge(key, cloud.lattice.counter(1))
  return value
}`;

/** Each segment counts itself. The first wait times out, and the second needs a resume. */
const ORDER = {
  nodes: [
    { id: 'take', function: 'segment', arguments: { key: 'taken', value: 0 } },
    { id: 'pause', wait: { timeoutMs: 1_500 } },
    { id: 'ask', function: 'segment', arguments: { key: 'asked' } },
    { id: 'ok', wait: {} },
    { id: 'ship', function: 'segment', arguments: { key: 'shipped' } },
  ],
  edges: [
    { from: 'take', to: 'pause', parameter: 'question' },
    { from: 'pause', to: 'ask', parameter: 'value' },
    { from: 'ask', to: 'ok', parameter: 'question' },
    { from: 'ok', to: 'ship', parameter: 'value' },
  ],
};

class Orders {
  readonly #client: RoamingClient;
  readonly #ids: string[] = [];
  #resumed = 0;

  constructor(client: RoamingClient) {
    this.#client = client;
  }

  async begin(): Promise<void> {
    const { status, body } = await this.#client.send<{ invocation: string }>(
      'POST',
      '/api/v1/dags/order/invocations',
      {},
      { 'idempotency-key': `order-${this.#ids.length}`, prefer: 'respond-async' },
    );
    expect(status).toBe(202);
    this.#ids.push(body.invocation);
  }

  /** Resumes the oldest run that has not been, with its number. */
  async resume(): Promise<void> {
    const value = this.#resumed;
    const path = `/api/v1/invocations/${this.#ids[value]}/resume`;
    const answer = await this.#client.send('POST', path, { node: 'ok', value });
    expect(answer.status, JSON.stringify(answer.body)).toBeLessThan(300);
    this.#resumed += 1;
  }

  /** Resumes the rest, and checks that each segment of each run has taken effect once. */
  async finish(api: ApiDriver): Promise<void> {
    while (this.#resumed < this.#ids.length) await this.resume();
    for (const [result, id] of this.#ids.entries())
      await expect.poll(() => api.awaitInvocation(id)).toMatchObject({ result });
    for (const key of ['taken', 'asked', 'shipped'])
      expect((await api.key(key)).value, key).toBe(this.#ids.length);
  }
}

/** Counts its runs under the time or the key that it runs for. */
const FIRED = `export default (cloud, scheduledAt = '', change = {}) =>
  cloud.merge('fired:' + (change.key ?? scheduledAt), cloud.lattice.counter(1))`;

/** A schedule that never pauses, and for each machine's replacement a change of a key and a single time. */
class Triggers {
  readonly #client: RoamingClient;
  readonly #due: string[] = [];

  constructor(client: RoamingClient) {
    this.#client = client;
  }

  async start(): Promise<void> {
    expect((await this.#client.putFunction('fired', FIRED)).status).toBeLessThan(300);
    await this.#put('triggers/tick', { function: 'fired', schedule: { everyMs: 1_000 } });
    await this.#put('triggers/inbox', { function: 'fired', key: { prefix: 'inbox:' } });
  }

  /** Makes a run due immediately, and one for the time in which the next machine is away. */
  async arm(): Promise<void> {
    const key = `inbox:${this.#due.length}`;
    // Half a second keeps the time apart from the ticks.
    const at = new Date(Math.ceil(Date.now() / 1_000) * 1_000 + 1_500).toISOString();
    await this.#put(`triggers/once-${this.#due.length}`, { function: 'fired', schedule: { at } });
    await this.#put(`keys/${key}`, { value: 1 });
    this.#due.push(key, at);
  }

  /**
   * Waits until all that was due has run and the schedule has ticked again. Nothing may have run twice.
   * Under load a tick can outlast its second, so only an idle cluster has to catch up with the clock.
   */
  async check({ isIdle = false } = {}): Promise<void> {
    const counts = (keys: readonly string[]) =>
      Promise.all(
        keys.map(async (key) => (await this.#get<KeyDetail>(keyPath(`fired:${key}`))).value),
      );
    const fired = async () =>
      (await this.#get<KeyPage>('/api/v1/keys?prefix=fired:&limit=1000')).keys.map(({ key }) =>
        key.slice('fired:'.length),
      );
    const now = new Date().toISOString();
    const ticks = async () => (await fired()).filter((time) => time.endsWith('.000Z'));
    // The next tick may have been accepted already, so only the one after it shows a live schedule.
    const accepted = (await ticks()).length + 1;
    await expect.poll(async () => (await ticks()).length).toBeGreaterThan(accepted);
    if (isIdle) await expect.poll(async () => (await ticks()).some((at) => at > now)).toBe(true);
    await expect.poll(fired).toEqual(expect.arrayContaining(this.#due));
    expect(new Set(await counts(await fired()))).toEqual(new Set([1]));
  }

  async #get<Body>(path: string): Promise<Body> {
    return (await this.#client.get<Body>(path)).body;
  }

  async #put(path: string, body: object): Promise<void> {
    const answer = await this.#client.send('PUT', `/api/v1/${path}`, body);
    expect(answer.status, JSON.stringify(answer.body)).toBeLessThan(300);
  }
}

const STORE = `export default async (cloud) => {
  for (let n = 0; n < 40; n += 1) await cloud.put('kept:order-' + n, { n, text: 'ü'.repeat(50 * n) })
  await cloud.put('kept:expires', 1, { ttlMs: 86_400_000 })
  await cloud.merge('kept:set', cloud.lattice.set(['a', 'b']))
  await cloud.merge('kept:map', cloud.lattice.map({ a: 1 }))
  await cloud.merge('kept:max', cloud.lattice.max(7))
  await cloud.merge('kept:counter', cloud.lattice.counter(3))
}`;

/** Writes keys of every kind by an idempotent request, or repeats that, and returns its run and the keys. */
async function storedKeys(client: RoamingClient) {
  const path = '/api/v1/functions/store/invocations';
  const run = await client.send<InvocationResult>('POST', path, {}, { 'idempotency-key': 'store' });
  expect(run.status, JSON.stringify(run.body)).toBe(200);
  const { keys } = (await client.get<KeyPage>('/api/v1/keys?prefix=kept:')).body;
  const details = keys.map(async ({ key }) => {
    const { value, etag, expiresAt } = (await client.get<KeyDetail>(keyPath(key))).body;
    return { key, value, etag, expiresAt };
  });
  return { invocation: run.body.invocation, keys: await Promise.all(details) };
}

const listAt = (path: string) => ({ dag: 'list', http: { method: 'GET', path, auth: 'none' } });

test('machines of the last release are replaced one by one, and refused once the upgrade has ended', async () => {
  test.skip(...withoutPostgres);
  test.skip(...withoutLastRelease());
  test.slow();
  await using release = await unpackLastRelease();
  await using cleanUp = new AsyncDisposableStack();
  const engine = cleanUp.adopt(await TestEngine.start(), (one) => one.dispose());
  // The last release compiles its app after it has joined, and on busy cores outlasts the default lease.
  const env = { LEASE_MS: '15000' };
  const cluster = await TestCluster.create(await engine.newDatabase(), { env });
  cleanUp.defer(() => cluster.dispose());
  // The first start fills the compile cache, for the others too.
  await cluster.machine(0).start(release);
  await Promise.all(cluster.machines.slice(1).map((machine) => machine.start(release)));
  await cluster.whenSettled();
  await cluster.api().putFunction('segment', COUNT);
  await cluster.api().putDag('order', ORDER);
  await cluster.api().putFunction('page', 'export default (page = 1) => page');
  await cluster.api().putDag('list', { nodes: [{ id: 'list', function: 'page' }] });
  await cluster.api().http.send('PUT', '/api/v1/triggers/list', listAt('/list'));
  const load = await CountingLoad.start(cluster.roaming());
  const orders = new Orders(cluster.roaming());
  await orders.begin();
  const triggers = new Triggers(cluster.roaming());
  await triggers.start();
  await cluster.api().putFunction('store', STORE);
  const stored = await storedKeys(cluster.roaming());
  expect(stored.keys).toHaveLength(45);

  const replace = async (machine: (typeof cluster.machines)[number], by: { main?: string }) => {
    await orders.begin();
    await orders.begin();
    await triggers.arm();
    await machine.stop();
    expect(machine.exitCode, machine.output).toBe(0);
    await machine.start(by);
    await cluster.whenSettled();
    await orders.resume();
    await load.progress();
    await triggers.check();
    expect(await storedKeys(cluster.roaming())).toEqual(stored);
  };
  const upgrade = async () => (await cluster.status()).upgrade;
  const first = await cluster.controller();
  const [second, third] = cluster.machines.filter((machine) => machine !== first);
  await replace(second!, {});
  await replace(third!, {});
  await test.step('the older controller restarts, and a newer one takes over', async () => {
    await replace(first, release);
    await expect.poll(upgrade).toEqual({ from: expect.any(Number), to: expect.any(Number) });
  });
  // What the last release could do is not refused meanwhile.
  const limited = { source: COUNT, limits: [{ concurrent: 1 }] };
  const saved = await cluster.api().http.send('PUT', '/api/v1/functions/limited', limited);
  expect(saved.status).toBe(201);
  const example = await cluster.api().http.send('POST', '/api/v1/examples/composition/install', {});
  expect(example.body).toEqual({ dag: expect.any(String) });
  const onlyFailed = { function: 'page', failure: { status: 'failed' }, enabled: false };
  const { http: ofNewer } = cluster.api(cluster.machines.indexOf(second!));
  expect((await ofNewer.send('PUT', '/api/v1/triggers/failed', onlyFailed)).status).toBe(503);
  await test.step('a newer controller gives the older machine triggers that it reads', async () => {
    await ofNewer.send('PUT', '/api/v1/triggers/new-list', listAt('/new-list'));
    for (const machine of [first, second!]) {
      const { http } = cluster.api(cluster.machines.indexOf(machine));
      const pageOf = async (name: string) =>
        (
          await fetch(
            `${(await http.get<{ url: string }>(`/api/v1/triggers/${name}`)).body.url}?page=3`,
          )
        ).text();
      expect([await pageOf('list'), await pageOf('new-list')]).toEqual(['3', '1']);
    }
  });
  const nodes = [{ id: 'a', function: 'page' }];
  for (const [path, body] of [
    ['functions/own-keys', { source: COUNT, idempotencyKeys: 'own' }],
    ['dags/named', { nodes: [{ id: 'w', wait: {} }], runName: 'w.question' }],
    ['dags/responding', { nodes, respondWith: ['a'] }],
  ] as const) {
    const { status } = await ofNewer.send('PUT', `/api/v1/${path}`, body);
    expect(status, JSON.stringify(body)).toBe(201);
  }
  await cluster.api().putFunction('commits', 'export default (cloud) => cloud.commit()');
  const commitAt = async (machine: typeof first) => {
    const { http } = cluster.api(cluster.machines.indexOf(machine));
    return (await http.send('POST', '/api/v1/functions/commits/invocations', {})).body;
  };
  expect(await commitAt(second!)).not.toHaveProperty('detail');
  await replace(first, {});
  await expect.poll(upgrade).toHaveProperty('endsAt');
  await load.finish();

  await test.step('a start of all machines ends the upgrade', async () => {
    await Promise.all(cluster.machines.map((machine) => machine.stop()));
    await first.start();
    expect(await upgrade()).toBeUndefined();
    expect(await commitAt(first)).not.toHaveProperty('detail');
    const { http } = cluster.api(cluster.machines.indexOf(first));
    expect((await http.send('PUT', '/api/v1/triggers/failed', onlyFailed)).status).toBe(201);
    await orders.finish(cluster.api(cluster.machines.indexOf(first)));
    await triggers.check({ isIdle: true });
    expect(await storedKeys(cluster.roaming())).toEqual(stored);
  });

  await test.step('a machine of the last release is refused', async () => {
    const byFormat = /A newer release has written/u;
    const byProtocol = /Run the cluster's release here/u;
    await expect(second!.start(release)).rejects.toThrow('exit code 1');
    await expect
      .poll(() => second!.output)
      .toMatch(new RegExp(`${byFormat.source}|${byProtocol.source}`, 'u'));
    // The protocol binds only running machines. A newer data format also keeps it from starting alone.
    if (!byFormat.test(second!.output)) return;
    await first.stop();
    await expect(first.start(release)).rejects.toThrow('exit code 1');
    await expect.poll(() => first.output).toMatch(byFormat);
  });
});
