/**
 * The membership role: one machine's heartbeats, and its changes to the cluster state
 * (docs/internals/machines.md#machines). It has only one statement in flight at a time, so it sees the states
 * in order.
 */
import { type MachineId, must, type StorageId } from '@stormglass/core';
import { beatMsOf } from '../limits.ts';
import { type Engine, EngineFailure, type EngineView } from '../ports/engine.ts';
import type { MachineNetwork, MachineNetworkListener } from '../ports/machine-network.ts';
import type { Cancel, Timers } from '../ports/timers.ts';
import { MEMBERSHIP } from '../protocol/address.ts';
import { PROTOCOL_VERSION } from '../protocol/protocol-version.ts';
import { BrokenLinks } from './broken-links.ts';
import {
  changeOf,
  type ClusterState,
  isServing,
  type Member,
  memberIdOf,
  memberOf,
  missingFrom,
  readClusterState,
  type Report,
  type Reports,
  reportsOf,
  type StateReading,
} from './cluster-state.ts';
import { withCompaction } from './compaction-steps.ts';
import { endedAfter, type MachineEnd, refused, WRITES_LOST } from './machine-end.ts';
import { Silence } from './silence.ts';
import { StalledMembers, type StalledMembersOptions } from './stalled-members.ts';
import {
  withAssigned,
  withEnded,
  withBootstrapped,
  withBootstrapper,
  withFreed,
  withMemberState,
  withoutController,
  withStarting,
} from './state-changes.ts';
import { withUpgrade } from './upgrade.ts';
import { MemberTime } from './member-time.ts';
import type { Timekeeper } from '../time/timekeeper.ts';

/** The machine's progress and requests that should be reflected in the cluster state. */
export interface Intent {
  /** Set when this machine has finished bootstrapping a generation. */
  readonly founding: ClusterState['founding'];
  readonly isDraining: boolean;
  /** The host is not ready for storage nodes yet. */
  readonly isStarting: boolean;
  readonly wantsCompaction: boolean;
  /** The nodes that are still assigned to this machine but that it has closed. */
  readonly released: ReadonlySet<StorageId>;
  /** True once the machine has closed the controller's store. */
  readonly isControllerReleased: boolean;
}

export interface MembershipOptions extends StalledMembersOptions {
  readonly self: Member;
  readonly engine: Engine;
  readonly network: MachineNetwork;
  readonly timers: Timers;
  readonly report: () => Omit<Report, 'unlinked' | 'protocol'>;
  readonly intent: () => Intent;
  /** A message for another role of this machine has arrived. */
  readonly onMessage: MachineNetworkListener['onMessage'];
  readonly onLink: MachineNetworkListener['onLink'];
  readonly timekeeper: Timekeeper;
  /** Called for each heartbeat reply, before `onState`. */
  readonly onAnswer: () => void;
  /** Called when the database has acknowledged a new state. The links to ended members are closed by then. */
  readonly onState: (state: ClusterState, before: ClusterState | undefined) => void;
  /** Called after `onState`, with the time at which the acknowledged heartbeat was sent. */
  readonly onBeat: (sentMs: number) => void;
  readonly onFailure: (failure: EngineFailure) => void;
  /** Called after each heartbeat with the detail of the condition `machine-unreachable`. */
  readonly onUnreachable: (detail: string | undefined) => void;
  /** Called when the machine is no longer a member, or can no longer act as one. */
  readonly onEnd: (end: MachineEnd) => void;
  /** Called when the machine is still a member but must call {@link Membership.leave}. */
  readonly onMustLeave: (end: MachineEnd) => void;
}

export class Membership {
  readonly #options: MembershipOptions;
  readonly #silence: Silence;
  readonly #brokenLinks = new BrokenLinks();
  readonly #stalledMembers: StalledMembers;
  readonly #time: MemberTime;
  readonly #linked = new Set<MachineId>();
  /** `undefined` until the first heartbeat is acknowledged. */
  #state: ClusterState | undefined;
  #reports: Reports = new Map();
  #lastBeat = -1;
  #lastRead: { readonly view: EngineView; readonly reading: StateReading } | undefined;
  /** `undefined` while a round is in progress. */
  #cancelRound: Cancel | undefined;
  /**
   * True if the database was rolled back to before this machine joined, and another machine now has its id
   * and incarnation.
   */
  #isSupplanted = false;
  #isHurried = false;
  /**
   * True if a joining machine is waiting for this machine to report a clock reading that is newer than the
   * joiner's first reading.
   */
  #owesTime = false;
  #isClosed = false;

