/**
 * The server's end of all links to workers: the Transport and EventSink ports of the roles that
 * live in the server, and the merge of everybody's events into one causal order.
 */
import { logEntry, type LogEntry } from '@stormglass/contract';
import type { WorkerId } from '@stormglass/core';
import {
  CausalKnowledge,
  CausalMerge,
  type LinkFrameOf,
  type RoleMessage,
  SERVER_SOURCE,
  type Source,
  SentCauses,
} from '@stormglass/runtime';
import type { Clock, EventSink } from '@stormglass/runtime';
import { readEventLines } from './event-lines.ts';
import { UNTAKEN_LENGTH_MAX } from './event-outbox.ts';
import { LinkTransport } from './link-transport.ts';
import type { Log } from '../log.ts';
import { RoleLink } from './role-link.ts';
import type { SocketLink } from './socket-link.ts';
import { workerOfAddress } from './worker-of-address.ts';

/** How long events wait before they go into the log; a viewer does not see the difference. */
const LOG_DELAY_MS = 5;
/** A worker that computes may keep its events back for long. */
const LOG_WAIT_MS_MAX = 2_000;
/** Whenever so many more characters of its events are dealt with, a worker gets to know. */
const TAKEN_LENGTH_STEP = UNTAKEN_LENGTH_MAX / 16;
/** How long the log may keep the thread at a time, */
const LOG_SLICE_MS_MIN = 1;
/**
 * and how long when much waits: new requests then wait a little for the log, instead of the log
 * falling behind them for ever.
 */
const LOG_SLICE_MS_MAX = 10;
/** Characters of events for which a slice gets a millisecond more. */
const LENGTH_PER_SLICE_MS = 512 * 1024;

export interface ServerHubOptions {
  readonly clock: Clock;
  readonly log: Log;
  /** For the roles of the server and of every worker. */
  readonly omitsPreviews?: boolean | undefined;
  /** Every event of the cluster, in an order in which no event comes before one that caused it. */
  readonly onEvent: (told: LogEntry) => void;
}

/** A worker at the other end of a link. */
export interface Attachment {
  readonly worker: WorkerId;
  readonly source: Source;
  readonly link: RoleLink;
  /** Characters of event lines that were dealt with, and how many of them the worker knows of. */
  taken: number;
  toldTaken: number;
}

export class ServerHub {
  readonly transport: LinkTransport;
  readonly events: EventSink;
  readonly #knowledge = new CausalKnowledge(SERVER_SOURCE);
  readonly #ownTold = new SentCauses(this.#knowledge, SERVER_SOURCE);
  readonly #merge: CausalMerge;
  readonly #links = new Map<string, Attachment>();
  #steps: (() => void)[] = [];
  /** Characters of events that wait in the steps. */
  #waitingLength = 0;
  #emitted = 0;
  /** How many of the server's own events are in the log, and who waits for which count. */
  #logged = 0;
  readonly #waiters: { readonly count: number; readonly wake: () => void }[] = [];

