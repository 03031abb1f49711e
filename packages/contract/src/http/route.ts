/**
 * The declaration of an HTTP operation. It stands beside its schemas, as an export of its own, so that a page
 * bundles only those that it calls. The server adds the handler and the access rules, and the client derives
 * its function.
 */
import type * as z from 'zod';

export type Method = 'GET' | 'PUT' | 'POST' | 'PATCH' | 'DELETE';

export interface Route<Path extends string = string, Answer = unknown> {
  readonly method: Method;
  /** As OpenAPI writes it: `/api/v1/functions/{name}`. `{key...}` is the rest of the path. */
  readonly path: Path;
  /** The body of a success. Absent if there is none, or if it is not JSON. */
  readonly answer?: z.ZodType<Answer> | undefined;
}

/** @typeParam Sent the body as a caller writes it, before `Body` gets its defaults */
export interface BodyRoute<Path extends string, Answer, Body, Sent> extends Route<Path, Answer> {
  readonly body: z.ZodType<Body, Sent>;
}

/** @param path below `/api/v1` */
export function route<Path extends string, Answer = undefined>(
  method: Method,
  path: Path,
  answer?: z.ZodType<Answer>,
): Route<`/api/v1${Path}`, Answer>;
export function route<Path extends string, Answer, Body, Sent>(
  method: Method,
  path: Path,
  answer: z.ZodType<Answer>,
  body: z.ZodType<Body, Sent>,
): BodyRoute<`/api/v1${Path}`, Answer, Body, Sent>;
/* @__NO_SIDE_EFFECTS__ */
export function route(method: Method, path: string, answer?: z.ZodType, body?: z.ZodType): Route {
  return { method, path: `/api/v1${path}`, answer, ...(body && { body }) };
}
