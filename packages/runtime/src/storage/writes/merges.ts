/**
 * Joins writes into their keys' values, checks them, and saves them. A merge is answered once it is durable.
 */
import type { RuntimeEvent } from '@stormglass/contract';
import {
  type Capsule,
  type Failure,
  isDeleted,
  isMismatch,
  type Key,
  lateMergeFailure,
  mismatchFailure,
  type ProtocolStrategies,
  type StorageId,
  type VectorClock,
  versionOf,
  withoutBase,
} from '@stormglass/core';
import { WRITES_PER_TURN_MAX } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Pieces } from '../../turns/pieces.ts';
import type { KindPromises } from '../admission/kind-promises.ts';
import { mergedEvent } from '../admission/merged-event.ts';
import type { OpenWork } from '../admission/open-work.ts';
import type { SpaceQuotas } from '../admission/space-quotas.ts';
import { type Merge, type MergeRequest, prepareRequestOf } from '../admission/storage-requests.ts';
import { diskBytesOf, isApplied, type WriteAdmission } from '../admission/write-admission.ts';
import type { Stability } from '../caches/stability.ts';
import type { EncodedNote } from '../outbox/note-feed.ts';
import type { Outbox } from '../outbox/outbox.ts';
import { storeKeyOf } from '../records/store-key.ts';
import type { Replication } from '../replicas/replication.ts';
import type { Saved } from '../values/group-commit.ts';
import type { NodeValues } from '../values/node-values.ts';
import type { Prepares } from './prepares.ts';
import { refuseWhenReadable } from './refuse-when-readable.ts';
import { type Validation, withoutRanges } from './validation.ts';

/** The failure of a commit whose predecessor was refused. Its waiting requesters get no reply. */
const VOID: Failure = { type: 'unavailable', detail: 'A commit that it depends on was refused.' };

interface MergesParts {
  readonly id: StorageId;
  readonly ports: Ports;
  readonly strategies: ProtocolStrategies;
  readonly pieces: Pieces;
  readonly values: NodeValues;
  readonly work: OpenWork;
  readonly promises: KindPromises;
  readonly admission: WriteAdmission;
  readonly quotas: SpaceQuotas;
  readonly stability: Stability;
  readonly replication: Replication;
  readonly outbox: Outbox;
  readonly prepares: Prepares;
  readonly validation: Validation;
  readonly nextArrival: () => number;
  readonly onMerges: ((role: 'owner' | 'replica', writes: number) => void) | undefined;
}

/** The events and notes that a merge produces, and the disk space that it needs. */
interface Checked {
  readonly bytes: number;
  readonly merged: readonly RuntimeEvent[];
  readonly notes: readonly EncodedNote[] | undefined;
}

export class Merges {
  readonly #parts: MergesParts;

  constructor(parts: MergesParts) {
    this.#parts = parts;
  }

