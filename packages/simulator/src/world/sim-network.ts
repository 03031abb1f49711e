/**
 * The Transport port between simulated machines. In strict mode each message passes a {@link MessageCodec}
 * and arrives as a copy; otherwise sender and recipient share the object. A link delivers once and in
 * order, except for the configured shares of faults and for held or cut links.
 */
import { assert, type Capsule, type Key, must } from '@stormglass/core';
import {
  type RoleMessage,
  type Address,
  type Random,
  type Role,
  type Transport,
} from '@stormglass/runtime';
import { drawInteger, type Range } from './draws.ts';
import type { EventQueue } from './event-queue.ts';
import type { FaultCounter } from './fault-counter.ts';
import { Links, type Link, type MachinePair } from './links.ts';
import { Partitions } from './partitions.ts';
import type { SimLifetime } from './sim-lifetime.ts';

export interface NetworkOptions {
  /** The latency between machines. */
  readonly delayUs: Range;
  /** The share of messages that take `slowUs` longer, and hold up those behind them. */
  readonly slowShare: number;
  readonly slowUs: Range;
  /** Whether roles of one machine call each other inside `send`, or one turn later. */
  readonly isLocalInline: boolean;
  /** The share of repeatable messages that arrive twice. */
  readonly duplicateShare: number;
  /** The share of messages that are lost; default 0. */
  readonly lossShare?: number | undefined;
  /** The share of repeatable messages that may arrive out of order; default 0. */
  readonly reorderShare?: number | undefined;
  /**
   * If set, pushes from storage arrive only at ticks of this interval and do not delay other messages.
   * Each storage node has its own phase.
   */
  readonly refreshMs?: number | undefined;
}

/** The deepest nesting of inline `send` calls. Deeper messages get their own turns. */
const LOCAL_DEPTH_MAX = 200;

interface Attachment {
  readonly role: Role;
  readonly lifetime: SimLifetime;
}

/** The checks and copies that strict mode applies to messages. Throwing stops the run. */
export interface MessageCodec {
  /** Checks and copies a message that stays within its process. */
  copy(message: RoleMessage): RoleMessage;
  /** Returns the message as another process gets it. */
  carry(passage: Passage): RoleMessage;
  /** The message is lost on its own, and the link continues. */
  drop(passage: Passage): void;
  /** The message is lost with its connection. */
  disconnect(passage: Passage): void;
}

/** A message on its way from one process to another. */
export interface Passage {
  readonly from: Address;
  readonly to: Address;
  readonly message: RoleMessage;
  readonly sender: SimLifetime;
  readonly recipient: { readonly lifetime: SimLifetime };
}

interface Delivery extends Passage {
  readonly sentUs: number;
  /** Only this incarnation of the recipient may get it. */
  readonly recipient: Attachment;
}

/** A message as a gate sees it. */
export interface Envelope {
  readonly from: Address;
  readonly to: Address;
  readonly fromMachine: string;
  readonly toMachine: string;
  readonly message: RoleMessage;
}

/** A message between two machines has arrived, or never will. */
export interface MessageStep {
  readonly kind: 'message';
  readonly atUs: number;
  readonly outcome: 'arrived' | 'lost' | 'recipient-dead';
  readonly sentUs: number;
  readonly from: string;
  readonly to: string;
  readonly fromMachine: string;
  readonly toMachine: string;
  readonly message: RoleMessage;
}

type MessageTracer = (step: MessageStep) => void;

const CALM_SHARES = { slowShare: 0, duplicateShare: 0, lossShare: 0, reorderShare: 0 };

/** The fault name of holds and cuts made by scenario steps. */
const BY_STEP = 'a step';

const envelopeOf = ({ from, to, message, sender, recipient }: Delivery): Envelope => ({
  from,
  to,
  fromMachine: sender.machine,
  toMachine: recipient.lifetime.machine,
  message,
});

