/**
 * The refusal of a `cloud` method that the machines of the last release do not know.
 */
import type { Failure } from '@stormglass/core';

export const duringUpgrade = (type: string): Failure => ({
  type: 'unavailable',
  detail:
    `cloud.${type} cannot be used until the cluster's upgrade has ended, ten minutes after its last older ` +
    'machine has left.',
});
