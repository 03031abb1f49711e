/**
 * A space's entry in the directory, as it is stored.
 */
import { randomBytes } from 'node:crypto';
import { storedCodec } from '@stormglass/node';
import * as z from 'zod';

export const CLASS_SPACE = 'class';
export const RECORD_PREFIX = 'space/';

const spaceRecord = z.object({
  /** Names the space in the runtime and on disk. A new space of the same name has another id. */
  id: z.string(),
  name: z.string(),
  kind: z.enum(['main', 'class', 'personal', 'shared']),
  title: z.string().optional(),
  /** The invited person whose space it is, or who created it. */
  holder: z.string().optional(),
  people: z.array(z.string()),
  /** The space is gone for its users, and its data is still being removed. */
  isDeleted: z.boolean().optional(),
});
export type SpaceRecord = Readonly<z.infer<typeof spaceRecord>>;

export const recordCodec = storedCodec((stored) => spaceRecord.parse(stored));

export const newRecord = (fields: Omit<SpaceRecord, 'id' | 'people'>): SpaceRecord => ({
  id: randomBytes(8).toString('hex'),
  people: [],
  ...fields,
});
