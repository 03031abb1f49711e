/**
 * Runs one share of a list on this executor. A *chain* runs items one after another in the same session,
 * taking the next free item whenever it finishes an item. So clocks grow with the number of chains, not with
 * the length of the list.
 *
 * Items begin in order, and a failure stops only later items. So a list always fails with the failure of its
 * first failing item, however it is split into shares.
 *
 * An item that waits still counts against `concurrency`, and a list with waits is not split into shares. So
 * the next segment first reaches the items that have already begun.
 *
 * Items that return synchronously use a single chain, since they could not overlap on the thread anyway. They
 * run one after another within a single entry into the isolate (ADR 43).
 *
 * In a sequential attempt, items that have already sent unsafe requests run before the others. They then read
 * the same values as when they ran in parallel, and so make the same requests.
 */
import {
  type EncodedValue,
  errorOfFailure,
  type Failure,
  itemNameOf,
  type ListOfItems,
  must,
  nestedCallId,
  type Session,
} from '@stormglass/core';
import { COMPOSED_LENGTH_MAX } from '../../limits.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { type GivenOutcomes, STATE, textOf } from '../../protocol/values/given.ts';
import {
  type DoneItems,
  doneItemsOf,
  type LoadedParts,
  nextUndone,
  resultsIn,
  withDoneItems,
} from '../../protocol/values/item-results.ts';
import type { CallEnd } from '../attempt/call-end.ts';
import type { TakeNext } from '../call-runner.ts';
import { recalled } from '../attempt/given-calls.ts';
import { type RunStep, type Step, Steps, withValue } from './frame.ts';

/** Every `shares`th item of a list, beginning at the index `share`. */
export type Share = Pick<MessageOf<'executor.share'>, 'share' | 'shares' | 'items' | 'chains'>;

export interface ShareEnd {
  /** One result per item, unless an item has failed or the share was stopped. */
  readonly results: EncodedValue[];
  readonly failed: MessageOf<'executor.share-ended'>['failed'];
  /** The attempt is over, or the share was aborted. */
  readonly isStopped: boolean;
  /** If an item is pending: the share's part of the checkpoint. */
  readonly inside?: GivenOutcomes | undefined;
  /** One session per chain. */
  readonly sessions: readonly Session[];
}

export interface ListCall {
  /** The node's own call. */
  readonly step: Step;
  readonly port: string;
  readonly whole: ListOfItems;
  readonly continuesOnError: boolean;
  /** How many items may have begun and not ended. */
  readonly places: number;
  /**
   * The indexes of the items that run before the others. Such a list has one chain, and none of its items
   * waits.
   */
  readonly ahead: ReadonlySet<number>;
  /**
   * Whether the items can run within one entry into the isolate: they return synchronously and read no keys.
   */
  readonly sharesEntries: boolean;
  /** Whether the items have access to `cloud.invocation.key`. */
  readonly mayUseKeys: boolean;
  readonly runItem: RunStep;
  readonly loadParts: (parts: string[], then: (loaded: LoadedParts) => void) => void;
}

export const resultsTooLarge = (path: string): Failure => ({
  type: 'value-too-large',
  node: path,
  detail: `The results of ${path} take more than ${COMPOSED_LENGTH_MAX / 2 ** 20} MB as JSON. Return less.`,
});

/** The indexes of the list's items that are, or contain, one of these calls. */
export const itemsAmong = (list: string, paths: readonly string[] = []): ReadonlySet<number> =>
  new Set(
    paths
      .filter((path) => path.startsWith(`${list}[`))
      .map((path) => Number.parseInt(path.slice(list.length + 1), 10)),
  );

interface Chain {
  readonly steps: Steps;
  /** The index in the list of the chain's latest item. */
  index: number;
  /** That item's position in the share. */
  at: number;
}

