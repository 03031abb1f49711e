/**
 * A storage node's record of one space's indexes: their definitions, and the progress of building and
 * removing them.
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
      /**
       * True once every key has its entry. Until then, the last key that the build has processed, or '' at
       * the start.
       */
      built: z.union([z.literal(true), z.string()]),
    }),
  ),
  /**
   * The ids of the indexes whose entries still have to be removed. If a current index is listed, it is built
   * after that removal.
   */
  swept: z.array(z.string()),
});
export type IndexRecord = z.infer<typeof indexRecord>;
export type StoredIndex = IndexRecord['indexes'][number];

export const indexRecordEntry = (space: SpaceId, record: IndexRecord): StoreEntry =>
  jsonEntry(INDEXES_PREFIX + space, record);

/**
 * Builds the record for a node that receives keys from the nodes with these records. If any of those nodes
 * had not finished building an index, its build restarts.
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
