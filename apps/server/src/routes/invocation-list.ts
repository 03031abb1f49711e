/**
 * `GET /api/v1/invocations`: finds runs.
 */
import { invocationList, invocationStatus } from '@stormglass/contract';
import { consistencyLevels, KEY_LENGTH_MAX } from '@stormglass/core';
import * as z from 'zod';
import type { Catalog } from '../catalog/catalog.ts';
import { idOf } from '../catalog/definitions.ts';
import type { DefinitionKind } from '../catalog/program.ts';
import type { TargetFilter } from '../history/run-filter.ts';
import { LISTED_LENGTH_MAX } from '../history/run-record.ts';
import { jsonText } from '../http/answer.ts';
import { queryEndpoint, type Endpoint } from '../http/endpoint.ts';
import { cursorText, pageQuery } from '../http/page-query.ts';
import { statusText } from '../invocations/run-text.ts';
import type { ServerContext } from './server-context.ts';

/** One value, or several with commas between them. */
const several = (isValid: (value: string) => boolean, expected: string) =>
  z
    .string()
    .transform((text) => text.split(',').map((value) => value.trim()))
    .refine(
      (values) => values.every(isValid),
      `expected ${expected}, or several with commas between them`,
    );

const oneOf = (names: readonly string[]) =>
  several((value) => names.includes(value), `one of ${names.join(', ')}`).optional();

const isoTime =
  /^(?<day>\d{4}-\d\d-\d\d)(?:[T ](?<time>\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(?<zone>Z|[+ -]\d\d:?\d\d)?)?$/iu;

/** Parses a time, in UTC by default. A plus that was not percent-encoded arrives as a space. */
const moment = (timeOfBareDay: string) =>
  z
    .string()
    .transform((text) => {
      const { day, time = timeOfBareDay, zone = 'Z' } = isoTime.exec(text)?.groups ?? {};
      return day === undefined ? Number.NaN : Date.parse(`${day}T${time}${zone.replace(' ', '+')}`);
    })
    .refine(Number.isFinite, 'expected a time such as 2026-03-01T10:42:00Z')
    .optional();

const durationMs = z.coerce.number().min(0).optional();
const part = z.string().toLowerCase().optional();
const keyWithEtag = z
  .string()
  .min(1)
  .max(KEY_LENGTH_MAX + 16)
  .optional()
  .describe('A key, or `key@etag` for one version of it.');

const listQuery = pageQuery.extend({
  cursor: cursorText(/^\d{1,15}$/u),
  dag: z.string().optional(),
  function: z.string().optional(),
  status: oneOf(invocationStatus.shape.status.options),
  consistency: oneOf(consistencyLevels),
  worker: several((value) => value !== '', 'a worker such as w1').optional(),
  version: several((value) => /^\d{1,9}$/u.test(value), 'a whole number')
    .transform((values) => values.map(Number))
    .optional(),
  from: moment('00:00'),
  to: moment('23:59:59.999'),
  minMs: durationMs,
  maxMs: durationMs,
  argument: part,
  result: part,
  read: keyWithEtag,
  wrote: keyWithEtag,
  pinned: z.stringbool().optional(),
});

function targetFilter(
  catalog: Catalog,
  kind: DefinitionKind,
  name: string | undefined,
): readonly TargetFilter[] {
  if (name === undefined) return [];
  const definition = catalog.of(kind).find(name);
  return [{ kind, name, id: definition && idOf(definition) }];
}

export function invocationListRoute({ catalog, history, runs }: ServerContext): Endpoint {
  return queryEndpoint({
    method: 'GET',
    path: '/api/v1/invocations',
    tag: 'Invocations',
    summary: 'Find invocations, newest first',
    description:
      '`argument` and `result` look for a part of the JSON text, in any case. Arguments and results of ' +
      'more than 2,000 characters are left out; ask for their invocation. There is more as long as a ' +
      '`cursor` comes, also after a page that is not full.',
    query: listQuery,
    answers: { 200: { description: 'One page.', schema: invocationList } },
    problems: [],
    handle: async (_input, { cursor, limit, dag, function: name, ...rest }) => {
      const targets = [
        ...targetFilter(catalog, 'dag', dag),
        ...targetFilter(catalog, 'function', name),
      ];
      const [page, status] = await Promise.all([
        runs.list({ ...rest, targets, before: cursor }, limit),
        history.status(),
      ]);
      const next = page.reached === 0 ? '' : `,"cursor":"${page.reached}"`;
      const texts = page.runs.map((run) => statusText(catalog, run, LISTED_LENGTH_MAX).join(''));
      return jsonText(
        200,
        `{"invocations":[${texts.join(',')}]${next},"history":${JSON.stringify(status)}}`,
      );
    },
  });
}
