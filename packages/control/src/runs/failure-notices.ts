/**
 * Decides whether the end of a run is reported to the failure triggers
 * (docs/internals/runs.md#failure-triggers). The notice of an accepted run is saved in the same write as its
 * failure.
 */
import { errorOfFailure, type InvocationId, segmentOfId } from '@stormglass/core';
import type { Codec, StoreEntry } from '@stormglass/runtime';
import { LRUCache } from 'lru-cache';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Concern, FailureNotice } from '../protocol/accepted-records.ts';
import { memberOfConcern, membersOf, needsNobody } from '../protocol/run-groups.ts';
import { isTrial, type RunRecord } from '../protocol/run-record.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { type InvocationRecord, runOf, statusOf } from './invocation-record.ts';
import type { Run } from './run.ts';

const { prefix: PREFIX, schema } = RECORDS.failureNotices;
/**
 * A run's entry is needed from its start until its notes are delivered. This is more than the queue holds.
 */
const REMEMBERED_MAX = 50_000;
/** Limited, because every unreported group keeps one error in memory. */
const MESSAGE_LENGTH_MAX = 4_000;

export interface SavedNotice {
  readonly notice: FailureNotice;
  readonly entry: StoreEntry;
}

export interface FailureWatchers {
  /**
   * The ids of the enabled failure triggers that watch any of these functions or DAGs.
   * @param hasSucceeded returns only the triggers that are notified of concerns
   */
  readonly of: (ids: readonly string[], hasSucceeded?: boolean) => readonly string[];
  /** @param key the store key of the notice's record; absent for a run that was not accepted */
  readonly take: (notice: FailureNotice, key?: string) => void;
}

/** Whether the run has failed and needs attention. */
export function needsPerson(record: InvocationRecord, isAccepted: boolean): boolean {
  const failure = statusOf(record) === 'failed' ? record.answer?.failure : undefined;
  if (failure === undefined || isTrial(record) || record.isDuplicate) return false;
  return !needsNobody({ related: record.related, isAccepted }, failure);
}

export class FailureNotices {
  readonly #cluster: ControlCluster;
  readonly #codec: Codec<FailureNotice>;
  readonly #alerts = new LRUCache<InvocationId, true>({
    maxSize: REMEMBERED_MAX,
    sizeCalculation: () => 1,
  });
  #watchers: FailureWatchers | undefined;

  constructor(cluster: ControlCluster) {
    this.#cluster = cluster;
    this.#codec = cluster.ports.codecOf((value) => schema.parse(value));
  }

  watch(watchers: FailureWatchers): void {
    this.#watchers = watchers;
  }

  /** The notices that were saved and not taken, by their keys. */
  async load(): Promise<readonly (readonly [string, FailureNotice])[]> {
    const entries = await this.#cluster.ownStore.scan({
      prefix: PREFIX,
      limit: Number.MAX_SAFE_INTEGER,
    });
    return entries.map(({ key, bytes }) => [key, this.#codec.decode(bytes)]);
  }

  /** Call with each change of an accepted run. */
  follow({ saved: { id, note } }: Run): void {
    if (note?.isOfAlert === true) this.#alerts.set(id, true);
  }

  /** Whether this run or segment was started by a failure trigger, directly or indirectly. */
  isOfAlert(id: InvocationId | undefined): boolean {
    return id !== undefined && this.#alerts.has(segmentOfId(id).run);
  }

  /** @param recordOf gives the run as it has ended, and is called only if a trigger takes it */
  ofAccepted({ saved, program }: Run, recordOf: () => InvocationRecord): SavedNotice | undefined {
    const notice = this.#noticeOf({ program, note: saved.note }, recordOf, true);
    return (
      notice && { notice, entry: { key: PREFIX + saved.id, bytes: this.#codec.encode(notice) } }
    );
  }

  /** @param handled for a handler, the id of the failed run's function or DAG */
  ofConcern(run: RunRecord, concern: Concern, handled?: string): SavedNotice | undefined {
    const { id, program } = run;
    const triggers = this.#watchers?.of([program.id, handled ?? []].flat(), true) ?? [];
    if (triggers.length === 0 || concern.isOfAlert === true) return undefined;
    const { type, message, node, host } = concern;
    const group = memberOfConcern(run, concern).group.id;
    const notice = {
      triggers,
      group,
      count: 1,
      invocation: id,
      target: { kind: program.kind, name: program.name },
      error: JSON.stringify({ name: type, message, type, node, host }),
    };
    return { notice, entry: { key: `${PREFIX}${id}/${group}`, bytes: this.#codec.encode(notice) } };
  }

  onSaved({ notice, entry }: SavedNotice): void {
    this.#watchers?.take(notice, entry.key);
  }

  /** Call when a run has ended that was not accepted. */
  onEnded(record: InvocationRecord): void {
    const notice = record.answer?.failure && this.#noticeOf(record, () => record, false);
    if (notice !== undefined) this.#watchers?.take(notice);
  }

  #noticeOf(
    { program, note }: Pick<InvocationRecord, 'program' | 'note'>,
    recordOf: () => InvocationRecord,
    isAccepted: boolean,
  ): FailureNotice | undefined {
    const triggers = this.#watchers?.of([program.id, note?.handled ?? []].flat()) ?? [];
    if (triggers.length === 0 || note?.isOfAlert === true) return undefined;
    const record = recordOf();
    const failure = needsPerson(record, isAccepted) ? record.answer?.failure : undefined;
    const [member] = failure === undefined ? [] : membersOf(runOf(record, isAccepted));
    if (failure === undefined || member === undefined) return undefined;
    const error = errorOfFailure(failure);
    const message = error.message.slice(0, MESSAGE_LENGTH_MAX).toWellFormed();
    return {
      ...{ triggers, group: member.group.id, count: 1, invocation: record.id },
      target: { kind: program.kind, name: program.name },
      error: JSON.stringify({ ...error, message }),
    };
  }
}
