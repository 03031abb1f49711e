/**
 * Open-loop load: requests leave at a fixed rate, whatever the answers do, as those of independent users
 * would.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from 'undici';
import { callsPerSecond } from './measure.ts';

export interface Reply {
  /** 0 if no answer came. */
  readonly status: number;
  /** By `performance.now()`. A request that left late counts from when it was due. */
  readonly sentMs: number;
  readonly tookMs: number;
  readonly text: string;
}

export type Send = (dueMs?: number) => Promise<Reply>;

/**
 * Opens a connection whenever none is idle. undici's `Pool` searches all its connections for each request,
 * which with thousands of them costs more than the server's answer.
 */
export class OpenLoopClient {
  readonly #url: string;
  readonly #all: Client[] = [];
  readonly #idle: Client[] = [];

  constructor(url: string) {
    this.#url = url;
  }

  #connect(): Client {
    const client = new Client(this.#url, { connectTimeout: 60_000 });
    this.#all.push(client);
    return client;
  }

  /** Without a body the request is a GET, on a new connection as an orchestrator's probe is. */
  sender(path: string, bodyOf?: () => object): Send {
    return async (sentMs = performance.now()) => {
      const request = bodyOf && {
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(bodyOf()),
      };
      const client = this.#idle.pop() ?? this.#connect();
      const { status, text } = await client
        .request({ path, method: request ? 'POST' : 'GET', reset: !request, ...request })
        .then(async ({ statusCode, body }) => ({ status: statusCode, text: await body.text() }))
        .catch(() => ({ status: 0, text: '' }));
      this.#idle.push(client);
      return { status, sentMs, tookMs: performance.now() - sentMs, text };
    };
  }

  async close(): Promise<void> {
    await Promise.all(this.#all.map((client) => client.destroy()));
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
export async function peakOf(send: Send, callers: number, seconds: number): Promise<number> {
  const replies: Reply[] = [];
  const rate = await callsPerSecond(
    callers,
    (_, elapsedMs) => elapsedMs < seconds * 1_000,
    async () => void replies.push(await send()),
  );
  return (rate * replies.filter(isServed).length) / replies.length;
}
