/**
 * A cluster of simulated machines on one engine. Each host has a launcher, which starts a new machine
 * when the last one has ended.
 */
import { hasSuccessor } from '@stormglass/control';
import { assert, type Capsule, joinCopies, type Key } from '@stormglass/core';
import {
  type Address,
  type Batch,
  CONTROLLER,
  type MachineEnd,
  parseStoredCapsule,
  plainDataCodec,
  type RoleMessage,
  startEntry,
  type StoreName,
} from '@stormglass/runtime';
import { heldOnDisk, replicaValuesIn, sharedReferences } from '../cluster/sim-disks.ts';
import { type Host, hostsOf } from '../schedule/machines-plan.ts';
import { isServiceKey } from '../schedule/service-steps.ts';
import { SimDisk } from '../world/sim-store.ts';
import { SimEngine, type SimEngineOptions } from './sim-engine.ts';
import { SimMachineLinks, type SimMachineLinksOptions } from './sim-machine-links.ts';
import { type MachineWorld, SimMachine } from './sim-machine.ts';

const RELAUNCH_MS = 100;
const POLL_MS = 20;
/** How long a draining machine lets its runs finish. */
const DRAIN_MS = 25_000;
/** A drain, the longest wait for a restart, and the leases of the machines that it waits for. */
const WHOLE_MS_MAX = 45_000;
const START_KEY = startEntry(0).key;

export interface SimMachinesOptions extends Omit<
  MachineWorld,
  | 'engine'
  | 'links'
  | 'bootstrapped'
  | 'saved'
  | 'codecOf'
  | 'onDelivery'
  | 'onMoment'
  | 'onEnd'
  | 'machineOn'
> {
  readonly onDelivery: ((to: Address, message: RoleMessage) => void) | undefined;
  readonly onStatement: SimEngineOptions['onStatement'];
  readonly onLinkMessage: SimMachineLinksOptions['onSent'];
  readonly onLinkFrame?: SimMachineLinksOptions['onFrame'];
}

export class SimMachines {
  readonly engine: SimEngine;
  readonly links: SimMachineLinks;
  /** Why machines have ended that no fault had killed. */
  readonly ends: MachineEnd[] = [];
  readonly #world: MachineWorld;
  readonly #machines = new Map<Host, SimMachine>();
  readonly #lives = new Map<Host, number>();
  #generation = 0;
  #isCalm = false;
  #watch: (host: Host) => void = () => undefined;
  #onMoment: MachineWorld['onMoment'] = () => undefined;

