/**
 * The calls that keep the machines' copies of a table equal to the controller's records.
 */
import * as z from 'zod';
import { topic } from './topic.ts';

const tableUpdate = z.object({
  /** The controller's term, and the number of changes within it. */
  term: z.number(),
  count: z.number(),
  /** Records in their stored form; `null` removes one. */
  changes: z
    .array(z.tuple([z.string(), z.instanceof(Uint8Array).nullable()]).readonly())
    .readonly(),
});
export type TableUpdate = Omit<z.infer<typeof tableUpdate>, 'changes'> & {
  readonly changes: StoredChanges;
};
export type StoredChanges = readonly (readonly [key: string, bytes: Uint8Array | null])[];

export const topicsOfTable = (table: string) => ({
  /** To the controller. Answered with all records. */
  fetch: topic<null, TableUpdate>({
    name: `table.${table}.fetch`,
    request: z.null(),
    answer: tableUpdate,
  }),
  /** To a machine. Answered with whether its copy has the changes. */
  change: topic<TableUpdate, boolean>({
    name: `table.${table}.change`,
    request: tableUpdate,
    answer: z.boolean(),
  }),
});
