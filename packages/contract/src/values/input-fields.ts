/** The fields of a run's input as a person knows them: an endpoint's request counts without its envelope. */
import { orUndefined, parseExactJson } from '@stormglass/core';

export type InputField = readonly [name: string, value: unknown];

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const membersOf = (value: unknown): InputField[] => (isRecord(value) ? Object.entries(value) : []);

/** A lone object stands for its members. */
export function openedFields(fields: readonly InputField[]): readonly InputField[] {
  const only = fields.length === 1 ? fields[0]?.[1] : undefined;
  return isRecord(only) ? Object.entries(only) : fields;
}

const bodyFields = (body: unknown): readonly InputField[] =>
  body === undefined || body === null ? [] : openedFields(openedFields([['body', body]]));

/** The fields of path, body and query; `undefined` if the value is no request in an endpoint's format. */
function requestFields(value: unknown): readonly InputField[] | undefined {
  if (!isRecord(value)) return undefined;
  const { method, path, params, query, body, routeKey, rawPath } = value;
  if (typeof method === 'string' && typeof path === 'string' && isRecord(params) && isRecord(query))
    return [...membersOf(params), ...bodyFields(body), ...membersOf(query)];
  if (typeof routeKey !== 'string' || typeof rawPath !== 'string') return undefined;
  const parsed = typeof body === 'string' ? orUndefined(() => parseExactJson(body)) : undefined;
  return [
    ...membersOf(value['pathParameters']),
    ...bodyFields(parsed ?? body),
    ...membersOf(value['queryStringParameters']),
  ];
}

type Kind = 'dag' | 'function';

const givenIn = (args: unknown, kind: Kind): InputField[] =>
  (kind === 'function' ? [args] : membersOf(args).map(([, one]) => one)).flatMap(membersOf);

/** The first field of each name. */
const distinct = (fields: readonly InputField[]): InputField[] =>
  [...Map.groupBy(fields, ([name]) => name).values()].flatMap((all) => all.slice(0, 1));

/** `undefined` if no argument is the request to an endpoint. */
export function requestFieldsIn(args: unknown, kind: Kind): readonly InputField[] | undefined {
  const fields = givenIn(args, kind)
    .map(([, value]) => requestFields(value))
    .find(Boolean);
  return fields && distinct(fields);
}

export const inputFieldsOf = (args: unknown, kind: Kind): readonly InputField[] =>
  requestFieldsIn(args, kind) ?? openedFields(distinct(givenIn(args, kind)));
