/**
 * Commits the writes of an invocation as one (protocols.md decision 5): first every owner of a key
 * promises to take its part, then a durable record of all of them, then a merge at each owner, then
 * the answer. After a crash the record is read again and the merges are repeated; they are joins of
 * the same dots, so repeating them changes nothing. When one node owns every key, its atomic batch
 * is the record. The answer that is kept for a request becomes durable in the same batch.
 *
 * A large commit always has a record, and takes each step part by part, so that others pass in between.
 */
import { commitIdOf, type Failure, InFlightMap, type Key, type StorageId } from '@stormglass/core';
import { IdempotencyQueue } from '../idempotency/idempotency-queue.ts';
import type { IdempotencyStore } from '../idempotency/idempotency-store.ts';
import { REQUEST_RETRY_MS } from '../limits.ts';
import { RecentSet } from '../messaging/recent-set.ts';
import type { Ports } from '../ports/ports.ts';
import type { Address } from '../ports/transport.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { InvocationAnswer } from '../protocol/values/request-identity.ts';
import type { Pieces } from '../turns/pieces.ts';
import type { CommitRecords } from './commit-records.ts';
import { Commit, type CommitPart, kindRequestOf } from './commit.ts';
import { OwnerLink } from './owner-link.ts';
import type { CommitRecord } from './records/commit-record.ts';
import type { KindRequest, Merge } from './storage-requests.ts';

export interface CommitCoordinatorOptions {
  readonly address: Address;
  readonly id: StorageId;
  readonly incarnation: number;
  readonly ownerOf: (key: Key) => StorageId;
  readonly ports: Ports;
  readonly pieces: Pieces;
  readonly records: CommitRecords;
  readonly answers: IdempotencyStore;
  readonly writesPerPartMax: number | undefined;
  readonly mergeHere: Merge;
  readonly promiseHere: (
    request: KindRequest,
    done: (failure: Failure | undefined) => void,
  ) => void;
  /** Why there is no room for the record of these writes, beside the writes themselves. */
  readonly reserveRecord: (writes: CommitRecord['writes']) => Failure | undefined;
  readonly releaseHere: (commit: string) => void;
}

type Answered = (failure: Failure | undefined) => void;

/** More than are refused while a message that was sent twice is on its way. */
const REFUSALS_MAX = 1_000;
const MADE_MAX = 1_000;

export class CommitCoordinator {
  readonly #options: CommitCoordinatorOptions;
  readonly #owners: OwnerLink;
  readonly #underWay = new InFlightMap<string, Commit>();
  /** By commit. Its key may be free a moment later, and a message that comes twice is answered alike. */
  readonly #refused = new Map<string, Failure>();
  /** The last ones; what follows one that is not among them is asked for again without it. */
  readonly #made = new RecentSet(MADE_MAX);
  readonly #turns = new IdempotencyQueue();
  #isClosed = false;
  #whenIdle: (() => void)[] = [];

  constructor(options: CommitCoordinatorOptions) {
    this.#options = options;
    const { address, incarnation, ports } = options;
    this.#owners = new OwnerLink({ address, incarnation, ports });
  }

