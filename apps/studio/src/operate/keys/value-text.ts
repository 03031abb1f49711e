/** A key's value as text for a diff, with concurrent values one below the other. */
import type { KeyDetail } from '@stormglass/contract';

export const valueText = (detail: KeyDetail): string =>
  (detail.siblings.length > 1 ? detail.siblings : [detail])
    .map(({ value }) => JSON.stringify(value, undefined, 2))
    .join('\n');
