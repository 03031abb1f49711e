/**
 * Derives the footprints of steps from the messages on a stage, and notes where another setup could have
 * changed what a function saw. A resource too many costs interleavings; one too few loses outcomes, which
 * `search/every-outcome.long.test.ts` looks for.
 */
import type { LabChoice, Move } from '@stormglass/contract/lab';
import {
  type Capsule,
  clocksEqual,
  versionOf,
  hasSeen,
  isCausal,
  isRangeName,
  type Key,
  levelTraits,
  ordersAcrossKeys,
  segmentOfId,
  type WorkerId,
} from '@stormglass/core';
import { keysOfGet, type MessageOf } from '@stormglass/runtime';
import { type Envelope, updatesIn } from '@stormglass/simulator';
import { Footprint } from './footprint.ts';
import { type GatedCall, isMail, isRead, isScan } from './gated-call.ts';
import type { Run } from './run.ts';
import type { Stage } from './stage.ts';

/** Every step reads this resource, so a step that writes it commutes with nothing. */
const EVERYTHING = 'everything';

/** A worker's name has no space. */
const copyName = (worker: WorkerId, key: Key): string => `${worker} ${key}`;

function emptyFootprint(): Footprint {
  const footprint = new Footprint();
  footprint.add(EVERYTHING, 'read');
  return footprint;
}

function addArrival(footprint: Footprint, worker: WorkerId, key: Key): void {
  footprint.add(`copy ${copyName(worker, key)}`, 'merge');
  footprint.add(`cut ${worker}`, 'merge');
}

const deliveredKeys = ({ message }: Envelope): Key[] =>
  (message.type === 'cache.finish' ? message.committed : updatesIn(message)).map(([key]) => key);