  merge(request: MergeRequest, then: Parameters<Merge>[1]): void {
    const end = this.#parts.work.begin();
    const { commit } = request;
    const done: typeof then = (versions, failure) => {
      if (failure === undefined) this.onMerged(request);
      then(versions, failure);
      end();
    };
    if (request.route !== 'replica') {
      const { reads } = request;
      if (reads === undefined) this.#mergeOwned(request, done);
      else
        this.#parts.validation.withCurrent([...reads.keys()], () =>
          this.#mergeOwned(request, done),
        );
      return;
    }
    this.#parts.replication.held.merge(request, (failure) => {
      // Keep the prepared write if the disk is full, because the coordinator retries this part.
      if (commit !== undefined && failure?.type !== 'storage-full')
        this.#parts.prepares.release(commit);
      done([], failure);
    });
  }

  /** Counts a merge that has become durable. */
  onMerged({ keyspace, route, writes }: MergeRequest): void {
    if (keyspace !== 'user') return;
    this.#parts.onMerges?.(route === 'replica' ? route : 'owner', writes.length);
    if (route !== 'replica') this.#parts.replication.owned.onWritten(writes);
  }

  #mergeOwned(request: MergeRequest, done: Parameters<Merge>[1]): void {
    const storeKeys = request.writes.map(([key]) => storeKeyOf(request.keyspace, key));
    if (request.reads !== undefined)
      for (const key of withoutRanges(request.reads.keys()))
        storeKeys.push(storeKeyOf('user', key));
    const arrival = this.#parts.nextArrival();
    this.#parts.values.durable.withLoaded(storeKeys, () => {
      if (
        this.#parts.replication.owned.delaysMerge(request, (again) => this.#mergeOwned(again, done))
      )
        return;
      const { commit } = request;
      if (commit === undefined) {
        this.check(request, done, arrival)?.();
        return;
      }
      const { admission, prepares } = this.#parts;
      const holder = admission.holderOf(commit) ?? request.holder;
      const preparedUs = admission.preparedUsOf(commit);
      prepares.release(commit);
      this.check({ ...request, holder, preparedUs }, done, arrival)?.();
    });
  }

  /**
   * Checks a merge whose keys are in memory and need nothing from a replica, and reserves its disk space.
   * Returns the function that joins and saves the merge, which must be called in this event-loop turn. If the
   * merge is refused, returns `undefined` and passes the refusal to `done`.
   */
  check(
    request: MergeRequest,
    done: Parameters<Merge>[1],
    arrival = this.#parts.nextArrival(),
  ): (() => void) | undefined {
    const isUser = request.keyspace === 'user';
    const { events } = this.#parts.ports;
    const { invocation: by, isExpiry = false } = request;
    const origin = { storage: this.#parts.id, by, arrival, isExpiry };
    const isTraced = request.trace && isUser && events.isListening('storage.merged');
    if (request.isVoid?.() === true) {
      done([], VOID);
      return undefined;
    }
    const conflict = this.#conflictOf(request);
    if (conflict !== undefined) {
      done([], conflict);
      return undefined;
    }
    const unmet = this.#parts.admission.checkConditions(request);
    if (unmet !== undefined) {
      // Reply once the conflicting write is durable, so that the client can read it.
      this.#parts.values.groupCommit.save([], [], () => done([], unmet));
      return undefined;
    }
    const joined: (readonly [string, Capsule])[] = [];
    const versions: [Key, VectorClock][] = [];
    const merged: RuntimeEvent[] = [];
    const changed: Key[] = [];
    let notes: EncodedNote[] | undefined;
    for (const [key, incoming] of request.writes) {
      const storeKey = storeKeyOf(request.keyspace, key);
      const newest = this.#parts.values.newest(storeKey);
      const before = newest && this.#parts.stability.pruned(newest);
      const both =
        before === undefined ? incoming : this.#parts.strategies.joinCapsules(before, incoming);
      if (isMismatch(both)) {
        done([], mismatchFailure(key, both.mismatch));
        return undefined;
      }
      // A delta's base is either durable here or was collected from the replicas, so it can be missing only
      // if its record was damaged.
      const after = withoutBase(both);
      // A recorded commit cannot be refused, so it skips the check of promised kinds. Any commit that was
      // promised another kind deletes this write.
      const broken =
        isUser && after !== before
          ? ((request.commit === undefined
              ? this.#parts.promises.check(key, incoming)
              : undefined) ??
            missedDelete(key, { before, after, incoming }) ??
            (request.commit === undefined
              ? (lateMergeFailure(key, incoming, after) ??
                this.#parts.admission.checkKey(key, after))
              : undefined))
          : undefined;
      if (broken !== undefined && !isApplied(before, incoming)) {
        refuseWhenReadable(this.#parts.values, broken, () => done([], broken));
        return undefined;
      }
      if (after !== before) {
        joined.push([storeKey, after]);
        if (isUser) changed.push(key);
        const left = isUser
          ? this.#parts.outbox.notesOf({ key, before, after }, request)
          : undefined;
        if (left !== undefined) (notes ??= []).push(...left);
      }
      versions.push([key, versionOf(after)]);
      if (!isTraced) continue;
      merged.push(mergedEvent(origin, { key, before, incoming, after }, events));
      if (before !== undefined && after !== before) events.onReplaced?.(key, before);
    }

    const { records = [], noteBytes = 0, commit, writes } = request;
    // An idempotency record needs space even if there are no writes. The record of a delete is exempt, like
    // the delete itself.
    const bytes =
      writes.length === 0
        ? Math.max(records[0]?.bytes.length ?? 0, noteBytes)
        : diskBytesOf(joined) + noteBytes;
    const refused = commit === undefined ? this.#reserve(request, bytes) : undefined;
    if (refused !== undefined && !this.#isRepeated(request)) {
      done([], refused);
      return undefined;
    }
    return () => {
      this.#noteChanges(changed, request);
      this.#save(joined, request, { merged, notes, bytes }, (failure) =>
        done(failure === undefined ? versions : [], failure),
      );
    };
  }

  #noteChanges(keys: readonly Key[], { commit, preparedUs = -Infinity }: MergeRequest): void {
    const { values, admission, replication } = this.#parts;
    const ownUs = commit === undefined ? Infinity : preparedUs;
    for (const key of keys) {
      // A replica may have acknowledged a write that replaced the owner's version long before.
      const isReplicated = replication.owned.has(key);
      const firstUs = Math.min(ownUs, admission.firstPreparedUs(key));
      values.noteChange(key, isReplicated ? -Infinity : firstUs);
    }
  }

  /** Runs both rounds of validation for a commit whose keys all belong to this node. */
  #conflictOf({ writes, conditions, reads }: MergeRequest): Failure | undefined {
    const { validation } = this.#parts;
    for (const [key, write] of conditions === undefined ? [] : writes) {
      const conflict = validation.checkWrite(key, conditions?.get(key), write);
      if (conflict !== undefined) return conflict;
    }
    return validation.checkReads(reads);
  }

  /**
   * Saves a checked merge. A large merge emits its events over several event-loop turns, but all are stamped
   * with a time before the first push.
   */
  #save(
    joined: readonly (readonly [string, Capsule])[],
    request: MergeRequest,
    { merged, notes, bytes }: Checked,
    done: Saved,
  ): void {
    const { records = [], commit, writes } = request;
    // Count a key's space only once, even if it has several pending writes.
    const isSaving = joined.every(
      ([storeKey]) => this.#parts.values.groupCommit.pending(storeKey) !== undefined,
    );
    const unsavedBytes = isSaving ? 0 : bytes;
    this.#parts.admission.addUnsaved(unsavedBytes);
    const events = merged.values();
    let durableUs = 0;
    const emit = (event: RuntimeEvent): void => this.#parts.ports.events.emit(event, durableUs);
    const onNotesSaved = notes && this.#parts.outbox.whileSaving(notes);
    const onSaved: Saved = (failure) => {
      onNotesSaved?.(failure);
      this.#parts.admission.addUnsaved(-unsavedBytes);
      if (commit === undefined) this.#parts.quotas.release(writes);
      if (failure === undefined) {
        this.#parts.pieces.each(events, WRITES_PER_TURN_MAX, emit, done);
        return;
      }
      // The coordinator retries this part of a recorded commit, so its prepared writes must stay.
      if (commit !== undefined) {
        this.#parts.prepares.restore(
          prepareRequestOf({ id: commit, writes: writes.map((write) => [...write]) }),
        );
      }
      done(failure);
    };
    const entries = notes === undefined ? records : [...records, ...notes];
    this.#parts.values.groupCommit.save(joined, entries, onSaved, () => {
      durableUs = this.#parts.ports.clock.nowUs();
      if (merged.length <= WRITES_PER_TURN_MAX) for (const event of events) emit(event);
    });
    this.#parts.validation.onJoined(request);
  }

  #reserve({ keyspace, writes }: MergeRequest, diskBytes: number): Failure | undefined {
    return (
      this.#parts.admission.reserve(diskBytes) ??
      (keyspace === 'user' ? this.#parts.quotas.reserve(writes) : undefined)
    );
  }

  #isRepeated({ keyspace, writes }: MergeRequest): boolean {
    return (
      writes.length > 0 &&
      writes.every(([key, incoming]) =>
        isApplied(this.#parts.values.newest(storeKeyOf(keyspace, key)), incoming),
      )
    );
  }
}

/** Fails a delete that would leave a value behind because the key has changed its kind meanwhile. */
function missedDelete(
  key: Key,
  of: { readonly before: Capsule | undefined; readonly after: Capsule; readonly incoming: Capsule },
): Failure | undefined {
  const held = of.before?.kind;
  const offered = of.incoming.kind;
  const isMissed = held !== offered && isDeleted(of.incoming) && !isDeleted(of.after);
  return held !== undefined && isMissed ? mismatchFailure(key, { held, offered }) : undefined;
}
