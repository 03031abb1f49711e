/**
 * A space's entry in the directory, as it is stored.
 */
import { randomBytes } from 'node:crypto';
import { RECORDS } from '@stormglass/control';
import { storedCodec } from '@stormglass/node';
import type * as z from 'zod';

export const CLASS_SPACE = 'class';
export const RECORD_PREFIX = RECORDS.spaces.prefix;

export type SpaceRecord = Readonly<z.infer<typeof RECORDS.spaces.schema>>;

export const recordCodec = storedCodec((stored) => RECORDS.spaces.schema.parse(stored));

export const newRecord = (fields: Omit<SpaceRecord, 'id' | 'people'>): SpaceRecord => ({
  id: randomBytes(8).toString('hex'),
  people: [],
  ...fields,
});