  constructor({ clock, log, onEvent, omitsPreviews }: ServerHubOptions) {
    this.#merge = new CausalMerge({
      admit: (told) => {
        onEvent(told);
        if (told.worker === undefined) this.#onOwnLogged();
      },
      overflowed: (events) => log.warn({ events }, 'events are logged without their causes'),
    });
    this.#merge.open(SERVER_SOURCE);
    this.transport = new LinkTransport({ sendOut: (to, message) => this.#sendOut(to, message) });
    this.events = {
      emit: (event, at) => {
        const causes = this.#ownTold.next();
        this.#knowledge.countEmitted(1);
        const first = this.#emitted;
        this.#emitted += 1;
        this.#merge.offer(SERVER_SOURCE, first, [logEntry(at ?? clock.nowUs(), event)], causes);
      },
      isListening: () => true,
      omitsPreviews,
    };
  }

  /** Resolves when the server's events so far are in the log, and so all that caused them. */
  async whenLogged(): Promise<void> {
    if (this.#logged >= this.#emitted) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, LOG_WAIT_MS_MAX);
    this.#waiters.push({ count: this.#emitted, wake: resolve });
    await promise;
    clearTimeout(timer);
  }

  #onOwnLogged(): void {
    this.#logged += 1;
    while ((this.#waiters[0]?.count ?? Infinity) <= this.#logged) this.#waiters.shift()?.wake();
  }

  /** From now on messages to the worker's roles go over this link. */
  attach(worker: WorkerId, source: Source, socket: SocketLink): Attachment {
    const link = new RoleLink(socket, this.#knowledge);
    const attachment: Attachment = { worker, source, link, taken: 0, toldTaken: 0 };
    this.#merge.open(source);
    this.#links.set(worker, attachment);
    return attachment;
  }

  /**
   * The link is closed: the worker's events that are not here are lost. `drained` is called when
   * those that are here are in the log, so that nobody has to remember this source any more.
   */
  detach(worker: string, { source }: Attachment, drained: () => void): void {
    if (this.#links.get(worker)?.source === source) this.#links.delete(worker);
    this.#later(() =>
      this.#merge.lose(source, () => {
        this.#knowledge.forget(source);
        drained();
      }),
    );
  }

  onMessage({ source, link }: Attachment, frame: LinkFrameOf<'message'>): void {
    const { causes } = frame;
    if (causes !== undefined) {
      this.#later(() => this.#merge.require(source, causes));
      this.#knowledge.learn(causes);
      link.heard(causes);
    }
    this.transport.receive(frame.to, frame.message);
  }

  /** `refused` hears of events that are not the next ones: this worker cannot be followed. */
  onEvents(from: Attachment, frame: LinkFrameOf<'events'>, refused: () => void): void {
    const { worker, source, link } = from;
    const { first, count, lines, causes } = frame;
    const known = new Map(causes).set(source, first + count);
    this.#knowledge.learn(known);
    link.heard(known);
    this.#waitingLength += lines.length;
    this.#later(() => {
      this.#waitingLength -= lines.length;
      const told =
        first === this.#merge.offeredBy(source) ? readEventLines(lines, count, worker) : undefined;
      if (told === undefined) refused();
      else this.#merge.offer(source, first, told, causes);
      this.#tellTaken(from, lines.length);
    });
  }

  #tellTaken(from: Attachment, length: number): void {
    from.taken += length;
    if (from.taken - from.toldTaken < TAKEN_LENGTH_STEP) return;
    from.toldTaken = from.taken;
    from.link.socket.send({ type: 'events-taken', length: from.taken });
  }

  /**
   * What concerns the log waits until the messages that came with it are dealt with, so that nobody's
   * answer waits for it. In the order it came.
   */
  #later(step: () => void): void {
    this.#steps.push(step);
    if (this.#steps.length === 1) setTimeout(this.#takeSteps, LOG_DELAY_MS);
  }

  /** A slice at a time: a busy log must not keep requests waiting. */
  readonly #takeSteps = (): void => {
    const wantedMs = LOG_SLICE_MS_MIN + this.#waitingLength / LENGTH_PER_SLICE_MS;
    const untilMs = performance.now() + Math.min(LOG_SLICE_MS_MAX, wantedMs);
    let taken = 0;
    for (const step of this.#steps) {
      step();
      taken += 1;
      if (performance.now() > untilMs) break;
    }
    this.#steps.splice(0, taken);
    if (this.#steps.length > 0) setImmediate(this.#takeSteps);
  };

  #sendOut(to: string, message: RoleMessage): boolean {
    const worker = workerOfAddress(to);
    const attachment = worker === undefined ? undefined : this.#links.get(worker);
    attachment?.link.sendMessage(to, message);
    return attachment !== undefined;
  }
}
