/**
 * One commit under way at its coordinator.
 */
import { capsuleOfParts, commitIdOf, type Key, type StorageId, versionOf } from '@stormglass/core';
import type { Address } from '../ports/transport.ts';
import type { IdempotentResult } from '../protocol/values/request-identity.ts';
import { partsOfWrites, type Writes } from '../turns/write-parts.ts';
import type { CommitRecord } from './records/commit-record.ts';
import type { KindRequest, MergeRequest } from './storage-requests.ts';

export interface CommitOptions {
  readonly record: CommitRecord;
  readonly trace: boolean;
  readonly kept?: IdempotentResult | undefined;
  readonly conditions?: MergeRequest['conditions'];
  readonly ownerOf: (key: Key) => StorageId;
  readonly writesPerPartMax: number | undefined;
}

/** Writes that one owner promises to take, and later merges, in one step. */
export interface CommitPart {
  /** Names the promise at its owner. */
  readonly id: string;
  readonly owner: StorageId;
  readonly writes: Writes;
}

export class Commit {
  readonly record: CommitRecord;
  readonly id: string;
  readonly kept: IdempotentResult | undefined;
  readonly conditions: MergeRequest['conditions'];
  /** One for each owner of a key, and more where that would be too much for a turn. */
  readonly parts: readonly CommitPart[];
  /** Too much for one turn: its parts are taken one after the other. */
  readonly isLarge: boolean;
  /** Who waits for the answer, and the number of the last request. */
  readonly askers = new Map<Address, number>();
  readonly #trace: boolean;

  constructor({ record, trace, kept, conditions, ownerOf, writesPerPartMax }: CommitOptions) {
    this.record = record;
    this.id = commitIdOf(record);
    this.kept = kept;
    this.conditions = conditions;
    this.isLarge =
      record.writes.length > 1 && partsOfWrites(record.writes, writesPerPartMax).length > 1;
    const parts: CommitPart[] = [];
    for (const [owner, owned] of Map.groupBy(record.writes, ([key]) => ownerOf(key))) {
      if (!this.isLarge) parts.push({ id: this.id, owner, writes: owned });
      else {
        for (const writes of partsOfWrites(owned, writesPerPartMax)) {
          parts.push({ id: `${this.id}/${parts.length}`, owner, writes });
        }
      }
    }
    this.parts = parts;
    this.#trace = trace;
  }

  /** @param part `undefined` for all writes at once, without a promise before */
  mergeOf(part?: CommitPart): MergeRequest {
    return {
      space: 'user',
      writes: (part ?? this.record).writes,
      invocation: this.record.invocation,
      commit: part?.id,
      conditions: part === undefined ? this.conditions : undefined,
      trace: this.#trace,
    };
  }
}

/** What the owner of a part has to promise. */
export const kindRequestOf = (
  { id, writes }: Pick<CommitPart, 'id' | 'writes'>,
  conditions?: MergeRequest['conditions'],
): KindRequest => ({
  commit: id,
  offers: writes.map(([key, capsule]) => {
    const { kind, tombstones } = capsule;
    const deleted = tombstones && capsuleOfParts(tombstones);
    return {
      key,
      kind,
      version: versionOf(capsule),
      deleted,
      capsule,
      condition: conditions?.get(key),
    };
  }),
});
