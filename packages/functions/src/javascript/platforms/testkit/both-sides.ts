/**
 * Sends one request to a function's artifact in an isolate, or to a framework's server, and gives the answers
 * in one form.
 */
import { once } from 'node:events';
import { request as sendRequest, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { isUtf8 } from 'node:buffer';
import { afterAll } from 'vitest';
import { bundle } from '../../build/bundle.ts';
import { CODE_PATHS } from '../../build/testkit/code-paths.ts';
import { type FunctionSource, planFunction } from '../../host/analyze-function.ts';
import { createIsolateHost } from '../../host/isolate-host.ts';

// oxlint-disable-next-line typescript/no-explicit-any -- the platforms' objects are what is tested
export type Loose = any;
export type Own = (first: Loose, second: Loose, third: Loose) => unknown;

export interface Asked {
  /** `POST` with a body, and else `GET`. */
  readonly method?: string;
  /** Below the endpoint, with the query. */
  readonly path?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer;
}

export interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, unknown>>;
  /** Each byte is a character, unless the body is UTF-8. */
  readonly body: string;
}

export const typed = (type: string, body: string | Buffer, more: object = {}): Asked => ({
  headers: { 'content-type': type, ...more },
  body,
});
export const json = (value: unknown, more?: object): Asked =>
  typed('application/json', JSON.stringify(value), more);
export const form = (text: string): Asked => typed('application/x-www-form-urlencoded', text);

export const HOST = 'shop.example';
/** The server writes these, and an endpoint's `cors` the last. */
const OF_SERVER =
  /^(date|connection|keep-alive|content-length|transfer-encoding|access-control-allow-(methods|origin))$/u;

export function answerOf(status: number, headers: object, bytes: Buffer): Answer {
  const own = Object.entries(headers).flatMap(([name, value]) =>
    OF_SERVER.test(name) ? [] : [[name, [value].flat().join('\n')]],
  );
  return {
    status,
    headers: Object.fromEntries(own),
    body: bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1'),
  };
}

export const methodOf = ({ method, body }: Asked): string =>
  method ?? (body === undefined ? 'GET' : 'POST');

/** The event that the server makes of a request to the endpoint `/shop`. */
function eventOf(asked: Asked): object {
  const [path = '', rawQueryString = ''] = (asked.path ?? '').split('?');
  const bytes = Buffer.from(asked.body ?? '');
  return {
    routeKey: 'ANY /shop',
    rawPath: `/shop${path}`,
    rawQueryString,
    headers: { host: HOST, ...asked.headers },
    requestContext: { http: { method: methodOf(asked), sourceIp: '127.0.0.1' } },
    ...(asked.body !== undefined && { body: bytes.toString(isUtf8(bytes) ? 'utf8' : 'base64') }),
    isBase64Encoded: !isUtf8(bytes),
  };
}

const answerOfResult = ({ statusCode, headers, body, isBase64Encoded }: Loose): Answer =>
  answerOf(statusCode, headers, Buffer.from(body, isBase64Encoded === true ? 'base64' : 'utf8'));

const host = createIsolateHost();
type Outcome = Parameters<Parameters<typeof host.start>[1]['finished']>[0];
const servers: Server[] = [];
afterAll(() => {
  host.close();
  for (const server of servers) server.close().closeAllConnections();
});

let count = 0;

/** pnpm's folder has every package of the workspace in its `node_modules`. */
const INSTALLED = fileURLToPath(new URL('../../../../../../node_modules/.pnpm', import.meta.url));

/** Builds a source that may import these packages. Both calls reject if the run fails. */
export async function deployed(
  source: string,
  more: Partial<FunctionSource> = {},
  imported: readonly string[] = [],
) {
  count += 1;
  const planned = planFunction({ name: 'f', source, version: count, ...more });
  if (!planned.ok || planned.value.plan === undefined) throw new Error(JSON.stringify(planned));
  const packages = imported.map((name) => ({ name, version: '0.0.0', root: INSTALLED }));
  const built = await bundle({ plan: planned.value.plan, packages, codePaths: CODE_PATHS });
  if (!built.ok) throw new Error(built.failure.detail);
  const definition = { ...planned.value.definition, artifact: built.value };
  const invoke = async (event: unknown): Promise<unknown> => {
    count += 1;
    const outcome = await new Promise<Outcome>((finished) =>
      host.start(
        { id: String(count), definition, arguments: [JSON.stringify(event)] },
        {
          request: (_sleep, reply) => void setImmediate(reply, { status: 'done' }),
          log: () => undefined,
          finished,
        },
      ),
    );
    if (outcome.status !== 'returned') throw new Error(JSON.stringify(outcome));
    return JSON.parse(outcome.value ?? 'null');
  };
  return { invoke, ask: async (asked: Asked) => answerOfResult(await invoke(eventOf(asked))) };
}

/** The server is closed after the file's tests. */
export async function served(server: Server): Promise<(asked: Asked) => Promise<Answer>> {
  servers.push(server);
  if (!server.listening) await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return async (asked) => {
    const { path = '/', body } = asked;
    const sent = sendRequest({
      host: '127.0.0.1',
      port,
      method: methodOf(asked),
      path: path.replace(/^\?/u, '/?'),
      headers: { host: HOST, ...asked.headers },
    }).end(body);
    const [response] = await once(sent, 'response');
    return answerOf(response.statusCode, response.headers, await buffer(response));
  };
}

export type Row = readonly [name: string, asked: Asked, own: Own, ...more: unknown[]];

/**
 * The text of one function that calls the row which the header `x-row` names. So a table is built once.
 *
 * @param parameters of the function
 * @param header the expression of that header
 */
export const tableSource = (rows: readonly Row[], parameters: string, header: string): string =>
  `(${parameters}) => ({ ${rows.map(([name, , own]) => `${JSON.stringify(name)}: ${String(own)}`).join()} })[${header}](${parameters})`;

export const ofRow = (name: string, asked: Asked): Asked => ({
  ...asked,
  headers: { ...asked.headers, 'x-row': name },
});
