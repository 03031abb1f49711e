/**
 * The roles and stores of a machine that is a member. They follow the cluster's state: the machine bootstraps
 * a generation or joins one, opens and closes storage nodes, and may become the controller.
 */
import {
  firstNumberOf,
  type InvocationId,
  type MachineId,
  must,
  NUMBERS_PER_MACHINE,
  type StorageId,
} from '@stormglass/core';
import { HAND_OVER_FLUSH_MS_MAX, SLOW_TAKE_OVER_MS } from '../limits.ts';
import {
  type ClusterState,
  isServing,
  type Member,
  memberOf,
  missingFrom,
  type Report,
  storageIdsOf,
  tenureOf,
} from '../membership/cluster-state.ts';
import { viewOf } from '../membership/cluster-view.ts';
import type { Stall } from '../membership/engine-stalls.ts';
import { EngineStores } from '../membership/engine-stores.ts';
import { hasVersions, inGeneration, isFromBefore } from '../membership/generation-fence.ts';
import type { MachineEnd } from '../membership/machine-end.ts';
import type { Intent } from '../membership/membership.ts';
import { localAddressOf, machineOf, sentFrom } from '../membership/routes.ts';
import { StrayReplies } from '../membership/stray-replies.ts';
import { forTerm, isOutdatedRefusal } from '../membership/terms.ts';
import { CONTROLLER, type StoreName } from '../ports/engine.ts';
import type { Ports } from '../ports/ports.ts';
import type { Store } from '../ports/store.ts';
import type { Cancel } from '../ports/timers.ts';
import type { Address } from '../ports/transport.ts';
import { cacheAddress, MEMBERSHIP, parseAddress } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import { HashRing } from '../storage/hash-ring.ts';
import type { StorageNode } from '../storage/storage-node.ts';
import { CallRoles } from './call-roles.ts';
import type { Compactor } from './compaction.ts';
import { HeldNodes } from './held-nodes.ts';
import { withLocalEvents } from './local-events.ts';
import { MachineCompaction } from './machine-compaction.ts';
import type { Bootstrap, MachineOptions, ReadyMachine } from './machine.ts';
import { startStorageFromScratch } from './server-roles.ts';
import { TimeSharing } from './time-sharing.ts';
import type { RecordCipher } from '../storage/records/encrypted-records.ts';

interface MachineRolesOptions {
  readonly machine: MachineOptions;
  readonly self: Member;
  readonly hasLease: () => boolean;
  /** How busy a machine was, according to its last report. */
  readonly busyOf: (machine: MachineId) => number;
  /** Requests an early heartbeat, because the report or the intent has changed, or a store was fenced. */
  readonly hurry: () => void;
  readonly onReady: (ready: ReadyMachine) => void;
  /** Called when a storage node has finished its takeover and accepts every message. */
  readonly onTakenOver: () => void;
  readonly onStartFailed: (cause: unknown) => void;
  readonly onEnd: (end: MachineEnd) => void;
}

/** No record has this key, so a save that removes it changes nothing. */
const TRIAL_KEY = 'trial';

export class MachineRoles {
  readonly #options: MachineRolesOptions;
  readonly #ports: Ports;
  readonly #timeSharing: TimeSharing;
  readonly #ring: HashRing;
  readonly #stores: EngineStores;
  readonly #nodes: HeldNodes;
  readonly #compaction: MachineCompaction;
  readonly #strayReplies = new StrayReplies();
  readonly #timers = new Set<Cancel>();
  #state: ClusterState;
  #calls: CallRoles | undefined;
  /** Set when this machine has bootstrapped its generation. */
  #bootstrap: Bootstrap | undefined;
  #controllerStore: Store | undefined;
  #isControllerReleased = false;
  #ownStore: Store | undefined;
  #phase: 'starting' | 'ready' | 'controlling' | 'closed' = 'starting';
  #settledEpoch = 0;

