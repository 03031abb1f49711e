/**
 * Reads a query string by its schema.
 */
import type { Problem } from '@stormglass/contract';
import type * as z from 'zod';
import { pointer, problemFor, schemaProblem } from './problem-document.ts';

/** An object schema, whose fields are the operation's query parameters. */
export type QuerySchema<Query = unknown> = z.ZodType<Query> & { readonly shape: object };

export function parseQuery<Query>(
  schema: QuerySchema<Query>,
  raw: unknown,
):
  | { readonly ok: true; readonly query: Query }
  | { readonly ok: false; readonly problem: Problem } {
  const parsed = schema.safeParse(raw);
  if (parsed.success) return { ok: true, query: parsed.data };
  const [repeated] =
    Object.entries(raw ?? {}).find(
      ([name, value]) => Array.isArray(value) && Object.hasOwn(schema.shape, name),
    ) ?? [];
  if (repeated === undefined)
    return { ok: false, problem: schemaProblem(parsed.error, raw, 'query string') };
  const message = 'is given more than once';
  const detail = `${repeated} ${message}. Give it once; where it takes several values, put commas between them.`;
  const errors = [{ field: pointer([repeated]), message }];
  return { ok: false, problem: problemFor('invalid-request', detail, { errors }) };
}
