/**
 * Open-loop load: requests leave at a fixed rate, whatever the answers do, as those of independent users
 * would.
 */
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { callsPerSecond } from './measure.ts';
import { connectTo, exchange, requestText } from './raw-http.ts';

export interface Reply {
  /** 0 if no answer came. */
  readonly status: number;
  /** By `performance.now()`. A request that left late counts from when it was due. */
  readonly sentMs: number;
  readonly tookMs: number;
  readonly text: string;
}

export type Send = (dueMs?: number) => Promise<Reply>;

/** Opens a connection whenever none is idle. */
export class OpenLoopClient {
  readonly #url: string;
  readonly #all = new Set<Socket>();
  readonly #idle: Socket[] = [];

  constructor(url: string) {
    this.#url = url;
  }

  #take(): Socket {
    for (let idle = this.#idle.pop(); idle !== undefined; idle = this.#idle.pop())
      if (idle.writable) return idle;
    const socket = connectTo(this.#url);
    this.#all.add(socket);
    // A connection that fails closes, and its request then has no status.
    return socket.on('error', () => undefined).on('close', () => this.#all.delete(socket));
  }

  /** Without a body the request is a GET, on a new connection as an orchestrator's probe is. */
  sender(path: string, bodyOf?: () => object): Send {
    return async (sentMs = performance.now()) => {
      const socket = this.#take();
      const request = requestText(
        bodyOf ? 'POST' : 'GET',
        path,
        bodyOf && JSON.stringify(bodyOf()),
      );
      const answer = await exchange(socket, request).catch(() => '');
      if (bodyOf) this.#idle.push(socket);
      else socket.destroy();
      const status = Number(answer.slice('HTTP/1.1 '.length, 'HTTP/1.1 200'.length));
      const text = answer.slice(answer.indexOf('\r\n\r\n') + 4);
      return { status, sentMs, tookMs: performance.now() - sentMs, text };
    };
  }

  async close(): Promise<void> {
    for (const socket of this.#all) socket.destroy();
  }
}

/**
 * Resolves when every request has its answer, or has lost its connection.
 * @param afterLast runs when the last request has left
 */
export async function atRate(
  send: Send,
  perSecond: number,
  seconds: number,
  afterLast?: () => Promise<void>,
): Promise<Reply[]> {
  const startMs = performance.now();
  const replies: Promise<Reply>[] = [];
  while (replies.length < perSecond * seconds) {
    const dueMs = startMs + (replies.length * 1_000) / perSecond;
    const earlyMs = dueMs - performance.now();
    if (earlyMs > 0) await sleep(Math.ceil(earlyMs));
    else replies.push(send(dueMs));
  }
  await afterLast?.();
  return Promise.all(replies);
}

export const isServed = ({ status }: Reply): boolean => status === 200;
export const isRefused = ({ status }: Reply): boolean => status === 503;

/** A server's capacity: the calls a second that closed-loop callers get served. */
export async function measurePeak(send: Send, callers: number, seconds: number): Promise<number> {
  const replies: Reply[] = [];
  const rate = await callsPerSecond(
    callers,
    (_, elapsedMs) => elapsedMs < seconds * 1_000,
    async () => void replies.push(await send()),
  );
  return (rate * replies.filter(isServed).length) / replies.length;
}
