/**
 * Builds the scans of index positions for a query, and merges their replies. Used by executors, the gateway,
 * and the storage node that gathers a joint scan.
 */
import {
  compareTexts,
  joinAllClocks,
  MAIN_SPACE,
  qualify,
  type QueryPlan,
  type QueryStep,
  type SpaceId,
  type StorageId,
} from '@stormglass/core';
import type { Ownership } from '../ports/ownership.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { FoundPositions, PositionScan } from '../protocol/values/query.ts';

/** The reply of a node that does not have the index. */
export const NO_POSITIONS: FoundPositions = { isReady: false, positions: [], count: 0 };

/** The nodes that hold keys of a space. The first node is the authority on the space's indexes. */
export function nodesOfSpace(ring: Ownership, space: SpaceId = MAIN_SPACE): readonly StorageId[] {
  const first = ring.ownerOf('user', qualify(space, ''));
  return space === MAIN_SPACE ? [first, ...ring.nodes.filter((node) => node !== first)] : [first];
}

/**
 * How many positions to request from each node. Keys are spread by hash, so a node rarely holds more of a
 * page than this. If it does, the query plan scans again.
 */
const shareOf = (limit: number, nodes: number): number =>
  Math.min(limit, 2 * Math.ceil(limit / nodes) + 4);

export function scanOfStep(
  { method, query }: QueryPlan,
  { limit, except }: Extract<QueryStep, { type: 'scan' }>,
  of: {
    readonly space: SpaceId | undefined;
    readonly nodes: number;
    readonly isValidated?: boolean;
  },
): Pick<MessageOf<'storage.scan'>, 'prefix' | 'limit'> & { readonly positions: PositionScan } {
  const isCount = method === 'count';
  return {
    prefix: qualify(of.space, query.prefix ?? ''),
    limit,
    positions: {
      method: isCount ? 'count' : 'query',
      options: JSON.stringify(query),
      share: isCount ? limit : shareOf(limit, of.nodes),
      except,
      isValidated: of.isValidated,
    },
  };
}

/** Merges the replies into the reply that a single node with all these keys could have given. */
export function joinPositions(
  answers: readonly Pick<MessageOf<'storage.scan-result'>, 'found'>[],
  limit: number,
  isDescending: boolean,
): FoundPositions {
  const all = answers.map(({ found = NO_POSITIONS }) => found);
  const index = all.find((one) => one.index !== undefined)?.index;
  if (!all.every((one) => one.isReady && one.index?.id === index?.id))
    return { ...NO_POSITIONS, index };
  const compare = (a: string, b: string): number =>
    isDescending ? compareTexts(b, a) : compareTexts(a, b);
  // Stop at the earliest position where an incomplete reply ends, because that node's keys would be missing
  // beyond that point.
  const [end] = all.flatMap((one) => one.end ?? []).toSorted(compare);
  const positions = all
    .flatMap((one) => one.positions)
    .filter((position) => end === undefined || compare(position, end) <= 0)
    .toSorted(compare);
  const versions = all.flatMap(({ version }) => (version === undefined ? [] : [version]));
  return {
    index,
    isReady: true,
    positions: positions.slice(0, limit),
    end: positions.length > limit ? positions[limit - 1] : end,
    count: all.reduce((sum, { count }) => sum + count, 0),
    version: versions.length === 0 ? undefined : joinAllClocks(versions),
  };
}
