/**
 * The life cycle of one machine of a cluster: it joins, serves while it has a lease, and then leaves or is
 * evicted (docs/internals/machines.md#machines).
 */
import { type InvocationId, must } from '@stormglass/core';
import { SHARE_WAIT_MS_MAX } from '../limits.ts';
import { hasBrokenLink } from '../membership/broken-links.ts';
import {
  type ClusterState,
  isServing,
  type Member,
  memberOf,
  tenureOf,
} from '../membership/cluster-state.ts';
import { type ClusterView, viewOf } from '../membership/cluster-view.ts';
import { describeStall } from '../membership/engine-stalls.ts';
import { join } from '../membership/join.ts';
import { Lease } from '../membership/lease.ts';
import { LEFT, type MachineEnd } from '../membership/machine-end.ts';
import { Membership } from '../membership/membership.ts';
import { OwnDelays } from '../membership/own-delays.ts';
import { assignmentOf } from '../membership/state-changes.ts';
import type { EngineFailure } from '../ports/engine.ts';
import type { Cancel } from '../ports/timers.ts';
import type { Address } from '../ports/transport.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import { MachineRoles } from './machine-roles.ts';
import type { Machine, MachineOptions, MachineWaits, ReadyMachine } from './machine.ts';

type Condition = Parameters<MachineOptions['onCondition']>[0];

export const createMachine = (options: MachineOptions): Machine => new ClusterMachine(options);

class ClusterMachine implements Machine {
  readonly #options: MachineOptions;
  readonly #lease: Lease;
  readonly #ownDelays: OwnDelays;
  readonly #conditions = new Map<Condition, string | undefined>();
  /** Set from the call of `start` until that call has its result. */
  #starting: PromiseWithResolvers<ReadyMachine | MachineEnd> | undefined;
  #cancelJoin: Cancel | undefined;
  #self: Member | undefined;
  #membership: Membership | undefined;
  #roles: MachineRoles | undefined;
  #state: ClusterState | undefined;
  /**
   * The view after the last heartbeat or state change. `undefined` until the machine knows its generation.
   */
  #view: ClusterView | undefined;
  /** When the last heartbeat was acknowledged. */
  #answeredMs = 0;
  #lastFailure: EngineFailure | undefined;
  /**
   * Set once the host has asked for storage nodes. Resolves when this machine's share of the nodes is
   * serving, or after a short timeout.
   */
  #taking: PromiseWithResolvers<void> | undefined;
  #hasShare = false;
  #draining: PromiseWithResolvers<void> | undefined;
  #leaving: Promise<void> | undefined;
  /** Resolves when the roles are closed. */
  readonly #closed = Promise.withResolvers<void>();
  #isClosed = false;
  /** True once the host has been notified that the machine ended, or has closed the machine itself. */
  #isOver = false;

