/**
 * `/api/v1/holds`: keeps a function, a DAG or a whole space from beginning runs.
 */
import {
  holdAllRoute,
  holdDagRoute,
  holdFunctionRoute,
  listHoldsRoute,
  unholdAllRoute,
  unholdDagRoute,
  unholdFunctionRoute,
} from '@stormglass/contract';
import type { HoldScope } from '@stormglass/control';
import * as z from 'zod';
import { answerResult, json, NO_CONTENT, refuseFailure } from '../../http/answer.ts';
import { endpoint, type Endpoint, type EndpointInput, queryEndpoint } from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Invocations';

const SCOPES = [
  { put: holdAllRoute, end: unholdAllRoute, what: 'every function and DAG', kind: undefined },
  { put: holdDagRoute, end: unholdDagRoute, what: 'a DAG', kind: 'dag' },
  { put: holdFunctionRoute, end: unholdFunctionRoute, what: 'a function', kind: 'function' },
] as const;

const ofDag = z.object({
  withFunction: z
    .enum(['true', 'false'])
    .optional()
    .describe(
      'The request names the DAG only because a function has the same name. Such a request ' +
        'does not end a hold that was made without this parameter.',
    ),
});

function routesOfScope(
  { holds, detailsOfHolds }: ServerContext,
  { put, end, what, kind }: (typeof SCOPES)[number],
): readonly Endpoint[] {
  const query: z.ZodObject & z.ZodType<z.infer<typeof ofDag>> =
    kind === 'dag' ? ofDag : z.object({});
  const scopeOf = ({ param }: EndpointInput, { withFunction }: z.infer<typeof ofDag>): HoldScope =>
    kind === undefined
      ? 'all'
      : { kind, name: param('name'), isWithFunction: withFunction === 'true' };
  const problems = kind === undefined ? [] : [`${kind}-not-found` as const];
  return [
    queryEndpoint({
      ...put,
      query,
      tokenNeeds: 'operate',
      tag,
      summary: `Put ${what} on hold`,
      description:
        'No run or segment starts, and a synchronous call gets `on-hold`. Accepted runs and ' +
        'resumes are kept, and no wait times out. Segments that are in progress finish.',
      answers: { 200: { description: 'Every machine has the hold.' } },
      problems,
      handle: async (input, given) => {
        const hold = await holds.put(scopeOf(input, given));
        if (!hold.ok) return refuseFailure(hold.failure);
        const [detail = {}] = await detailsOfHolds([hold.value]);
        return json(200, detail);
      },
    }),
    queryEndpoint({
      ...end,
      query,
      tokenNeeds: 'operate',
      tag,
      summary: `End the hold on ${what}`,
      description: 'Other holds stay in place.',
      answers: { 204: { description: 'There is no such hold any more.' } },
      problems,
      handle: async (input, given) =>
        answerResult(await holds.remove(scopeOf(input, given)), () => NO_CONTENT),
    }),
  ];
}

export const holdRoutes = (context: ServerContext): readonly Endpoint[] => [
  endpoint({
    ...listHoldsRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'List the holds, with the work that is due',
    answers: { 200: { description: 'The hold on the whole space comes first.' } },
    problems: [],
    handle: async () => json(200, { holds: await context.detailsOfHolds(context.holds.all()) }),
  }),
  ...SCOPES.flatMap((scope) => routesOfScope(context, scope)),
];
