/**
 * An app in memory, with a service whose ledger tells what has gone out.
 */
import type { ServerResponse } from 'node:http';
import { ManualClock } from '@stormglass/control/testkit';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, onTestFinished } from 'vitest';
import { makeTestApp } from './test-app.ts';

type AppOptions = NonNullable<Parameters<typeof makeTestApp>[0]>;

/**
 * The service answers a path that begins with `/slow` only when the test says so.
 * @param settles whether each request also waits for the runs that follow from it
 */
async function open(options: AppOptions, settles: boolean) {
  let server = await makeTestApp(options);
  const slow = new Map<string, PromiseWithResolvers<ServerResponse>>();
  const slowAt = (path: string): PromiseWithResolvers<ServerResponse> => {
    const known = slow.get(path) ?? Promise.withResolvers();
    slow.set(path, known);
    return known;
  };
  const service = await startMockService(({ url = '' }, response) => {
    if (url.startsWith('/slow')) slowAt(url).resolve(response);
    else response.end('{}');
  });
  onTestFinished(() => server.app.close());
  const send = async (
    method: Parameters<typeof server.send>[0],
    path: string,
    body?: unknown,
    headers?: Record<string, string>,
  ) => {
    const answer = await server.send(method, `/api/v1/${path}`, body, headers);
    if (settles) await server.settled();
    return { code: answer.statusCode, ...(answer.body === '' ? {} : answer.json()) };
  };
  const put = async (path: string, body?: object) => {
    const answer = await send('PUT', path, body);
    expect(answer).not.toHaveProperty('detail');
    return answer;
  };
  await put('outbound-hosts', { hosts: [service.host] });
  const post = `const post = (path) => fetch('${service.url}/' + path, { method: 'POST' });`;
  return {
    ...{ send, put },
    /** Does not wait for the runs that follow. The note of a key trigger stays until its run has ended. */
    sendOnly: (...request: Parameters<typeof server.send>) => server.send(...request),
    /** The code may call `post(path)`. */
    define: (name: string, code: string, settings: object = {}) =>
      put(`functions/${name}`, { source: `${post}\nexport default ${code}`, ...settings }),
    /** @param fields the other fields of the request */
    accept: async (path: string, args?: object, fields: object = {}): Promise<string> => {
      const body = { arguments: args, ...fields };
      const answer = await send('POST', `${path}/invocations`, body, { prefer: 'respond-async' });
      expect(answer).toMatchObject({ code: 202 });
      return answer.invocation;
    },
    resume: (id: string, node: string, value: unknown = { ok: true }) =>
      send('POST', `invocations/${id}/resume`, { node, value }),
    cancel: (body: object) => send('POST', 'invocations/cancel', body),
    find: (id: string) => send('GET', `invocations/${id}`),
    ended: (id: string) => send('GET', `invocations/${id}?wait=30000`),
    arrived: (path: string) => slowAt(path).promise,
    /** The paths that the code has given to `post`. */
    sent: () => service.received.map(({ url = '' }) => decodeURIComponent(url.slice(1))),
    settled: () => server.settled(),
    advance: async (ms: number) => {
      await server.advance(ms);
      await server.settled();
    },
    restart: async (more: AppOptions = {}) => {
      await server.app.close();
      server = await makeTestApp({ ...options, cluster: server.cluster, ...more });
      if (settles) await server.settled();
    },
  };
}

/** A shop on a clock that the test moves. Each request waits for the runs that follow from it. */
export const startShop = (options: AppOptions = {}) =>
  open({ ...options, clock: new ManualClock(Date.now) }, true);

/** A shop on the real clock, for a test that acts while runs are in progress. */
export const startBusyShop = () => open({}, false);