  constructor(options: MachineOptions) {
    const { ports, monotonicMs, leaseMs } = options;
    this.#options = options;
    const onLapse = (): void => this.#reportOutage();
    this.#lease = new Lease({ timers: ports.timers, monotonicMs, leaseMs, onLapse });
    const { delayedMs = () => (ports.processPauseUs?.() ?? 0) / 1_000, onProcessPause } = options;
    this.#ownDelays = new OwnDelays({
      timers: ports.timers,
      monotonicMs,
      leaseMs,
      onLapse,
      delayedMs,
      onProcessPause,
    });
  }

  readonly start = (): Promise<ReadyMachine | MachineEnd> => {
    const starting = Promise.withResolvers<ReadyMachine | MachineEnd>();
    this.#starting = starting;
    this.#join().catch(starting.reject);
    return starting.promise;
  };

  readonly takeNodes = async (): Promise<void> => {
    const taking = (this.#taking ??= Promise.withResolvers());
    const cancel = this.#options.ports.timers.after(SHARE_WAIT_MS_MAX, taking.resolve);
    this.#membership?.hurry();
    this.#noteShare();
    await Promise.race([taking.promise, this.#closed.promise]);
    cancel();
  };

  readonly hasShare = (): boolean => this.#hasShare;

  readonly sendOut = (to: Address, message: RoleMessage): boolean =>
    this.#roles?.sendOut(to, message) ?? false;

  readonly backlogBytes = (to: Address): number => this.#roles?.backlogBytes(to) ?? 0;

  readonly shareTime = (): void => this.#roles?.shareTime();

  readonly view = (): ClusterView => must(this.#view, 'the machine has started');

  readonly hasLease = (): boolean => this.#lease.isHeld();

  readonly waits = (): MachineWaits => {
    const unleasedMs = this.hasLease() ? 0 : this.#options.monotonicMs() - this.#answeredMs;
    const engineMs = Math.max(unleasedMs, this.#roles?.stall()?.lastedMs ?? 0);
    return { engineMs, storageMs: this.#roles?.storageWaitMs() ?? 0 };
  };

  readonly isRunning = (id: InvocationId): boolean => this.#roles?.isRunning(id) === true;

  readonly isIsolated = (): boolean => this.#membership?.isIsolated(this.hasLease()) ?? false;

  readonly drain = async (): Promise<void> => {
    if (this.#starting !== undefined) return;
    this.#draining ??= Promise.withResolvers();
    this.#membership?.hurry();
    await Promise.race([this.#draining.promise, this.#closed.promise]);
  };

  readonly releaseController = (): void => void this.#roles?.releaseController();

  readonly leave = (): Promise<void> => this.#leave(LEFT);

  readonly close = (): void => {
    this.#isOver = true;
    this.#closeRoles();
  };

  async #join(): Promise<void> {
    const { engine, settings, newLinkKey, monotonicMs, address, release, leaseMs, ports } =
      this.#options;
    const nonce = ports.random.next().toString(36).slice(2);
    const outcome = await join({
      engine,
      settings,
      newLinkKey,
      monotonicMs,
      joinRequest: { address, release, leaseMs, nonce },
      pause: (delayMs) =>
        new Promise((resolve) => {
          if (!this.#isClosed) this.#cancelJoin = ports.timers.after(delayMs, resolve);
        }),
      isClosed: () => this.#isClosed,
      onFailure: (failure) => this.#onFailure(failure),
    });
    if (this.#isClosed) return;
    if ('reason' in outcome) this.#end(outcome);
    else this.#beginAs(outcome);
  }

  #beginAs(self: Member): void {
    const { engine, network, ports, monotonicMs } = this.#options;
    const roles = (): MachineRoles => must(this.#roles, 'the first beat was acknowledged');
    this.#self = self;
    this.#membership = new Membership({
      self,
      engine,
      network,
      timers: ports.timers,
      monotonicMs,
      report: () => ({
        ...(this.#roles?.report() ?? { running: 0, busy: 0, settledEpoch: 0 }),
        labels: this.#options.labels,
        python: this.#options.python,
      }),
      stall: () => this.#roles?.stall(),
      trySave: () => roles().trySave(),
      intent: () => ({
        ...roles().intent(),
        isDraining: this.#draining !== undefined,
        isStarting: this.#options.takesNodesLater === true && this.#taking === undefined,
      }),
      onMessage: (from, to, message) => this.#roles?.receive(from, to, message),
      onLink: (machine, isUp) => this.#roles?.onLink(machine, isUp),
      timekeeper: this.#options.timekeeper,
      onAnswer: () => (this.#answeredMs = monotonicMs()),
      onState: (state, before) => this.#onState(self, state, before),
      onBeat: (sentMs) => this.#onBeat(sentMs),
      onFailure: (failure) => this.#onFailure(failure),
      onUnreachable: (detail) => this.#setCondition('machine-unreachable', detail),
      onEnd: (end) => void this.#onEnded(end),
      onMustLeave: (end) => void this.#leave(end),
    });
    this.#membership.start();
  }

  #onState(self: Member, state: ClusterState, before: ClusterState | undefined): void {
    const own = must(memberOf(state, self.id), 'only a member follows the state');
    const earlier = this.#view;
    this.#state = state;
    this.#roles ??= this.#createRoles(self, state);
    // A joining machine has no view yet, because it may still end up in a later generation, which has a
    // different time origin.
    if (isServing(own) || state.founder === own.id) this.#renewView(state);
    const view = this.#view;
    if (view !== undefined) this.#options.timekeeper.countFrom(view.originMs);
    this.#roles.follow(state, before);
    const isLast = !state.members.some((member) => member.state === 'ready');
    if (own.state === 'draining' && (isLast || !this.#roles.holdsNodes)) this.#draining?.resolve();
    this.#noteShare();
    if (view !== undefined && !this.#isClosed) this.#options.onChange(view, earlier);
  }

  #noteShare(): void {
    const state = this.#state;
    if (state === undefined || this.#taking === undefined) return;
    const own = this.#self && memberOf(state, this.#self.id);
    if (own === undefined || own.isStarting === true) return;
    const hasShare = assignmentOf(state)
      .entries()
      .every(([node, machine]) => machine !== own.id || tenureOf(state, node).machine === own.id);
    if (!hasShare || this.#roles?.isTakingOver === true) return;
    this.#hasShare = true;
    this.#taking.resolve();
  }

  #createRoles(self: Member, state: ClusterState): MachineRoles {
    return new MachineRoles(
      {
        machine: this.#options,
        self,
        hasLease: () => this.hasLease(),
        busyOf: (id) => this.#membership?.reports.get(id)?.busy ?? 0,
        hurry: () => this.#membership?.hurry(),
        onReady: (ready) => {
          this.#starting?.resolve(ready);
          this.#starting = undefined;
        },
        onTakenOver: () => this.#noteShare(),
        onStartFailed: (cause) => {
          const starting = this.#starting;
          this.close();
          void this.#membership?.leave().then(() => starting?.reject(cause));
        },
        onEnd: (end) => void this.#onEnded(end),
      },
      state,
    );
  }

  #renewView(state: ClusterState): void {
    this.#view = viewOf(state, this.#membership?.reports ?? new Map());
  }

  #onBeat(sentMs: number): void {
    if (this.#view !== undefined && this.#state !== undefined) this.#renewView(this.#state);
    this.#lastFailure = undefined;
    const hadOutage =
      !this.#lease.isHeld() ||
      hasBrokenLink(this.#state?.members ?? [], this.#membership?.reports ?? new Map());
    this.#lease.renew(sentMs);
    if (!this.#lease.isHeld()) return;
    this.#ownDelays.onLease(sentMs);
    const stall = this.#roles?.stall();
    this.#setCondition('engine-unreachable', stall && describeStall(stall));
    this.#roles?.resume(hadOutage);
  }

  #onFailure(failure: EngineFailure): void {
    this.#lastFailure = failure;
    if (!this.#lease.isHeld()) this.#reportOutage();
  }

  #reportOutage(): void {
    if (this.#isClosed || this.#conditions.get('engine-unreachable') !== undefined) return;
    if (this.#ownDelays.explainLapse()) return;
    const cause = this.#lastFailure?.message.replace(/\.$/u, '') ?? 'no answer in time';
    this.#setCondition(
      'engine-unreachable',
      `The database does not acknowledge this machine's writes (${cause}). Requests wait ` +
        'until it does. Check that it has a primary and a standby, and that this machine can ' +
        'reach it.',
    );
  }

  #setCondition(condition: Condition, detail: string | undefined): void {
    if (this.#isClosed || this.#conditions.get(condition) === detail) return;
    this.#conditions.set(condition, detail);
    this.#options.onCondition(condition, detail);
  }

  #leave(end: MachineEnd): Promise<void> {
    const leave = async (): Promise<void> => {
      await Promise.race([this.#roles?.flush(), this.#closed.promise]);
      if (this.#isClosed) return;
      // Close the roles before leaving, because the other machines take over immediately, without waiting for
      // this machine's lease to expire.
      this.#closeRoles();
      await this.#membership?.leave();
      this.#end(end);
    };
    this.#leaving ??= leave();
    return this.#leaving;
  }

  async #onEnded(end: MachineEnd): Promise<void> {
    this.#closeRoles();
    if (end.reason === 'writes-lost') await this.#membership?.reportLoss();
    this.#end(this.#ownDelays.explainEnd(end));
  }

  #end(end: MachineEnd): void {
    if (this.#isOver) return;
    this.close();
    if (this.#starting === undefined) this.#options.onEnd(end);
    else this.#starting.resolve(end);
  }

  #closeRoles(): void {
    this.#isClosed = true;
    this.#cancelJoin?.();
    this.#ownDelays.close();
    this.#membership?.close();
    this.#lease.close();
    this.#roles?.close();
    this.#closed.resolve();
  }
}