  commit(message: MessageOf<'storage.commit'>): void {
    const { invocation, attempt, ordinal, writes, trace, kept, conditions, follows } = message;
    if (follows?.every((id) => this.#underWay.has(id) || this.#made.has(id)) === false) return;
    const record = { invocation, attempt, ordinal, writes, identityKey: kept?.identity.key };
    const { ownerOf, writesPerPartMax } = this.#options;
    const known = this.#underWay.get(commitIdOf(record));
    const commit =
      known ?? new Commit({ record, trace, kept, conditions, ownerOf, writesPerPartMax });
    commit.askers.set(message.from, message.request);
    if (known !== undefined) return;
    const refused = this.#refused.get(commit.id);
    if (refused !== undefined) {
      this.#answer(commit, refused);
      return;
    }
    this.#underWay.set(commit.id, commit);
    if (kept === undefined) this.#decide(commit, follows);
    else this.#turns.take(kept.identity.key, () => this.#decideOnce(commit));
  }

  /** Goes on with a record found after a restart. Nobody waits for the answer any more. */
  resume(record: CommitRecord): void {
    const { id, ownerOf, promiseHere, writesPerPartMax } = this.#options;
    const commit = new Commit({ record, trace: false, ownerOf, writesPerPartMax });
    this.#underWay.set(commit.id, commit);
    const goOn = (): void => {
      // What was promised before the crash holds: nobody has been served since.
      for (const part of commit.parts) {
        if (part.owner === id)
          promiseHere({ ...kindRequestOf(part), isRecorded: true }, () => undefined);
      }
      this.#mergeAll(commit);
    };
    if (record.identityKey === undefined) goOn();
    else this.#turns.take(record.identityKey, goOn);
  }

  /** Waits for a commit of the same request, if one is under way. */
  recall(message: MessageOf<'storage.recall'>): void {
    const { answers, address, ports } = this.#options;
    const { key, request, from } = message;
    this.#turns.take(key, () =>
      answers.find(key, (found, failure) => {
        ports.transport.send(from, {
          type: 'storage.recall-result',
          request,
          from: address,
          found,
          failure,
        });
        this.#turns.leave(key);
      }),
    );
  }

  onStored(message: MessageOf<'storage.write-result'>): void {
    this.#owners.onStored(message);
  }

  /** Calls back when no commit is under way. */
  whenIdle(then: () => void): void {
    if (this.#underWay.size === 0) then();
    else this.#whenIdle.push(then);
  }

  close(): void {
    this.#isClosed = true;
    this.#owners.close();
  }

  /** The first commit for a request wins; the others learn its answer. */
  #decideOnce(commit: Commit): void {
    const { kept } = commit;
    if (kept === undefined) return;
    this.#options.answers.find(kept.identity.key, (found, damage) => {
      if (damage !== undefined) this.#settle(commit, damage);
      else if (found === undefined) this.#decide(commit);
      else if (found.answer.invocation === commit.record.invocation) this.#settle(commit);
      else this.#settle(commit, undefined, found.answer);
    });
  }

  /** @param follows commits of the same key that had their turn before, and may have been refused then */
  #decide(commit: Commit, follows?: readonly string[]): void {
    const { id, mergeHere } = this.#options;
    const kept = commit.kept === undefined ? undefined : this.#options.answers.entryOf(commit.kept);
    const isAllHere = !commit.isLarge && commit.parts.every(({ owner }) => owner === id);
    if (isAllHere) {
      const records = kept === undefined ? [] : [kept.entry];
      const isVoid = follows && (() => follows.some((one) => this.#refused.has(one)));
      mergeHere({ records, isVoid, ...commit.mergeOf() }, (_, failure) => {
        if (isVoid?.() === true) commit.askers.clear();
        if (failure === undefined && kept !== undefined) this.#options.answers.onDurable(kept);
        this.#settle(commit, failure);
      });
      return;
    }
    const { answers, records, reserveRecord } = this.#options;
    const onRecorded = (failure?: Failure): void => {
      if (failure === undefined) {
        if (kept !== undefined) answers.onDurable(kept);
        this.#mergeAll(commit);
      } else {
        records.remove(commit.id);
        this.#giveUp(commit, failure);
      }
    };
    this.#promiseAll(commit, () => {
      const refused = reserveRecord(commit.record.writes);
      if (refused !== undefined) this.#giveUp(commit, refused);
      else records.save(commit, kept === undefined ? [] : [kept.entry], onRecorded);
    });
  }

  #promiseAll(commit: Commit, then: () => void): void {
    const { id, promiseHere } = this.#options;
    const promise = (part: CommitPart, answered: Answered): void => {
      const request = kindRequestOf(part, commit.conditions);
      if (part.owner === id) promiseHere(request, answered);
      else this.#owners.prepare(part.owner, request, answered);
    };
    this.#askOwners(commit, promise, (refused) => {
      if (refused === undefined) then();
      else this.#giveUp(commit, refused);
    });
  }

  #giveUp(commit: Commit, failure: Failure): void {
    const { id, releaseHere } = this.#options;
    for (const part of commit.parts) {
      if (part.owner === id) releaseHere(part.id);
      else this.#owners.release(part.owner, part.id);
    }
    this.#settle(commit, failure);
  }

  #mergeAll(commit: Commit): void {
    const { id, mergeHere, records, ports } = this.#options;
    const merge = (part: CommitPart, answered: Answered): void => {
      if (this.#isClosed) return;
      // It is recorded, so it cannot be refused any more: a part that finds no room after all waits for it.
      const onMerged: Answered = (failure) => {
        if (failure?.type !== 'storage-full') answered(failure);
        else ports.timers.after(REQUEST_RETRY_MS, () => merge(part, answered));
      };
      if (part.owner === id) mergeHere(commit.mergeOf(part), (_, failure) => onMerged(failure));
      else this.#owners.merge(part.owner, commit.mergeOf(part), onMerged);
    };
    this.#askOwners(commit, merge, (failure) => {
      records.remove(commit.id);
      this.#settle(commit, failure);
    });
  }

  /**
   * Asks about every part: all at once, or for a large commit each in a later turn than the answer to the
   * one before. `done` gets the first failure when all have answered.
   */
  #askOwners(
    { parts, isLarge }: Commit,
    ask: (part: CommitPart, answered: Answered) => void,
    done: Answered,
  ): void {
    let answers = 0;
    let firstFailure: Failure | undefined;
    const askNextLater = (): void => {
      this.#options.pieces.later(() => {
        const next = parts[answers];
        if (next === undefined) done(firstFailure);
        else ask(next, answered);
      });
    };
    const answered: Answered = (failure) => {
      firstFailure ??= failure;
      answers += 1;
      if (isLarge) askNextLater();
      else if (answers === parts.length) done(firstFailure);
    };
    if (isLarge || parts.length === 0) askNextLater();
    else for (const part of parts) ask(part, answered);
  }

  #noteRefusal(id: string, failure: Failure): void {
    this.#refused.set(id, failure);
    if (this.#refused.size <= REFUSALS_MAX) return;
    for (const oldest of this.#refused.keys()) {
      this.#refused.delete(oldest);
      return;
    }
  }

  #answer(commit: Commit, failure?: Failure, earlier?: InvocationAnswer): void {
    const { ports, address } = this.#options;
    for (const [from, request] of commit.askers) {
      const answer = { request, from: address, versions: [], failure, earlier };
      ports.transport.send(from, { type: 'storage.write-result', ...answer });
    }
  }

  #settle(commit: Commit, failure?: Failure, earlier?: InvocationAnswer): void {
    this.#underWay.delete(commit.id);
    if (failure === undefined) this.#made.add(commit.id);
    else this.#noteRefusal(commit.id, failure);
    this.#answer(commit, failure, earlier);
    const { identityKey } = commit.record;
    if (identityKey !== undefined) this.#turns.leave(identityKey);
    if (this.#underWay.size > 0) return;
    for (const idle of this.#whenIdle.splice(0)) idle();
  }
}
