/** The block *Get a key*, once its key has a field. */
import type { Cloud } from './block-cloud.ts';
import { inKey } from './in-key.ts';
import { filler, type Templates } from './filler.ts';

// A new key reads as undefined.
export default (
  key: unknown,
  templates: Templates = {},
  fields: unknown = undefined,
  fields2: unknown = undefined,
  fields3: unknown = undefined,
  fields4: unknown = undefined,
  cloud: Cloud,
): Promise<unknown> => {
  const fill = filler(templates, { fields, fields2, fields3, fields4 }, cloud);
  return cloud.get(fill('key', key, inKey));
};
