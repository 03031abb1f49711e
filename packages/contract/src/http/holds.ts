/**
 * Bodies of `/api/v1/holds` (docs/operating/holds.md).
 */
import * as z from 'zod';
import { route } from './route.ts';

/** Has one of `all`, `dag` and `function`. */
const holdDetail = z.object({
  all: z.boolean().optional(),
  dag: z.string().optional(),
  function: z.string().optional(),
  /** ISO 8601. */
  since: z.string(),
  /** The work that continues when the hold ends. */
  due: z.object({
    /** Accepted runs that have not begun, or were interrupted. */
    runs: z.number(),
    /** Suspended runs that were resumed, or whose time has come. Up to 10,000 are counted. */
    waits: z.number(),
    /** Schedules that have missed a due time. */
    schedules: z.number(),
  }),
  /** Names the DAGs and functions that still run this one, as a node or by `cloud.invoke`. */
  warning: z.string().optional(),
});
export type HoldDetail = z.infer<typeof holdDetail>;

const holdList = z.object({ holds: z.array(holdDetail) });

export const listHoldsRoute = route('GET', '/holds', holdList);
export const holdAllRoute = route('PUT', '/holds/all', holdDetail);
export const unholdAllRoute = route('DELETE', '/holds/all');
export const holdDagRoute = route('PUT', '/holds/dags/{name}', holdDetail);
export const unholdDagRoute = route('DELETE', '/holds/dags/{name}');
export const holdFunctionRoute = route('PUT', '/holds/functions/{name}', holdDetail);
export const unholdFunctionRoute = route('DELETE', '/holds/functions/{name}');
