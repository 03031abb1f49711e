/**
 * Processes are stopped for longer than a function may take (docs/internals/scheduling.md#process-pauses).
 * The simulator has the rules; here real clocks, isolates and the watchdog meet SIGSTOP.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import type { InvocationStatus } from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { signalAll, USUAL_PROBES } from '../drivers/server-process.ts';

const TIMEOUT_MS = 3_000;
/** Longer than a request of the function may take, too. */
const STOP_MS = TIMEOUT_MS + 1_000;

const counting = (body: string): string => `export default async (round, url, cloud) => {
  ${body}
  await cloud.merge(round, cloud.lattice.counter(1))
}`;

const SOURCES = {
  sleeps: counting('await cloud.sleep(1500)'),
  fetches: counting("await fetch(url, { method: 'POST' })"),
  // A gap between two readings of the clock is no work.
  computes: counting(`for (let left = 1200, last = Date.now(); left > 0; ) {
    const now = Date.now()
    left -= Math.min(now - last, 50)
    last = now
  }`),
  oversleeps: counting(`await cloud.sleep(${TIMEOUT_MS + 500})`),
};

test.use({ serverEnv: USUAL_PROBES });

test('[STILL1] [STILL2] [STILL3] [STILL4] runs without a caller outlast a stop of all processes, of the server, and of the workers', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  const service = createServer().listen(0, '127.0.0.1');
  await once(service, 'listening');
  const host = `127.0.0.1:${(service.address() as AddressInfo).port}`;
  let requests = 0;
  service.on('request', () => (requests += 1));
  await api.http.send('PUT', '/api/v1/outbound-hosts', { hosts: [host] });
  for (const [name, source] of Object.entries(SOURCES))
    await api.http.send('PUT', `/api/v1/functions/${name}`, { source, timeoutMs: TIMEOUT_MS });
  // The first status waits for the search for Python, which could outlast the calls.
  await api.cluster();

  const accept = async (name: string, round: string): Promise<string> => {
    const body = { arguments: { round, url: `http://${host}/` } };
    const path = `/api/v1/functions/${name}/invocations`;
    return (await api.http.send<InvocationStatus>('POST', path, body, { prefer: 'respond-async' }))
      .body.invocation;
  };
  const endOf = async (id: string): Promise<unknown> => {
    const { body } = await api.http.get<InvocationStatus>(`/api/v1/invocations/${id}?wait=30000`);
    return body.error?.type ?? body.status;
  };
  const stopped = {
    all: () => ownServer.processes(),
    server: () => [ownServer.pid],
    workers: () => ownServer.processes().slice(1),
  };
  try {
    for (const [round, pidsOf] of Object.entries(stopped)) {
      const ids = [await accept('sleeps', round), await accept('oversleeps', round)];
      const arrived = once(service, 'request');
      ids.push(await accept('fetches', round));
      const [, response] = await arrived;
      ids.push(await accept('computes', round));
      await expect
        .poll(async () => (await api.cluster()).workers.some(({ thread }) => thread !== 'free'), {
          intervals: [20],
        })
        .toBe(true);
      const pids = pidsOf();
      signalAll(pids, 'SIGSTOP');
      response.end();
      await delay(STOP_MS);
      signalAll(pids, 'SIGCONT');
      expect(await Promise.all(ids.map(endOf)), round).toEqual([
        'succeeded',
        'timeout',
        'succeeded',
        'succeeded',
      ]);
      expect((await api.key(round)).value, round).toBe(3);
    }
    expect(requests).toBe(3);
  } finally {
    service.closeAllConnections();
    service.close();
  }
});
