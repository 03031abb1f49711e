/**
 * `/api/v1/invocations/groups`: the runs that somebody has to settle, by cause.
 */
import {
  listRunGroupsRoute,
  listRunsOfGroupRoute,
  type RunGroup,
  runGroupList,
} from '@stormglass/contract';
import { type Catalog, type CountedGroup, LISTED_LENGTH_MAX } from '@stormglass/control';
import * as z from 'zod';
import { jsonText } from '../../http/answer.ts';
import { type Endpoint, queryEndpoint } from '../../http/endpoint.ts';
import { pageQuery } from '../../http/page-query.ts';
import { targetFilters } from './invocation-list.ts';
import { statusText } from './run-text.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Invocations';

const choice = {
  /** Leaves out the runs that a handler has taken on, and the calls that the platform has refused. */
  needsPerson: z.stringbool({ truthy: ['true'], falsy: ['false'] }).optional(),
  with: z
    .enum(['succeeded', 'concerns'])
    .optional()
    .describe('Adds the runs that have `needsPerson`: those that have succeeded, or all.'),
};

const STATUSES = runGroupList.shape.groups.element.shape.status.options;

const groupsQuery = pageQuery
  .pick({ limit: true })
  .extend({ dag: z.string().optional(), function: z.string().optional(), ...choice });

function shownGroup(catalog: Catalog, group: CountedGroup): RunGroup {
  const { id, concern, runStatus, target, node, cause, runs, fromMs, toMs } = group;
  const status = STATUSES.find((candidate) => candidate === runStatus) ?? group.status;
  const newest = catalog.of(target.kind).newest(target);
  return {
    ...{ id, status, [target.kind]: (newest ?? target).name },
    ...(concern && { concern: concern.type, host: concern.host }),
    deleted: newest === undefined || undefined,
    ...{ node, cause, runs },
    from: new Date(fromMs).toISOString(),
    to: new Date(toMs).toISOString(),
  };
}

export function runGroupRoutes(context: ServerContext): readonly Endpoint[] {
  const { catalog, runs } = context;
  return [
    queryEndpoint({
      ...listRunGroupsRoute,
      tokenNeeds: 'read',
      tag,
      summary: 'Count the invocations that wait with a prompt or have failed, by cause',
      description: 'Drafts, dry runs, and failures that were retried or dismissed are left out.',
      query: groupsQuery,
      hasFilters: true,
      isCompressed: true,
      answers: { 200: { description: 'The groups, and their totals.' } },
      problems: [],
      handle: async (_input, { limit, needsPerson, with: added, ...names }) => {
        const { groups, ...totals } = await runs.groups.count(await targetFilters(context, names), {
          needsPerson,
          with: added,
        });
        const shown = groups.slice(0, limit).map((group) => shownGroup(catalog, group));
        const list = { groups: shown, omitted: groups.length - shown.length, ...totals };
        return jsonText(200, JSON.stringify(list));
      },
    }),
    queryEndpoint({
      ...listRunsOfGroupRoute,
      tokenNeeds: 'read',
      tag,
      summary: 'The invocations of a group, oldest first',
      description:
        'A group whose invocations are all settled is empty, and so is an unknown group.',
      query: pageQuery.extend(choice),
      isCompressed: true,
      answers: { 200: { description: 'One page.' } },
      problems: [],
      handle: async ({ param }, { cursor = 0, limit, needsPerson, with: added }) => {
        const options = { needsPerson, with: added };
        const page = await runs.groups.list(param('group'), cursor, limit, options);
        const texts = await Promise.all(
          page.runs.map(async (run) =>
            (await statusText(catalog, run, LISTED_LENGTH_MAX)).join(''),
          ),
        );
        const tail = JSON.stringify({
          cursor: page.reached === 0 ? undefined : String(page.reached),
          total: { runs: page.total, exact: true },
        });
        return jsonText(200, `{"invocations":[${texts.join(',')}],${tail.slice(1)}`);
      },
    }),
  ];
}
