/**
 * An app in memory on a clock that a test moves, with a service whose ledger tells what has gone out.
 */
import { ManualClock } from '@stormglass/control/testkit';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, onTestFinished } from 'vitest';
import { makeTestApp } from './test-app.ts';

export async function startShop() {
  const clock = new ManualClock(Date.now);
  let server = await makeTestApp({ clock });
  const service = await startMockService((_request, response) => response.end('{}'));
  onTestFinished(() => server.app.close());
  const send = async (
    method: Parameters<typeof server.send>[0],
    path: string,
    body?: unknown,
    headers?: Record<string, string>,
  ) => {
    const answer = await server.send(method, `/api/v1/${path}`, body, headers);
    await server.settled();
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
    accept: async (path: string, args: object = {}): Promise<string> => {
      const answer = await send(
        'POST',
        `${path}/invocations`,
        { arguments: args },
        { prefer: 'respond-async' },
      );
      expect(answer).toMatchObject({ code: 202 });
      return answer.invocation;
    },
    resume: (id: string, node: string, value: unknown = { ok: true }) =>
      send('POST', `invocations/${id}/resume`, { node, value }),
    find: (id: string) => send('GET', `invocations/${id}`),
    sent: () => service.received.map(({ url = '' }) => decodeURIComponent(url.slice(1))),
    advance: async (ms: number) => {
      await server.advance(ms);
      await server.settled();
    },
    restart: async (options: Parameters<typeof makeTestApp>[0] = {}) => {
      await server.app.close();
      server = await makeTestApp({ cluster: server.cluster, clock, ...options });
      await server.settled();
    },
  };
}
