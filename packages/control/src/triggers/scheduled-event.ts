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
 * The event in EventBridge's format. A handler without `runsAs` gets only `time`. The adapter for
 * the `fetch` form also gets the fields that Workers and Netlify pass to a function.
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
