/**
 * Sends a test's requests to the folder's HTTP triggers. They pass Node's HTTP and the server's own code,
 * over streams in memory, so no port is opened.
 */
import {
  createServer,
  type IncomingMessage,
  request as send,
  type ServerResponse,
} from 'node:http';
import { Duplex } from 'node:stream';
import { isApiKeySecret } from '@stormglass/control';
import type { MemoryServer, TestClock } from '@stormglass/control/memory';
import { replacePlaceholders, succeed, unsignedPlaceholderOf } from '@stormglass/core';
import type { Secret } from '@stormglass/functions/testing';
import { RefusedRequests } from '../adapters/cluster/refused-requests.ts';
import { answerTrigger } from '../api/endpoints/answer-trigger.ts';
import type { CallDependencies } from '../api/endpoints/call-endpoint.ts';
import { addressInMain, type TriggerServices } from '../api/endpoints/endpoint-address.ts';
import { refuse } from '../api/endpoints/respond.ts';
import { Watches } from '../api/endpoints/watches.ts';
import { ADDRESS_HEADER, trustedAddressOf } from '../api/endpoints/public-headers.ts';
import { ENDPOINT_HEADER } from '../api/forwarding/destination.ts';
import { readContent } from '../http/read-content.ts';

const ORIGIN = 'http://localhost';
const WITHOUT_BODY = new Set([204, 205, 304]);

function secretsForEndpoints(secrets: ReadonlyMap<string, Secret>): TriggerServices['secrets'] {
  const opened = Array.from(secrets, ([name, { value, isReadable }]) => ({
    name,
    hosts: [],
    readable: isReadable,
    value: succeed(value),
  }));
  return {
    opened: () => opened,
    placeholderOf: (name) => unsignedPlaceholderOf(undefined, name),
    hasPlaceholder: (text) =>
      replacePlaceholders(text, (one, name) => (secrets.has(name) ? '' : one)) !== text,
  };
}

/** Node's HTTP takes any stream as its socket, but sets a timeout on it. No test's caller stalls. */
class MemorySocket extends Duplex {
  setTimeout(): this {
    return this;
  }
}

/** One end of a connection. As with a socket, the other end reads what was written, and then the end. */
const endOf = (other: () => Duplex): Duplex =>
  new MemorySocket({
    read: () => undefined,
    write: (chunk, _encoding, done) => {
      if (!other().destroyed) other().push(chunk);
      done();
    },
    final: (done) => {
      other().push(null);
      done();
    },
    destroy: (error, done) => {
      other().push(null);
      done(error);
    },
  });

/** The body is taken in as it comes, since a run that streams would otherwise wait for the test to read. */
function responseOf(message: IncomingMessage, method: string): Response {
  const { statusCode: status = 0, headersDistinct } = message;
  const headers = Object.entries(headersDistinct).flatMap(([name, values = []]) =>
    values.map((value): [string, string] => [name, value]),
  );
  let isCancelled = false;
  const body = new ReadableStream<Uint8Array>({
    start: (controller) => {
      message
        .on('data', (chunk: Buffer) => isCancelled || controller.enqueue(new Uint8Array(chunk)))
        .on('end', () => isCancelled || controller.close())
        .on('error', (error) => controller.error(error));
    },
    cancel: () => {
      isCancelled = true;
      message.destroy();
    },
  });
  const hasBody = method !== 'HEAD' && !WITHOUT_BODY.has(status);
  return new Response(hasBody ? body : null, { status, headers });
}

export class TestEndpoints {
  readonly #clock: TestClock;
  readonly #services: TriggerServices;
  readonly #watches: Watches;

  constructor(server: MemoryServer, clock: TestClock, secrets: ReadonlyMap<string, Secret>) {
    this.#clock = clock;
    this.#services = {
      ...server,
      cluster: {
        ...server.cluster,
        refusedRequests: new RefusedRequests(),
        eras: { mayHaveFormerKeys: () => false },
      },
      secrets: secretsForEndpoints(secrets),
    };
    this.#watches = new Watches(clock);
  }

  /** Resolves when the head of the response has come. */
  async request(input: string | URL | Request, init?: RequestInit): Promise<Response> {
    // Reading and unpacking the body take real time, in which the clock must stand still.
    const release = this.#clock.hold();
    try {
      const request = new Request(input instanceof Request ? input : new URL(input, ORIGIN), init);
      const body = request.body === null ? undefined : Buffer.from(await request.arrayBuffer());
      return responseOf(await this.#exchange(request, body, release), request.method);
    } finally {
      release();
    }
  }

  #exchange(request: Request, body: Buffer | undefined, onRead: () => void) {
    const { method, signal } = request;
    const { host, pathname, search } = new URL(request.url);
    const ofCaller: Duplex = endOf(() => ofServer);
    const ofServer: Duplex = endOf(() => ofCaller);
    createServer((_request, response) => {
      this.#answer(response, onRead).catch(this.#clock.fail);
    }).emit('connection', ofServer);
    const headers = {
      host,
      ...Object.fromEntries(request.headers),
      ...(body && { 'content-length': body.length }),
    };
    const options = { method, path: pathname + search, headers, signal };
    return new Promise<IncomingMessage>((resolve, reject) => {
      send({ ...options, createConnection: () => ofCaller }, resolve)
        .on('error', reject)
        .end(body);
    });
  }

  async #answer(response: ServerResponse, onRead: () => void): Promise<void> {
    const { url = '/', headers } = response.req;
    headers[ENDPOINT_HEADER] = '127.0.0.1';
    // A test plays the proxy, and may name any address.
    headers[ADDRESS_HEADER] = trustedAddressOf(headers, { isFromProxy: true, hostNames: [] });
    const address = addressInMain(url, this.#services);
    if (!address.ok) return refuse(response, address.failure.type, address.failure.detail);
    const deps: CallDependencies = {
      codec: {
        readContent: (content) => {
          onRead();
          return readContent(content);
        },
      },
      isCredential: isApiKeySecret,
      nowMs: this.#clock.nowMs,
      timers: this.#clock,
      watches: this.#watches,
    };
    return answerTrigger(deps, address.value, response);
  }
}
