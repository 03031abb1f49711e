/** The block *Put a key*. */
import type { Cloud } from './block-cloud.ts';

// The store gets it when the run commits.
export default async (key: unknown, value: unknown, cloud: Cloud): Promise<unknown> => {
  await cloud.put(key, value);
  return value;
};
