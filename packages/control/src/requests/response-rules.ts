/**
 * The settings that an endpoint gives its run, such as the effect of the response's status
 * (docs/reference/endpoints.md#a-response-of-500).
 */
import { settingOf } from '@stormglass/core';
import type { BoundRequest } from '../runs/bound-request.ts';
import type { Trigger } from '../tables/trigger-record.ts';

export type ResponseRules = Pick<BoundRequest, 'on5xx' | 'on4xx' | 'isOfEndpoint'>;

/**
 * An explicit `rollbackOn4xx: false` means that writes with a 4xx response are intended, so there is no
 * warning.
 */
export function responseRulesOf({
  edition,
  http,
}: Pick<Trigger, 'edition' | 'http'>): ResponseRules {
  const stated = { ...http, edition };
  const rollbackOn4xx = settingOf(stated, 'rollbackOn4xx');
  return {
    isOfEndpoint: true,
    on5xx: settingOf(stated, 'rollbackOn5xx') ? 'roll-back' : 'warn',
    ...(rollbackOn4xx !== false && { on4xx: rollbackOn4xx === true ? 'roll-back' : 'warn' }),
  };
}
