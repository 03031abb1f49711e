/**
 * Bodies that DAGs and functions have in common: their versions, and renaming.
 */
import * as z from 'zod';

export const renameBody = z.strictObject({ name: z.string() });

export const versionList = z.object({
  /** Newest first. Equal versions in a row are one entry. */
  versions: z.array(
    z.object({
      version: z.number(),
      /** The oldest of the equal versions that end with `version`; absent if there is just that one. */
      firstVersion: z.number().optional(),
      /** ISO 8601; absent if the time was not recorded. */
      savedAt: z.string().optional(),
      /** The named token that has saved it. */
      actor: z.string().optional(),
      /** The number of runs of these versions in the history. */
      runs: z.number(),
    }),
  ),
  /** The DAG or function has been deleted. */
  deleted: z.boolean().optional(),
  cursor: z.string().optional(),
});
export type VersionList = z.infer<typeof versionList>;

export const deletedList = z.object({
  deleted: z.array(
    z.object({
      kind: z.enum(['dag', 'function']),
      name: z.string(),
      /** Tells it from others of its name: pass it as `?deleted=` when you ask for its versions. */
      id: z.string(),
      /** Its last version, and when that was saved (ISO 8601). */
      version: z.number(),
      savedAt: z.string().optional(),
    }),
  ),
  cursor: z.string().optional(),
});
export type DeletedList = z.infer<typeof deletedList>;
