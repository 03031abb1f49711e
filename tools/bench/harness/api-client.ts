/**
 * A minimal client for benches that read responses; any failure throws. It avoids the `fetch` and
 * validation of `@stormglass/client`, whose CPU time would compete with the server's.
 */
import { Pool } from 'undici';

export interface InvokeOptions {
  readonly consistency?: string | undefined;
  readonly session?: string | undefined;
  readonly trace?: string | undefined;
  readonly timeoutMs?: number | undefined;
}

export interface Invoked {
  readonly result: unknown;
  readonly session: string;
  readonly attempts: number;
}

export class RequestError extends Error {
  override readonly name = 'RequestError';
  readonly status: number;

  constructor(request: string, status: number, text: string) {
    super(`${request} answered ${status}: ${text.slice(0, 300)}`);
    this.status = status;
  }
}

export class ApiClient {
  readonly #pool: Pool;

  constructor(url: string) {
    this.#pool = new Pool(url);
  }

  /**
   * @param path below `/api/v1/`
   * @returns the body of the answer
   */
  async send(method: string, path: string, body?: object): Promise<string> {
    const response = await this.#pool.request({
      method,
      path: `/api/v1/${path}`,
      ...(body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
    });
    const text = await response.body.text();
    if (response.statusCode >= 300)
      throw new RequestError(`${method} ${path}`, response.statusCode, text);
    return text;
  }

  async invoke(name: string, args: object, options: InvokeOptions = {}): Promise<Invoked> {
    const body = { arguments: args, ...options };
    const invoked: Invoked = JSON.parse(
      await this.send('POST', `functions/${name}/invocations`, body),
    );
    return invoked;
  }

  /**
   * @param args node → parameter → value
   * @returns the result of the only sink, or those of several by node
   */
  async resultOfDag<Result>(
    name: string,
    args: object,
    options: InvokeOptions = {},
  ): Promise<Result> {
    const body = { arguments: args, ...options };
    const invoked: { result: Result } | { results: Result } = JSON.parse(
      await this.send('POST', `dags/${name}/invocations`, body),
    );
    return 'result' in invoked ? invoked.result : invoked.results;
  }

  /** @param functions name → the expression that its module exports */
  async register(functions: Readonly<Record<string, string>>, limits: object = {}): Promise<void> {
    for (const [name, code] of Object.entries(functions)) {
      await this.send('PUT', `functions/${name}`, { source: `export default ${code}`, ...limits });
    }
  }

  close(): Promise<void> {
    return this.#pool.destroy();
  }
}
