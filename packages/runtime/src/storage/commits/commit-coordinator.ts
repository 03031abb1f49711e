/**
 * Commits an invocation's writes atomically, with a two-phase commit if several nodes own its keys
 * (docs/internals/commits.md#commits).
 *
 * Each storage node saves its own keys. If the coordinator simply sent every owner its writes, this could
 * happen:
 *
 *   1. A transfer writes `from` on node A and `to` on node B.
 *   2. A saves the debit.
 *   3. B refuses the credit because its disk is full, or the coordinator crashes before sending it.
 *   4. The money has left one account and never reaches the other.
 *
 * So the coordinator first asks every owner to *prepare* its part. An owner checks the part's conditions,
 * and promises to accept it later. If any owner refuses, all prepared writes are released and nothing has
 * changed. Otherwise the coordinator validates the commit's reads and saves a *commit record* with all the
 * writes. That save is the decision. The coordinator then merges each part at its owner, removes the
 * record, and replies. After a crash, `resume` repeats the merges from the record, which is safe because
 * joining a lattice value twice changes nothing.
 *
 * Invariant: the record is saved only when every part has been promised, and a commit whose record is
 * durable never aborts. A recorded part that meets a full disk is retried until it fits.
 *
 * The common case takes one step. If this node, or the nodes of its machine, own every key, one atomic
 * batch replaces the prepares and the record. A large commit always has a record, and takes each step in
 * parts so that other requests can run in between. The idempotency record, and the notes of runs that the
 * commit starts, are saved in whichever batch decides the commit.
 *
 * Tests: commit-coordinator.test.ts covers this class, and the simulator's durability.sim.test.ts crashes
 * nodes during commits. The planted defect `torn-batch` saves a machine's shares one after another, to
 * prove that the checker notices a partial commit.
 */
import {
  assert,
  commitIdOf,
  type Failure,
  InFlightMap,
  type Key,
  type StorageId,
} from '@stormglass/core';
import type { IdempotencyQueue } from '../../idempotency/idempotency-queue.ts';
import {
  differingParts,
  isSameRun,
  keyReused,
  successionOf,
} from '../../idempotency/request-identity.ts';
import type { IdempotencyStore } from './idempotency-store.ts';
import { KEYS_PER_TURN_MAX, REQUEST_RETRY_MS } from '../../limits.ts';
import { RecentSet } from '../../messaging/recent-set.ts';
import { Requests } from '../../messaging/requests.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import { parseAddress, storageAddress } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import type { Pieces } from '../../turns/pieces.ts';
import type { CommitRecords } from './commit-records.ts';
import { Commit, type CommitPart } from './commit.ts';
import type { OpenWork } from '../admission/open-work.ts';
import { bytesOfNotes } from '../outbox/note-feed.ts';
import type { Outbox } from '../outbox/outbox.ts';
import type { CommitRecord } from '../records/commit-record.ts';
import { Refusals } from '../admission/refusals.ts';
import {
  ELSEWHERE,
  type Merge,
  type MergeRequest,
  type PrepareRequest,
  prepareRequestOf,
} from '../admission/storage-requests.ts';
import { diskBytesOf } from '../admission/write-admission.ts';
import { validateReads } from '../../messaging/validate-reads.ts';

/**
 * A commit whose keys may all be owned by this machine's nodes. Exactly one of `done` and `inTwoPhases` is
 * called.
 */
export interface LocalCommit {
  readonly coordinator: StorageId;
  /**
   * All writes, conditions and reads of the commit. The request's `records` go into the coordinator's store.
   */
  readonly request: MergeRequest;
  readonly ownerOf: (key: Key) => StorageId;
  readonly done: OnResult;
  /** Called if the machine cannot perform the commit in one batch. Nothing has changed in that case. */
  readonly inTwoPhases: () => void;
}

export interface CommitCoordinatorOptions {
  readonly address: Address;
  readonly id: StorageId;
  readonly incarnation: number;
  readonly ownerOf: (key: Key) => StorageId;
  readonly nodes: readonly StorageId[];
  /** The newest term that this node knows for another node. */
  readonly termOf: (node: Address) => number;
  readonly work: OpenWork;
  readonly ports: Ports;
  readonly pieces: Pieces;
  readonly records: CommitRecords;
  readonly idempotency: IdempotencyStore;
  readonly outbox: Outbox;
  readonly writesPerPartMax: number | undefined;
  readonly mergeHere: Merge;
  /** Absent if no other node shares this node's machine. */
  readonly localNodes: { readonly commit: (commit: LocalCommit) => void } | undefined;
  readonly prepareHere: (
    request: PrepareRequest,
    done: (failure: Failure | undefined) => void,
  ) => void;
  /** Makes room on disk for a commit record of this size. */
  readonly reserveRecord: (bytes: number) => Failure | undefined;
  /** Reserves quota for the writes in their space, until `onSettled` is called. */
  readonly reserveQuota: (writes: CommitRecord['writes']) => Failure | undefined;
  /** Called when the commit of these writes is durable or refused. */
  readonly onSettled: (writes: CommitRecord['writes']) => void;
  readonly releaseHere: (commit: string) => void;
}

