/**
 * One machine's part in the joint log: it feeds its events to the controller, and merges all feeds while it
 * is the controller itself (docs/protocol.md#the-joint-log).
 */
import type { LogEntry } from '@stormglass/contract';
import { type Capsule, type Key, type MachineId, type SpaceId, spaceOf } from '@stormglass/core';
import { PeerUnreachable } from '@stormglass/control';
import type { MachineLinks, ServerHub } from '@stormglass/node';
import { type ClusterView, CONTROLLER, logBatch, logSummary } from '@stormglass/runtime';
import type { Logger } from 'pino';
import { JointMerge } from './joint-merge.ts';
import { type FeedTarget, type LogBatch, LogFeed } from './log-feed.ts';
import { type LogItem, readItems, writeItems } from './log-items.ts';
import { ReplacedBudget } from './replaced-budget.ts';
import { within } from './within.ts';

const OPEN = 'log.open';
const OFFER = 'log.offer';
const FLUSH = 'log.flush';
/** Time-out of `whenLogged`: a machine may be stopped, or far behind. */
const WAIT_MS_MAX = 2_000;

export interface JointLogOptions {
  readonly hub: Pick<ServerHub, 'inEventOrder' | 'whenLogged' | 'setLogBehind'>;
  readonly links: Pick<MachineLinks, 'self' | 'call' | 'serve' | 'onLink' | 'carryMarks'>;
  /** Microseconds since the cluster started. */
  readonly nowUs: () => number;
  readonly logger: Pick<Logger, 'warn'>;
}

/** Where the controller puts what all machines feed it. */
export interface JointOutput {
  readonly onEvent: (entry: LogEntry) => void;
  readonly onReplaced: (key: Key, before: Capsule) => void;
}

interface Collecting {
  readonly merge: JointMerge;
  readonly output: JointOutput;
  readonly stops: readonly (() => void)[];
}

export class JointLog {
  readonly #options: JointLogOptions;
  readonly #feed: LogFeed;
  readonly #budgets = new Map<SpaceId, ReplacedBudget>();
  #members: ClusterView['machines'] = [];
  #controller: MachineId | undefined;
  #term: number | undefined;
  #collecting: Collecting | undefined;

  constructor(options: JointLogOptions) {
    const { hub, links, logger } = options;
    this.#options = options;
    this.#feed = new LogFeed({
      onBehind: (isBehind) => hub.setLogBehind(isBehind),
      onSkipped: (runs) =>
        logger.warn({ runs }, 'the log was too far behind for the traces of runs'),
    });
    const add = (item: LogItem): void => hub.inEventOrder(() => this.#feed.add(item));
    links.carryMarks({
      onSent: (mark) => add({ type: 'sent', mark }),
      onReceived: ({ id, incarnation }, mark) =>
        add({ type: 'received', machine: id, incarnation, mark }),
    });
    links.serve(FLUSH, () => this.#flush());
  }

  /** Takes the next event of this machine, from its hub. */
  add(entry: LogEntry): void {
    this.#feed.add(entry);
  }

  addReplaced(key: Key, before: Capsule): void {
    if (this.#collecting !== undefined) {
      this.#collecting.output.onReplaced(key, before);
      return;
    }
    const space = spaceOf(key);
    const budget =
      this.#budgets.get(space) ?? new ReplacedBudget(() => this.#budgets.delete(space));
    const bytes = budget.take(before);
    this.#budgets.set(space, budget);
    if (bytes !== undefined) this.#feed.addReplaced([key, before], bytes);
  }

  /** Call this at each change of the membership. */
  follow({ machines, holders }: Pick<ClusterView, 'machines' | 'holders'>): void {
    this.#members = machines;
    this.#collecting?.merge.setMembers(machines);
    const holder = holders.get(CONTROLLER);
    if (holder?.machine === this.#controller && holder?.term === this.#term) return;
    this.#controller = holder?.machine;
    this.#term = holder?.term;
    this.#feedController();
  }

  /** Begins to merge, on the controller. Until then the machines keep their events. */
  collect(output: JointOutput): void {
    const { links, nowUs } = this.#options;
    const merge = new JointMerge({ admit: output.onEvent, nowUs });
    merge.setMembers(this.#members);
    const stops = [
      links.serve(OPEN, (body, from) => merge.open(from, readItems(logSummary.parse(body).lines))),
      links.serve(OFFER, (body, from) => {
        const { number, lines, replaced } = logBatch.parse(body);
        return this.#take(from, { number, replaced }, () => readItems(lines));
      }),
      links.onLink((machine, isUp) => {
        if (!isUp) merge.onUnreachable(machine);
      }),
    ];
    this.#collecting = { merge, output, stops };
    this.#feedController();
  }

  /**
   * Resolves when the log has the events of every invocation that any machine has answered so far, or
   * after two seconds. On a machine that does not collect, it resolves at once.
   */
  readonly whenLogged = async (): Promise<void> => {
    if (this.#collecting === undefined) return;
    await within(WAIT_MS_MAX, Promise.all(this.#members.map(({ id }) => this.#ask(id, FLUSH))));
  };

  /** Logs what has happened so far. The machines keep all later events for the next controller. */
  async stopCollecting(): Promise<void> {
    await this.whenLogged();
    for (const stop of this.#collecting?.stops ?? []) stop();
    this.#collecting?.merge.close();
    this.#collecting = undefined;
  }

  /** Gives the controller this machine's last events, within two seconds. */
  async close(): Promise<void> {
    await this.stopCollecting();
    if (this.#controller !== undefined && this.#controller !== this.#options.links.self.id)
      await within(WAIT_MS_MAX, this.#flush());
    this.#feed.feed(undefined);
  }

  async #flush(): Promise<void> {
    await this.#options.hub.whenLogged();
    await this.#feed.whenLogged();
  }

  #feedController(): void {
    this.#feed.feed(this.#controller === undefined ? undefined : this.#targetAt(this.#controller));
  }

  #targetAt(controller: MachineId): FeedTarget {
    // The controller's own events need no other form.
    if (controller === this.#options.links.self.id)
      return {
        open: (summary) =>
          Promise.resolve(this.#collecting?.merge.open(controller, summary) ?? false),
        offer: (batch) => this.#take(controller, batch, () => batch.items),
      };
    return {
      open: (summary) => this.#ask(controller, OPEN, { lines: writeItems(summary) }),
      offer: ({ number, items, replaced }) =>
        this.#ask(controller, OFFER, { number, lines: writeItems(items), replaced }),
    };
  }

  #take(
    from: MachineId,
    { number, replaced }: Omit<LogBatch, 'items'>,
    read: () => readonly LogItem[],
  ): Promise<boolean> {
    if (this.#collecting === undefined) return Promise.resolve(false);
    const { merge, output } = this.#collecting;
    for (const [key, before] of replaced) output.onReplaced(key, before);
    return merge.offer(from, number, read);
  }

  /** Resolves with whether the machine has answered `true`. */
  async #ask(machine: MachineId, topic: string, body?: unknown): Promise<boolean> {
    try {
      return (await this.#options.links.call(machine, topic, body)) === true;
    } catch (error) {
      if (error instanceof PeerUnreachable) return false;
      throw error;
    }
  }
}