export class SimNetwork {
  readonly #queue: EventQueue;
  readonly #random: Random;
  #options: NetworkOptions;
  readonly #codec: MessageCodec | undefined;
  readonly #faultCounter: FaultCounter;
  readonly #trace: MessageTracer | undefined;
  readonly #beforeDelivery: (to: Address, lifetime: SimLifetime, message: RoleMessage) => void;
  readonly #roles = new Map<Address, Attachment>();
  readonly #probes = new Map<Address, (message: RoleMessage) => void>();
  readonly #links: Links;
  readonly #partitions = new Partitions<Delivery>((waiting) => {
    // Held messages are lost if their sender has died.
    for (const delivery of waiting) if (delivery.sender.isAlive) this.#travel(delivery);
  });
  /** Machine → the extra latency of messages to it. */
  readonly #slow = new Map<string, Range>();
  /** Storage node → the offset of its refresh ticks. */
  readonly #refreshPhasesUs = new Map<string, number>();
  readonly #atGate = new Map<Envelope, Delivery>();
  #gateSeesLocal = false;
  #gate: ((envelope: Envelope) => boolean) | undefined;
  /** For each process: the nesting depth of `send`, and the number of queued local messages. */
  readonly #local = new Map<SimLifetime, { depth: number; waiting: number }>();

  constructor(options: {
    readonly queue: EventQueue;
    readonly random: Random;
    readonly network: NetworkOptions;
    readonly codec?: MessageCodec | undefined;
    readonly faults: FaultCounter;
    readonly trace?: MessageTracer | undefined;
    /** Called just before each delivery. It may crash the recipient. */
    readonly beforeDelivery: (to: Address, lifetime: SimLifetime, message: RoleMessage) => void;
  }) {
    this.#queue = options.queue;
    this.#random = options.random;
    this.#links = new Links(options.random);
    this.#options = options.network;
    this.#codec = options.codec;
    this.#faultCounter = options.faults;
    this.#trace = options.trace;
    this.#beforeDelivery = options.beforeDelivery;
  }

  attach(role: Role, lifetime: SimLifetime): void {
    assert(
      this.#roles.get(role.address)?.lifetime.isAlive !== true,
      `Two live roles have the address ${role.address}`,
    );
    this.#roles.set(role.address, { role, lifetime });
  }

  /** A probe is on no machine: it gets its messages immediately, past gate and faults. */
  attachProbe(address: Address, receive: (message: RoleMessage) => void): void {
    this.#probes.set(address, receive);
  }

  /** Hands a role a probe's message immediately. */
  inject(to: Address, message: RoleMessage): void {
    must(this.#roles.get(to), to).role.receive(message);
  }

  transportOf(from: Address, lifetime: SimLifetime): Transport {
    return {
      send: (to, message) => {
        if (lifetime.isAlive) this.#send(from, to, lifetime, message);
      },
    };
  }

  /** Whether no message is in flight between these machines. */
  isQuiet(fromMachine: string, toMachine: string): boolean {
    return this.#links.pairOf(fromMachine, toMachine).inFlight === 0;
  }

  /** When the last message in flight between these machines has arrived. */
  quietAtUs(fromMachine: string, toMachine: string): number {
    return this.#links.pairOf(fromMachine, toMachine).quietAtUs;
  }

  /**
   * Holds the messages of one directed link, in order. Several faults may hold a link, each named by
   * `by`.
   */
  hold(fromMachine: string, toMachine: string, by = BY_STEP): void {
    this.#block(fromMachine, toMachine, { by, manner: 'hold' });
  }

  /** Like {@link hold}, but the messages are lost. */
  cut(fromMachine: string, toMachine: string, by = BY_STEP): void {
    this.#block(fromMachine, toMachine, { by, manner: 'lose' });
  }

  /** Ends a hold or a cut. Held messages are released when the last hold ends. */
  heal(fromMachine: string, toMachine: string, by = BY_STEP): void {
    this.#partitions.heal(fromMachine, toMachine, by);
  }

  /** Adds latency to all messages to this machine; `undefined` removes it. */
  setSlow(machine: string, extraUs: Range | undefined): void {
    if (extraUs === undefined) this.#slow.delete(machine);
    else this.#slow.set(machine, extraUs);
  }

  /**
   * Holds every message between machines that `keeps` accepts, until {@link letPass}. Unlike a held
   * link, a gate can reorder the messages of one link.
   * With `seesLocal`, it may hold messages within a machine too.
   */
  setGate(keeps: ((envelope: Envelope) => boolean) | undefined, { seesLocal = false } = {}): void {
    this.#gate = keeps;
    this.#gateSeesLocal = seesLocal;
  }

  /** The messages that wait at the gate, oldest first. */
  waitingAtGate(): readonly Envelope[] {
    return [...this.#atGate.keys()];
  }

  /** Releases the matching messages at the gate and returns their number. */
  letPass(matches: (envelope: Envelope) => boolean): number {
    const passing = [...this.#atGate.keys()].filter(matches);
    for (const envelope of passing) this.pass(envelope);
    return passing.length;
  }

  /** Loses one message at the gate. */
  drop(envelope: Envelope): void {
    this.#atGate.delete(envelope);
  }

  /** Releases one message at the gate. It is lost if its sender has died. */
  pass(envelope: Envelope): void {
    const delivery = this.#atGate.get(envelope);
    this.#atGate.delete(envelope);
    if (delivery?.sender.isAlive !== true) return;
    if (delivery.recipient.lifetime === delivery.sender) this.#deliverLocally(delivery);
    else this.#travel(delivery);
  }

  /** No link is blocked any more, and no message is lost, repeated, overtaken or slow. */
  healAll(): void {
    this.#slow.clear();
    this.#options = { ...this.#options, ...CALM_SHARES };
    this.#partitions.healAll();
  }

  #block(from: string, to: string, block: Parameters<Partitions<Delivery>['block']>[2]): void {
    this.#partitions.block(from, to, block);
    this.#faultCounter.count('partition');
  }

  #send(from: Address, to: Address, sender: SimLifetime, sent: RoleMessage): void {
    const recipient = this.#roles.get(to);
    if (recipient === undefined) this.#probes.get(to)?.(sent);
    if (recipient === undefined || !recipient.lifetime.isAlive) return;
    const isLocal = recipient.lifetime === sender;
    const message = isLocal ? (this.#codec?.copy(sent) ?? sent) : sent;
    const delivery: Delivery = { from, to, message, sentUs: this.#queue.nowUs, sender, recipient };
    if (!isLocal) this.#sendOut(delivery);
    else if (!this.#gateSeesLocal || !this.#isKept(delivery)) this.#deliverLocally(delivery);
  }

  #isKept(delivery: Delivery): boolean {
    if (this.#gate === undefined) return false;
    const envelope = envelopeOf(delivery);
    const isKept = this.#gate(envelope);
    if (isKept) this.#atGate.set(envelope, delivery);
    return isKept;
  }

  #sendOut(delivery: Delivery): void {
    const { message, sender, recipient } = delivery;
    const { machine } = recipient.lifetime;
    const mayLose = !neverLost.has(message.type);
    if (mayLose && this.#partitions.loses(sender.machine, machine)) {
      this.#codec?.disconnect(delivery);
      this.#lose(delivery);
      return;
    }
    if (this.#isKept(delivery)) return;
    const link = this.#linkOf(delivery);
    const { lossShare = 0, duplicateShare } = this.#options;
    if (mayLose && link.happens('loss', lossShare)) {
      this.#codec?.drop(delivery);
      this.#lose(delivery);
      return;
    }
    if (this.#partitions.keeps(sender.machine, machine, delivery)) return;
    this.#travel(delivery, link);
    if (duplicateShare === 0 || !mayRepeat(message) || !link.happens('duplicate', duplicateShare))
      return;
    this.#faultCounter.count('duplicated message');
    this.#travel(delivery, link);
  }

  /** Delivers inline if configured, unless that would overtake a queued local message. */
  #deliverLocally(delivery: Delivery): void {
    let local = this.#local.get(delivery.sender);
    if (local === undefined) this.#local.set(delivery.sender, (local = { depth: 0, waiting: 0 }));
    const isInline = local.waiting === 0 && local.depth < LOCAL_DEPTH_MAX;
    if (this.#options.isLocalInline && isInline) {
      local.depth += 1;
      this.#deliver(delivery);
      local.depth -= 1;
      return;
    }
    local.waiting += 1;
    this.#queue.after(0, () =>
      delivery.sender.run(this.#queue, () => {
        local.waiting -= 1;
        this.#deliver(delivery);
      }),
    );
  }

  #travel(sent: Delivery, link = this.#linkOf(sent)): void {
    // Decoded immediately: a connection keeps its frames in order, so delays and reordering come after it.
    const delivery =
      this.#codec === undefined ? sent : { ...sent, message: this.#codec.carry(sent) };
    const { sender, recipient, message } = delivery;
    const { pair } = link;
    const { delayUs, reorderShare = 0, refreshMs } = this.#options;
    const isFixed = delayUs.min === delayUs.max;
    const drawnUs =
      this.#queue.nowUs + (isFixed ? delayUs.min : drawInteger(link.drawsOf('delay'), delayUs));
    const arrival = drawnUs + this.#extraUs(link, recipient.lifetime.machine);
    if (
      refreshMs !== undefined &&
      (message.type === 'cache.update' || message.type === 'cache.updates')
    ) {
      this.#queue.at(this.#nextRefreshUs(sender.machine, arrival, refreshMs), () =>
        this.#deliver(delivery),
      );
      return;
    }
    const isLoose = reorderShare > 0 && mayRepeat(message) && link.happens('reorder', reorderShare);
    if (isLoose) this.#faultCounter.count('reordered message');
    const arrivalUs = isLoose
      ? arrival + drawInteger(link.drawsOf('reorder'), delayUs)
      : Math.max(arrival, link.arrivedUntilUs);
    if (!isLoose) link.arrivedUntilUs = arrivalUs;
    pair.quietAtUs = Math.max(arrivalUs, pair.quietAtUs);
    pair.inFlight += 1;
    this.#queue.at(arrivalUs, () => this.#arrive(delivery, pair));
  }

  #arrive(delivery: Delivery, pair: MachinePair): void {
    const { lifetime } = delivery.recipient;
    if (lifetime.isAlive && !lifetime.isRunningAt(this.#queue.nowUs)) {
      const retry = (): void => this.#arrive(delivery, pair);
      lifetime.run(this.#queue, retry, retry);
      return;
    }
    pair.inFlight -= 1;
    this.#traceMessage(delivery, lifetime.isAlive ? 'arrived' : 'recipient-dead');
    if (lifetime.isAlive) this.#handOver(delivery);
  }

  #lose(delivery: Delivery): void {
    this.#faultCounter.count('lost message');
    this.#traceMessage(delivery, 'lost');
  }

  #traceMessage(delivery: Delivery, outcome: MessageStep['outcome']): void {
    if (this.#trace === undefined) return;
    const { sentUs } = delivery;
    const atUs = this.#queue.nowUs;
    this.#trace({ kind: 'message', atUs, outcome, sentUs, ...envelopeOf(delivery) });
  }

  /** The extra latency from a slow recipient or a slow message. */
  #extraUs(link: Link, toMachine: string): number {
    const { slowShare, slowUs } = this.#options;
    const slow = this.#slow.size === 0 ? undefined : this.#slow.get(toMachine);
    const ofNode = slow === undefined ? 0 : drawInteger(link.drawsOf('slow node'), slow);
    if (!link.happens('slow', slowShare)) return ofNode;
    this.#faultCounter.count('slow message');
    return ofNode + drawInteger(link.drawsOf('slow'), slowUs);
  }

  #linkOf({ from, to, sender, recipient }: Delivery): Link {
    return this.#links.linkOf(from, to, sender.machine, recipient.lifetime.machine);
  }

  #nextRefreshUs(storage: string, fromUs: number, refreshMs: number): number {
    const intervalUs = refreshMs * 1000;
    const phaseUs =
      this.#refreshPhasesUs.get(storage) ??
      this.#random.fork(`refresh ${storage}`).next() * intervalUs;
    this.#refreshPhasesUs.set(storage, phaseUs);
    return phaseUs + Math.max(0, Math.ceil((fromUs - phaseUs) / intervalUs)) * intervalUs;
  }

  #deliver(delivery: Delivery): void {
    const { lifetime } = delivery.recipient;
    if (lifetime.isRunningAt(this.#queue.nowUs)) this.#handOver(delivery);
    else lifetime.run(this.#queue, () => this.#handOver(delivery));
  }

  #handOver({ to, message, recipient }: Delivery): void {
    this.#beforeDelivery(to, recipient.lifetime, message);
    if (recipient.lifetime.isAlive) recipient.role.receive(message);
  }
}