type OnResult = (failure: Failure | undefined) => void;

const COMMITTED_MAX = 1_000;

const requestOf = ({ id }: Commit, from: Address, request: number): string =>
  `${id} ${from} ${request}`;

export class CommitCoordinator {
  readonly #options: CommitCoordinatorOptions;
  readonly #requests: Requests<Failure | undefined>;
  readonly #inFlight = new InFlightMap<string, Commit>();
  /** By commit id. */
  readonly #refused = new Refusals();
  /**
   * The ids of recent commits. A commit whose `follows` names an id that is no longer remembered is ignored,
   * until a retry omits that id.
   */
  readonly #committed = new RecentSet(COMMITTED_MAX);
  /**
   * Requests whose commit has already been acknowledged. A retry that crossed the reply in transit is not
   * merged and traced again.
   */
  readonly #answered = new RecentSet(COMMITTED_MAX);
  readonly #idempotencyQueue: IdempotencyQueue;
  /** The idempotency keys that have a commit between its lookup and its result. */
  readonly #deciding = new InFlightMap<string, Commit>();
  #isClosed = false;
  #whenIdle: (() => void)[] = [];

  constructor(options: CommitCoordinatorOptions) {
    this.#options = options;
    this.#idempotencyQueue = options.idempotency.queue;
    this.#requests = new Requests(options.ports, options.incarnation);
  }

  commit(message: MessageOf<'storage.commit'>): void {
    const { invocation, attempt, ordinal, writes, idempotentResult, follows } = message;
    if (follows?.every((id) => this.#inFlight.has(id) || this.#committed.has(id)) === false) return;
    const record = {
      invocation,
      attempt,
      ordinal,
      writes,
      identityKey: idempotentResult?.identity.key,
      ...(message.replicas && { replicas: message.replicas }),
      ...(message.depth !== undefined && { depth: message.depth }),
      ...(message.watch !== undefined && { watch: message.watch }),
    };
    const { ownerOf, writesPerPartMax, work, outbox } = this.#options;
    const known = this.#inFlight.get(commitIdOf(record));
    const { trace, conditions, reads } = message;
    const starts = known ? undefined : message.starts?.map((start) => outbox.encode(start));
    const terms = { trace, idempotentResult, conditions, reads, starts };
    const commit = known ?? new Commit({ record, ...terms, ownerOf, writesPerPartMax, work });
    commit.requesters.set(message.from, message.request);
    if (known !== undefined) return;
    const refused = this.#refused.of(commit.id);
    if (
      refused !== undefined ||
      this.#answered.has(requestOf(commit, message.from, message.request))
    ) {
      commit.end();
      this.#reply(commit, refused);
      return;
    }
    this.#inFlight.set(commit.id, commit);
    if (idempotentResult === undefined) this.#decide(commit, follows);
    else this.#idempotencyQueue.take(idempotentResult.identity.key, () => this.#decideOnce(commit));
  }

  /**
   * Finishes the commits whose records were found after a restart. Calls `then` once this node's own prepared
   * writes for them are restored. The node must not accept other writes before that.
   */
  resume(records: readonly CommitRecord[], then: () => void): void {
    const { address, ownerOf, nodes, writesPerPartMax, work } = this.#options;
    const commits = records.map((found) => {
      // After an import the record may name nodes that no longer exist.
      const isStale = found.replicas?.values().some((node) => !nodes.includes(node)) === true;
      const record = isStale ? { ...found, replicas: undefined } : found;
      const commit = new Commit({ record, trace: false, ownerOf, writesPerPartMax, work });
      commit.isRecorded = true;
      if (commit.isLarge) commit.cutAtOnce();
      for (const part of commit.parts) commit.promised.add(part);
      this.#inFlight.set(commit.id, commit);
      return commit;
    });
    this.#restore(this.promisedBy(address), () => {
      for (const commit of commits) {
        const { identityKey } = commit.record;
        if (identityKey === undefined) this.#mergeAll(commit);
        else this.#idempotencyQueue.take(identityKey, () => this.#mergeAll(commit));
      }
      then();
    });
  }