export class FootprintRecorder {
  /** The keys that have changed in storage, or whose update was in flight at the start. */
  readonly #changedKeys = new Set<Key>();
  /** The keys that were fetched after a change and then used. In a warm cache they could be stale. */
  readonly coldKeys = new Set<Key>();
  /** Whether a copy was used after a commit notice had renewed it. */
  hasUsedNotice = false;
  readonly #stage: Stage;
  readonly #fetchedLate = new Set<string>();
  readonly #noticed = new Set<string>();
  /** A call that commits has made its accesses before its own notice. */
  readonly #justNoticed: string[] = [];
  /** The copies at which a newer version has arrived. */
  readonly #renewed = new Set<string>();
  /** By copy, and by worker, the calls that have used it. */
  readonly #users = new Map<string, Set<GatedCall>>();
  /** By storage node and key, for keys with replicas. */
  readonly #writesTaken = new Map<string, number>();
  #used: (readonly [WorkerId, Key, Run | undefined])[] = [];
  #footprint = emptyFootprint();
  #progress: string[];
  #accesses = 0;
  #hasCrashed = false;

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#progress = this.#progressOfRuns();
    for (const { envelope } of stage.gate.waiting)
      for (const key of deliveredKeys(envelope)) this.#changedKeys.add(key);
  }

  /** The footprint of an update, a notice or gossip, which is known beforehand; else `undefined`. */
  ofDelivery({ move }: LabChoice): Footprint | undefined {
    if (move.kind === 'gossip') return this.#addGossip(emptyFootprint(), move);
    if (move.kind !== 'push' && move.kind !== 'notice') return undefined;
    const footprint = emptyFootprint();
    if (move.kind === 'notice' && this.#addsNothing(move)) return footprint;
    for (const key of this.#keysOf(move)) addArrival(footprint, move.worker, key);
    return footprint;
  }

  onMove(move: Move): void {
    if (move.kind === 'push' || move.kind === 'notice')
      for (const key of this.#keysOf(move)) this.#onArrival(move.worker, key);
    else if (move.kind === 'gossip') this.#addGossip(this.#footprint, move);
    else if (move.kind === 'write') {
      this.#footprint.add(`timestamp ${move.key}`, 'write');
      this.#onCommit([move.key]);
    } else if (move.kind === 'mail') this.#footprint.add('mail', 'write');
    else if (move.kind === 'resume' || move.kind === 'signal')
      this.#footprint.add(`run ${move.run}`, 'write');
    else if (move.kind === 'crash' || move.kind === 'wait')
      this.#footprint.add(EVERYTHING, 'write');
    this.#hasCrashed ||= move.kind === 'crash';
  }

  onAdvance(call: GatedCall): void {
    const { run, worker, next } = call;
    if (next === undefined) return;
    // In a flow a failure may cancel other calls while the run continues.
    const mayCancel = next.operation === 'fail' && this.#stage.program.hasFlows;
    this.#footprint.add(`run ${run.name}`, mayCancel ? 'write' : 'read');
    if (isMail(next.operation)) this.#footprint.add('mail', 'write');
    for (const key of next.keys) {
      // An earlier fetch by a concurrent call does not count, since the two may change places.
      const isCached =
        this.#followsUse(call, copyName(worker, key)) &&
        this.#stage.cluster.cached(worker, key) !== undefined;
      const isWarm = this.#wasWarm(worker, key) && !this.#hasCrashed;
      if (!isCached && !isWarm) this.#footprint.add(`stored ${key}`, 'read');
      if (isRead(next.operation)) this.#used.push([worker, key, run]);
    }
    // The attempt's first access takes a snapshot of the cut.
    const readsKeys = next.keys.length > 0 || isScan(next.operation);
    const takesSnapshot = levelTraits[run.plan.level].readsFormCut && readsKeys;
    // A scan may read no row, so it does not count as a use that later ones follow.
    if (takesSnapshot && (isScan(next.operation) || !this.#followsUse(call, worker)))
      this.#footprint.add(`cut ${worker}`, 'read');
  }

  /** Sees the messages that no gate keeps. */
  onMessage(envelope: Envelope): void {
    const { fromMachine: from, toMachine: to, message } = envelope;
    switch (message.type) {
      case 'cache.write':
        this.#onWrite(to, message);
        break;
      case 'cache.pin':
        for (const key of message.keys) {
          this.#footprint.add(`stored ${key}`, 'read');
          this.#used.push([to, key, this.#stage.run(message.session.invocation)]);
        }
        break;
      case 'cache.fetch':
        this.#used.push([to, message.key, this.#stage.run(message.invocation)]);
        break;
      case 'storage.get':
        for (const key of keysOfGet(message)) {
          this.#footprint.add(`stored ${key}`, 'read');
          if (!this.#changedKeys.has(key)) continue;
          this.#onArrival(from, key);
          if (!this.#wasWarm(from, key)) this.#fetchedLate.add(copyName(from, key));
        }
        break;
      case 'storage.collect':
        this.#footprint.add(`replica ${copyName(from, message.key)}`, 'merge');
        break;
      case 'storage.scan':
        this.#footprint.add('store', 'read');
        break;
      case 'storage.validate':
        for (const name of message.reads.keys())
          this.#footprint.add(isRangeName(name) ? 'store' : `stored ${name}`, 'read');
        break;
      case 'storage.lock':
      case 'storage.unlock':
        // Locks decide which commit is refused, so they are ordered like commits.
        this.#footprint.add('store', 'write');
        break;
      case 'storage.commit':
        for (const key of message.reads?.keys() ?? []) this.#footprint.add(`stored ${key}`, 'read');
        this.#footprint.add(`run ${segmentOfId(message.invocation).run}`, 'write');
        this.#onCommit(
          message.writes.map(([key]) => key),
          message.replicas,
        );
        break;
      case 'cache.returned':
        for (const key of message.session.writes.keys()) this.#onArrival(to, key);
        break;
      case 'cache.finish':
        for (const key of deliveredKeys(envelope)) {
          this.#onArrival(to, key);
          this.#justNoticed.push(copyName(to, key));
        }
        break;
      default:
        break;
    }
  }

  /** The footprint of all steps since the last call. */
  take(): Footprint {
    const { runs, recorder } = this.#stage;
    const footprint = this.#footprint;
    // An access that had to wait is answered in a later step.
    for (const { worker, key, run, operation } of recorder.accesses.slice(this.#accesses)) {
      if (isRead(operation)) this.#used.push([worker, key, this.#stage.run(run)]);
      else if (operation !== 'merge') footprint.add(`timestamp ${key}`, 'write');
    }
    for (const [worker, key, run] of this.#used) this.#addUse(worker, key, run);
    for (const name of this.#justNoticed.splice(0)) this.#noticed.add(name);
    const progress = this.#progressOfRuns();
    for (const [index, { name }] of runs.entries())
      if (progress[index] !== this.#progress[index]) footprint.add(`run ${name}`, 'write');
    this.#progress = progress;
    this.#accesses = recorder.accesses.length;
    this.#used = [];
    this.#footprint = emptyFootprint();
    return footprint;
  }

  #addGossip(
    footprint: Footprint,
    { key, from, to }: Extract<Move, { kind: 'gossip' }>,
  ): Footprint {
    const { ring, workers } = this.#stage.program;
    const isToOwner = to === ring.ownerOf('user', key);
    const sender = copyName(from, key);
    // The owner pushes each state that it goes through, so there the order matters.
    footprint.add(`replica ${copyName(to, key)}`, isToOwner ? 'write' : 'merge');

    // A sender that has taken a further write follows the receipt with all that it has by then.
    footprint.add(
      `replica ${sender}`,
      (this.#writesTaken.get(sender) ?? 0) > 1 ? 'write' : 'merge',
    );
    // The owner's updates do not exist before this step, so it has to race with reads in their place.
    if (isToOwner) for (const worker of workers) addArrival(footprint, worker, key);
    return footprint;
  }

  /** A restart or a failure cuts off the run's other branches, and a checkpoint comes after them all. */
  #progressOfRuns(): string[] {
    return this.#stage.runs.map(
      ({ attempt, status, segments }) =>
        `${segments.checkpoints.length} ${attempt} ${status === 'failed'}`,
    );
  }

  #keysOf(move: Extract<Move, { kind: 'push' | 'notice' }>): Key[] {
    const [gated] = this.#stage.gate.find(move);
    return gated === undefined ? [] : deliveredKeys(gated.envelope);
  }

  /** Whether the cache has each write of the notice, or can get just that write from an update. */
  #addsNothing(notice: Extract<Move, { kind: 'notice' }>): boolean {
    const { gate, outside } = this.#stage;
    const message = gate.find(notice)[0]?.envelope.message;
    const updates = [...gate.waiting]
      .filter(({ envelope }) => envelope.toMachine === notice.worker)
      .map(({ envelope }) => updatesIn(envelope.message));
    const isPushedAlone = (key: Key, capsule: Capsule): boolean =>
      updates.some(
        ([first, other]) =>
          other === undefined &&
          first?.[0] === key &&
          clocksEqual(versionOf(first[1]), versionOf(capsule)),
      );
    return (
      message?.type === 'cache.finish' &&
      message.committed.every(
        ([key, capsule]) =>
          outside.isCached(notice.worker, key, capsule) || isPushedAlone(key, capsule),
      )
    );
  }

  #wasWarm(worker: WorkerId, key: Key): boolean {
    return this.#stage.program.data.cached.get(worker)?.has(key) === true;
  }

  /** Whether the call or an upstream call has used `name` before. Notes this use. */
  #followsUse(call: GatedCall, name: string): boolean {
    const users = this.#users.get(name) ?? new Set();
    const earlier = call.run.nodeAndAncestors(call.node);
    const follows = users
      .values()
      .some(
        ({ invocation, attempt, node }) =>
          invocation === call.invocation && attempt === call.attempt && earlier.has(node),
      );
    this.#users.set(name, users.add(call));
    return follows;
  }

  #onWrite(worker: WorkerId, { key, session, write }: MessageOf<'cache.write'>): void {
    const run = this.#stage.run(session.invocation);
    const isOrdered = write.type !== 'merge' || write.operand.kind === 'map';
    this.#footprint.add(`timestamp ${key}`, isOrdered ? 'write' : 'merge');
    if (write.type === 'put' && (session.writes.has(key) || hasSeen(session, key))) return;
    // Whether a blind write loses another depends on what was committed before it.
    if (write.type !== 'merge') this.#footprint.add(`stored ${key}`, 'read');
    if (write.type !== 'put' || isCausal(session.level)) this.#used.push([worker, key, run]);
  }

  #addUse(worker: WorkerId, key: Key, run: Run | undefined): void {
    const name = copyName(worker, key);
    this.#footprint.add(`copy ${name}`, 'read');
    // Whether a new version has entered the cut depends on the other keys.
    if (this.#renewed.has(name) && run !== undefined && ordersAcrossKeys(run.plan.level))
      this.#footprint.add(`cut ${worker}`, 'read');
    if (this.#fetchedLate.has(name)) this.coldKeys.add(key);
    this.hasUsedNotice ||= this.#noticed.has(name);
  }

  #onArrival(worker: WorkerId, key: Key): void {
    addArrival(this.#footprint, worker, key);
    this.#renewed.add(copyName(worker, key));
  }

  #onCommit(keys: readonly Key[], takers?: ReadonlyMap<Key, string>): void {
    const { ring, replicas } = this.#stage.program;
    // A rule may look at the store between any two commits.
    this.#footprint.add('store', 'write');
    for (const key of keys) {
      this.#footprint.add(`stored ${key}`, 'write');
      this.#changedKeys.add(key);
      if (!replicas.has(key)) continue;
      const taker = copyName(takers?.get(key) ?? ring.ownerOf('user', key), key);
      this.#footprint.add(`replica ${taker}`, 'write');
      this.#writesTaken.set(taker, (this.#writesTaken.get(taker) ?? 0) + 1);
    }
  }
}