/** Message types whose recipients must tolerate duplicates and reordering. */
const repeatable: ReadonlySet<RoleMessage['type']> = new Set([
  'executor.trigger',
  'scheduler.session',
  'executor.deliver',
  'executor.receipt',
  'executor.share',
  'executor.share-ended',
  'executor.share-limit',
  'scheduler.resolve',
  'executor.resolved',
  'scheduler.count-call',
  'executor.call-counted',
  'scheduler.effect',
  'executor.effect-allowed',
  'scheduler.check-start',
  'executor.start-checked',
  'executor.parts-loaded',
  'executor.sent-list',
  'executor.noted',
  'executor.replayed',
  'executor.saving',
  'executor.kept-back',
  'scheduler.timed-out',
  'executor.timeout-stands',
  'storage.notes',
  'storage.notes-result',
  'storage.remove-notes',
  'storage.find-start',
  'storage.start-found',
  'storage.find-notes-end',
  'storage.notes-end',
  'storage.watch',
  'storage.indexes',
  'storage.renew-watch',
  'watch-notice',
  'storage.relay',
  'cache.update',
  'cache.updates',
  'storage.merge',
  'storage.commit',
  'storage.replicate',
  'storage.adopt',
  'storage.gossip',
  'storage.collect',
  'storage.dismiss',
  'storage.replica-reply',
  'scheduler.replicas',
]);

/**
 * A request that is sent only once, and its answers. A worker's link loses a message only together with the
 * worker (docs/internals/runs.md#requests-of-functions).
 */
const neverLost: ReadonlySet<RoleMessage['type']> = new Set([
  'scheduler.outbound',
  'executor.fetched',
  'executor.streamed',
  'executor.locked',
  'executor.signed',
  'executor.linked',
]);

const mayRepeat = ({ type }: RoleMessage): boolean => repeatable.has(type);

/** The writes that a message pushes to a cache; none for other messages. */
export function updatesIn(message: RoleMessage): readonly (readonly [Key, Capsule])[] {
  if (message.type === 'cache.update') return [[message.key, message.capsule]];
  return message.type === 'cache.updates' ? message.writes : [];
}
