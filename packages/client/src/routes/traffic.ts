/** `/api/v1/traffic`, and the traffic of one function. */
import {
  type DagTraffic,
  getFunctionTrafficRoute,
  getTrafficRoute,
  type TrafficOverview,
  type TrafficSelection,
} from '@stormglass/contract';
import { type Call, callWithQuery } from '../http/calls.ts';

/** The figures of every DAG, function and trigger in the last `seconds`, by default 60. */
export const getTraffic: Call<[query?: { readonly seconds?: number }], TrafficOverview> =
  callWithQuery(getTrafficRoute);

/** The figures of the function's direct runs in the last `seconds`, by default 60, as a DAG with one node. */
export const getFunctionTraffic: Call<
  [name: string, query?: TrafficSelection & { readonly seconds?: number }],
  DagTraffic
> = callWithQuery(getFunctionTrafficRoute);
