/**
 * The server's end of all links to workers: the Transport and EventSink ports of the roles that
 * live in the server, and the merge of everybody's events into one causal order.
 */
import { logEntry, type LogEntry, NumberedHits } from '@stormglass/contract';
import type { WorkerId } from '@stormglass/core';
import {
  type Address,
  CausalKnowledge,
  CausalMerge,
  type Causes,
  type Clock,
  type EventSink,
  hasRoomForMail,
  Lane,
  type LinkFrame,
  type LinkFrameOf,
  LinkTransport,
  PUSH_BACKLOG_BYTES_MAX,
  type RoleMessage,
  SentCauses,
  SERVER_SOURCE,
  type Source,
  workerOfAddress,
} from '@stormglass/runtime';
import type { Log } from '../log.ts';
import { inLaterTurn, turns } from '../turns.ts';
import { BACKLOG_LENGTH_MAX, readEventLines } from './event-outbox.ts';
import type { Link } from './link.ts';

/** Events are logged after this delay, so that replies go first. Viewers do not notice it. */
const LOG_DELAY_MS = 5;
/** Timeout of `whenLogged`: a worker that is computing can hold its events back for a long time. */
const LOG_WAIT_MS_MAX = 2_000;
/** A worker's events are acknowledged in steps of this many characters. */
const ACK_LENGTH_STEP = BACKLOG_LENGTH_MAX / 16;

export interface ServerHubOptions {
  readonly clock: Clock;
  readonly log: Log;
  /** Leaves value previews out of events, in the server and in every worker. */
  readonly omitsPreviews?: boolean | undefined;
  /** Receives every event of the cluster in causal order. */
  readonly onEvent: (entry: LogEntry) => void;
}

/** The way to the roles and workers of other machines. */
export interface Relay {
  /** Returns false if the message is dropped. It must not hand the message back to this hub. */
  readonly sendOut: (to: Address, message: RoleMessage) => boolean;
  readonly backlogBytes: (to: Address) => number;
}

/** The hub's state for one attached worker. */
export interface Attachment {
  readonly worker: WorkerId;
  readonly source: Source;
  readonly link: Link;
  /** When the last frame arrived, on the `performance.now` clock. */
  lastFrameAtMs: number;
  /** Characters of the worker's events that have been processed, and that have been acknowledged. */
  processedLength: number;
  ackedLength: number;
  /** The causes that frames have carried since the worker's last batch; its next batch waits for them. */
  causes: Map<Source, number>;
  /** The versions that the worker's run lines name by number. */
  readonly hits: NumberedHits;
}

/**
 * Pushes and mail are held back from a worker that does not read. A sender on another machine cannot see
 * that, so they are dropped here; renewals and retries make up for them.
 */
export function hasRoom({ backlogBytes }: Link, message: RoleMessage): boolean {
  if (message.type === 'executor.deliver') return hasRoomForMail(backlogBytes, message.message);
  const isPush = message.type === 'cache.update' || message.type === 'cache.updates';
  return !isPush || backlogBytes < PUSH_BACKLOG_BYTES_MAX;
}

export class ServerHub {
  readonly transport: LinkTransport;
  readonly events: EventSink;
  readonly #knowledge = new CausalKnowledge(SERVER_SOURCE);
  readonly #ownCauses = new SentCauses(this.#knowledge, SERVER_SOURCE);
  readonly #merge: CausalMerge<LogEntry | (() => void)>;
  readonly #links = new Map<string, Attachment>();
  /** Steps of the log that wait for {@link LOG_DELAY_MS} to pass. */
  readonly #delayed: (() => void)[] = [];
  readonly #logSteps = new Lane(turns);
  #relay: Relay | undefined;
  #isLogBehind = false;
  #emitted = 0;
  /** How many of the server's own events are in the log. */
  #logged = 0;
  readonly #waiters: { readonly count: number; readonly wake: () => void }[] = [];

