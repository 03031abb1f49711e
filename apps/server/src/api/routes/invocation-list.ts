/**
 * `GET /api/v1/invocations`: finds runs.
 */
import {
  invocationStatus,
  isDefinitionPath,
  listInvocationsRoute,
  problemFor,
} from '@stormglass/contract';
import {
  type DefinitionKind,
  idOf,
  LISTED_LENGTH_MAX,
  type TargetFilter,
  unpublishedId,
} from '@stormglass/control';
import { allLevels, KEY_LENGTH_MAX } from '@stormglass/core';
import * as z from 'zod';
import { NOT_MODIFIED, revalidated, revalidationHeader } from '../../http/preconditions.ts';
import { queryEndpoint, type Endpoint } from '../../http/endpoint.ts';
import { cursorText, pageQuery } from '../../http/page-query.ts';
import { loadRunSummaries } from './run-summaries.ts';
import { statusText } from './run-text.ts';
import type { ServerContext } from './server-context.ts';
import { refuse } from '../../http/answer.ts';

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

/** An empty text is no limit; as a number it would be 0. */
const durationMs = z
  .preprocess((text) => (text === '' ? undefined : text), z.coerce.number().min(0).optional())
  .optional();
const part = z.string().optional();
const keyWithEtag = z
  .string()
  .min(1)
  .max(KEY_LENGTH_MAX + 16)
  .optional()
  .describe('A key, or `key@etag` for one version of it.');

/** The opposite cannot be asked for: of an untraced run, nobody knows it. */
const mark = (description: string) =>
  z
    .stringbool()
    .refine((isWanted) => isWanted, 'expected true; leave it out to get all runs')
    .transform(() => true as const)
    .optional()
    .describe(description);

const statuses = invocationStatus.shape.status.options;

const listQuery = pageQuery.extend({
  cursor: cursorText(/^\d{1,15}$/u),
  dag: z.string().optional(),
  function: z.string().optional(),
  calls: several(isDefinitionPath, 'a name such as functions/addTax or dags/price')
    .optional()
    .describe(
      'Runs of this function or DAG, and runs that called it as a node or through `cloud.invoke`.',
    ),
  trials: z.stringbool().optional().describe('Drafts and dry runs, or all other runs.'),
  name: z.string().optional().describe('Runs with exactly this name.'),
  trigger: several((value) => value !== '', 'the name of a trigger').optional(),
  status: oneOf(statuses),
  consistency: oneOf(allLevels),
  worker: several((value) => value !== '', 'a worker such as w1').optional(),
  version: several((value) => /^\d{1,9}$/u.test(value), 'a whole number')
    .transform((values) => values.map(Number))
    .optional(),
  from: moment('00:00'),
  to: moment('23:59:59.999'),
  minMs: durationMs,
  maxMs: durationMs,
  minWorkMs: durationMs.describe('The run took at least this long excluding its `waitedMs`.'),
  argument: part,
  result: part,
  read: keyWithEtag,
  wrote: keyWithEtag,
  node: z.string().min(1).optional().describe('Traced runs in which the node with this id ran.'),
  nodeHad: z
    .enum(['error', 'hit', 'miss', 'stale'])
    .optional()
    .describe('`node`, or else any node, failed, or had a read of this kind.'),
  nodeMinMs: durationMs.describe('A call of `node`, or else of any node, took at least this long.'),
  wholeName: z
    .stringbool()
    .optional()
    .describe('`argument` must not begin inside a name: `user: 7` does not find `superuser: 7`.'),
  wholeNumber: z
    .stringbool()
    .optional()
    .describe(
      'A number at the end of `argument` must end there: `"user":7` does not find user 70.',
    ),
  pinned: z.stringbool().optional(),
  retried: z
    .stringbool()
    .optional()
    .describe(
      'If true, runs that have a `retriedBy`. If false, runs that have neither `retriedBy` ' +
        'nor `supersededBy`.',
    ),
  dismissed: z.stringbool().optional().describe('Runs that are `dismissed`, or that are not.'),
  restarted: z.stringbool().optional().describe('Runs with more than one attempt.'),
  stale: mark('Traced runs with a stale read, at a level below `serializable`.'),
  siblings: mark('Traced runs that read a register with siblings, or left one.'),
  'lost-update': mark(
    'Traced runs whose put of a key missed a write that happened after they read it.',
  ),
  'write-skew': mark(
    'Traced runs that missed a write of another run, while that run missed one of their writes.',
  ),
  'read-skew': mark(
    'Traced runs that read a part of another run’s commit, and missed another part.',
  ),
  'repeated-request': mark(
    'Traced runs in which an abandoned attempt sent a request that the last attempt did not repeat.',
  ),
  with: oneOf(['marks', 'summary', 'total']).describe(
    '`marks`, `summary`, `total` or several: adds these fields.',
  ),
});

