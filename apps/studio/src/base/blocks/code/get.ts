/** The block *Get a key*. */
import type { Cloud } from './block-cloud.ts';

// A new key reads as undefined.
export default (key: unknown, cloud: Cloud): Promise<unknown> => cloud.get(key);
