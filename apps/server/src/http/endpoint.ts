/**
 * One operation of the API: what it takes and answers as schemas, and what it does. The same
 * schemas check requests and become the OpenAPI document, so the two cannot drift.
 */
import { compiledOnUse } from '@stormglass/contract';
import type { ProblemType } from '@stormglass/core';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import type * as z from 'zod';
import { refuse, sendAnswer, type HttpAnswer } from './answer.ts';
import type { BodyCodec } from './body-codec.ts';
import { schemaProblem } from './problem-document.ts';
import type { BodyToRead, ValuePath } from './read-body.ts';

export type Method = 'GET' | 'PUT' | 'POST' | 'PATCH' | 'DELETE';

export interface EndpointInput {
  /**
   * The named part of the path, decoded; asking for one that the path does not have is a bug and
   * gives ''.
   */
  readonly param: (name: string) => string;
  /** The body before it went through a schema, own properties called `__proto__` included. */
  readonly rawBody: unknown;
  readonly rawQuery: unknown;
  /** Of each field of the body, when the client has named its request. */
  readonly bodyDigests: ReadonlyMap<string, string>;
  readonly header: (name: string) => string | undefined;
  readonly headers: FastifyRequest['headers'];
  /** Calls back when the client has gone away. Returns the way to stop listening. */
  readonly onClose: (listener: () => void) => () => void;
}

export interface EndpointDescription {
  readonly method: Method;
  /** As OpenAPI writes it: `/api/v1/functions/{name}`. */
  readonly path: string;
  /** False where another endpoint's route takes its requests and passes them on. */
  readonly isRouted?: boolean | undefined;
  readonly tag: string;
  readonly summary: string;
  readonly description?: string | undefined;
  readonly headers?: readonly { readonly name: string; readonly description: string }[] | undefined;
  readonly query?: z.ZodType | undefined;
  readonly body?: z.ZodType | undefined;
  /** Where the body has values of users; they arrive as JSON text. */
  readonly valuePath?: ValuePath | undefined;
  /** A source file may stand for the body `{"source", "language"}`. */
  readonly takesSource?: boolean | undefined;
  readonly ignoredFields?: BodyToRead['ignoredFields'];
  /** For a WebSocket: what goes up and what comes down. */
  readonly frames?: { readonly up: z.ZodType; readonly down: z.ZodType } | undefined;
  /** Status → what it means and its body. */
  readonly answers: Readonly<Record<number, { description: string; schema?: z.ZodType }>>;
  readonly problems: readonly ProblemType[];
}

export interface Endpoint extends EndpointDescription {
  readonly run: (request: FastifyRequest) => Handled;
}

type Handled = HttpAnswer | Promise<HttpAnswer>;

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

function paramOf(request: FastifyRequest, name: string): string {
  const params: unknown = request.params;
  if (!isRecord(params)) return '';
  const { [name]: named, '*': rest } = params;
  if (typeof named === 'string') return named;
  if (typeof rest !== 'string') return '';
  // The router drops a last slash, which is part of a key.
  const [path = ''] = request.url.split(/[?#]/u, 1);
  return path.endsWith('/') ? `${rest}/` : rest;
}

function headerOf(request: FastifyRequest, name: string): string | undefined {
  const value = request.headers[name];
  return typeof value === 'string' ? value : value?.[0];
}

const NO_DIGESTS: ReadonlyMap<string, string> = new Map();

function inputOf(request: FastifyRequest): EndpointInput {
  return {
    param: (name) => paramOf(request, name),
    rawBody: request.body,
    rawQuery: request.query,
    bodyDigests: request.bodyDigests ?? NO_DIGESTS,
    header: (name) => headerOf(request, name),
    headers: request.headers,
    onClose: (listener) => {
      const { socket } = request.raw;
      socket.once('close', listener);
      return () => socket.off('close', listener);
    },
  };
}

type Unparsed = Omit<EndpointDescription, 'query' | 'body'>;

/** An operation that takes nothing but its path. */
export function endpoint(
  definition: Unparsed & { readonly handle: (input: EndpointInput) => Handled },
): Endpoint {
  const { handle, ...description } = definition;
  return { ...description, run: (request) => handle(inputOf(request)) };
}

/**
 * An operation that takes parameters in the query string; `query` is what came out of the schema.
 */
export function queryEndpoint<Query>(
  definition: Unparsed & {
    readonly query: z.ZodType<Query>;
    readonly handle: (input: EndpointInput, query: Query) => Handled;
  },
): Endpoint {
  const { handle, ...description } = definition;
  return {
    ...description,
    run: (request) => {
      const query = description.query.safeParse(request.query);
      return query.success
        ? handle(inputOf(request), query.data)
        : refuse(schemaProblem(query.error, request.query, 'query string'));
    },
  };
}

/**
 * An operation that takes a body; `body` is what came out of the schema. No body is the same as an
 * empty object.
 */
export function bodyEndpoint<Body>(
  definition: Unparsed & {
    readonly body: z.ZodType<Body>;
    /** For the document; `handle` checks `rawQuery` itself. */
    readonly query?: z.ZodType;
    readonly handle: (input: EndpointInput, body: Body) => Handled;
  },
): Endpoint {
  const { handle, ...description } = definition;
  const bodySchema = compiledOnUse(description.body);
  return {
    ...description,
    run: (request) => {
      const raw: unknown = request.body;
      const body = bodySchema().safeParse(raw === undefined ? {} : raw);
      return body.success
        ? handle(inputOf(request), body.data)
        : refuse(schemaProblem(body.error, raw, 'body'));
    },
  };
}

/**
 * `{name}` of OpenAPI is `:name` of the router; `{name...}` takes the rest of the path, slashes
 * included.
 */
const routerPath = (path: string): string =>
  path.replaceAll(/\{\w+\.\.\.\}/gu, '*').replaceAll(/\{(?<name>\w+)\}/gu, ':$<name>');

/** Whatever goes wrong, also while the answer is written, concerns this request alone. */
export function addEndpoint(
  app: FastifyInstance,
  { method, path, valuePath, takesSource, ignoredFields, run, isRouted = true }: Endpoint,
  codec: BodyCodec,
): void {
  if (!isRouted) return;
  app.route({
    method,
    url: routerPath(path),
    config: { valuePath, takesSource, ignoredFields },
    handler: (request, reply) => {
      const answer = run(request);
      const send = (value: HttpAnswer): void | Promise<void> =>
        sendAnswer(request, reply, value, codec);
      const sent = answer instanceof Promise ? answer.then(send) : send(answer);
      sent?.catch((error: unknown) => {
        reply.send(error);
      });
    },
  });
}
