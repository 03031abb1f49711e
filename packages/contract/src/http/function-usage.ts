/**
 * The answer of `GET /api/v1/usage/functions` (docs/operating/monitoring.md).
 */
import * as z from 'zod';

const functionUsageRow = z.object({
  name: z.string(),
  calls: z
    .number()
    .describe(
      'Its calls that returned or failed, without repeats after a conflict and without retries.',
    ),
  attempts: z.number().describe('How often its code began, for any reason.'),
  computingSeconds: z.number().describe('The time for which its own code ran.'),
  storageSeconds: z.number().describe('The time for which it waited for reads and writes of keys.'),
  outsideSeconds: z
    .number()
    .describe('The time for which it slept, or waited for a response or a message.'),
});
export type FunctionUsageRow = z.infer<typeof functionUsageRow>;

export const functionUsage = z.object({
  since: z
    .string()
    .describe('When the counting began. In a cluster, each machine counts from its own start.'),
  functions: z
    .array(functionUsageRow)
    .describe('The functions that have run, with the one that has computed longest first.'),
  silentMachines: z
    .array(z.string())
    .optional()
    .describe('The machines that did not answer. Their calls are missing.'),
});
export type FunctionUsage = z.infer<typeof functionUsage>;
