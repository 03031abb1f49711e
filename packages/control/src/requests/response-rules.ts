/**
 * The settings that an endpoint gives its run, such as the effect of the response's status
 * (docs/reference/endpoints.md#a-response-of-500).
 */
import type { HttpTrigger } from '@stormglass/contract';
import type { BoundRequest } from '../runs/bound-request.ts';

export type ResponseRules = Pick<BoundRequest, 'on5xx' | 'on4xx' | 'isOfEndpoint'>;

/** Writes under a refusal may be meant, which an explicit `false` says. */
export const responseRulesOf = ({ rollbackOn5xx, rollbackOn4xx }: HttpTrigger): ResponseRules => ({
  isOfEndpoint: true,
  on5xx: rollbackOn5xx === true ? 'roll-back' : 'warn',
  ...(rollbackOn4xx !== false && { on4xx: rollbackOn4xx === true ? 'roll-back' : 'warn' }),
});
