/**
 * Closed-loop load over raw sockets, one per client. The clients are kept as cheap as possible, because
 * they share the cores with the server.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connectTo, exchange, requestText } from './raw-http.ts';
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
  const key = request.hasIdempotencyKey ? `idempotency-key: ${randomUUID()}\r\n` : '';
  return requestText(method, request.path, jsonOf(request), key);
}

/** Rejects with the response unless that is a success. */
async function roundTrip(socket: Socket, text: string): Promise<void> {
  const answer = await exchange(socket, text);
  if (!answer.startsWith('HTTP/1.1 2')) throw new Error(answer);
}

async function open(url: string): Promise<Socket> {
  const socket = connectTo(url);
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
