/**
 * A storage node's record of one space's indexes: their definitions, and how far its work on them has come.
 */
import type { SpaceId } from '@stormglass/core';
import * as z from 'zod';
import type { StoreEntry } from '../../ports/store.ts';
import { jsonEntry } from './json-record.ts';
import { INDEXES_PREFIX } from './store-key.ts';

export const indexRecord = z.object({
  revision: z.number(),
  indexes: z.array(
    z.object({
      id: z.string(),
      name: z.string(),
      prefix: z.string(),
      fields: z.array(z.string()).readonly(),
      readsBrackets: z.literal(true).optional(),
      /** True once every key has its entry; until then the last key that the build has met, or ''. */
      built: z.union([z.literal(true), z.string()]),
    }),
  ),
  /** The ids whose entries have yet to be removed. An index that is among them is built after that. */
  swept: z.array(z.string()),
});
export type IndexRecord = z.infer<typeof indexRecord>;
export type StoredIndex = IndexRecord['indexes'][number];

export const indexRecordEntry = (space: SpaceId, record: IndexRecord): StoreEntry =>
  jsonEntry(INDEXES_PREFIX + space, record);

/**
 * The record for a node that gets keys from the nodes with these records. A build that one of them had not
 * finished begins again.
 */
export function repartitionIndexRecord(all: readonly (IndexRecord | undefined)[]): IndexRecord {
  const records = all.filter((record) => record !== undefined);
  const [newest] = records.toSorted((a, b) => b.revision - a.revision);
  const { revision = 0, indexes = [] } = newest ?? {};
  const isBuilt = (id: string): boolean =>
    all.every((record) => record?.indexes.find((index) => index.id === id)?.built === true);
  const known = records.flatMap((record) => [
    ...record.swept,
    ...record.indexes.map(({ id }) => id),
  ]);
  return {
    revision,
    indexes: indexes.map((index) => ({ ...index, built: isBuilt(index.id) || '' })),
    swept: [...new Set(known)].filter((id) => !isBuilt(id)),
  };
}