export class Chains {
  readonly #list: ListCall;
  readonly #share: Share;
  readonly #then: (end: ShareEnd) => void;
  readonly #running = new Set<Chain>();
  readonly #sessions: Session[] = [];
  /** A sparse array, with holes for the items that are pending or in `#done`. */
  readonly #results: EncodedValue[] = [];
  /** The items that earlier segments have finished. */
  readonly #done: DoneItems | undefined;
  /** The outcomes that the pending items have left for the checkpoint. */
  readonly #pending: GivenOutcomes[] = [];
  /** Concurrency slots that no chain uses, since a sequential attempt has only one chain. */
  #sparePlaces: number;
  #length: number;
  /** The items that run before the others and have not begun yet. */
  readonly #ahead: Iterator<number, undefined>;
  #begun = 0;
  /** Items beyond this index of the list are not needed. */
  #lastIndex = Infinity;
  #failed: ShareEnd['failed'];
  #isStopped = false;

  constructor(list: ListCall, share: Share, then: (end: ShareEnd) => void) {
    const { step } = list;
    const frame = { ...step.frame, width: step.frame.width * share.chains };
    this.#list = { ...list, step: { ...step, frame } };
    this.#share = share;
    this.#done = doneItemsOf(frame.given, step.id.path);
    this.#length = this.#done?.length ?? 0;
    this.#sparePlaces = list.places - share.chains;
    this.#then = then;
    this.#ahead = list.ahead
      .values()
      .filter((at) => at < share.items.length && at <= this.#lastIndex);
  }

  start(session: Session): void {
    const length = Math.min(this.#share.chains, this.#list.sharesEntries ? 1 : Infinity);
    const chains = Array.from({ length }, () => ({ steps: new Steps(), index: -1, at: -1 }));
    for (const chain of chains) this.#running.add(chain);
    for (const chain of chains) this.#next(chain, session);
  }

  /** Stops the items beyond this index of the list. */
  stopAfter(index: number): void {
    this.#lastIndex = Math.min(this.#lastIndex, index);
    for (const chain of [...this.#running]) if (chain.index > index) chain.steps.abort();
  }

  abort(): void {
    this.#isStopped = true;
    this.stopAfter(-1);
  }

  #next(chain: Chain, session: Session): void {
    const { step, port, whole, continuesOnError, runItem } = this.#list;
    const { share, shares, items } = this.#share;
    this.#passEnded();
    const ahead = this.#ahead.next().value;
    const at = ahead ?? this.#begun;
    const index = share + at * shares;
    if (at === items.length || index > this.#lastIndex) {
      this.#end(chain, session);
      return;
    }
    if (ahead === undefined) this.#begun += 1;
    chain.index = index;
    chain.at = at;
    const value = must(items[at], 'an item');
    const sources = withValue(step.sources, port, value);
    const name = whole.eachKey === undefined ? undefined : itemNameOf(value, whole.eachKey);
    const item = {
      frame: step.frame,
      id: nestedCallId(step.id, `[${index}]`, { list: whole, index, name }),
      sources,
      mayDrop: continuesOnError,
      next: this.#list.sharesEntries ? this.#takeNextIn(chain, sources) : undefined,
    };
    chain.steps.next(() =>
      runItem(item, session, (end) => {
        const last = chain.index;
        chain.index = -1;
        const isFatal = end.outcome.status === 'failed' && !end.outcome.isCatchable;
        if (last <= this.#lastIndex || isFatal) this.#take(chain.at, last, end);
        if (end.outcome.status === 'pending') this.#sparePlaces -= 1;
        if (end.outcome.status === 'pending' && this.#sparePlaces < 0)
          this.#end(chain, end.session);
        else this.#next(chain, end.session);
      }),
    );
  }

  /**
   * The fast path for items that share an entry. It declines whenever `#take` or `#passEnded` would have more
   * to do.
   */
  #takeNextIn(chain: Chain, sources: Step['sources']): TakeNext {
    const { frame, id: listId } = this.#list.step;
    const { share, shares, items } = this.#share;
    const isTraced = frame.local.trace;
    const [traced, untraced] = [
      { ...frame, isTraced: true },
      { ...frame, isTraced: false },
    ];
    const portAt = sources.findIndex(({ parameter }) => parameter === this.#list.port);
    const others = sources.map((source) => ('ref' in source ? undefined : source.value));
    return (result = 'null') => {
      const at = this.#begun;
      const index = share + at * shares;
      if (at === items.length || index > this.#lastIndex || this.#done !== undefined)
        return undefined;
      const id = nestedCallId(listId, `[${index}]`);
      if (this.#length + result.length > COMPOSED_LENGTH_MAX || frame.given?.has(id.path) === true)
        return undefined;
      this.#results[chain.at] = result;
      this.#length += result.length;
      this.#begun += 1;
      chain.index = index;
      chain.at = at;
      const nesting = isTraced && frame.tally.take() ? traced : untraced;
      return { id, values: others.with(portAt, items[at]), nesting };
    };
  }

  /**
   * Skips the next items as long as they are among those that run first, or earlier segments have their
   * results.
   */
  #passEnded(): void {
    const { frame, id } = this.#list.step;
    const { share, shares, items } = this.#share;
    while (this.#begun < items.length) {
      const index = share + this.#begun * shares;
      if (this.#list.ahead.has(index)) {
        this.#begun += 1;
        continue;
      }
      if (frame.given === undefined) return;
      const undone = nextUndone(this.#done, index);
      if (undone > index) {
        this.#begun = Math.min(items.length, Math.ceil((undone - share) / shares));
        continue;
      }
      const outcome = recalled(frame.given, `${id.path}[${index}]`);
      if (outcome?.status !== 'returned' || index > this.#lastIndex) return;
      this.#begun += 1;
      this.#take(this.#begun - 1, index, { outcome });
    }
  }

  #take(at: number, index: number, { outcome }: Pick<CallEnd, 'outcome'>): void {
    if (outcome.status === 'pending') {
      this.#pending.push(outcome.inside);
      return;
    }
    if (outcome.status === 'stopped') {
      this.abort();
      return;
    }
    if (outcome.status === 'failed' && !(outcome.isCatchable && this.#list.continuesOnError)) {
      this.#fail(outcome.isCatchable ? index : -1, outcome);
      return;
    }
    const result =
      outcome.status === 'failed'
        ? JSON.stringify({ error: errorOfFailure(outcome.failure) })
        : (outcome.value ?? 'null');
    this.#results[at] = result;
    this.#length += result.length;
    if (this.#length > COMPOSED_LENGTH_MAX)
      this.#fail(index, { failure: resultsTooLarge(this.#list.step.id.path), isCatchable: true });
  }

  /** @param index -1 for a failure that ends the run, which takes precedence over all others */
  #fail(
    index: number,
    { failure, isCatchable }: Omit<NonNullable<ShareEnd['failed']>, 'index'>,
  ): void {
    this.#failed = { index, failure, isCatchable };
    this.stopAfter(index);
  }

  #end(chain: Chain, session: Session): void {
    this.#running.delete(chain);
    this.#sessions.push(session);
    if (this.#running.size > 0) return;
    const isWhole = this.#pending.length === 0 && this.#lastIndex === Infinity;
    if (!isWhole || this.#done === undefined) this.#report();
    else if (this.#done.parts.length === 0) this.#reportWith({ texts: [] });
    else this.#list.loadParts(this.#done.parts, (loaded) => this.#reportWith(loaded));
  }

  /** Adds the results of the earlier segments. */
  #reportWith(loaded: LoadedParts): void {
    const { frame, id } = this.#list.step;
    const { share, shares } = this.#share;
    if ('failure' in loaded) this.#fail(-1, { failure: loaded.failure, isCatchable: false });
    else {
      const texts = [...loaded.texts, textOf(frame.given?.get(id.path + STATE.results)) ?? ''];
      for (const [index, result] of texts.flatMap(resultsIn))
        if (index % shares === share) this.#results[(index - share) / shares] = result;
    }
    this.#report();
  }

  #report(): void {
    this.#then({
      results: this.#lastIndex === Infinity ? this.#results : [],
      failed: this.#failed,
      isStopped: this.#isStopped,
      sessions: this.#sessions,
      inside: this.#pending.length === 0 ? undefined : this.#checkpoint(),
    });
  }

  #checkpoint(): GivenOutcomes {
    const { id, frame } = this.#list.step;
    const results = new Map<number, EncodedValue>();
    // `forEach` skips the holes.
    this.#results.forEach((result, index) => results.set(index, result));
    const ended = withDoneItems(frame.given, id.path, results);
    return new Map([...this.#pending.flatMap((one) => [...one]), ...ended]);
  }
}