  constructor(options: MembershipOptions) {
    this.#options = options;
    this.#silence = new Silence(options.self.leaseMs);
    this.#time = new MemberTime(options.timekeeper, options.self);
    this.#stalledMembers = new StalledMembers(options);
  }

  get reports(): Reports {
    return this.#reports;
  }

  /**
   * Whether this machine cannot reach any other machine, although they are alive.
   * @param hasLease without a lease, it cannot know whether they are alive, and they may have evicted it
   */
  isIsolated(hasLease: boolean): boolean {
    const others = this.#others().filter(isServing);
    if (!hasLease) return others.length > 0 && others.every((other) => !this.#hears(other));
    // Quiet links reveal isolation sooner than broken links do. This needs at least two other machines: of a
    // pair, one stays, and only the reports determine which.
    const isUnheard = (member: Member): boolean =>
      this.#options.network.isQuiet?.(member.id) === true &&
      this.#silence.isBeating(member, member.leaseMs / 4);
    return this.#brokenLinks.isIsolated || (others.length > 1 && others.every(isUnheard));
  }

  start(): void {
    this.#scheduleRound(0);
  }

  /** Sends a heartbeat immediately, to learn of a state change or to make one. */
  hurry(): void {
    if (this.#isClosed || this.#isHurried) return;
    this.#isHurried = true;
    if (this.#cancelRound !== undefined) this.#scheduleRound(0);
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelRound?.();
  }

  /**
   * Removes this member and assigns its stores to others. Call this after its roles are closed. Gives up
   * after one lease period, by when the others evict it anyway.
   */
  leave(): Promise<void> {
    return this.#lastly(() => this.#tryToLeave());
  }

  /**
   * Reports lost writes so that the other members end too. They may not have noticed, and may hold values
   * that the database no longer has.
   */
  reportLoss(): Promise<void> {
    const { engine, self, report } = this.#options;
    const last: Report = {
      ...report(),
      unlinked: [],
      protocol: PROTOCOL_VERSION,
      hasFoundLoss: true,
    };
    return this.#lastly(async () => {
      if (!this.#isSupplanted) await engine.beat(memberIdOf(self), JSON.stringify(last));
      return true;
    });
  }

  /** Stops the heartbeats, and retries `step` until it succeeds or one lease period has passed. */
  async #lastly(step: () => Promise<boolean>): Promise<void> {
    this.close();
    const { timers, monotonicMs, self } = this.#options;
    const untilMs = monotonicMs() + self.leaseMs;
    while (monotonicMs() < untilMs) {
      try {
        if (await step()) return;
      } catch (error) {
        if (!(error instanceof EngineFailure)) throw error;
        await new Promise<void>((resolve) => void timers.after(beatMsOf(self.leaseMs), resolve));
      }
    }
  }

  async #tryToLeave(): Promise<boolean> {
    const { engine, self } = this.#options;
    const view = await engine.view();
    const reading = readClusterState(view);
    if (reading.status !== 'read' || !this.#isMemberOf(reading.state)) return true;
    const next = withAssigned(withEnded(reading.state, [self.id]), new Set());
    const hasLeft = await engine.change(changeOf(reading.state, next, view.members));
    if (hasLeft) this.#announce(next, view.epoch + 1);
    return hasLeft;
  }

  #scheduleRound(delayMs: number): void {
    this.#cancelRound?.();
    this.#cancelRound = this.#options.timers.after(delayMs, () => void this.#round());
  }

