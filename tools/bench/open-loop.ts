/**
 * Open-loop load: requests leave at a fixed rate, whatever the answers do, as those of independent users
 * would.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Pool } from 'undici';

export interface Reply {
  /** 0 if no answer came. */
  readonly status: number;
  /** By `performance.now()`. A request that left late counts from when it was due. */
  readonly sentMs: number;
  readonly tookMs: number;
  readonly attempts: number;
}

export type Send = (dueMs?: number) => Promise<Reply>;

/** Opens a connection whenever none is idle. */
export class OpenLoopClient {
  readonly #pool: Pool;

  constructor(url: string) {
    this.#pool = new Pool(url, { connectTimeout: 60_000 });
  }

  /** Without a body the request is a GET, on a new connection as an orchestrator's probe is. */
  sender(path: string, bodyOf?: () => object): Send {
    return async (sentMs = performance.now()) => {
      const request = bodyOf && {
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(bodyOf()),
      };
      const { status, text } = await this.#pool
        .request({ path, method: request ? 'POST' : 'GET', reset: !request, ...request })
        .then(async ({ statusCode, body }) => ({ status: statusCode, text: await body.text() }))
        .catch(() => ({ status: 0, text: '' }));
      const attempts = Number(/"attempts":(?<count>\d+)/u.exec(text)?.groups?.['count'] ?? 0);
      return { status, sentMs, tookMs: performance.now() - sentMs, attempts };
    };
  }

  close(): Promise<void> {
    return this.#pool.destroy();
  }
}

/** Resolves when every request has its answer. */
export async function atRate(send: Send, perSecond: number, seconds: number): Promise<Reply[]> {
  const startMs = performance.now();
  const replies: Promise<Reply>[] = [];
  while (replies.length < perSecond * seconds) {
    const dueMs = startMs + (replies.length * 1_000) / perSecond;
    if (dueMs > performance.now()) await sleep(Math.ceil(dueMs - performance.now()));
    else replies.push(send(dueMs));
  }
  return Promise.all(replies);
}
