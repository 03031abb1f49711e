/** Moves each argument `{ $ref: key }` of a request to its `references`. */
import type { Client } from './http/client.ts';

type Values = Readonly<Record<string, unknown>>;

interface Body {
  readonly arguments?: Values | undefined;
  readonly references?: Values | undefined;
}

const isRecord = (value: unknown): value is Values => typeof value === 'object' && value !== null;

const keyOf = (value: unknown): unknown =>
  isRecord(value) && Object.keys(value).length === 1 ? value['$ref'] : undefined;

function split(values: unknown): readonly [values: unknown, keys: Values | undefined] {
  const all = isRecord(values) ? Object.entries(values) : [];
  const keys = all.flatMap(([name, value]) =>
    keyOf(value) === undefined ? [] : [[name, keyOf(value)]],
  );
  if (keys.length === 0) return [values, undefined];
  const rest = all.filter(([, value]) => keyOf(value) === undefined);
  return [Object.fromEntries(rest), Object.fromEntries(keys)];
}

/** Only for arguments that the caller has written itself, since they can read any key. */
export function withReferences(kind: 'dags' | 'functions', body: Body): Body {
  if (kind === 'functions') {
    const [args, references] = split(body.arguments);
    return references && isRecord(args) ? { ...body, arguments: args, references } : body;
  }
  const nodes = Object.entries(body.arguments ?? {}).map(([id, own]) => [id, split(own)] as const);
  const references = nodes.flatMap(([id, [, keys]]) => (keys ? [[id, keys]] : []));
  if (references.length === 0) return body;
  const args = Object.fromEntries(nodes.map(([id, [values]]) => [id, values]));
  return { ...body, arguments: args, references: Object.fromEntries(references) };
}

const INVOCATION =
  /^\/api\/v1\/(?<kind>dags|functions)\/[^/]+\/(?:concurrent-)?invocations(?:\?|$)/u;

/** A client that applies {@link withReferences} to each invocation. */
export const readingReferences = (client: Client): Client => ({
  request(method, path, request) {
    const { kind } = INVOCATION.exec(path)?.groups ?? {};
    const { body } = request;
    if (kind === undefined || !isRecord(body)) return client.request(method, path, request);
    const moved = withReferences(kind === 'dags' ? kind : 'functions', body);
    return client.request(method, path, { ...request, body: moved });
  },
});