  constructor({ clock, log, onEvent, omitsPreviews }: ServerHubOptions) {
    this.#merge = new CausalMerge({
      admit: (entry) => {
        if (typeof entry === 'function') entry();
        else onEvent(entry);
        if (typeof entry === 'function' || entry.worker === undefined) this.#onOwnLogged();
      },
      eventsIn: (entry) => (typeof entry === 'function' ? 1 : entry.count),
      overflowed: (events) => log.warn({ events }, 'events are logged without their causes'),
      later: inLaterTurn,
    });
    this.#merge.open(SERVER_SOURCE);
    this.transport = new LinkTransport({
      sendOut: (to, message) => this.#sendOut(to, message),
      backlogBytes: (to) => this.#linkTo(to)?.backlogBytes ?? this.#relay?.backlogBytes(to) ?? 0,
    });
    this.events = {
      emit: (event, at) => this.#offerOwn(logEntry(at ?? clock.nowUs(), event)),
      isListening: () => true,
      omitsPreviews,
    };
  }

  /** Passes on the messages, also those of workers, that are for no role or worker of this machine. */
  relayWith(relay: Relay): void {
    this.#relay = relay;
  }

  /**
   * Resolves when the server's events so far, and hence their causes, are in the log, or after {@link
   * LOG_WAIT_MS_MAX}.
   */
  async whenLogged(): Promise<void> {
    if (this.#logged >= this.#emitted) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, LOG_WAIT_MS_MAX);
    this.#waiters.push({ count: this.#emitted, wake: resolve });
    await promise;
    clearTimeout(timer);
  }

  /**
   * Runs the step between two calls of `onEvent`: after the events that this process knows of, and before
   * all that it causes from now on.
   */
  inEventOrder(step: () => void): void {
    this.#offerOwn(step);
  }

  /** While the log that takes this machine's events is behind, the workers thin their traces. */
  setLogBehind(isBehind: boolean): void {
    this.#isLogBehind = isBehind;
    for (const attachment of this.#links.values()) this.#sendAck(attachment);
  }

  #offerOwn(entry: LogEntry | (() => void)): void {
    const causes = this.#ownCauses.next();
    this.#knowledge.countEmitted(1);
    const first = this.#emitted;
    this.#emitted += 1;
    this.#merge.offer(SERVER_SOURCE, first, [entry], causes);
  }

  #onOwnLogged(): void {
    this.#logged += 1;
    while ((this.#waiters[0]?.count ?? Infinity) <= this.#logged) this.#waiters.shift()?.wake();
  }

  /**
   * Takes over the link: routes messages in both directions and logs the worker's events. All other
   * frames go to `onControl`.
   */
  attach(
    worker: WorkerId,
    source: Source,
    link: Link,
    onControl: (frame: LinkFrame) => void,
  ): Attachment {
    const attachment: Attachment = {
      worker,
      source,
      link,
      lastFrameAtMs: performance.now(),
      processedLength: 0,
      ackedLength: 0,
      causes: new Map(),
      hits: new NumberedHits(),
    };
    const refuseEvents = (): void => link.close('Not the next events');
    link.carryCauses(this.#knowledge);
    link.receiveWith((frame) => {
      attachment.lastFrameAtMs = performance.now();
      if (frame.type === 'message') this.#onMessage(attachment, frame);
      else if (frame.type === 'events') this.onEvents(attachment, frame, refuseEvents);
      else onControl(frame);
    });
    this.#merge.open(source);
    this.#links.set(worker, attachment);
    // Not now, because a worker takes no other frame before its `welcome`.
    if (this.#isLogBehind) queueMicrotask(() => this.#sendAck(attachment));
    return attachment;
  }

  /**
   * Call after the link has closed; events that have not arrived are lost. `drained` is called once the
   * received events are in the log, after which all processes may forget the source.
   */
  detach({ worker, source }: Attachment, drained: () => void): void {
    if (this.#links.get(worker)?.source === source) this.#links.delete(worker);
    this.#later(() =>
      this.#merge.lose(source, () => {
        this.#knowledge.forget(source);
        drained();
      }),
    );
  }

  #learn(from: Attachment, causes: Causes): void {
    for (const [source, count] of causes) from.causes.set(source, count);
    this.#knowledge.learn(causes);
    from.link.markKnown(causes);
  }

  #onMessage(from: Attachment, frame: LinkFrameOf<'message'>): void {
    if (frame.causes !== undefined) this.#learn(from, frame.causes);
    if (this.#relay === undefined) this.transport.receive(frame.to, frame.message);
    else this.transport.send(frame.to, frame.message);
  }

  /** Queues a batch for the log. Calls `refused` if the batch is malformed or out of sequence. */
  onEvents(from: Attachment, frame: LinkFrameOf<'events'>, refused: () => void): void {
    const { worker, source, causes } = from;
    const { first, count, lines } = frame;
    this.#learn(from, new Map(frame.causes).set(source, first + count));
    from.causes = new Map();
    this.#later(() => {
      const entries =
        first === this.#merge.offeredBy(source)
          ? readEventLines(lines, count, worker, from.hits)
          : undefined;
      if (entries === undefined) refused();
      else this.#merge.offer(source, first, entries, causes);
      this.#acknowledge(from, lines.length);
    });
  }

  #acknowledge(from: Attachment, length: number): void {
    from.processedLength += length;
    if (from.processedLength - from.ackedLength >= ACK_LENGTH_STEP) this.#sendAck(from);
  }

  #sendAck(to: Attachment): void {
    to.ackedLength = to.processedLength;
    to.link.send({
      type: 'events-ack',
      length: to.processedLength,
      isLogBehind: this.#isLogBehind,
    });
  }

  /** Defers work on the log, in arrival order, so that no reply waits for it. */
  #later(step: () => void): void {
    if (this.#delayed.push(step) > 1) return;
    setTimeout(() => {
      for (const due of this.#delayed.splice(0)) this.#logSteps.add(due);
    }, LOG_DELAY_MS);
  }

  #sendOut(to: string, message: RoleMessage): boolean {
    const link = this.#linkTo(to);
    if (link === undefined) return this.#relay?.sendOut(to, message) ?? false;
    if (this.#relay !== undefined && !hasRoom(link, message)) return false;
    link.sendMessage(to, message);
    return true;
  }

  /** By worker, the bytes that wait on its link. */
  backlogs(): readonly (readonly [WorkerId, number])[] {
    return Array.from(this.#links.values(), ({ worker, link }) => [worker, link.backlogBytes]);
  }

  #linkTo(address: string): Link | undefined {
    const worker = workerOfAddress(address);
    return worker === undefined ? undefined : this.#links.get(worker)?.link;
  }
}
