/**
 * The declaration of an API operation, without its handler: what it takes, who may call it, and its answers.
 */
import type { IncomingHttpHeaders } from 'node:http';
import type { AccessRole, Route, TokenRole } from '@stormglass/contract';
import type { ProblemType } from '@stormglass/core';
import type * as z from 'zod';
import type { QuerySchema } from './parse-query.ts';
import type { BodyToRead, ValuePath } from './read-body.ts';

export interface EndpointDescription extends Route {
  /** False where another endpoint's route takes its requests and passes them on. */
  readonly isRouted?: boolean | undefined;
  /** The machine that answers; by default the controller. `any` holds for the requests to `main` that have no cookie. */
  readonly on?: 'any' | 'controller' | undefined;
  /** Picks the requests that go to the controller despite `on: 'any'`. `name` is the path's parameter. */
  readonly needsController?:
    | ((request: {
        path: string;
        name: string;
        query: string;
        headers: IncomingHttpHeaders;
      }) => boolean)
    | undefined;
  /** False for a report on the state, which a machine gives even if what it knows may be outdated. */
  readonly needsLease?: boolean | undefined;
  /** The lowest role that may call it; by default `owner`. With `nothing` the caller is not identified. */
  readonly needs?: AccessRole | 'nothing' | undefined;
  /** The lowest role of a named token that may call it. By default none may. */
  readonly tokenNeeds?: TokenRole | undefined;
  /** For the OpenAPI document, where every space refuses `needs`: the lowest role that one admits. */
  readonly spacesNeed?: AccessRole | undefined;
  /** True for an operation that changes nothing although its method is not GET. */
  readonly isReadOnly?: boolean | undefined;
  /** True for a GET that is only for those who may change the space. */
  readonly isForEditors?: boolean | undefined;
  /** Names the operation when a role is refused, such as `Leading the class`. */
  readonly action?: string | undefined;
  readonly tag: string;
  readonly summary: string;
  readonly description?: string | undefined;
  /** A write that does not list `If-Match` and `If-None-Match` here refuses them. */
  readonly headers?: readonly { readonly name: string; readonly description: string }[] | undefined;
  /** A write refuses other query parameters than these, and so does a list with `hasFilters`. */
  readonly query?: QuerySchema | undefined;
  readonly hasFilters?: boolean | undefined;
  /** Long answers are sent with gzip. Not for the hot path, or for answers with an `ETag`. */
  readonly isCompressed?: boolean | undefined;
  readonly body?: z.ZodType | undefined;
  /** No problem repeats any part of the body. */
  readonly hasSecretBody?: boolean | undefined;
  /** The location of user values in the body. The handler receives them as JSON text. */
  readonly valuePath?: ValuePath | undefined;
  /** A source file may stand for the body `{"source", "language"}`. */
  readonly takesSource?: boolean | undefined;
  /** A Markdown file may stand for the body `{"text"}`. */
  readonly takesMarkdown?: boolean | undefined;
  /** The body is `application/octet-stream` of any size. The handler gets it unread, as a stream. */
  readonly takesBytes?: boolean | undefined;
  readonly ignoredFields?: BodyToRead['ignoredFields'];
  /** For a WebSocket: the schemas of the client's frames and of the server's. */
  readonly frames?: { readonly up: z.ZodType; readonly down: z.ZodType } | undefined;
  /** The description by HTTP status. A success has the route's `answer`, unless it has a `schema` here. */
  readonly answers: Readonly<Record<number, { description: string; schema?: z.ZodType }>>;
  readonly problems: readonly ProblemType[];
}
