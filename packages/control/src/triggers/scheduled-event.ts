/**
 * The event that a handler gets at a due time.
 */
import type { FunctionDefinition } from '@stormglass/core';

/** As EventBridge sends it. A handler that an earlier release has saved gets only `time`. */
export function scheduledEventOf(
  { runsAs }: FunctionDefinition,
  trigger: string,
  time: string,
): object {
  if (runsAs === undefined) return { time };
  const [account, region] = ['000000000000', 'us-east-1'];
  return {
    version: '0',
    id: `${trigger}-${time}`,
    'detail-type': 'Scheduled Event',
    source: 'aws.events',
    account,
    time,
    region,
    resources: [`arn:aws:events:${region}:${account}:rule/${trigger}`],
    detail: {},
  };
}
