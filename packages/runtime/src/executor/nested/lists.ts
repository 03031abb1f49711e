/**
 * Runs an `each` node. It distributes the list among the node's executors, with one message to each and one
 * back, and puts their results in order.
 */
import {
  type EncodedValue,
  type ExecutorId,
  fail,
  FLOW_LIMITS,
  must,
  type Result,
  type Session,
  succeed,
  textOfPart,
} from '@stormglass/core';
import { COMPOSED_LENGTH_MAX } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import { executorAddress } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { shareExecutorsOf } from '../../protocol/values/shares.ts';
import { type Abort, type CallEnd, type CallOutcome, STOPPED } from '../attempt/call-end.ts';
import { CallTally } from '../attempt/call-tally.ts';
import { Chains, type ListCall, resultsTooLarge, type Share, type ShareEnd } from './chains.ts';
import { failedAt } from './frame.ts';
import type { Join } from './join.ts';

/** The JSON text of each element. */
export function itemsOf(
  path: string,
  port: string,
  text: EncodedValue | undefined,
): Result<string[]> {
  const list: unknown = text?.trimStart().startsWith('[') === true ? JSON.parse(text) : undefined;
  if (!Array.isArray(list)) {
    const shown =
      text === undefined ? 'nothing' : text.length > 40 ? `${text.slice(0, 40)}…` : text;
    const detail = `${path} expects a list in ${port}, but got ${shown}.`;
    return fail({ type: 'not-a-list', detail, parameter: port });
  }
  if (list.length <= FLOW_LIMITS.itemsMax)
    return succeed(list.map((item) => textOfPart(text ?? '', list, item)));
  const detail = `${path} got ${list.length} items, and takes at most ${FLOW_LIMITS.itemsMax}. Pass batches.`;
  return fail({ type: 'value-too-large', detail, parameter: port });
}

/** The size of one of `parts` nearly equal parts of `total`. The first parts are the larger. */
const partOf = (total: number, part: number, parts: number): number =>
  Math.max(0, Math.ceil((total - part) / parts));

export interface ListsOptions {
  readonly ports: Ports;
  readonly executor: ExecutorId;
  readonly join: Join;
}

/** Tracks a list on its node's own executor until every share has ended. */
export class DealtList {
  readonly #options: ListsOptions;
  readonly #list: ListCall;
  readonly #items: readonly string[];
  readonly #chains: number;
  /** The executors of the shares from 1 on. */
  readonly #others: readonly ExecutorId[];
  readonly #then: (end: CallEnd) => void;
  readonly #ends = new Map<number, ShareEnd>();
  #own: Chains | undefined;
  /** Once all shares have ended: the trace budget that they used beyond one call per item. */
  #roomUsed = 0;

  constructor(
    options: ListsOptions,
    list: ListCall,
    items: readonly string[],
    then: (end: CallEnd) => void,
  ) {
    const { frame, id } = list.step;
    const { schedule, isSequential } = frame.local.start;
    const concurrency = isSequential === true ? 1 : list.places;
    this.#options = options;
    this.#list = list;
    this.#items = items;
    this.#then = then;
    this.#chains = Math.max(1, Math.min(concurrency, items.length));
    // A list inside a nested call is not distributed, and runs on that call's executor.
    const others = id.path === id.node ? shareExecutorsOf(schedule, id.node) : [];
    this.#others = others.slice(0, this.#chains - 1);
  }

