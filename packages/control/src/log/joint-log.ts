/**
 * One machine's part in the joint log: it feeds its events to the controller, and merges all feeds while it
 * is the controller itself (docs/internals/machines.md#the-joint-log).
 */
import type { LogEntry } from '@stormglass/contract';
import type { Calls } from '../ports/calls.ts';
import type { Peers } from '../ports/peers.ts';
import type { ControlPorts } from '../ports/ports.ts';
import { within } from '../ports/within.ts';
import type { LogItem } from '../protocol/log-items.ts';
import type { ClosedEvents } from '../protocol/closed-batches.ts';
import {
  closeEvents,
  type ClosedGroup,
  concernsController,
  type EventPacker,
} from './closed-group.ts';
import { FLUSH_FEED, OFFER_BATCH, OFFER_CLOSED, OPEN_FEED } from '../protocol/log-topics.ts';
import { JointMerge } from './joint-merge.ts';
import { type FeedTarget, type LogBatch, LogFeed } from './log-feed.ts';
import { ReplacedBudget } from './replaced-budget.ts';
import { type Capsule, type Key, type MachineId, type SpaceId, spaceOf } from '@stormglass/core';
import { type ClusterView, CONTROLLER, type MachinePeer } from '@stormglass/runtime';

/** Timeout of `whenLogged`: a machine may be stopped, or far behind. */
const WAIT_MS_MAX = 2_000;
/** A mark divided by this is its round. */
const MARKS_PER_ROUND = 2 ** 16;

/** Collects the events of all of this machine's processes. */
interface Hub {
  /** Runs `step` in order with the machine's events. */
  readonly inEventOrder: (step: () => void) => void;
  readonly whenLogged: () => Promise<unknown>;
  readonly setLogBehind: (isBehind: boolean) => void;
}

export interface MarkedLinks extends Pick<Peers, 'onLink'> {
  readonly self: Pick<MachinePeer, 'id'>;
  readonly carryMarks: (listener: {
    readonly onSent: (mark: number) => void;
    readonly onReceived: (from: MachinePeer, mark: number) => void;
  }) => void;
  /**
   * Advances the mark, so that later messages carry at least `mark`. First reports the current mark if it is
   * in use.
   */
  readonly skipMarksTo: (mark: number) => void;
}

export interface JointLogOptions {
  readonly hub: Hub;
  readonly links: MarkedLinks;
  readonly calls: Calls;
  readonly packer: EventPacker;
  readonly ports: Pick<ControlPorts, 'timers' | 'turns'>;
  /** Microseconds since the cluster started. */
  readonly nowUs: () => number;
  /** Receives the number of runs whose traces were dropped because the log was too far behind. */
  readonly onSkipped: (runs: number) => void;
}

/** The destination, on the controller, of the events from all machines. */
export interface JointOutput {
  readonly onEvent: (entry: LogEntry) => void;
  /** Returns false if somebody needs the individual events, which then go to `onEvent`. */
  readonly onClosed: (group: ClosedGroup) => boolean;
  readonly onReplaced: (key: Key, before: Capsule) => void;
}

interface Collecting {
  readonly merge: JointMerge;
  readonly output: JointOutput;
  readonly term: AbortController;
}

export class JointLog {
  readonly #options: JointLogOptions;
  readonly #feed: LogFeed;
  readonly #budgets = new Map<SpaceId, ReplacedBudget>();
  #members: ClusterView['machines'] = [];
  #controller: MachineId | undefined;
  #term: number | undefined;
  #collecting: Collecting | undefined;
  #closesBatches = false;
  #round = 0;
  /** The number of rounds whose end is still queued behind earlier events. */
  #endingRounds = 0;

