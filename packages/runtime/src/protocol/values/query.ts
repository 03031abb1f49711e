/**
 * Message schemas of indexes, and of the scans of positions that queries make
 * (docs/internals/protocol.md#queries).
 */
import * as z from 'zod';
import { vectorClock } from './capsule.ts';

const keyIndex = z.object({
  prefix: z.string(),
  fields: z.array(z.string()).readonly(),
  readsBrackets: z.literal(true).optional(),
});

/** `id` distinguishes an index from an earlier index with the same name. */
const declaredIndex = keyIndex.extend({ name: z.string(), id: z.string() });
export type DeclaredIndex = z.infer<typeof declaredIndex>;

/** All indexes of a space. The list with the higher revision wins. */
export const indexList = z.object({
  revision: z.number(),
  indexes: z.array(declaredIndex).readonly(),
});
export type IndexList = z.infer<typeof indexList>;

export const positionScan = z.object({
  /** The reply to a count contains no positions. */
  method: z.enum(['query', 'count']),
  /** The query's options, as JSON. */
  options: z.string(),
  /** The maximum number of positions that one node returns. */
  share: z.number(),
  /** Local names of keys that a count leaves out. */
  except: z.array(z.string()).readonly().optional(),
  /** Asks for the range's `version`. */
  isValidated: z.boolean().optional(),
});
export type PositionScan = z.infer<typeof positionScan>;

/** As `Scanned` in core. */
export const foundPositions = z.object({
  index: keyIndex.extend({ id: z.string().optional() }).optional(),
  isReady: z.boolean(),
  positions: z.array(z.string()).readonly(),
  end: z.string().optional(),
  count: z.number(),
  version: vectorClock.optional(),
});
export type FoundPositions = z.infer<typeof foundPositions>;
