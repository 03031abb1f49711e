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
      /** ISO 8601; absent where a release saved it that kept no versions. */
      savedAt: z.string().optional(),
      /** How many of the kept runs ran it. */
      runs: z.number(),
    }),
  ),
  cursor: z.string().optional(),
});
export type VersionList = z.infer<typeof versionList>;
