/**
 * The event that a handler gets at a due time.
 */
import type { FunctionDefinition } from '@stormglass/core';

interface Due {
  readonly time: string;
  readonly nextTime: string | undefined;
  readonly cron: string | undefined;
  /** The address of the space's endpoints, if the trigger has `publicAddress`. */
  readonly siteUrl?: string | undefined;
}

/**
 * As EventBridge sends it. A handler that an earlier release has saved gets only `time`. The adapter of the
 * form `fetch` also gets what Workers and Netlify tell a function.
 */
export function scheduledEventOf(
  { runsAs }: FunctionDefinition,
  trigger: string,
  { time, ...more }: Due,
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
    ...(runsAs === 'fetch' && more),
  };
}
