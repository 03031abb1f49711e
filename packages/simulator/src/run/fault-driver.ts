/**
 * Injects the faults of a scenario: begins each at its moment and ends it after its time, or when
 * everything heals.
 */
import { must } from '@stormglass/core';
import { type Cancel, parseAddress } from '@stormglass/runtime';
import type { SimCluster } from '../cluster/sim-cluster.ts';
import type { SingleServer } from '../cluster/single-server.ts';
import type { HistoryEntry } from '../history/history.ts';
import type { FaultOf, PlannedFault, ServerMoment } from '../schedule/planned-fault.ts';
import { CONTROL_MACHINE, SERVER_MACHINE, type Scenario } from '../schedule/scenario.ts';
import type { Tracer } from '../trace/trace-step.ts';
import type { EventQueue } from '../world/event-queue.ts';
import type { FaultCounter, FaultKind } from '../world/fault-counter.ts';

export interface FaultDriverOptions {
  readonly queue: EventQueue;
  readonly cluster: SimCluster;
  /** The cluster's server, unless its roles are separate. */
  readonly server: SingleServer | undefined;
  readonly scenario: Scenario;
  readonly faults: FaultCounter;
  readonly trace: Tracer | undefined;
  readonly record: (entry: HistoryEntry) => void;
}

type Crash = FaultOf<'crash'>;
type Aim = Extract<Crash['when'], { aim: unknown }>['aim'];

/** These faults excuse neither a wait nor a failure. */
const HARMLESS: ReadonlySet<PlannedFault['kind']> = new Set(['clock-jump', 'storage-evictions']);

/** The crashes at the n-th message that a machine would have received. */
const crashesAtDelivery = ({ faults }: Scenario) =>
  faults.flatMap((fault) =>
    fault.kind === 'crash' && 'atDelivery' in fault.when
      ? [{ fault, machine: fault.machine, atDelivery: fault.when.atDelivery }]
      : [],
  );

export class FaultDriver {
  readonly #options: FaultDriverOptions;
  /** Active faults: id → the function that ends the fault. */
  readonly #ends = new Map<string, () => void>();
  readonly #timers: Cancel[] = [];
  readonly #crashesAtDelivery: ReturnType<typeof crashesAtDelivery>;
  /** Machine → deliveries so far. */
  readonly #deliveries = new Map<string, number>();
  /** The aimed crashes that are due → what each still waits for. */
  readonly #aimed = new Map<Crash, Aim>();
  #isOn = false;

