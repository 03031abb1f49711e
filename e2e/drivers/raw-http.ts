/**
 * Plain HTTP, for tests of status codes, headers and exact bodies. Nothing is validated or dropped on
 * the way in or out, so these tests notice a change that client and server make together.
 */
import type {
  DagBody,
  DagDetail,
  FunctionSummary,
  InvocationResult,
  KeyWritten,
  Method,
  Problem,
} from '@stormglass/client';
import type { FunctionOptions, InvokeOptions } from '../../tools/bench/harness/api-steps.ts';
import { Barrier } from '../../tools/bench/harness/barrier.ts';
import type { StreamEvent } from '../../tools/bench/harness/stream-event.ts';

export type { StreamEvent };

export interface RawResponse<Body> {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Body;
}

export const keyPath = (key: string): string => `/api/v1/keys/${encodeURIComponent(key)}`;

export class RawHttp {
  readonly url: string;

  constructor(url: string) {
    this.url = url;
  }

  /** Sends the body as it is. The response body is parsed if it is JSON. */
  async request<Body = Problem>(
    method: Method,
    path: string,
    { body, headers = {} }: { body?: BodyInit; headers?: Readonly<Record<string, string>> } = {},
  ): Promise<RawResponse<Body>> {
    const response = await fetch(this.url + path, {
      method,
      headers,
      ...(body === undefined ? {} : { body }),
    });
    const text = await response.text();
    const isJson = response.headers.get('content-type')?.includes('json') === true;
    const parsed: unknown = isJson && text !== '' ? JSON.parse(text) : text;
    return { status: response.status, headers: response.headers, body: parsed as Body };
  }

  send<Body = Problem>(
    method: Method,
    path: string,
    value?: unknown,
    headers: Readonly<Record<string, string>> = {},
  ): Promise<RawResponse<Body>> {
    if (value === undefined) return this.request<Body>(method, path, { headers });
    return this.request<Body>(method, path, {
      body: JSON.stringify(value),
      headers: { 'content-type': 'application/json', ...headers },
    });
  }

  get<Body = Problem>(path: string): Promise<RawResponse<Body>> {
    return this.send<Body>('GET', path);
  }

  putFunction(
    name: string,
    source: string,
    options: FunctionOptions = {},
  ): Promise<RawResponse<FunctionSummary>> {
    return this.send('PUT', `/api/v1/functions/${name}`, { source, ...options });
  }

  putDag(name: string, dag: DagBody): Promise<RawResponse<DagDetail>> {
    return this.send('PUT', `/api/v1/dags/${name}`, dag);
  }

  invokeDag(
    name: string,
    args: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {},
    options: InvokeOptions = {},
  ): Promise<RawResponse<InvocationResult>> {
    return this.send('POST', `/api/v1/dags/${name}/invocations`, { arguments: args, ...options });
  }

  invokeFunction(
    name: string,
    args: Readonly<Record<string, unknown>> = {},
    options: InvokeOptions = {},
  ): Promise<RawResponse<InvocationResult>> {
    return this.send('POST', `/api/v1/functions/${name}/invocations`, {
      arguments: args,
      ...options,
    });
  }

  /** {@link Barrier.trace} in `main`. */
  trace(id: string): Promise<readonly StreamEvent[]> {
    return new Barrier((path) => this.get(path)).trace(id);
  }

  putKey(key: string, value: unknown): Promise<RawResponse<KeyWritten>> {
    return this.send('PUT', keyPath(key), { value });
  }
}
