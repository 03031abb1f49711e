/** A sequence of invocations in which each continues the session of the one before. */
import type {
  DagInvocationBody,
  FunctionInvocationBody,
  InvocationResult,
} from '@stormglass/contract';
import { oneAtATime } from '@stormglass/core';
import type { ApiResult, Client, IdempotentOptions } from './http/client.ts';
import { invokeDag, invokeFunction } from './routes/invocations.ts';

export interface SessionOptions {
  /** The level of every invocation in the session. By default, that of each function or DAG. */
  readonly consistency?: InvocationResult['consistency'];
  /** The {@link Session.token} of a session to continue. */
  readonly token?: string | undefined;
}

type SessionFields = Pick<DagInvocationBody, 'consistency' | 'session'>;
type PendingResult = Promise<ApiResult<InvocationResult>>;

/**
 * Invocations run one at a time, in the order of the calls, because a client cannot merge the tokens of
 * concurrent ones. A failed invocation leaves the token unchanged.
 */
export class Session {
  readonly #client: Client;
  readonly #inTurn = oneAtATime();
  #fields: SessionFields;

  constructor(client: Client, { consistency, token }: SessionOptions = {}) {
    this.#client = client;
    this.#fields = { consistency, session: token };
  }

  /** Store the token to continue the session elsewhere. A new session has none. */
  get token(): string | undefined {
    return this.#fields.session;
  }

  invokeDag(
    name: string,
    body: Omit<DagInvocationBody, keyof SessionFields> = {},
    options?: IdempotentOptions,
  ): PendingResult {
    return this.#enqueue(() =>
      invokeDag(this.#client, name, { ...body, ...this.#fields }, options),
    );
  }

  invokeFunction(
    name: string,
    body: Omit<FunctionInvocationBody, keyof SessionFields> = {},
    options?: IdempotentOptions,
  ): PendingResult {
    return this.#enqueue(() =>
      invokeFunction(this.#client, name, { ...body, ...this.#fields }, options),
    );
  }

  #enqueue(invoke: () => PendingResult): PendingResult {
    return this.#inTurn(async () => {
      const result = await invoke();
      if (result.ok) this.#fields = { ...this.#fields, session: result.value.session };
      return result;
    });
  }
}
