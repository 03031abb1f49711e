/**
 * Another service on a loopback port, for the requests of functions.
 */
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

export interface Received {
  readonly method: string | undefined;
  readonly url: string | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

const echo = (received: Received, response: ServerResponse): void =>
  void response.end(JSON.stringify(received));

/** By default it answers each request with that request as JSON. It ends with the current test. */
export async function startMockService(answer = echo) {
  const received: Received[] = [];
  const server = createServer((request, response) => {
    const { method, url, headers } = request;
    void text(request).then((body) => {
      received.push({ method, url, headers, body });
      answer({ method, url, headers, body }, response);
      server.emit('received');
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close().closeAllConnections();
  });
  const { port } = server.address() as AddressInfo;
  /** Resolves when this many requests have come. */
  const untilReceived = async (count: number): Promise<void> => {
    while (received.length < count) await once(server, 'received');
  };
  return {
    received,
    untilReceived,
    port,
    host: `127.0.0.1:${port}`,
    url: `http://127.0.0.1:${port}`,
  };
}
