/**
 * An API operation: its schemas and its handler. The same schemas validate requests and generate the
 * OpenAPI document, so the two cannot drift.
 */
import { compiledOnUse, type PersonDetail, type Problem } from '@stormglass/contract';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import type * as z from 'zod';
import { refuse, sendAnswer, type HttpAnswer } from './answer.ts';
import { type OnRun, onRunOf } from './awaited-run.ts';
import type { BodyCodec } from './body-codec.ts';
import type { EndpointDescription } from './endpoint-description.ts';
import { type OnClose, onCloseOf } from './on-close.ts';
import { parseQuery, type QuerySchema } from './parse-query.ts';
import { conditionalRead } from './preconditions.ts';
import { schemaProblem } from './problem-document.ts';
import { unknownInputCheck } from './unknown-input.ts';

export interface EndpointInput {
  /** Who asks. The caller has at least the role that the endpoint needs. */
  readonly caller: PersonDetail;
  /** A decoded path parameter; '' if the path has no parameter of that name. */
  readonly param: (name: string) => string;
  /** The body before it went through a schema, own properties called `__proto__` included. */
  readonly rawBody: unknown;
  readonly rawQuery: unknown;
  /** True if the body came as a source file, which stands for `{"source", "language"}`. */
  readonly isSourceFile: boolean;
  /** A digest for each field of the body. Empty without an `Idempotency-Key`. */
  readonly bodyDigests: ReadonlyMap<string, string>;
  readonly header: (name: string) => string | undefined;
  readonly headers: FastifyRequest['headers'];
  /** Calls back when the client disconnects. Returns a function that removes the listener. */
  readonly onClose: OnClose;
  /** Names the run that the request waits for. */
  readonly onRun: OnRun;
}

export interface Endpoint extends EndpointDescription {
  /** A further check of the caller, made before the body is read. */
  readonly refusalOf?: ((request: FastifyRequest) => Problem | undefined) | undefined;
  readonly run: (request: FastifyRequest) => Handled;
}

type Handled = HttpAnswer | Promise<HttpAnswer>;

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

export function paramOf(request: FastifyRequest, name: string): string {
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

/** The caller of endpoints that need nothing. No space has its name. */
const ANONYMOUS: PersonDetail = { person: '', name: '', role: 'follow', space: '-', until: null };
const NO_DIGESTS: ReadonlyMap<string, string> = new Map();

function inputOf(request: FastifyRequest): EndpointInput {
  return {
    caller: request.caller ?? ANONYMOUS,
    param: (name) => paramOf(request, name),
    rawBody: request.body,
    rawQuery: request.query,
    isSourceFile: request.isSourceFile,
    bodyDigests: request.bodyDigests ?? NO_DIGESTS,
    header: (name) => headerOf(request, name),
    headers: request.headers,
    onClose: onCloseOf(request.raw),
    onRun: onRunOf(request.raw),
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

/** An operation with a query string. The handler receives the validated query. */
export function queryEndpoint<Query>(
  definition: Unparsed & {
    readonly query: QuerySchema<Query>;
    readonly handle: (input: EndpointInput, query: Query) => Handled;
  },
): Endpoint {
  const { handle, ...description } = definition;
  return {
    ...description,
    run: (request) => {
      const parsed = parseQuery(description.query, request.query);
      return parsed.ok ? handle(inputOf(request), parsed.query) : refuse(parsed.problem);
    },
  };
}

/** An operation with a body. The handler receives the validated body; a missing one counts as `{}`. */
export function bodyEndpoint<Body>(
  definition: Unparsed & {
    readonly body: z.ZodType<Body>;
    /** Turns a body of an older shape into today's, before it is validated. */
    readonly migrate?: (body: unknown) => unknown;
    /** Names the parameters; `handle` reads their values from `rawQuery`, with `parseQuery`. */
    readonly query?: QuerySchema;
    readonly refusalOf?: Endpoint['refusalOf'];
    readonly handle: (input: EndpointInput, body: Body) => Handled;
  },
): Endpoint {
  const { handle, migrate = (body) => body, ...description } = definition;
  const bodySchema = compiledOnUse(description.body);
  return {
    ...description,
    run: (request) => {
      const raw = migrate(request.body);
      const body = bodySchema().safeParse(raw === undefined ? {} : raw);
      return body.success
        ? handle(inputOf(request), body.data)
        : refuse(schemaProblem(body.error, raw, 'body', description.hasSecretBody));
    },
  };
}

/**
 * `{name}` of OpenAPI is `:name` of the router; `{name...}` takes the rest of the path, slashes
 * included.
 */
const routerPath = (path: string): string =>
  path.replaceAll(/\{\w+\.\.\.\}/gu, '*').replaceAll(/\{(?<name>\w+)\}/gu, ':$<name>');

/** Registers the route. An error in the handler or while sending fails only that request. */
export function addEndpoint(app: FastifyInstance, operation: Endpoint, codec: BodyCodec): void {
  const { method, path, needs, refusalOf, action, run, isRouted = true } = operation;
  const { valuePath, takesSource, takesMarkdown, ignoredFields, isCompressed } = operation;
  if (!isRouted) return;
  const unknownInputOf = unknownInputCheck(operation);
  app.route({
    method,
    url: routerPath(path),
    config: {
      needs,
      tokenNeeds: operation.tokenNeeds,
      action,
      refusalOf,
      valuePath,
      takesSource,
      takesMarkdown,
      takesBytes: operation.takesBytes,
      ignoredFields,
      isCompressed,
      hasSecretBody: operation.hasSecretBody,
    },
    handler: (request, reply) => {
      const problem = unknownInputOf(request);
      const answer = problem === undefined ? run(request) : refuse(problem);
      const send = (value: HttpAnswer): void | Promise<void> =>
        sendAnswer(
          request,
          reply,
          method === 'GET' ? conditionalRead(request.headers, value) : value,
          codec,
        );
      const sent = answer instanceof Promise ? answer.then(send) : send(answer);
      sent?.catch((error: unknown) => {
        reply.send(error);
      });
    },
  });
}