  constructor(options: MachineRolesOptions, state: ClusterState) {
    const { machine, self, hasLease, hurry } = options;
    this.#options = options;
    this.#state = state;
    const clusterProtocol = (): number => this.#state.protocol;
    this.#ports = withLocalEvents({ ...machine.ports, clusterProtocol });
    this.#timeSharing = new TimeSharing({
      wallMs: machine.timekeeper.wallMs,
      network: machine.network,
      others: () => this.#state.members.map(({ id }) => id).filter((id) => id !== self.id),
    });
    this.#ring = new HashRing(storageIdsOf(state));
    this.#stores = new EngineStores({
      engine: machine.engine,
      timers: machine.ports.timers,
      // Exclude process pauses, so that they do not make a save look overdue.
      nowMs: () => machine.monotonicMs() - (machine.ports.processPauseUs?.() ?? 0) / 1_000,
      meter: machine.meter,
      onWritesLost: (detail) => options.onEnd({ reason: 'writes-lost', detail }),
    });
    let cipher: RecordCipher | undefined;
    this.#nodes = new HeldNodes({
      machine,
      // Nobody asks for an answer or a start before the generation is bootstrapped.
      cipherOf: () => {
        const bootstrap = this.#bootstrap ?? this.#state.founding;
        return (cipher ??= bootstrap && machine.cipherFor?.(bootstrap));
      },
      self: self.id,
      ports: this.#ports,
      ring: this.#ring,
      stores: this.#stores,
      hasLease,
      holderOf: (node) => {
        const holder = tenureOf(this.#state, node).machine;
        return holder === undefined ? holder : { machine: holder, busy: options.busyOf(holder) };
      },
      flush: (store) => this.#flush([store]),
      onReleased: hurry,
    });
    const { onStoreFailure } = machine;
    this.#compaction = new MachineCompaction({ nodes: this.#nodes, hurry, onStoreFailure });
  }

  get holdsNodes(): boolean {
    return this.#nodes.size > 0;
  }

  get isTakingOver(): boolean {
    return this.#nodes.takingOver().length > 0;
  }

  stall(): Stall | undefined {
    return this.#stores.stall();
  }

  /** How long the oldest unanswered request of the scheduler or the gateway to a storage node has waited. */
  storageWaitMs(): number {
    const { scheduler, client } = this.#calls ?? {};
    return Math.max(scheduler?.storageWaitMs() ?? 0, client?.storageWaitMs() ?? 0);
  }

  isRunning(id: InvocationId): boolean {
    return this.#calls?.scheduler.isRunning(id) === true;
  }

  /** Resolves when the database has acknowledged a trial save. Call this only once the machine is serving. */
  trySave(): Promise<void> {
    return must(this.#ownStore, 'the machine serves').save([], [TRIAL_KEY]);
  }

  report(): Omit<Report, 'unlinked' | 'protocol'> {
    const scheduler = this.#calls?.scheduler;
    const slow = this.#nodes.takingOver().filter(({ forMs }) => forMs >= SLOW_TAKE_OVER_MS);
    return {
      ...(slow.length > 0 && { takingOver: slow.map(({ id }) => id) }),
      running: scheduler?.statistics().running ?? 0,
      busy: scheduler?.utilisation() ?? 0,
      settledEpoch: this.#settledEpoch,
      compactedEpoch: this.#compaction.doneEpoch,
    };
  }

  intent(): Omit<Intent, 'isDraining' | 'isStarting'> {
    return {
      founding: this.#bootstrap,
      released: this.#nodes.released(),
      isControllerReleased: this.#isControllerReleased,
      wantsCompaction: this.#compaction.isWanted,
    };
  }

  /**
   * Flushes and closes the controller's store. The next heartbeat then assigns the controller to another
   * machine.
   */
  async releaseController(): Promise<void> {
    await this.#flush([CONTROLLER]);
    await this.#controllerStore?.close();
    this.#isControllerReleased = true;
    this.#options.hurry();
  }

  follow(state: ClusterState, before: ClusterState | undefined): void {
    const { id } = this.#options.self;
    this.#state = state;
    for (const ended of missingFrom(state, before)) this.#forget(ended);
    const opened = this.#nodes.follow(state);
    if (state.founder !== id) for (const node of opened) this.#takeOver(node);
    else if (before?.founder !== id)
      this.#bootstrapGeneration(opened).catch(this.#options.onStartFailed);
    const self = memberOf(state, id);
    if (this.#calls === undefined && self !== undefined && isServing(self)) {
      if (state.founding !== undefined) this.#serve(state.founding);
    }
    if (this.#calls !== undefined) this.#compaction.follow(state, this.#calls.pause);
    const { holders, machines } = viewOf(state, new Map());
    this.#calls?.scheduler.onMembers({ controller: holders.get(CONTROLLER), machines });
    this.#calls?.scheduler.onLenders();
    this.#offerController();
    this.#nodes.inbox.flush();
    this.#resendTo((node) => tenureOf(state, node).term !== before?.stores[node]?.term);
    this.#announceLosses();
    this.#strayReplies.follow(state, (to, message) => this.sendOut(to, message));
    if (Object.keys(state.settling).length > 0) this.#reportWhenSettled(state.epoch);
  }

  /** Delivers the messages that were waiting for the lease. */
  resume(hadOutage: boolean): void {
    this.#nodes.inbox.flush();
    this.#announceLosses();
    this.#calls?.resume(hadOutage);
  }

  onLink(machine: MachineId, isUp: boolean): void {
    if (isUp) this.#resendTo((node) => tenureOf(this.#state, node).machine === machine);
  }

  /** Handles a message from another machine. */
  receive(from: MachineId, to: Address, message: RoleMessage): void {
    if (this.#phase === 'closed' || isOutdatedRefusal(message, this.#state)) return;
    if (isFromBefore(message, this.#state)) return;
    if (to === MEMBERSHIP) {
      if (message.type === 'storage.moved') this.#resendTo((node) => message.nodes.includes(node));
      if (message.type === 'machine.time') this.#options.machine.timekeeper.reach(message.wallMs);
      return;
    }
    const { role } = parseAddress(to);
    // Drop a push that was meant for an old worker. It could reach the new worker after that worker has
    // cached the compacted value.
    if (role === 'cache' && this.#calls?.pause.hasEmptyCaches === true && hasVersions(message))
      return;
    if (role === 'storage') {
      this.#strayReplies.note(from, to, message, this.#state);
      this.#nodes.inbox.receive(to, message, from);
    } else if (machineOf(to, this.#state) === this.#options.self.id)
      this.#ports.transport.send(localAddressOf(to), message);
  }

  sendOut(to: Address, message: RoleMessage): boolean {
    const { self, machine } = this.#options;
    const target = machineOf(to, this.#state);
    if (target === undefined || this.#phase === 'closed') return false;
    if (target !== self.id) {
      const fenced = inGeneration(forTerm(to, message, this.#state), this.#state);
      return machine.network.send(target, to, sentFrom(self.id, fenced));
    }
    const local = localAddressOf(to);
    if (local !== to) this.#ports.transport.send(local, message);
    return local !== to;
  }

  shareTime(): void {
    this.#timeSharing.share();
  }

  backlogBytes(to: Address): number {
    const { self, machine } = this.#options;
    const target = machineOf(to, this.#state);
    return target === undefined || target === self.id ? 0 : machine.network.backlogBytes(target);
  }

  /** Resolves when all stores have saved their pending writes, or after a short timeout. */
  flush(): Promise<void> {
    return this.#flush([...this.#ring.nodes, CONTROLLER, this.#options.self.id]);
  }

  close(): void {
    if (this.#phase === 'closed') return;
    this.#phase = 'closed';
    for (const cancel of this.#timers) cancel();
    this.#compaction.close();
    this.#calls?.close();
    this.#nodes.close();
    this.#stores.close();
  }

  async #bootstrapGeneration(nodes: readonly StorageNode[]): Promise<void> {
    const { machine, hurry } = this.#options;
    const { generation } = this.#state;
    const [bootstrap] = await Promise.all([
      machine.bootstrapGeneration(this.#openController(), generation),
      startStorageFromScratch(nodes, generation, { hasEngine: true }),
    ]);
    this.#bootstrap = bootstrap;
    hurry();
  }

  #takeOver(node: StorageNode): void {
    this.#nodes
      .takeOver(node)
      .then(this.#options.onTakenOver, (cause: unknown) =>
        this.#options.machine.onStoreFailure(node.id, cause),
      );
  }

  #serve(bootstrap: Bootstrap): void {
    const { machine, self, hasLease } = this.#options;
    const { id, incarnation } = self;
    const { generation } = this.#state;
    const ports = { ...this.#ports, transport: this.#timeSharing.before(this.#ports.transport) };
    const [ring, { era }] = [this.#ring, bootstrap];
    const calls = new CallRoles({
      machine,
      self,
      ports,
      ring,
      generation,
      era,
      hasLease,
      machineOf: (node) => tenureOf(this.#state, node).machine,
    });
    this.#calls = calls;
    const ownStore = this.#open(id, incarnation);
    this.#ownStore = ownStore;
    const { client, scheduler } = calls;
    const compactor: Compactor = {
      compact: () => this.#compaction.request(),
      generation: () => this.#state.generation,
      longestAttemptMs: (needsEffects) => scheduler.pause.longestAttemptMs(needsEffects),
    };
    const onStarted = (): void => {
      this.#options.onReady({ id, incarnation, bootstrap, client, ring, compactor, ownStore });
      // Defer this to a later event-loop turn, so that the host receives the result of `start` first.
      this.#after(0, () => {
        this.#phase = 'ready';
        this.#offerController();
      });
    };
    calls.start().then(onStarted, this.#options.onStartFailed);
  }

  #offerController(): void {
    const { machine, term } = tenureOf(this.#state, CONTROLLER);
    if (this.#phase !== 'ready' || machine !== this.#options.self.id) return;
    this.#phase = 'controlling';
    this.#options.machine.onController(this.#openController(), term);
  }

  #openController(): Store {
    this.#controllerStore ??= this.#open(CONTROLLER, tenureOf(this.#state, CONTROLLER).term);
    return this.#controllerStore;
  }

  /**
   * Opens a store that is not a storage node's. If it is fenced, the machine has been evicted, which the next
   * heartbeat discovers.
   */
  #open(name: StoreName, term: number): Store {
    return this.#stores.open(name, term, { onFenced: this.#options.hurry });
  }

  #forget(ended: Member): void {
    this.#nodes.inbox.dropFrom(ended.id);
    for (let offset = 1; offset < NUMBERS_PER_MACHINE; offset += 1) {
      const cache = cacheAddress(`w${firstNumberOf(ended.id) + offset}`);
      this.#nodes.tellAll({ type: 'storage.forget', cache });
    }
  }

  /**
   * Asks the senders to resend the requests that the inbox dropped, for the nodes that can receive messages
   * again.
   */
  #announceLosses(): void {
    const { machine, hasLease } = this.#options;
    if (!hasLease() || this.#state.compaction?.step === 'settling') return;
    const lost = new Map<MachineId | undefined, StorageId[]>();
    for (const { id, address } of this.#nodes.open()) {
      for (const from of this.#nodes.inbox.takeLosses(address) ?? [])
        lost.set(from, [...(lost.get(from) ?? []), id]);
    }
    if (lost.size === 0) return;
    for (const [from, nodes] of lost)
      if (from !== undefined)
        machine.network.send(from, MEMBERSHIP, { type: 'storage.moved', nodes });
    // The dropped messages may also include replies to this machine's nodes, from any node on the sending
    // machine.
    const { self } = this.#options;
    this.#resendTo((node) => {
      const holder = tenureOf(this.#state, node).machine;
      return lost.has(holder === self.id ? undefined : holder);
    });
  }

  #resendTo(isAffected: (node: StoreName) => boolean): void {
    const nodes = this.#ring.nodes.filter(isAffected);
    if (nodes.length === 0 || this.#phase === 'closed') return;
    const message: RoleMessage = { type: 'storage.moved', nodes };
    this.#nodes.tellAll(message);
    this.#calls?.scheduler.receive(message);
    this.#calls?.client.receive(message);
  }

  #reportWhenSettled(epoch: number): void {
    this.#nodes.whenSettled(() => {
      this.#settledEpoch = Math.max(this.#settledEpoch, epoch);
      this.#options.hurry();
    });
  }

  #flush(names: readonly StoreName[]): Promise<void> {
    return new Promise((resolve) => {
      this.#after(HAND_OVER_FLUSH_MS_MAX, resolve);
      // Wait one more event-loop turn, so that the roles can reply for the writes that just became durable.
      void Promise.all(names.map((name) => this.#stores.flushed(name))).then(() =>
        this.#after(0, resolve),
      );
    });
  }

  #after(delayMs: number, wake: () => void): void {
    if (this.#phase === 'closed') return;
    const cancel = this.#ports.timers.after(delayMs, () => {
      this.#timers.delete(cancel);
      wake();
    });
    this.#timers.add(cancel);
  }
}
