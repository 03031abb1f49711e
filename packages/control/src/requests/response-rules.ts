/**
 * The settings that an endpoint gives its run, such as the effect of the response's status
 * (docs/reference/endpoints.md#a-response-of-500).
 */
import type { BoundRequest } from '../runs/bound-request.ts';
import type { Trigger } from '../tables/trigger-record.ts';

export type ResponseRules = Pick<
  BoundRequest,
  'on5xx' | 'on4xx' | 'failsOn4xx' | 'isOfEndpoint' | 'isQueued'
>;

export const responseRulesOf = ({ http }: Pick<Trigger, 'http'>): ResponseRules => ({
  isOfEndpoint: true,
  ...(http?.rollbackOn5xx === true && { on5xx: 'roll-back' }),
  ...(http?.rollbackOn4xx === true && { on4xx: 'roll-back' }),
  ...(http?.async === true && { isQueued: true }),
  ...(http?.failsOn4xx && { failsOn4xx: true }),
});
