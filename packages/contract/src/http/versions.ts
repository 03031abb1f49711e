/**
 * Bodies that DAGs and functions have in common: their versions, and renaming.
 */
import * as z from 'zod';

export const renameBody = z.strictObject({ name: z.string() });

export const versionList = z.object({
  /** Newest first. */
  versions: z.array(
    z.object({
      version: z.number(),
      /** ISO 8601; absent if saved by a release without version history. */
      savedAt: z.string().optional(),
      /** The number of runs of this version in the history. */
      runs: z.number(),
    }),
  ),
  cursor: z.string().optional(),
});
export type VersionList = z.infer<typeof versionList>;
