/**
 * A server with a mock service for tests of streams, and a caller who reads a stream part by part.
 */
import { EventEmitter, once } from 'node:events';
import { type IncomingMessage, request, type ServerResponse } from 'node:http';
import { startMockService } from '@stormglass/outbound/testkit';
import { makeTestApp } from './test-app.ts';
import { endpointsOf } from './test-endpoints.ts';

/** A server, and a mock whose responses the test writes. */
export async function startStreams(options?: Parameters<typeof makeTestApp>[0]) {
  const server = await makeTestApp(options);
  const arrivals = new EventEmitter();
  const held: ServerResponse[] = [];
  const mock = await startMockService((_received, response) => {
    held.push(response);
    arrivals.emit('request');
  });
  const endpoints = endpointsOf(server.send);
  await endpoints.put('/outbound-hosts', { hosts: [mock.host] });
  const get = async (path: string) => (await server.send('GET', `/api/v1/${path}`)).json();
  return {
    ...{ ...server, ...endpoints, mock, get },
    serve: async (name: string, code: string, http = {}, settings = {}) => {
      const source = code.includes('export ') ? code : `export default ${code}`;
      await endpoints.put(`/functions/${name}`, { source, timeoutMs: 60_000, ...settings });
      return endpoints.trigger(name, http);
    },
    upstream: async (): Promise<ServerResponse> => {
      while (held.length === 0) await once(arrivals, 'request');
      return held.shift() as ServerResponse;
    },
    ended: ({ headers }: Pick<IncomingMessage, 'headers'>) =>
      get(`invocations/${String(headers['x-invocation-id'])}?wait=30000`),
  };
}

/** Resolves at the head. `until` reads on until the body has this text, and gives the body so far. */
export async function openStream(url: string) {
  const [response] = (await once(request(url, { agent: false }).end(), 'response')) as [
    IncomingMessage,
  ];
  const parts = response.setEncoding('utf8').iterator({ destroyOnReturn: false });
  let body = '';
  const until = async (wanted?: string): Promise<string> => {
    const hasCome = () => wanted !== undefined && body.includes(wanted);
    while (!hasCome()) {
      const part = await parts.next();
      if (part.done === true) break;
      body += String(part.value);
    }
    return body;
  };
  return { headers: response.headers, status: response.statusCode, response, until };
}
