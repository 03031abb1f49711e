/**
 * The promise of `cloud.get(key, { shared: true })`, which the executor and the test kits both enforce.
 */
import type { Failure } from '../base/failure.ts';

export const writeOfSharedKey = (key: string): Failure => ({
  type: 'not-serializable',
  detail:
    `The run has read ${JSON.stringify(key)} with the option shared, so it cannot write that key. ` +
    'Read it without that option.',
});
