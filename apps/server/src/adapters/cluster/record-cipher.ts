/**
 * The cipher of the answers and the starts that storage keeps.
 */
import { Sealer } from '@stormglass/outbound';

/** @param secretsKey the setting `SECRETS_KEY` */
export const recordCipherOf = (placeholderKey: string, secretsKey?: string): Sealer =>
  new Sealer(() => [`${placeholderKey}:storage`, secretsKey]);