  async #round(): Promise<void> {
    const { monotonicMs, self } = this.#options;
    const sentMs = monotonicMs();
    this.#cancelRound = undefined;
    this.#isHurried = this.#owesTime;
    this.#owesTime = false;
    let nextMs = sentMs + beatMsOf(self.leaseMs);
    try {
      const view = await this.#beat(sentMs);
      if (view !== undefined && !this.#isClosed) await this.#change(view);
      if (this.#time.isWaiting && this.#isLinkedToServing())
        nextMs = sentMs + beatMsOf(self.leaseMs) / 8;
      const deadlines = this.#others().map((other) => this.#silence.deadlineOf(other));
      nextMs = this.#isHurried ? 0 : Math.min(nextMs, ...deadlines.filter((atMs) => atMs > sentMs));
    } catch (error) {
      if (!(error instanceof EngineFailure)) throw error;
      if (!this.#isClosed) this.#options.onFailure(error);
      nextMs = sentMs + beatMsOf(self.leaseMs) / 2;
    }
    if (!this.#isClosed) this.#scheduleRound(Math.max(0, Math.ceil(nextMs - monotonicMs())));
  }

  /** Sends one heartbeat. Resolves to `undefined` if the machine has closed, has ended or must leave. */
  async #beat(sentMs: number): Promise<EngineView | undefined> {
    const { engine, self, monotonicMs, timekeeper } = this.#options;
    const unlinked = this.#others()
      .filter(({ id }) => !this.#linked.has(id))
      .map(memberIdOf);
    const own = { ...this.#options.report(), ...this.#stalledMembers.report() };
    const report: Report = {
      ...own,
      unlinked,
      protocol: PROTOCOL_VERSION,
      ...this.#time.report(),
    };
    const view = await engine.beat(memberIdOf(self), JSON.stringify(report));
    if (this.#isClosed) return undefined;
    const state = view === undefined ? endedAfter(self.leaseMs) : this.#stateIn(view);
    if ('reason' in state) this.#options.onEnd(state);
    if ('reason' in state || view === undefined) return undefined;
    const nowMs = monotonicMs();
    if (!this.#silence.observe(view.members, nowMs)) {
      this.#brokenLinks.reset();
      this.#stalledMembers.reset();
    }
    timekeeper.read(view.nowMs, monotonicMs() - sentMs);
    this.#time.onBeat(state, this.#reports, nowMs);
    this.#options.onAnswer();
    this.#adopt(state);
    if (this.#isClosed) return undefined;
    this.#options.onBeat(sentMs);
    const end = this.#judge(state, nowMs);
    if (end === undefined) return view;
    this.#options.onMustLeave(end);
    return undefined;
  }

  /** Returns why this machine has to leave, if it does. */
  #judge(state: ClusterState, nowMs: number): MachineEnd | undefined {
    const [self, reports] = [this.#selfIn(state), this.#reports];
    const isBeating = (member: Member): boolean => this.#silence.isBeating(member);
    const hasBeatenSince = (member: Member, sinceMs: number): boolean =>
      this.#silence.isBeating(member, nowMs - sinceMs);
    const seen = { state, reports, nowMs, isBeating, hasBeatenSince };
    const cutOff = this.#brokenLinks.judge(self, seen);
    this.#options.onUnreachable(this.#brokenLinks.condition);
    if (cutOff !== undefined || !isServing(self)) return cutOff;
    const ready = this.#others().filter((other) => other.state === 'ready' && isBeating(other));
    return this.#stalledMembers.judge(ready, reports);
  }

  #isLinkedToServing(state = this.#state): boolean {
    return state?.members.filter(isServing).every(({ id }) => this.#linked.has(id)) === true;
  }

  #hears({ id }: Member): boolean {
    return this.#linked.has(id) && this.#options.network.isQuiet?.(id) !== true;
  }

  /**
   * Returns the state in a heartbeat's reply, or the reason why the machine must end. A heartbeat is an
   * acknowledged write, so its reply is current, and anything missing from it has been lost.
   */
  #stateIn(view: EngineView): ClusterState | MachineEnd {
    const reading = this.#read(view);
    if (reading.status === 'unreadable') return refused(reading.detail);
    this.#isSupplanted = reading.status === 'empty' || !this.#isMemberOf(reading.state);
    if (reading.status === 'empty' || this.#isSupplanted) return WRITES_LOST;
    const own = memberIdOf(this.#options.self);
    const beat = view.members.find(({ member }) => member === own)?.beat ?? -1;
    if (beat <= this.#lastBeat || view.epoch < (this.#state?.epoch ?? 0)) return WRITES_LOST;
    this.#lastBeat = beat;
    this.#reports = reportsOf(view.members);
    const isReported = [...this.#reports.values()].some((report) => report.hasFoundLoss === true);
    if (isReported && isServing(this.#selfIn(reading.state))) return WRITES_LOST;
    return view.epoch === this.#state?.epoch ? this.#state : reading.state;
  }

  /**
   * Parses the state. Nearly every heartbeat returns the same state as the previous one, so the last result
   * is reused.
   */
  #read(view: EngineView): StateReading {
    const last = this.#lastRead;
    if (last?.view.epoch === view.epoch && last.view.state === view.state) return last.reading;
    this.#lastRead = { view, reading: readClusterState(view) };
    return this.#lastRead.reading;
  }

  #adopt(state: ClusterState): void {
    const { network, self } = this.#options;
    const before = this.#state;
    if (state === before) return;
    this.#state = state;
    if (before === undefined) network.open(peerOf(self), state.linkKey, this.#listener());
    const ended = missingFrom(state, before);
    for (const { id } of ended) this.#linked.delete(id);
    if (ended.length > 0 && isServing(this.#selfIn(state))) this.#stalledMembers.onOtherEnded();
    network.setPeers(this.#others().map(peerOf), state.protocol);
    this.#options.onState(state, before);
  }

  #listener(): MachineNetworkListener {
    return {
      onMessage: (from, to, message) => {
        if (this.#isClosed) return;
        if (message.type !== 'machine.changed') this.#options.onMessage(from, to, message);
        else if (message.epoch > (this.#state?.epoch ?? 0)) this.hurry();
      },
      onLink: (machine, isUp) => {
        if (this.#isClosed) return;
        if (isUp) this.#linked.add(machine);
        else this.#linked.delete(machine);
        const peer = this.#state && memberOf(this.#state, machine);
        this.#owesTime ||= isUp && peer?.state === 'joining';
        if (isUp) this.hurry();
        this.#options.onLink(machine, isUp);
      },
      onUnknownPeer: () => this.hurry(),
    };
  }

  async #change(view: EngineView): Promise<void> {
    const state = must(this.#state, 'a beat was acknowledged');
    const next = this.#nextState(state, view.nowMs);
    if (next === state) return;
    const isDone = await this.#options.engine.change(changeOf(state, next, view.members));
    if (this.#isClosed) return;
    this.#isHurried = true;
    if (!isDone) return;
    this.#announce(next, state.epoch + 1);
    this.#adopt({ ...next, epoch: state.epoch + 1 });
  }

  #nextState(state: ClusterState, engineMs: number): ClusterState {
    const { id, state: own } = this.#selfIn(state);
    const {
      founding: bootstrap,
      isDraining,
      isStarting,
      released,
      isControllerReleased,
      wantsCompaction,
    } = this.#options.intent();
    const silent = this.#others().filter((other) => this.#silence.isSilent(other));
    let next = withEnded(
      withFreed(state, this.#reports),
      silent.map((other) => other.id),
    );
    next = withUpgrade(next, { self: this.#options.self, reports: this.#reports, engineMs });
    if (own === 'ready' && isDraining) next = withMemberState(next, id, 'draining');
    if (own === 'joining') {
      const mayServe = this.#isLinkedToServing(next) && this.#options.timekeeper.hasStarted;
      if (bootstrap !== undefined) next = withBootstrapped(next, id, bootstrap);
      else if (next.founding === undefined) next = withBootstrapper(next, id, engineMs);
      else if (mayServe) next = withMemberState(next, id, 'ready');
    }
    // Do not mark the bootstrapping machine as starting, because it holds every store anyway.
    const isHeldBack = isStarting && bootstrap === undefined && next.founder !== id;
    next = withStarting(next, id, isHeldBack);
    if (isControllerReleased) next = withoutController(next, id);
    next = withAssigned(next, released);
    return withCompaction(next, { isWanted: wantsCompaction, reports: this.#reports, engineMs });
  }

  #announce({ members }: ClusterState, epoch: number): void {
    const { network, self } = this.#options;
    for (const { id } of members) {
      if (id !== self.id) network.send(id, MEMBERSHIP, { type: 'machine.changed', epoch });
    }
  }

  #isMemberOf(state: ClusterState): boolean {
    const { id, nonce } = this.#options.self;
    return memberOf(state, id)?.nonce === nonce;
  }

  #selfIn(state: ClusterState): Member {
    return must(memberOf(state, this.#options.self.id), 'only states with this member are adopted');
  }

  #others(): Member[] {
    return this.#state?.members.filter(({ id }) => id !== this.#options.self.id) ?? [];
  }
}

const peerOf = ({ id, incarnation, address }: Member) => ({ id, incarnation, address });
