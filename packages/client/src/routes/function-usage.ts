/** `/api/v1/usage/functions`. */
import { type FunctionUsage, getFunctionUsageRoute } from '@stormglass/contract';
import { type Call, call } from '../http/calls.ts';

/** The calls and the time of each function, since the server started. */
export const getFunctionUsage: Call<[], FunctionUsage> = call(getFunctionUsageRoute);