/** A name that nothing has any longer stands for the deleted DAGs or functions that had it. */
async function targetFilter(
  { catalog, runs }: ServerContext,
  kind: DefinitionKind,
  name: string | undefined,
): Promise<readonly TargetFilter[]> {
  if (name === undefined) return [];
  const definitions = catalog.of(kind);
  const definition = definitions.find(name);
  if (definition !== undefined)
    return [{ kind, ids: [idOf(definition), unpublishedId(definition.name)] }];
  return [{ kind, ids: await definitions.deletedWithName(name, await runs.programsOf(kind)) }];
}

export const targetFilters = async (
  context: ServerContext,
  names: Readonly<Partial<Record<DefinitionKind, string | undefined>>>,
): Promise<readonly TargetFilter[]> => [
  ...(await targetFilter(context, 'dag', names.dag)),
  ...(await targetFilter(context, 'function', names.function)),
];

/** @param paths such as `functions/addTax` or `dags/price` */
export async function filtersOfPaths(
  context: ServerContext,
  paths: readonly string[],
): Promise<readonly TargetFilter[]> {
  const filters = paths.map((path) => {
    const [folder, name] = path.split('/');
    return targetFilter(context, folder === 'dags' ? 'dag' : 'function', name);
  });
  return (await Promise.all(filters)).flat();
}

/** Refuses a path that names nothing, now or in the past, since ignoring it would look like a full answer. */
export async function refusalOfUnknownPath(context: ServerContext, paths: readonly string[]) {
  const filters = await filtersOfPaths(context, paths);
  const unknown = paths.find((_path, at) => filters[at]?.ids.length === 0);
  return unknown === undefined
    ? undefined
    : refuse(problemFor('invalid-request', `No function or DAG is or was called ${unknown}.`));
}

export function invocationListRoute(context: ServerContext): Endpoint {
  const { catalog, history, runs } = context;
  return queryEndpoint({
    ...listInvocationsRoute,
    tokenNeeds: 'read',
    tag: 'Invocations',
    summary: 'Find invocations, newest first',
    description:
      '`argument` and `result` match a part of the values, ignoring case: as JSON, as `name: ' +
      'value`, or without quotes and escapes. `result` also looks in errors. Arguments and ' +
      'results of more than 2,000 characters are left out; get the single invocation to see ' +
      'them. There are more results as long as the answer has a `cursor`, even after a page ' +
      'that is not full.',
    headers: [revalidationHeader],
    query: listQuery,
    hasFilters: true,
    isCompressed: true,
    answers: { 200: { description: 'One page.' }, ...NOT_MODIFIED },
    problems: [],
    handle: async (
      { caller },
      { cursor, limit, dag, function: ofFunction, calls, with: extras = [], ...rest },
    ) => {
      const targets = await targetFilters(context, { dag, function: ofFunction });
      const filter = {
        ...rest,
        targets,
        calls: calls && (await filtersOfPaths(context, calls)),
        before: cursor,
        masksLinks: caller.tokenRole === 'read',
      };
      const [page, status, total] = await Promise.all([
        runs.list(filter, limit),
        history.status(),
        extras.includes('total') ? runs.count(filter) : undefined,
      ]);
      const marks = extras.includes('marks') ? await runs.marksOf(page.runs) : undefined;
      const summaries = extras.includes('summary')
        ? await loadRunSummaries(context, page.runs)
        : [];
      const texts = await Promise.all(
        page.runs.map(async (run, at) =>
          (
            await statusText(catalog, run, LISTED_LENGTH_MAX, {
              marks: marks?.[at],
              summary: summaries[at],
            })
          ).join(''),
        ),
      );
      const next = page.reached === 0 ? undefined : String(page.reached);
      const tail = JSON.stringify({ cursor: next, total, history: status }).slice(1);
      return revalidated(`{"invocations":[${texts.join(',')}],${tail}`);
    },
  });
}
