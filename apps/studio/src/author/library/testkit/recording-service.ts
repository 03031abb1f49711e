/** A service on this machine that records what it gets, for the tests of one file. */
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { afterAll, beforeEach } from 'vitest';

export interface Arrived {
  readonly method: string | undefined;
  readonly url: string | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

/** It answers with the bytes of `?answer=`, in hex, and the type of `?type=`. */
export async function startRecordingService() {
  const ledger: Arrived[] = [];
  const service = createServer((request, response) => {
    const { method, url, headers } = request;
    const query = new URLSearchParams(url?.split('?')[1]);
    void buffer(request).then((body) => {
      ledger.push({ method, url, headers, body });
      response.setHeader('content-type', query.get('type') ?? 'text/plain');
      return response.end(Buffer.from(query.get('answer') ?? '', 'hex'));
    });
  });
  await once(service.listen(0, '127.0.0.1'), 'listening');
  beforeEach(() => void ledger.splice(0));
  afterAll(() => void service.close().closeAllConnections());
  return { host: `127.0.0.1:${(service.address() as AddressInfo).port}`, ledger };
}
