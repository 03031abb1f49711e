/** Why an HTTP endpoint refused requests. Pure. */
import type { Refusals } from '@stormglass/contract';

const REASONS = new Map([
  ['unauthorized', 'no valid API key'],
  ['method-not-allowed', 'another method'],
  ['not-found', 'switched off'],
  ['malformed-json', 'malformed JSON'],
]);

export const refusalText = ({ type, parameter }: Refusals): string =>
  parameter === undefined
    ? (REASONS.get(type) ?? type.replaceAll('-', ' '))
    : `no value for ${parameter}`;