  constructor(options: JointLogOptions) {
    const { hub, links, calls, ports, onSkipped } = options;
    this.#options = options;
    this.#feed = new LogFeed({
      onBehind: (isBehind) => hub.setLogBehind(isBehind),
      onRoundDue: () => {
        if (this.#endingRounds === 0) this.#enterRound(this.#round + 1);
      },
      timers: ports.timers,
      onSkipped,
    });
    const add = (item: LogItem): void => hub.inEventOrder(() => this.#feed.add(item));
    links.carryMarks({
      onSent: (mark) => add({ type: 'sent', mark }),
      onReceived: ({ id, incarnation }, mark) => {
        this.#enterRound(Math.floor(mark / MARKS_PER_ROUND));
        add({ type: 'received', machine: id, incarnation, mark });
      },
    });
    calls.serve(FLUSH_FEED, () => this.#flush());
  }

  /**
   * Takes the next event of this machine, from its hub.
   * @param isMasked false while this machine lacks the secrets, so that the controller has to mask them
   */
  add(entry: LogEntry, isMasked: boolean): void {
    this.#feed.add(entry, !isMasked || concernsController(entry));
  }

  addReplaced(key: Key, before: Capsule): void {
    if (this.#collecting !== undefined) {
      this.#collecting.output.onReplaced(key, before);
      return;
    }
    const space = spaceOf(key);
    const budget =
      this.#budgets.get(space) ??
      new ReplacedBudget(this.#options.ports.timers, () => this.#budgets.delete(space));
    const bytes = budget.take(before);
    this.#budgets.set(space, budget);
    if (bytes !== undefined) this.#feed.addReplaced([key, before], bytes);
  }

  /** Call this at each change of the membership. */
  follow({ machines, holders }: ClusterView): void {
    this.#closesBatches = machines.length > 1;
    this.#members = machines;
    this.#collecting?.merge.setMembers(machines);
    const holder = holders.get(CONTROLLER);
    if (holder?.machine === this.#controller && holder?.term === this.#term) return;
    this.#controller = holder?.machine;
    this.#term = holder?.term;
    this.#feedController();
  }

  /** Starts merging the feeds. Call on the controller. Until then, the machines buffer their events. */
  collect(output: JointOutput): void {
    const { links, calls, ports, nowUs, packer } = this.#options;
    const term = new AbortController();
    const { signal } = term;
    const merge = new JointMerge({
      ...{ ...ports, signal, nowUs },
      admit: output.onEvent,
      admitClosed: output.onClosed,
      decompress: packer.decompress,
    });
    merge.setMembers(this.#members);
    calls.serve(OPEN_FEED, (summary, from) => merge.open(from, summary), signal);
    calls.serve(
      OFFER_BATCH,
      ({ number, read, replaced }, from) => {
        for (const [key, before] of replaced) output.onReplaced(key, before);
        return merge.offer(from, number, read);
      },
      signal,
    );
    calls.serve(
      OFFER_CLOSED,
      ({ number, closed, replaced }, from) => {
        for (const [key, before] of replaced) output.onReplaced(key, before);
        // Copy the bytes, because a view would keep the link's whole read buffer alive.
        const [bytes, terms] = [new Uint8Array(closed.bytes), new Uint8Array(closed.terms)];
        return merge.offer(from, number, () => ({ ...closed, bytes, terms }));
      },
      signal,
    );
    const stopListening = links.onLink((machine, isUp) => {
      if (!isUp) merge.onUnreachable(machine);
    });
    signal.addEventListener('abort', stopListening);
    this.#collecting = { merge, output, term };
    this.#feedController();
  }

  /**
   * Resolves when the log has the events of every invocation that any machine has answered so far, or
   * after two seconds. On a machine that does not collect, it resolves immediately.
   */
  readonly whenLogged = async (): Promise<void> => {
    if (this.#collecting === undefined) return;
    const { calls, ports } = this.#options;
    const flushes = this.#members.map(({ id }) => calls.call(id, FLUSH_FEED, undefined));
    await within(ports.timers, WAIT_MS_MAX, Promise.all(flushes));
  };

  /** Logs all events so far, then stops. The machines buffer later events for the next controller. */
  async stopCollecting(): Promise<void> {
    await this.whenLogged();
    this.#collecting?.term.abort();
    this.#collecting = undefined;
  }

  /** Sends this machine's last events to the controller, waiting at most two seconds. */
  async close(): Promise<void> {
    await this.stopCollecting();
    if (this.#controller !== undefined && this.#controller !== this.#options.links.self.id)
      await within(this.#options.ports.timers, WAIT_MS_MAX, this.#flush());
    this.#feed.feed(undefined);
  }

  async #flush(): Promise<void> {
    this.#enterRound(this.#round + 1);
    await this.#options.hub.whenLogged();
    await this.#feed.whenLogged();
  }

  /**
   * Ends the current round. A machine does this before it logs a mark received from a later round. So no
   * batch depends on a later round, and the controller waits at most one round for a complete group.
   */
  #enterRound(round: number): void {
    if (round <= this.#round) return;
    const { links, hub } = this.#options;
    this.#round = round;
    links.skipMarksTo(round * MARKS_PER_ROUND);
    this.#endingRounds += 1;
    hub.inEventOrder(() => {
      this.#endingRounds -= 1;
      this.#feed.endRound();
    });
  }

  #close({ items, mustBeOpen }: LogBatch): ClosedEvents | undefined {
    const { links, packer } = this.#options;
    return this.#closesBatches && !mustBeOpen
      ? closeEvents(items, links.self.id, packer)
      : undefined;
  }

  #feedController(): void {
    this.#feed.feed(this.#controller === undefined ? undefined : this.#targetAt(this.#controller));
  }

  #targetAt(controller: MachineId): FeedTarget {
    const { calls } = this.#options;
    return {
      open: async (summary) => (await calls.call(controller, OPEN_FEED, summary)) === true,
      offer: async (batch) => {
        const { number, items, replaced } = batch;
        const closed = this.#close(batch);
        const isLogged = await (closed === undefined
          ? calls.call(controller, OFFER_BATCH, { number, read: () => items, replaced })
          : calls.call(controller, OFFER_CLOSED, { number, closed, replaced }));
        return isLogged === true;
      },
    };
  }
}
