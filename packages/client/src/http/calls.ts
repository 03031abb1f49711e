/**
 * Derives the client's functions from the routes of the contract. Deriving one has no side effects, so a
 * bundler keeps only the routes and schemas that a page uses. Each function has its type written as a
 * {@link Call}, which names its parameters, and keeps the schemas out of the published declarations.
 */
import type { BodyRoute, Route } from '@stormglass/contract';
import type { Schema } from '../unknown-values.ts';
import {
  type ApiRequest,
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
  spacePath,
} from './client.ts';
import { type Query, queryText } from './query.ts';
import { mapResult } from './results.ts';

/** Unlike an optional parameter, an optional element of a tuple would refuse `undefined`. */
type AsParameters<Args extends unknown[]> = {
  [At in keyof Args]: undefined extends Args[At] ? Args[At] | undefined : Args[At];
};

export type Call<Args extends unknown[], Value, Options = RequestOptions> = (
  client: Client,
  ...args: [...AsParameters<Args>, options?: Options | undefined]
) => Promise<ApiResult<Value>>;

/** One value for each parameter of a path. */
type Params<Path> = Path extends `${string}}${infer Rest}`
  ? [string | number, ...Params<Rest>]
  : [];

type Answered<Path extends string, Answer> = Omit<Route<Path>, 'answer'> & {
  readonly answer?: Schema<Answer> | undefined;
};

export type RouteRequest = Omit<ApiRequest<unknown>, 'schema'>;

/** Sends a request to a route whose path is filled in already. */
export const sendTo = <Answer>(
  client: Client,
  { method, answer }: Answered<string, Answer>,
  path: string,
  request?: RouteRequest,
): Promise<ApiResult<Answer>> =>
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- without a schema, `Answer` is `undefined`
  client.request(method, path, { ...request, schema: answer ?? (ignoredBody as Schema<Answer>) });

export function pathOf({ path }: { readonly path: string }, params: readonly unknown[]): string {
  const rest = [...params];
  return path.replaceAll(/\{.+?\}/gu, () => segmentOf(textOf(rest.shift())));
}

/** Throws for a missing name, which must not become the name `undefined`. */
function textOf(param: unknown): string {
  if (typeof param === 'string' || typeof param === 'number') return String(param);
  throw new TypeError(`A name or an id must be a string, not ${typeof param}.`);
}

export const send = <Path extends string, Answer>(
  client: Client,
  route: Answered<Path, Answer>,
  params: Params<Path>,
  request?: RouteRequest,
  query: Query = {},
): Promise<ApiResult<Answer>> =>
  sendTo(client, route, pathOf(route, params) + queryText(query), request);

/** The route in a given space, whichever the client has. */
export const inSpace = <Given extends Route>(route: Given, space: string): Given => ({
  ...route,
  path: route.path.replace('/api/v1', spacePath(space)),
});

/**
 * A function that takes the parameters of the path, then the body if the route has one, then options.
 * @param query is part of every request
 */
export function call<Path extends string, Answer, Sent>(
  route: BodyRoute<Path, Answer, unknown, Sent>,
  query?: Query,
): Call<[...Params<Path>, body?: Sent], Answer>;
export function call<Path extends string, Answer>(
  route: Route<Path, Answer> & { readonly body?: never },
  query?: Query,
): Call<Params<Path>, Answer>;
/* @__NO_SIDE_EFFECTS__ */
export function call(route: Route, query: Query = {}): unknown {
  return (client: Client, ...args: readonly (object | undefined)[]) => {
    const [first, second] = afterParams(route, args);
    const request = 'body' in route ? { ...second, body: first ?? {} } : first;
    return sendTo(client, route, pathOf(route, args) + queryText(query), request);
  };
}

/** A function that takes the parameters of the path, then a query, then options. */
export function callWithQuery<Path extends string, Answer>(
  route: Route<Path, Answer>,
): Call<[...Params<Path>, query?: Query], Answer>;
/* @__NO_SIDE_EFFECTS__ */
export function callWithQuery(route: Route): unknown {
  return (client: Client, ...args: readonly (Query | undefined)[]) => {
    const [query = {}, options] = afterParams(route, args);
    return sendTo(client, route, pathOf(route, args) + queryText(query), options);
  };
}

/** A function that takes only options, and resolves to one field of the answer. */
/* @__NO_SIDE_EFFECTS__ */
export function callForField<Answer, Field extends keyof Answer>(
  route: Route<string, Answer>,
  field: Field,
): Call<[], Answer[Field]> {
  return async (client, options) =>
    mapResult(await sendTo(client, route, route.path, options), (answer) => answer[field]);
}

const afterParams = <Arg>({ path }: Route, args: readonly Arg[]): Arg[] =>
  args.slice(path.split('{').length - 1);
