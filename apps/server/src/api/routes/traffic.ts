/**
 * The figures of recent runs: `GET /api/v1/traffic`, and the `traffic` of one DAG or function.
 */
import {
  getDagTrafficRoute,
  getFunctionTrafficRoute,
  getTrafficRoute,
  TRAFFIC_SECONDS_DEFAULT,
  TRAFFIC_SECONDS_MAX,
  trafficSelection,
} from '@stormglass/contract';
import * as z from 'zod';
import { json, refuseFailure } from '../../http/answer.ts';
import { type Endpoint, queryEndpoint } from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';

const trafficQuery = z.object({
  seconds: z.coerce
    .number()
    .int()
    .min(1)
    .max(TRAFFIC_SECONDS_MAX)
    .default(TRAFFIC_SECONDS_DEFAULT)
    .describe('The length of the window. Its last second is the current second.'),
});

const dagTrafficQuery = trafficQuery.extend({
  draft: trafficSelection.shape.draft,
  newest: z
    .stringbool()
    .optional()
    .describe(trafficSelection.shape.newest.description ?? ''),
  lastTraffic: z
    .stringbool()
    .optional()
    .describe(trafficSelection.shape.lastTraffic.description ?? ''),
});

const ROUTES = {
  dag: {
    ...getDagTrafficRoute,
    tag: 'DAGs',
    summary: 'Count the recent runs of a DAG, by second, node, edge and key',
  },
  function: {
    ...getFunctionTrafficRoute,
    tag: 'Functions',
    summary: 'Count the recent direct runs of a function, as if it were a DAG with one node',
  },
} as const;

export const trafficRoute = ({ traffic }: ServerContext, kind: 'dag' | 'function'): Endpoint =>
  queryEndpoint({
    ...ROUTES[kind],
    tokenNeeds: 'read',
    description:
      '`runs`, `failed` and `p95Ms` count every run. The other figures need traces, and above 200 runs ' +
      'a second they are estimated from the `judged` runs.',
    query: dagTrafficQuery,
    isCompressed: true,
    answers: { 200: { description: 'The figures.' } },
    problems: [`${kind}-not-found`, 'unavailable'],
    handle: async ({ param }, query) => {
      const watch = { ...query, ...(kind === 'function' && { kind }), dag: param('name') };
      const read = await traffic.read(watch, 'request');
      return read.ok ? json(200, read.value) : refuseFailure(read.failure);
    },
  });

export const trafficOverviewRoute = ({ traffic, triggers }: ServerContext): Endpoint =>
  queryEndpoint({
    ...getTrafficRoute,
    tokenNeeds: 'read',
    tag: 'Invocations',
    summary: 'Count the recent runs of every DAG, function and trigger',
    description:
      'The window has up to 30 equal intervals, of which the last is still in progress. ' +
      '`runs`, `failed` and `p95Ms` count every run. The other figures are estimated from ' +
      'the `judged` runs.',
    query: trafficQuery,
    isCompressed: true,
    answers: { 200: { description: 'The figures.' } },
    problems: ['unavailable'],
    handle: async (_request, { seconds }) => {
      const read = await traffic.overview(
        seconds,
        triggers.all().map(({ name }) => name),
      );
      return read.ok ? json(200, read.value) : refuseFailure(read.failure);
    },
  });
