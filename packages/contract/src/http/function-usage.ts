/**
 * The answer of `GET /api/v1/usage/functions` (docs/operating/monitoring.md).
 */
import * as z from 'zod';
import { route } from './route.ts';

const functionUsageRow = z.object({
  name: z.string(),
  calls: z
    .number()
    .describe(
      'The number of calls that returned or failed, not counting retries or repeats after a ' +
        'conflict.',
    ),
  attempts: z.number().describe('How often its code started, for any reason.'),
  computingSeconds: z.number().describe('The time for which its own code ran.'),
  storageSeconds: z.number().describe('The time for which it waited for reads and writes of keys.'),
  outsideSeconds: z
    .number()
    .describe('The time for which it slept, or waited for a response or a message.'),
});
export type FunctionUsageRow = z.infer<typeof functionUsageRow>;

const functionUsage = z.object({
  since: z
    .string()
    .describe('When the counting began. In a cluster, each machine counts from its own start.'),
  functions: z
    .array(functionUsageRow)
    .describe('The functions that have run, sorted by compute time, longest first.'),
  silentMachines: z
    .array(z.string())
    .optional()
    .describe('The machines that did not answer. Their calls are missing.'),
});
export type FunctionUsage = z.infer<typeof functionUsage>;

export const getFunctionUsageRoute = route('GET', '/usage/functions', functionUsage);