  /** The parts that a node has promised to commits in progress, and not yet merged. */
  promisedBy(owner: Address): readonly CommitPart[] {
    return [...this.#inFlight.values()].flatMap(({ promised }) =>
      [...promised].filter((part) => storageAddress(part.owner) === owner),
    );
  }

  /**
   * Restores the prepared writes of a node that is beginning a new term, and resends the requests that its
   * previous term left unanswered.
   */
  restoreAt(owner: Address, done: () => void): void {
    this.#requests.resend([parseAddress(owner).id]);
    this.#restore(this.promisedBy(owner), done);
  }

  /** Resends the pending requests to nodes that may have lost them. */
  resend(nodes: readonly StorageId[]): void {
    this.#requests.resend(nodes);
  }

  /** Looks up an idempotency record, after any commit in progress for the same idempotency key. */
  recall(message: MessageOf<'storage.recall'>): void {
    const { idempotency, address, ports } = this.#options;
    const { key, invocation, request, from } = message;
    this.#idempotencyQueue.take(key, () =>
      idempotency.find(key, invocation, (found, failure) => {
        ports.transport.send(from, {
          type: 'storage.recall-result',
          request,
          from: address,
          found,
          failure,
        });
        this.#idempotencyQueue.leave(key);
      }),
    );
  }

  onWriteResult(message: MessageOf<'storage.write-result'>): void {
    this.#requests.onReply(
      message.request,
      message.isElsewhere === true ? ELSEWHERE : message.failure,
    );
  }

  /** Calls back when no commit is in progress. */
  whenIdle(then: () => void): void {
    if (this.#inFlight.size === 0) then();
    else this.#whenIdle.push(then);
  }

  close(): void {
    this.#isClosed = true;
    this.#requests.close();
  }

  /**
   * Decides a commit that has an idempotency key. The first commit for a key wins. Later commits get its
   * answer, unless they continue from that answer.
   */
  #decideOnce(commit: Commit): void {
    const { idempotentResult } = commit;
    if (idempotentResult === undefined) return;
    const { identity, answer } = idempotentResult;
    assert(
      !this.#deciding.has(identity.key),
      'one commit per idempotency key is decided at a time',
    );
    this.#deciding.set(identity.key, commit);
    this.#options.idempotency.find(identity.key, answer.invocation, (found, damage) => {
      // Compare the requests here too. A gateway compares only the requests that it receives itself, so a
      // request from another machine may differ.
      const differs = found === undefined ? [] : differingParts(found.identity, identity);
      const succession = found && successionOf(found.answer, answer);
      if (damage !== undefined) this.#settle(commit, damage);
      else if (found === undefined || succession === 'replaces') this.#decide(commit);
      else if (differs.length > 0) this.#settle(commit, keyReused(identity.key, differs));
      else if (succession === 'repeats' || isSameRun(found.answer, answer)) this.#settle(commit);
      else this.#settle(commit, undefined, found.answer);
    });
  }

  /** @param follows earlier commits of the same key; if one of them is refused, this commit is void */
  #decide(commit: Commit, follows?: readonly string[]): void {
    const { id, mergeHere, ownerOf, localNodes, idempotency } = this.#options;
    const { reads, starts } = commit;
    const encoded =
      commit.idempotentResult === undefined
        ? undefined
        : idempotency.encode(commit.idempotentResult);
    const beside = [...(encoded?.entries ?? []), ...(starts ?? [])];
    const noteBytes = starts === undefined ? 0 : bytesOfNotes(starts);
    const isSmall = !commit.isLarge && (reads?.size ?? 0) <= KEYS_PER_TURN_MAX;
    // Require a single part. Two local parts, one as owner and one as replica, would not be saved in one
    // batch.
    const isAllHere =
      isSmall &&
      commit.parts.length <= 1 &&
      commit.parts.every(({ owner }) => owner === id) &&
      reads?.keys().some((key) => ownerOf(key) !== id) !== true;
    const isVoid =
      follows && (() => follows.some((predecessor) => this.#refused.of(predecessor) !== undefined));
    const request = { records: beside, noteBytes, isVoid, ...commit.mergeOf() };
    const onDurable = (): void => encoded?.onDurable();
    const done: OnResult = (failure) => {
      if (failure === ELSEWHERE) {
        this.#reroute(commit);
        return;
      }
      if (isVoid?.() === true) commit.requesters.clear();
      if (failure === undefined) {
        onDurable();
        this.#handOutStarts(commit);
      }
      this.#settle(commit, failure);
    };
    const inTwoPhases = (): void => this.#inTwoPhases(commit, request, onDurable);
    if (isAllHere) mergeHere(request, (_, failure) => done(failure));
    else if (localNodes && isSmall && commit.record.replicas === undefined)
      localNodes.commit({ coordinator: id, request, ownerOf, done, inTwoPhases });
    else inTwoPhases();
  }

  #inTwoPhases(
    commit: Commit,
    { records: beside = [], noteBytes = 0 }: MergeRequest,
    onDurable: () => void,
  ): void {
    const { records, reserveRecord, reserveQuota } = this.#options;
    const onRecorded = (failure?: Failure): void => {
      if (failure === undefined) {
        commit.isRecorded = true;
        onDurable();
        this.#mergeAll(commit);
      } else {
        records.remove(commit.id);
        this.#abort(commit, failure);
      }
    };
    const prepare = (): void =>
      this.#prepareAll(commit, (recordBytes) => {
        assert(
          commit.promised.size === commit.parts.length,
          'every part is promised before the record',
        );
        const refused =
          reserveRecord(recordBytes + noteBytes) ?? reserveQuota(commit.record.writes);
        if (refused !== undefined) this.#abort(commit, refused);
        else records.save(commit, beside, onRecorded);
      });
    if (commit.isLarge) this.#options.pieces.run(commit.cut(), prepare);
    else prepare();
  }

  #prepareAll(commit: Commit, then: (recordBytes: number) => void): void {
    const { reserveRecord } = this.#options;
    let recordBytes = 0;
    const prepare = (part: CommitPart, onResult: OnResult): void => {
      recordBytes += diskBytesOf(part.writes);
      // Growing the file blocks the thread, so grow it part by part. Only the final reservation decides
      // whether there is room.
      if (commit.isLarge) reserveRecord(recordBytes);
      this.#prepare(part, prepareRequestOf(part, commit.conditions), (failure) => {
        if (failure === undefined) commit.promised.add(part);
        onResult(failure);
      });
    };
    this.#forEachPart(commit, prepare, (refused) => {
      if (refused === undefined) this.#validate(commit, () => then(recordBytes));
      else if (refused === ELSEWHERE) {
        this.#releaseAll(commit);
        this.#reroute(commit);
      } else this.#abort(commit, refused);
    });
  }

  /**
   * Validates the commit's reads. This must follow the prepares, so that of two concurrent conflicting
   * commits, at least one sees the other's prepared write.
   */
  #validate(commit: Commit, then: () => void): void {
    validateReads(
      commit.reads,
      {
        ownerOf: this.#options.ownerOf,
        ask: (owner, reads, onResult) =>
          this.#send(
            owner,
            { type: 'storage.validate', ...this.#header(), reads, commit: commit.id },
            onResult,
          ),
      },
      (refused) => (refused === undefined ? then() : this.#abort(commit, refused)),
    );
  }

  /** Sends a prepare request. Each try carries the owner's newest known term. */
  #prepare({ owner }: CommitPart, request: PrepareRequest, onResult: OnResult): void {
    const { id, prepareHere, ports, termOf } = this.#options;
    if (owner === id) {
      prepareHere(request, onResult);
      return;
    }
    const to = storageAddress(owner);
    const { commit, isRestored, route } = request;
    const message = { ...this.#header(), commit, isRestored, route, offers: [...request.offers] };
    const transmit = (): void =>
      ports.transport.send(to, { type: 'storage.prepare', ...message, ownerTerm: termOf(to) });
    this.#requests.start(message.request, transmit, onResult, { to, retryMs: REQUEST_RETRY_MS });
  }

  #restore(parts: readonly CommitPart[], done: () => void): void {
    let left = parts.length;
    if (left === 0) done();
    const onRestored = (): void => {
      left -= 1;
      if (left === 0) done();
    };
    for (const part of parts)
      this.#prepare(part, { ...prepareRequestOf(part), isRestored: true }, onRestored);
  }

  #reroute(commit: Commit): void {
    commit.reroute();
    this.#decide(commit);
  }

  #abort(commit: Commit, failure: Failure): void {
    this.#releaseAll(commit);
    this.#settle(commit, failure);
  }

  #releaseAll(commit: Commit): void {
    assert(!commit.isRecorded, 'a recorded commit never aborts');
    const { id, releaseHere } = this.#options;
    commit.promised.clear();
    for (const part of commit.parts) {
      if (part.owner === id) releaseHere(part.id);
      else this.#send(part.owner, { type: 'storage.release', ...this.#header(), commit: part.id });
    }
  }

  #mergeAll(commit: Commit): void {
    const { id, mergeHere, records, ports, ownerOf } = this.#options;
    const merge = (part: CommitPart, onResult: OnResult): void => {
      if (this.#isClosed) return;
      // A recorded commit cannot be refused any more, so a part that meets a full disk is retried.
      const onMerged: OnResult = (failure) => {
        if (failure?.type === 'storage-full') {
          ports.timers.after(REQUEST_RETRY_MS, () => merge(part, onResult));
          return;
        }
        commit.promised.delete(part);
        const [[key] = ['']] = part.writes;
        // The replica was recalled, either after it merged this part or during a cluster start. Send the part
        // to the key's owner.
        if (failure === ELSEWHERE)
          merge({ ...part, owner: ownerOf(key), route: undefined }, onResult);
        else onResult(failure);
      };
      if (part.owner === id) mergeHere(commit.mergeOf(part), (_, failure) => onMerged(failure));
      else {
        const { keyspace, invocation, depth, watch, trace, route } = commit.mergeOf(part);
        const fields = {
          keyspace,
          writes: part.writes,
          invocation,
          commit: part.id,
          trace,
          route,
          ...(depth !== undefined && { depth }),
          ...(watch !== undefined && { watch }),
        };
        this.#send(part.owner, { type: 'storage.merge', ...this.#header(), ...fields }, onMerged);
      }
    };
    this.#forEachPart(commit, merge, (failure) => {
      records.remove(commit.id);
      this.#handOutStarts(commit);
      this.#settle(commit, failure);
    });
  }

  /**
   * Releases the commit's notes, which start runs. Call this only after the merges, because those runs read
   * the commit's writes.
   */
  #handOutStarts({ starts }: Commit): void {
    if (starts !== undefined) this.#options.outbox.feed.add(starts);
  }

  /**
   * Runs `send` for every part: concurrently, or for a large commit sequentially, in separate event-loop
   * turns. When all parts have a result, `done` receives the first failure, if any.
   */
  #forEachPart(
    { parts, isLarge }: Commit,
    send: (part: CommitPart, onResult: OnResult) => void,
    done: OnResult,
  ): void {
    let replies = 0;
    let firstFailure: Failure | undefined;
    const sendNextLater = (): void => {
      this.#options.pieces.later(() => {
        const next = parts[replies];
        if (next === undefined) done(firstFailure);
        else send(next, onResult);
      });
    };
    const onResult: OnResult = (failure) => {
      firstFailure ??= failure;
      replies += 1;
      if (isLarge) sendNextLater();
      else if (replies === parts.length) done(firstFailure);
    };
    if (isLarge || parts.length === 0) sendNextLater();
    else for (const part of parts) send(part, onResult);
  }

  #header(): { readonly request: number; readonly from: Address; readonly term: number } {
    const { address: from, incarnation: term } = this.#options;
    return { request: this.#requests.nextNumber(), from, term };
  }

  /** Retries until the owner replies; these requests are idempotent. */
  #send(
    owner: StorageId,
    message: MessageOf<'storage.merge' | 'storage.release' | 'storage.validate'>,
    onResult: OnResult = () => undefined,
  ): void {
    this.#requests.send(storageAddress(owner), message, onResult, { retryMs: REQUEST_RETRY_MS });
  }

  #reply(commit: Commit, failure?: Failure, earlier?: InvocationAnswer): void {
    const { ports, address, incarnation: term } = this.#options;
    for (const [from, request] of commit.requesters) {
      const answer = { request, from: address, term, versions: [], failure, earlier };
      const rerouted = commit.isRerouted && { isElsewhere: true };
      ports.transport.send(from, { type: 'storage.write-result', ...answer, ...rerouted });
    }
  }

  #settle(commit: Commit, failure?: Failure, earlier?: InvocationAnswer): void {
    this.#inFlight.delete(commit.id);
    this.#options.onSettled(commit.record.writes);
    if (failure === undefined) this.#committed.add(commit.id);
    else this.#refused.note(commit.id, failure);
    // Remember only commits without an idempotency record, because such a record already answers retries.
    if (failure === undefined && commit.idempotentResult === undefined) {
      for (const [from, request] of commit.requesters)
        this.#answered.add(requestOf(commit, from, request));
    }
    this.#reply(commit, failure, earlier);
    const { identityKey } = commit.record;
    if (identityKey !== undefined) {
      this.#deciding.delete(identityKey);
      this.#idempotencyQueue.leave(identityKey);
    }
    commit.end();
    if (this.#inFlight.size > 0) return;
    for (const idle of this.#whenIdle.splice(0)) idle();
  }
}
