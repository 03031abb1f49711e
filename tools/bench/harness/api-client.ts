/**
 * The API steps of a bench. They go over a pool of connections and are not validated: `fetch` and the
 * schemas would compete with the server for the cores, and the contestants give only a part of each answer.
 */
import { type Client, ProblemError, type Problem } from '@stormglass/client';
import { Pool } from 'undici';
import { ApiSteps, type FunctionOptions } from './api-steps.ts';

const API_ROOT = '/api/v1';

/** A request rejects if the connection fails. */
const clientOver = (pool: Pool, root: string): Client => ({
  async request(method, path, { body, headers = {} }) {
    const response = await pool.request({
      method,
      path: root + path.slice(API_ROOT.length),
      headers,
      ...(body !== undefined && {
        headers: { ...headers, 'content-type': 'application/json' },
        body: JSON.stringify(body),
      }),
    });
    const text = await response.body.text();
    const status = response.statusCode;
    if (status < 300) return { ok: true, value: text === '' ? undefined : JSON.parse(text) };
    const detail = `${method} ${path} answered ${status}: ${text.slice(0, 300)}`;
    const problem: Problem = { type: 'refused', title: 'Refused', status, detail };
    return { ok: false, problem };
  },
});

/** Whether the error is an answer with one of these statuses. */
export const hasStatus = (error: unknown, ...statuses: readonly number[]): boolean =>
  error instanceof ProblemError && statuses.includes(error.problem.status);

export class ApiClient extends ApiSteps {
  readonly #pool: Pool;

  constructor(url: string) {
    const pool = new Pool(url);
    super(clientOver(pool, API_ROOT));
    this.#pool = pool;
  }

  /** The steps in a space, over the same connections. */
  inSpace(space: string): ApiSteps {
    return new ApiSteps(clientOver(this.#pool, `${API_ROOT}/spaces/${space}`));
  }

  /** The result of the only sink, or those of several by node. */
  async resultOfDag<Result>(...call: Parameters<ApiSteps['invokeDag']>): Promise<Result> {
    const { result, results } = await this.invokeDag(...call);
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the caller wrote the DAG's functions
    return (result === undefined ? results : result) as Result;
  }

  /** @param functions name → the expression that its module exports */
  async register(
    functions: Readonly<Record<string, string>>,
    limits?: FunctionOptions,
  ): Promise<void> {
    for (const [name, code] of Object.entries(functions))
      await this.putFunction(name, `export default ${code}`, limits);
  }

  close(): Promise<void> {
    return this.#pool.destroy();
  }
}
