/**
 * One copy of a key that a cache considered for a read, and what became of it.
 */
import * as z from 'zod';
import { readSources } from '@stormglass/core';
import { versionVector, versionVectors } from '../values/version-vector.ts';

export const readCandidate = z.object({
  source: z.enum([...readSources, 'snapshot']),
  /** The other cache or the storage node that was asked. */
  from: z.string().optional(),
  /**
   * - `served`: the read returned it. `joined`: the read returned its join with other candidates.
   * - `none`: the place had no copy. `no-answer`: it did not answer in time.
   * - `too-old`: it does not cover the required version.
   * - `different`: the level asks for exactly the version that was read before.
   * - `too-new`: it depends on newer versions than the invocation has read.
   * - `unused`: it would do, but another candidate comes first.
   */
  verdict: z.enum([
    'served',
    'joined',
    'none',
    'no-answer',
    'too-old',
    'different',
    'too-new',
    'unused',
  ]),
  /** Empty for an absent key. Omitted if there is no copy, and for `served`, which has the read's version. */
  version: versionVector.optional(),
  /** For `too-new`: the first 16 dependencies that are newer than the invocation's reads. */
  dependsOn: versionVectors.optional(),
});
export type ReadCandidate = z.infer<typeof readCandidate>;