  constructor(options: FaultDriverOptions) {
    this.#options = options;
    this.#crashesAtDelivery = crashesAtDelivery(options.scenario);
    options.cluster.watchDeliveries((to, machine) => this.#onDelivery(to, machine));
    if (options.server) options.server.onMoment = (moment) => this.onMoment(moment);
  }

  /** Arms the faults. Called after set-up, which runs without planned faults. */
  start(): void {
    this.#isOn = true;
    for (const fault of this.#options.scenario.faults) {
      if ('atMs' in fault) this.#later(fault.atMs, () => this.#begin(fault));
      else if ('aim' in fault.when) {
        const { atMs, aim } = fault.when;
        this.#later(atMs, () => this.#aimed.set(fault, aim));
      } else if ('atMs' in fault.when) this.#later(fault.when.atMs, () => this.#crash(fault));
    }
  }

  /** Cancels pending faults and ends active ones. */
  stop(): void {
    this.#isOn = false;
    for (const cancel of this.#timers) cancel();
    for (const end of this.#ends.values()) end();
    this.#ends.clear();
    this.#aimed.clear();
    this.#trace('everything heals');
  }

  onMoment(moment: ServerMoment): void {
    for (const [fault, aim] of this.#aimed) {
      if (aim.moment !== moment) continue;
      this.#aimed.set(fault, { ...aim, count: aim.count - 1 });
      if (aim.count > 1) continue;
      this.#aimed.delete(fault);
      if (aim.afterUs === 0) this.#crash(fault);
      else this.#later(aim.afterUs / 1000, () => this.#crash(fault));
    }
  }

  #onDelivery(to: string, machine: string): void {
    if (!this.#isOn || this.#crashesAtDelivery.length === 0) return;
    const { role, id } = parseAddress(to);
    this.#countDelivery(role === 'storage' ? id : machine);
    if (!isWorker(this.#options.scenario, machine)) this.#countDelivery(SERVER_MACHINE);
  }

  #countDelivery(machine: string): void {
    const count = (this.#deliveries.get(machine) ?? 0) + 1;
    this.#deliveries.set(machine, count);
    for (const crash of this.#crashesAtDelivery) {
      if (crash.machine === machine && crash.atDelivery === count) this.#crash(crash.fault);
    }
  }

  #crash({ id, machine, restartAfterMs }: Crash): void {
    const { cluster, server, scenario } = this.#options;
    if (machine === SERVER_MACHINE || machine === CONTROL_MACHINE)
      must(server, 'Only a single server crashes').crash(restartAfterMs);
    else if (isWorker(scenario, machine)) cluster.crashWorker(machine, restartAfterMs);
    else cluster.crashStorage(machine, restartAfterMs);
    this.#record(id, restartAfterMs, 'crash');
  }

  #begin(fault: Exclude<PlannedFault, Crash>): void {
    const { cluster, server, queue } = this.#options;
    const { id, ...measures } = fault;
    this.#trace(`${id} begins: ${JSON.stringify(measures)}`);
    if (!HARMLESS.has(fault.kind))
      this.#record(id, ('durationMs' in fault && fault.durationMs) || 0, fault.kind);
    switch (fault.kind) {
      case 'partition':
        this.#partition(fault);
        break;
      case 'clock-jump':
        this.#jumpClock(fault);
        break;
      case 'slow-node':
        this.#count('slow node');
        cluster.network.setSlow(this.#machineOf(fault.machine), fault.extraUs);
        this.#endAfter(fault, () =>
          cluster.network.setSlow(this.#machineOf(fault.machine), undefined),
        );
        break;
      case 'slow-disk': {
        const disk = cluster.diskOf(fault.machine);
        this.#count('slow disk');
        disk.extraUs = fault.extraUs;
        this.#endAfter(fault, () => {
          disk.extraUs = undefined;
        });
        break;
      }
      case 'tight-disk': {
        const disk = cluster.diskOf(fault.machine);
        this.#count('tight disk');
        disk.isTight = true;
        this.#endAfter(fault, () => {
          disk.isTight = false;
        });
        break;
      }
      case 'full-disk': {
        const disk = cluster.diskOf(fault.machine);
        this.#count('full disk');
        disk.isFull = server?.isWhole ?? true;
        this.#endAfter(fault, () => {
          disk.isFull = false;
        });
        break;
      }
      case 'pause': {
        const workers = fault.hasWorkers === true ? cluster.liveWorkers() : [];
        this.#count('pause');
        for (const name of [fault.machine, ...workers])
          cluster.lifetimeOf(name).pause(queue.nowUs, queue.nowUs + fault.durationMs * 1000);
        break;
      }
      case 'compaction':
        must(server, 'Only a single server is compacted').compact();
        break;
      case 'evictions':
        this.#evict(fault, 0);
        break;
      case 'storage-evictions':
        this.#evictStorage(fault, 0);
        break;
    }
  }

  #jumpClock({ id, machine, byMs, durationMs }: FaultOf<'clock-jump'>): void {
    const { cluster, queue, scenario, record } = this.#options;
    const isJudged = scenario.hasServices === true || scenario.clockWaitMs !== undefined;
    const set = (ms: number): void => {
      cluster.jumpClock(machine, ms);
      if (machine === CONTROL_MACHINE && isJudged)
        record({ kind: 'clock-set', atUs: queue.nowUs, byMs: ms });
    };
    this.#count('clock jump');
    set(byMs);
    if (durationMs !== undefined) this.#endAfter({ id, durationMs }, () => set(-byMs));
  }

  #partition(fault: FaultOf<'partition'>): void {
    const { network } = this.#options.cluster;
    const machinesOf = (names: readonly string[]) => [
      ...new Set(names.map((name) => this.#machineOf(name))),
    ];
    const links = linksOf({ ...fault, from: machinesOf(fault.from), to: machinesOf(fault.to) });
    const begin = (): void => {
      for (const [from, to] of links) {
        if (fault.manner === 'hold') network.hold(from, to, fault.id);
        else network.cut(from, to, fault.id);
      }
    };
    const end = (): void => {
      for (const [from, to] of links) network.heal(from, to, fault.id);
    };
    const { flapMs } = fault;
    let isOn = true;
    const flap = (afterMs: number): void =>
      this.#later(afterMs, () => {
        if (!this.#ends.has(fault.id)) return;
        if (isOn) end();
        else begin();
        isOn = !isOn;
        flap(afterMs);
      });
    begin();
    this.#endAfter(fault, end);
    if (flapMs !== undefined) flap(flapMs);
  }

  #evict(fault: FaultOf<'evictions'>, round: number): void {
    const key = must(fault.keys[round % fault.keys.length], 'a storm evicts some keys');
    this.#count('eviction');
    this.#options.cluster.evict(fault.machine, key);
    const next = round + 1;
    if (next * fault.everyMs > fault.durationMs) return;
    this.#later(fault.everyMs, () => this.#evict(fault, next));
  }

  #evictStorage(fault: FaultOf<'storage-evictions'>, passedMs: number): void {
    const values = this.#options.cluster.evictStorage(fault.machine);
    this.#options.faults.count('storage eviction', values);
    if (passedMs + fault.everyMs > fault.durationMs) return;
    this.#later(fault.everyMs, () => this.#evictStorage(fault, passedMs + fault.everyMs));
  }

  #machineOf(name: string): string {
    return this.#options.cluster.lifetimeOf(name).machine;
  }

  #endAfter(fault: { readonly id: string; readonly durationMs: number }, end: () => void): void {
    this.#ends.set(fault.id, end);
    this.#later(fault.durationMs, () => {
      if (!this.#ends.delete(fault.id)) return;
      end();
      this.#trace(`${fault.id} ends`);
    });
  }

  #later(afterMs: number, turn: () => void): void {
    this.#timers.push(this.#options.queue.after(afterMs * 1000, turn));
  }

  #record(fault: string, durationMs: number, kind: PlannedFault['kind']): void {
    const atUs = this.#options.queue.nowUs;
    this.#options.record({
      kind: 'disturbance',
      atUs,
      untilUs: atUs + durationMs * 1000,
      fault,
      ...((kind === 'tight-disk' || kind === 'full-disk') && { isFull: true }),
      ...(kind === 'pause' && { isProcessPause: true }),
    });
  }

  #trace(text: string): void {
    this.#options.trace?.({ kind: 'fault', atUs: this.#options.queue.nowUs, text });
  }

  #count(kind: FaultKind): void {
    this.#options.faults.count(kind);
  }
}

const isWorker = ({ workers }: Scenario, machine: string): boolean =>
  workers.some(({ id }) => id === machine);

/** The directed links that a partition blocks. */
const linksOf = ({
  from,
  to,
  isOneWay,
}: FaultOf<'partition'>): readonly (readonly [string, string])[] => {
  const there = from.flatMap((one) => to.map((other) => [one, other] as const));
  return isOneWay ? there : [...there, ...there.map(([one, other]) => [other, one] as const)];
};
