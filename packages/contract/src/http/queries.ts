/**
 * Indexes, and the bodies and answers of `POST /query` and `POST /count` (docs/reference/http.md#queries).
 */
import * as z from 'zod';
import { isPrefix, KEY_LENGTH_MAX, KEY_PAGE_SIZE_MAX, findFieldsError } from '@stormglass/core';
import { route } from './route.ts';
import { declarationWarning } from './settings.ts';

const prefix = z.string().max(KEY_LENGTH_MAX).refine(isPrefix, 'expected well-formed text');

export const indexBody = z.strictObject({
  /** The index has every key that begins with it. */
  prefix,
  /** One to four dotted paths, or `$value` for the whole value. */
  fields: z.array(z.string()).superRefine((fields, context) => {
    const message = findFieldsError(fields);
    if (message !== undefined) context.addIssue({ code: 'custom', message });
  }),
  /** These are ignored, so that an answer can be sent back. */
  name: z.string().optional(),
  status: z.string().optional(),
  readsBrackets: z.literal(true).optional(),
  warnings: z.array(declarationWarning).optional(),
});
export type IndexBody = z.input<typeof indexBody>;

const indexDetail = z.object({
  name: z.string(),
  prefix: z.string(),
  fields: z.array(z.string()),
  status: z.enum(['building', 'ready']),
  /** Brackets in its fields are read as a path. An index without this takes them for part of a name. */
  readsBrackets: z.literal(true).optional(),
  /** In the answer to a `PUT`. */
  warnings: z.array(declarationWarning).optional(),
});
export type IndexDetail = z.infer<typeof indexDetail>;

const indexList = z.object({ indexes: z.array(indexDetail) });

const bound = z.union([z.string(), z.number()]).optional();

/** By field, a value that it must equal, or a range. */
const queryWhere = z.record(
  z.string(),
  z.union([
    z.string(),
    z.number(),
    z.boolean(),
    z.null(),
    z.strictObject({ gt: bound, gte: bound, lt: bound, lte: bound }),
  ]),
);

/** It names `index` or `prefix`. An option that is `null` counts as absent. */
const countBody = z.strictObject({
  index: z.string().nullish(),
  prefix: prefix.nullish(),
  where: queryWhere.nullish(),
  /** The count stops here. */
  limit: z.int().min(1).nullish(),
});
export type CountBody = z.input<typeof countBody>;

const queryBody = countBody.extend({
  order: z.enum(['asc', 'desc']).nullish(),
  /** 100 by default. */
  limit: z.int().min(1).max(KEY_PAGE_SIZE_MAX).nullish(),
  /** From the last page of the same query. */
  cursor: z.string().nullish(),
});
export type QueryBody = z.input<typeof queryBody>;

const queryPage = z.object({
  rows: z.array(
    z.object({ key: z.string(), value: z.unknown(), expiresAt: z.string().optional() }),
  ),
  /** Absent on the last page. */
  cursor: z.string().optional(),
});
export type QueryPage = z.infer<typeof queryPage>;

const queryCount = z.object({ count: z.number() });

export const countKeysRoute = route('POST', '/count', queryCount, countBody);
export const listIndexesRoute = route('GET', '/indexes', indexList);
export const getIndexRoute = route('GET', '/indexes/{name}', indexDetail);
export const putIndexRoute = route('PUT', '/indexes/{name}', indexDetail, indexBody);
export const deleteIndexRoute = route('DELETE', '/indexes/{name}');
export const queryKeysRoute = route('POST', '/query', queryPage, queryBody);
