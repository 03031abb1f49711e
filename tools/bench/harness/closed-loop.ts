/**
 * Closed-loop load over raw sockets, one per client. The clients are kept as cheap as possible, because
 * they share the cores with the server.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { untilTaken } from './until-taken.ts';

export interface BenchRequest {
  readonly path: string;
  /** A function draws a new body for each call. */
  readonly body: object | (() => object);
  /** Whether each call has an `Idempotency-Key` of its own, as those of `withRetries` do. */
  readonly hasIdempotencyKey?: boolean;
  /** The DAG that the request runs through an HTTP endpoint, instead of through the API. */
  readonly endpointOf?: string;
}

export interface LoadResult {
  readonly calls: number;
  readonly seconds: number;
  readonly medianUs: number;
}

export const jsonOf = ({ body }: BenchRequest): string =>
  JSON.stringify(typeof body === 'function' ? body() : body);

function textOf(method: 'POST' | 'PUT', request: BenchRequest): string {
  const text = jsonOf(request);
  const key = request.hasIdempotencyKey ? `idempotency-key: ${randomUUID()}\r\n` : '';
  return (
    `${method} ${request.path} HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-type: application/json\r\n` +
    `${key}content-length: ${Buffer.byteLength(text)}\r\n\r\n${text}`
  );
}

/** Sends one request and reads its response. Assumes `content-length`, and no pipelining. */
const roundTrip = (socket: Socket, text: string): Promise<void> =>
  new Promise((done, fail) => {
    let answer = '';
    const stop = (): void => {
      socket.off('data', read).off('close', lose);
    };
    const read = (chunk: string): void => {
      answer += chunk;
      const head = answer.indexOf('\r\n\r\n');
      if (head < 0) return;
      const length = /content-length: (?<length>\d+)/iu.exec(answer)?.groups?.['length'];
      if (answer.length < head + 4 + Number(length ?? 0)) return;
      stop();
      if (answer.startsWith('HTTP/1.1 2')) done();
      else fail(new Error(answer));
    };
    const lose = (): void => {
      stop();
      fail(new Error('The server closed the connection before it had answered'));
    };
    socket.on('data', read).on('close', lose);
    socket.write(text);
  });

async function open(url: string): Promise<Socket> {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname).setEncoding('latin1').setNoDelay(true);
  await once(socket, 'connect');
  return socket;
}

export async function put(url: string, request: BenchRequest): Promise<void> {
  const socket = await open(url);
  await roundTrip(socket, textOf('PUT', request)).finally(() => socket.destroy());
}

/** Sends the request repeatedly until `seconds` have passed, or it has been sent `calls` times. */
export async function drive(
  url: string,
  request: BenchRequest,
  until: { readonly clients: number } & (
    | { readonly seconds: number; readonly calls?: number }
    | { readonly seconds?: number; readonly calls: number }
  ),
): Promise<LoadResult> {
  const { clients, seconds = Infinity, calls = Infinity } = until;
  const varies = typeof request.body === 'function' || request.hasIdempotencyKey;
  const fixed = varies ? undefined : textOf('POST', request);
  const sockets = await Promise.all(Array.from({ length: clients }, () => open(url)));
  const start = performance.now();
  const end = start + seconds * 1_000;
  const durations: number[] = [];
  let sent = 0;
  await Promise.all(
    sockets.map(async (socket) => {
      for (let at = performance.now(); at < end && sent < calls;) {
        sent += 1;
        await untilTaken(() => roundTrip(socket, fixed ?? textOf('POST', request)));
        const now = performance.now();
        durations.push(now - at);
        at = now;
      }
      socket.destroy();
    }),
  );
  const elapsed = (performance.now() - start) / 1_000;
  const middle = durations.toSorted((a, b) => a - b)[durations.length >> 1] ?? Number.NaN;
  return { calls: durations.length, seconds: elapsed, medianUs: middle * 1_000 };
}
