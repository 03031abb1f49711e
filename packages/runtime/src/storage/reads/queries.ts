/**
 * Answers a scan of index positions for this node's keys (docs/internals/protocol.md#queries). It waits for
 * the writes in progress that affect the range, and then answers from a single durable state.
 */
import {
  type Key,
  keyIndexOf,
  keyOfPosition,
  mayChangeRange,
  parseQueryText,
  type QueryRange,
  rangeOfQuery,
  type ReadRange,
  type SpaceId,
} from '@stormglass/core';
import { NO_POSITIONS } from '../../messaging/position-scans.ts';
import type { Ports } from '../../ports/ports.ts';
import type { FoundPositions, PositionScan } from '../../protocol/values/query.ts';
import type { WriteAdmission } from '../admission/write-admission.ts';
import type { NodeIndexes } from '../indexes/node-indexes.ts';
import { parseStoreKey } from '../records/store-key.ts';
import type { Replication } from '../replicas/replication.ts';
import { expireDue, RangeWalk, type RangeWalkParts } from './range-walk.ts';
import { isHiding } from '../../time/hide-expired.ts';

interface QueriesParts extends RangeWalkParts {
  readonly ports: Ports;
  readonly admission: WriteAdmission;
  readonly replication: Replication;
  readonly indexes: NodeIndexes;
}

type Range = QueryRange & ReadRange;
type Found = Omit<FoundPositions, 'index' | 'isReady'>;

/** The entries that a count reads in one step. */
const COUNT_STEP = 2_000;

export class Queries {
  readonly #parts: QueriesParts;

  constructor(parts: QueriesParts) {
    this.#parts = parts;
  }

  /**
   * Finds the positions that a scan asks for. An invalid query gets the index but no positions, so that its
   * sender can diagnose the error.
   * @param dueKeys resolves with the store keys that may have no value, or with `undefined` if any key may
   * have none
   */
  async find(
    space: SpaceId,
    scan: PositionScan,
    dueKeys: () => Promise<ReadonlySet<string> | undefined>,
  ): Promise<FoundPositions> {
    const query = parseQueryText(scan.method, scan.options);
    if (!query.ok) return NO_POSITIONS;
    const { index: name, prefix } = query.value;
    const stored = () =>
      this.#parts.indexes.of(space).indexes.find((candidate) => candidate.name === name);
    const declared =
      prefix === undefined ? stored() : { prefix, fields: [], id: undefined, built: true };
    if (declared === undefined) return NO_POSITIONS;
    const index = { id: declared.id, ...keyIndexOf(declared) };
    const asked = rangeOfQuery(index, query.value);
    if (!asked.ok || declared.built !== true) return { ...NO_POSITIONS, index };
    const range = { ...asked.value, space, index };
    await this.#afterWrites(range);
    const due = await dueKeys();
    const isOfRange = (storeKey: string): boolean =>
      mayChangeRange(range, parseStoreKey(storeKey).key);
    const dueInRange = [...(due ?? [])].filter(isOfRange);
    if (dueInRange.length > 0) await expireDue(this.#parts, dueInRange);
    // Read the values if some may be hidden as expired, because a hidden value is still in the indexes.
    const readsValues =
      due === undefined || (dueInRange.length > 0 && isHiding(this.#parts.ports.clock));
    const found = await (scan.method === 'count'
      ? this.#count(range, scan, readsValues)
      : this.#page(range, scan, readsValues));
    // Discard the result if the index was deleted meanwhile, because its entries are being removed.
    return prefix === undefined && stored()?.id !== index.id
      ? NO_POSITIONS
      : { ...found, index, isReady: true };
  }

  /**
   * Waits for the prepared and pending writes that affect the range. If part of a commit is already visible
   * on another node, its part on this node is one of those writes.
   */
  async #afterWrites(range: Range): Promise<void> {
    const { ports, changes, admission, values, replication } = this.#parts;
    const isReplicated = (key: Key): boolean => mayChangeRange(range, key);
    // Replicas never add or delete a key, so they matter only for an index. The replicas of a new index's
    // keys are being recalled, so wait for that.
    if (range.index.id !== undefined && replication.owned.replicatedKeys().some(isReplicated))
      await replication.owned.whenSteady();
    const prepared = changes.preparedIn(range);
    // Wait for the end of the event-loop turn, because a prepared write is released just before it is joined,
    // in the same turn.
    if (prepared.length > 0)
      await new Promise<void>((resolve) =>
        admission.whenReleased(prepared, () => ports.timers.atTurnEnd(resolve)),
      );
    if (changes.pendingIn(range).length === 0) return;
    const failure = await new Promise((resolve) => values.groupCommit.afterUnsaved(resolve));
    // Wait again after a refused batch, because a refused part of a recorded commit becomes a prepared write
    // again.
    if (failure !== undefined) await this.#afterWrites(range);
  }

  #versionOf(range: Range, { isValidated }: PositionScan): Found['version'] {
    return isValidated === true ? this.#parts.changes.versionOf(range) : undefined;
  }

  #page(range: Range, scan: PositionScan, readsValues: boolean): Promise<Found> {
    const walk = new RangeWalk(this.#parts, range, readsValues);
    return walk
      .next(Math.max(1, scan.share), (page) => ({
        ...page,
        count: 0,
        version: this.#versionOf(range, scan),
      }))
      .finally(walk.close);
  }

  /**
   * Counts the keys in the range. The count is adjusted for moves within earlier pages, so it is correct as
   * of the last page.
   */
  async #count(range: Range, scan: PositionScan, readsValues: boolean): Promise<Found> {
    const except = new Set(scan.except);
    let count = 0;
    const walk = new RangeWalk(this.#parts, range, readsValues, (key, change) => {
      if (!except.has(key)) count += change;
    });
    const isCounted = (position: string): boolean =>
      !except.has(keyOfPosition(range.index, position));
    try {
      for (;;) {
        const limit = Math.min(COUNT_STEP, Math.max(1, scan.share - count) + except.size);
        const found = await walk.next(limit, ({ positions, end }) => {
          count += except.size === 0 ? positions.length : positions.filter(isCounted).length;
          const isDone = end === undefined || count >= scan.share;
          return isDone
            ? { positions: [], count, version: this.#versionOf(range, scan) }
            : undefined;
        });
        if (found !== undefined) return found;
        // Yield between pages. An in-process store replies immediately, so a long count would otherwise block
        // the thread.
        await new Promise<void>((resolve) => this.#parts.ports.timers.inLaterTurn(resolve));
      }
    } finally {
      walk.close();
    }
  }
}