  constructor(options: SimMachinesOptions) {
    const { queue, random, scenario, faults, planted, trace, messageCodec } = options;
    this.engine = new SimEngine({
      queue,
      random: random.fork('engine'),
      faults,
      delayUs: scenario.diskUs,
      wrap: planted.engine,
      beforeSave: (batches) => this.#noticeStart(batches),
      onSaved: (batch) => this.#recordStored(batch),
      onStatement: options.onStatement,
    });
    this.links = new SimMachineLinks({
      queue,
      random: random.fork('links'),
      network: scenario.network,
      faults,
      codec: messageCodec,
      trace,
      onSent: options.onLinkMessage,
      onFrame: options.onLinkFrame,
    });
    this.#world = {
      ...options,
      engine: this.engine,
      links: this.links,
      bootstrapped: new Set(),
      saved: { time: { watermarkMs: 0 } },
      codecOf: messageCodec === undefined ? sharedReferences() : plainDataCodec,
      onDelivery: (host, to, message) => {
        this.#watch(host);
        options.onDelivery?.(to, message);
      },
      onMoment: (moment, host) => this.#onMoment(moment, host),
      machineOn: (host) => this.on(host),
      onEnd: (machine, end) => this.#onEnd(machine, end),
    };
  }

  /** The machine whose services take the controller's requests. */
  get controller(): SimMachine | undefined {
    const machine = this.holderOf(CONTROLLER);
    return machine?.services?.isLeading === true ? machine : undefined;
  }

  /** The machines that let requests through. */
  get leased(): readonly SimMachine[] {
    return this.live.filter(({ serving, machine }) => serving !== undefined && machine.hasLease());
  }

  /** The machines that a load balancer takes for healthy. */
  get serving(): readonly SimMachine[] {
    return this.live.filter(({ serving, isDraining }) => serving !== undefined && !isDraining);
  }

  get live(): readonly SimMachine[] {
    return [...this.#machines.values()].filter(({ lifetime }) => lifetime.isAlive);
  }

  /**
   * Whether every host serves with all its workers, and they agree that they are the cluster and share it
   * evenly. A paused machine does not serve, and may be evicted although its lease is still valid now.
   */
  get isWhole(): boolean {
    const { serving } = this;
    const stores = this.#world.scenario.storages;
    if (serving.length < this.#machines.size) return false;
    const epochs = new Set(serving.map(({ machine }) => machine.view().epoch));
    return (
      epochs.size === 1 &&
      serving.every((member) => {
        const { machines, holders } = member.machine.view();
        const held = stores.filter((store) => holders.get(store)?.machine === member.serving?.id);
        return (
          member.lifetime.isRunningAt(this.#world.queue.nowUs) &&
          member.workers?.isWhole === true &&
          member.machine.hasLease() &&
          !member.machine.view().isCompacting &&
          machines.length === serving.length &&
          held.length >= Math.floor(stores.length / serving.length) &&
          held.length <= Math.ceil(stores.length / serving.length) &&
          [...stores, CONTROLLER].every((store) => holders.has(store))
        );
      })
    );
  }

  /** Starts the first machines together, and resolves when the cluster is whole. */
  async start(): Promise<void> {
    for (const host of hostsOf(this.#world.plan.count)) this.launch(host);
    await this.whenWhole();
  }

  async whenWhole(): Promise<void> {
    for (let waitedMs = 0; !this.isWhole; waitedMs += POLL_MS) {
      assert(
        waitedMs < WHOLE_MS_MAX,
        `The cluster was not whole ${WHOLE_MS_MAX} ms after its last fault`,
      );
      await this.#world.queue.wait(POLL_MS);
    }
  }

  launch(host: Host): void {
    if (this.on(host) !== undefined) return;
    const life = (this.#lives.get(host) ?? 0) + 1;
    const machine = new SimMachine(this.#world, host, life);
    this.#lives.set(host, life);
    this.#machines.set(host, machine);
    if (this.#isCalm) machine.network.healAll();
    this.#watchOver(machine.start());
  }

  /** The live machine of a host. */
  on(host: Host): SimMachine | undefined {
    const machine = this.#machines.get(host);
    return machine?.lifetime.isAlive === true ? machine : undefined;
  }

  /** The serving machine that takes itself for the holder, in the latest term. */
  holderOf(store: StoreName): SimMachine | undefined {
    const termOf = ({ machine, serving }: SimMachine): number => {
      const holder = serving && machine.view().holders.get(store);
      return holder !== undefined && holder.machine === serving?.id ? holder.term : 0;
    };
    const [holder] = this.live.toSorted((a, b) => termOf(b) - termOf(a));
    return holder !== undefined && termOf(holder) > 0 ? holder : undefined;
  }

  crash(host: Host, restartAfterMs: number, { isSilent = false } = {}): void {
    const machine = this.on(host);
    if (machine === undefined) return;
    this.#world.faults.count('machine crash');
    this.#replace(machine, restartAfterMs, isSilent);
  }

  pause(host: Host, durationMs: number, { hasWorkers = true } = {}): void {
    const machine = this.on(host);
    if (machine === undefined) return;
    this.#world.faults.count('machine pause');
    const workers = hasWorkers ? (machine.workers?.live ?? []) : [];
    const untilUs = this.#world.queue.nowUs + durationMs * 1000;
    for (const { lifetime } of [machine, ...workers])
      lifetime.pause(this.#world.queue.nowUs, untilUs);
  }

  /** As the server does on SIGTERM. A machine that does not serve yet is left alone. */
  drain(host: Host, restartAfterMs: number): void {
    const machine = this.on(host);
    if (machine?.serving === undefined || machine.isDraining) return;
    this.#world.faults.count('machine drain');
    machine.isDraining = true;
    machine.lifetime.run(this.#world.queue, () =>
      this.#watchOver(this.#drain(machine, restartAfterMs)),
    );
  }

  /** The user keys in the engine but those of service steps, in the form of that generation. */
  async stored(generation = this.#generation): Promise<ReadonlyMap<Key, Capsule>> {
    const { scenario, codecOf } = this.#world;
    const all = { prefix: '', limit: Infinity };
    const pages = await Promise.all(
      scenario.storages.map((id) => this.engine.primary.scan(id, all)),
    );
    const disk = new SimDisk();
    const entries = pages.flatMap((page) => page.entries);
    for (const { key, bytes } of entries) disk.entries.set(key, bytes);
    const codec = codecOf(parseStoredCapsule);
    const held = new Map(heldOnDisk(disk, codec, generation));
    // A new generation has yet to recall what the replicas have taken.
    for (const [key, capsule] of replicaValuesIn(entries, codec))
      held.set(key, joinCopies(held.get(key), capsule));
    for (const key of held.keys()) if (isServiceKey(key)) held.delete(key);
    return held;
  }

  async nodeKeys(prefix: string): Promise<readonly string[]> {
    const pages = this.#world.scenario.storages.map((id) =>
      this.engine.primary.scan(id, { prefix, limit: Infinity }),
    );
    return (await Promise.all(pages)).flatMap(({ entries }) => entries.map(({ key }) => key));
  }

  /** Calls `watch` just before a role on the host gets a message. It may crash the machine. */
  watchDeliveries(watch: (host: Host) => void): void {
    this.#watch = watch;
  }

  watchMoments(watch: MachineWorld['onMoment']): void {
    this.#onMoment = watch;
  }

  /** No message is lost, repeated, overtaken or slow any more. */
  calm(): void {
    this.#isCalm = true;
    this.links.calm();
    for (const { network } of this.live) network.healAll();
  }

  async #drain(member: SimMachine, restartAfterMs: number): Promise<void> {
    const { queue } = this.#world;
    const { machine, lifetime, serving, services } = member;
    const deadlineUs = queue.nowUs + DRAIN_MS * 1000;
    const waitWhile = async (isNeeded: () => boolean): Promise<void> => {
      while (isNeeded() && queue.nowUs < deadlineUs) await queue.wait(POLL_MS);
      await new Promise<void>((resolve) => lifetime.run(queue, resolve));
    };
    const isRunning = (): boolean =>
      services !== undefined && (serving?.client.unansweredInvocations ?? 0) > 0;
    const isBusy = (): boolean =>
      member.requests > 0 ||
      isRunning() ||
      this.live.some(({ loans }) => loans.hasWorkerOf(member));
    await machine.drain();
    if (services !== undefined) {
      const { machines } = services.all.cluster;
      const mayHandOver = (): boolean =>
        services.isLeading && hasSuccessor(machines) && !services.isTermNeeded;
      do await waitWhile(() => isBusy() && !mayHandOver());
      while (isBusy() && !mayHandOver() && queue.nowUs < deadlineUs);
      if (mayHandOver()) {
        this.#world.record({ kind: 'hand-over', atUs: queue.nowUs });
        await services.endTerm();
        machine.releaseController();
      }
    }
    const isOwing = (): boolean =>
      services?.all.owesController() === true && machine.view().holders.has(CONTROLLER);
    await waitWhile(() => isBusy() || isOwing());
    if (services !== undefined) await services.close();
    member.relaunchMs = restartAfterMs;
    await machine.leave();
    if (lifetime.isAlive) this.#replace(member, restartAfterMs, false);
  }

  #onEnd(machine: SimMachine, end: MachineEnd): void {
    const { queue, faults, trace, record } = this.#world;
    if (!machine.lifetime.isAlive) return;
    trace?.({ kind: 'fault', atUs: queue.nowUs, text: `${machine.name} ends: ${end.detail}` });
    // The simulated engine keeps all that it has acknowledged.
    if (end.reason === 'writes-lost') this.#watchOver(Promise.reject(new Error(end.detail)));
    if (end.reason !== 'left') {
      faults.count('machine ended');
      this.ends.push(end);
      record({ kind: 'machine-end', atUs: queue.nowUs, machine: machine.name, detail: end.detail });
    }
    this.#replace(machine, machine.relaunchMs ?? RELAUNCH_MS, false);
  }

  #replace(machine: SimMachine, afterMs: number, isSilent: boolean): void {
    machine.kill({ isSilent });
    this.#world.queue.after(afterMs * 1000, () => this.launch(machine.host));
  }

  /** A rejection stops the run, as an exception in a turn does. */
  #watchOver(work: Promise<void>): void {
    work.catch(this.#world.queue.throwSoon);
  }

  #recordStored({ store, term, entries }: Batch): void {
    const { queue, record, codecOf, plan } = this.#world;
    if (store === CONTROLLER && plan.hasServices === true) {
      const keys = entries.map(({ key }) => key);
      record({ kind: 'controller-saved', atUs: queue.nowUs, term, keys });
      this.#onMoment('saved');
    }
    const disk = new SimDisk();
    for (const { key, bytes } of entries) disk.entries.set(key, bytes);
    const codec = codecOf(parseStoredCapsule);
    for (const [key, capsule] of heldOnDisk(disk, codec, this.#generation)) {
      if (isServiceKey(key)) this.#onMoment('committed');
      else record({ kind: 'stored', atUs: queue.nowUs, key, capsule });
    }
    for (const [key, capsule] of replicaValuesIn(entries, codec))
      record({ kind: 'replica-stored', atUs: queue.nowUs, key, capsule });
  }

  /**
   * A generation begins when the first node saves its number: all commits of the one before are finished
   * then.
   */
  #noticeStart(batches: readonly Batch[]): void {
    const saved = batches.flatMap(({ entries }) => entries).find(({ key }) => key === START_KEY);
    const start = Number(String.fromCharCode(...(saved?.bytes ?? [])));
    const before = this.#generation;
    if (start <= before) return;
    this.#generation = start;
    if (before === 0) return;
    const { queue, record, faults } = this.#world;
    const held = new Map<Key, Capsule>();
    // The engine is read now; `held` is filled when this turn's promises settle.
    const fill = (found: ReadonlyMap<Key, Capsule>): void => {
      for (const [key, capsule] of found) held.set(key, capsule);
    };
    this.#watchOver(this.stored(before).then(fill));
    const isBootstrapped = this.#world.bootstrapped.has(start);
    const started = this.live.filter(({ workers }) => workers !== undefined);
    const [newest] = started
      .map(({ machine }) => machine.view())
      .toSorted((a, b) => b.epoch - a.epoch);
    // A compaction does not wait for a machine that was ended, whose workers run until it learns of that.
    for (const { host, recorder } of started)
      recorder.isMuted ||=
        isBootstrapped || newest?.machines.some(({ address }) => address === host) === false;
    faults.count(isBootstrapped ? 'new generation' : 'compaction');
    record({ kind: 'start', atUs: queue.nowUs, start, held });
  }
}
