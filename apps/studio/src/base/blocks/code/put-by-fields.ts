/** The block *Put a key*, once its key or its value has a field. */
import type { Cloud } from './block-cloud.ts';
import { inKey } from './in-key.ts';
import { filler, type Templates } from './filler.ts';

// The store gets it when the run commits.
export default async (
  key: unknown,
  value: unknown,
  templates: Templates = {},
  fields: unknown = undefined,
  fields2: unknown = undefined,
  fields3: unknown = undefined,
  fields4: unknown = undefined,
  cloud: Cloud,
): Promise<unknown> => {
  const fill = filler(templates, { fields, fields2, fields3, fields4 }, cloud);
  const filled = fill('value', value);
  await cloud.put(fill('key', key, inKey), filled);
  return filled;
};