  start(session: Session): Abort {
    const { step, whole, mayUseKeys } = this.#list;
    const { local, tally } = step.frame;
    const shares = this.#others.length + 1;
    const roomOf = this.#shareRoom(shares);
    if (shares > 1) local.lists.set(step.id.node, this);
    this.#others.forEach((executor, at) => {
      this.#options.ports.transport.send(executorAddress(executor), {
        type: 'executor.share',
        invocation: local.invocation,
        attempt: local.attempt,
        node: step.id.node,
        from: this.#options.executor,
        ...this.#shareOf(at + 1, shares),
        sources: step.sources.map((source) =>
          source.parameter === this.#list.port ? { parameter: source.parameter } : source,
        ),
        ...(mayUseKeys && whole.eachKey === undefined && { digests: whole.digests() }),
        traceRoom: roomOf(at + 1),
        ...local.knowledge,
        session,
      });
    });
    const ownTally = shares > 1 ? new CallTally({ left: roomOf(0) }) : tally;
    const list = { ...this.#list, step: { ...step, frame: { ...step.frame, tally: ownTally } } };
    const own = new Chains(list, this.#shareOf(0, shares), (end) => {
      if (ownTally !== tally) this.#addTally(ownTally.room.left, ownTally.omitted);
      // Waiting for a share must not count as progress, or a lost message would never be noticed.
      if (shares > 1) local.inProgress.delete(step.id.node);
      this.#take(0, end);
    });
    this.#own = own;
    own.start(session);
    return () => own.abort();
  }

  onShareEnded(message: MessageOf<'executor.share-ended'>): void {
    const { share, results, failed, session } = message;
    if (this.#ends.has(share)) return;
    this.#addTally(message.traceRoom, message.omittedCalls);
    this.#list.step.frame.local.learn(message);
    this.#take(share, { results, failed, isStopped: false, sessions: [session] });
  }

  /** Divides the trace budget among the shares. Other nodes keep what is left after one call per item. */
  #shareRoom(shares: number): (share: number) => number {
    const { room } = this.#list.step.frame.tally;
    const { left } = room;
    if (shares > 1) {
      room.left = Math.max(0, left - this.#items.length);
      this.#roomUsed = room.left;
    }
    return (share) => partOf(left, share, shares);
  }

  #addTally(left: number, omitted: number): void {
    this.#roomUsed -= left;
    this.#list.step.frame.tally.omitted += omitted;
  }

  #shareOf(share: number, shares: number): Share {
    const items = this.#items.filter((_, index) => index % shares === share);
    return { share, shares, items, chains: partOf(this.#chains, share, shares) };
  }

  #take(share: number, end: ShareEnd): void {
    const { frame, id } = this.#list.step;
    const shares = this.#others.length + 1;
    this.#ends.set(share, end);
    if (this.#ends.size < shares) {
      if (end.failed !== undefined) this.#stopAfter(end.failed.index);
      return;
    }
    if (shares > 1) {
      const { room } = frame.tally;
      room.left = Math.max(0, room.left - this.#roomUsed);
      frame.local.lists.delete(id.node);
      frame.local.inProgress.add(id.node);
    }
    const ends = Array.from({ length: shares }, (_, at) => must(this.#ends.get(at), 'a share'));
    const sessions = ends.flatMap((shareEnd) => shareEnd.sessions);
    const { session, outcome } = this.#options.join(frame.local, id, sessions);
    this.#then({ outcome: outcome ?? this.#outcomeOf(ends), session });
  }

  #stopAfter(index: number): void {
    const { frame, id } = this.#list.step;
    const { invocation, attempt } = frame.local;
    const limit = {
      type: 'executor.share-limit',
      invocation,
      attempt,
      node: id.node,
      index,
    } as const;
    this.#others.forEach((executor, at) => {
      if (!this.#ends.has(at + 1))
        this.#options.ports.transport.send(executorAddress(executor), limit);
    });
    this.#own?.stopAfter(index);
  }

  #outcomeOf(ends: readonly ShareEnd[]): CallOutcome {
    const { id } = this.#list.step;
    if (ends.some(({ isStopped }) => isStopped)) return STOPPED;
    const [first] = ends
      .flatMap(({ failed }) => failed ?? [])
      .toSorted((a, b) => a.index - b.index);
    if (first !== undefined)
      return { status: 'failed', failure: first.failure, isCatchable: first.isCatchable };
    const inside = ends[0]?.inside;
    if (inside !== undefined) return { status: 'pending', inside };
    const results = this.#items.map((_, index) =>
      must(ends[index % ends.length]?.results[Math.floor(index / ends.length)], 'a result'),
    );
    const value = `[${results.join()}]`;
    return value.length > COMPOSED_LENGTH_MAX
      ? failedAt(id, resultsTooLarge(id.path))
      : { status: 'returned', value };
  }
}
