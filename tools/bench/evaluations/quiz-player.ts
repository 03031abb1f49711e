/** One player of the quiz: a cookie, requests that are repeated until they are answered, and an open page. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Dispatcher, Pool } from 'undici';

const RETRY_MS = 200;
/** A server that is silent for this long will not come back. */
const RETRIES_MAX = 450;

interface Reply {
  readonly status: number;
  readonly text: string;
  readonly cookie: string;
}

/** The connections of all players. A watching page may be silent for any time. */
export const connectPlayers = (url: string): Pool => new Pool(url, { bodyTimeout: 0 });

export class QuizPlayer {
  readonly name = `p${randomUUID().slice(0, 8)}`;
  /** The newest JSON event of each watched key, by the first part of the key's name. */
  readonly page = new Map<string, string>();
  readonly #http: Dispatcher;
  #cookie = '';

  constructor(http: Dispatcher) {
    this.#http = http;
  }

  async signIn(): Promise<void> {
    const { cookie } = await this.#send('/sign-in', { name: this.name });
    this.#cookie = cookie.split(';')[0] ?? '';
  }

  /** Resolves to the text of the answer, and throws if the request is refused. */
  async post(path: string, body: object = {}): Promise<string> {
    return (await this.#send(path, body)).text;
  }

  /** Follows the room's keys, across lost connections, until the signal aborts. */
  async watch(path: string, signal: AbortSignal): Promise<void> {
    this.page.clear();
    while (!signal.aborted) {
      await this.#follow(path, signal).catch(() => undefined);
      if (!signal.aborted) await sleep(RETRY_MS);
    }
  }

  async #follow(path: string, signal: AbortSignal): Promise<void> {
    const headers = { cookie: this.#cookie };
    const { body } = await this.#http.request({ method: 'GET', path, headers, signal });
    let rest = '';
    for await (const chunk of body) {
      const events = (rest + String(chunk)).split('\n\n');
      rest = events.pop() ?? '';
      for (const event of events) {
        const { data, kind } =
          /^data: (?<data>\{"key":"(?<kind>\w+).*)$/mu.exec(event)?.groups ?? {};
        if (data !== undefined && kind !== undefined) this.page.set(kind, data);
      }
    }
  }

  async #send(path: string, body: object): Promise<Reply> {
    // A heartbeat may take effect twice.
    const newKey = () => (path.endsWith('/ping') ? undefined : randomUUID());
    let key = newKey();
    for (let retries = 0; retries < RETRIES_MAX; retries += 1) {
      const reply = await this.#request(path, body, key).catch(() => undefined);
      if (reply !== undefined && reply.status < 300) return reply;
      // The refusal by the limit is saved under the key.
      if (reply?.status === 429) key = newKey();
      else if (reply !== undefined && reply.status !== 503)
        throw new Error(`${path} answered ${reply.status}: ${reply.text}`);
      await sleep(RETRY_MS);
    }
    throw new Error(`${path} was never answered.`);
  }

  async #request(path: string, body: object, key: string | undefined): Promise<Reply> {
    const response = await this.#http.request({
      method: 'POST',
      path,
      headers: { 'content-type': 'application/json', cookie: this.#cookie, 'idempotency-key': key },
      body: JSON.stringify(body),
    });
    const cookie = String(response.headers['set-cookie']);
    return { status: response.statusCode, text: await response.body.text(), cookie };
  }
}
