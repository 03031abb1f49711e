/**
 * A cluster as a fluid model: it has rates and queues, and no single calls. So ninety minutes of 32 machines
 * take a moment. Its costs are assumptions, which all policies share (docs/results/evaluation.md).
 */
import { MACHINES_MAX } from '@stormglass/core';
import { WRITE_COST_MS } from '@stormglass/runtime';
import murmurhash from 'murmurhash';
import { type KeyClass, keyClassesOf, SINGLE_KEYS, trafficOf } from './key-traffic.ts';
import { meanWaitMsOf, p99WaitMsOf, type SharedQueue } from './latency.ts';

export const STEP_S = 5;
export const WORKERS_PER_MACHINE = 4;
export const CALL_MS = 8;
/** The p99 of a call on an idle cluster. */
export const CALL_FLOOR_MS = 10;
export const STORAGE_REQUEST_MS = 0.15;
const READS_PER_CALL = 4;
const WRITES_PER_CALL = 1;
const FETCH_MS = 0.1;
const PUSH_MS = 0.03;
const GOSSIPS_PER_S = 10;
/** Callers give up after this long, which bounds a backlog. */
const BACKLOG_MS_MAX = 500;

export interface Load {
  readonly callsPerS: number;
  readonly zipf: number;
  /** Changes when other keys become the popular ones. */
  readonly hotSpot: number;
}

export interface KeyMeasure {
  readonly key: string;
  /** Per second. */
  readonly writes: number;
  readonly accesses: number;
  readonly replicas: number;
}

/** The state after one step. Demands are seconds of work in a second. */
export interface Measure {
  readonly atS: number;
  readonly machines: number;
  readonly starting: number;
  readonly p99Ms: number;
  readonly workersDemand: number;
  readonly storageDemand: number;
  readonly storageWaitMs: number;
  readonly popularKeys: readonly KeyMeasure[];
  /** A key's accesses a second, over all keys. */
  readonly accesses: { readonly mean: number; readonly deviation: number };
}

interface Machine {
  readonly readyAtS: number;
  backlogMs: number;
  /** The load of its storage thread. */
  load: number;
}

/** A number from 0 to 1 that depends only on `text`. */
const chanceOf = (text: string): number => murmurhash.v3(text) / 2 ** 32;

const nextBacklogMs = (backlogMs: number, load: number): number =>
  Math.min(Math.max(0, backlogMs + (load - 1) * STEP_S * 1_000), BACKLOG_MS_MAX);

const sumOf = <T>(items: readonly T[], valueOf: (item: T) => number): number =>
  items.reduce((sum, item) => sum + valueOf(item), 0);

export class FluidCluster {
  readonly #startS: number;
  readonly #replicas = new Map<string, number>();
  readonly #machines: Machine[];
  #wanted: number;
  #atS = 0;
  #callBacklogMs = 0;
  #load: Load | undefined;
  #classes: readonly KeyClass[] = [];
  #popularSinceS = -Infinity;

  /** @param startS the time from the order of a machine until it serves */
  constructor(machines: number, startS: number) {
    this.#startS = startS;
    this.#wanted = machines;
    this.#machines = Array.from({ length: machines }, () => ({
      readyAtS: 0,
      backlogMs: 0,
      load: 0,
    }));
  }

  get wanted(): number {
    return this.#wanted;
  }

  /** Like a Deployment, the cluster keeps this number: it replaces what dies and stops the youngest first. */
  want(machines: number): void {
    this.#wanted = Math.min(Math.max(machines, 1), MACHINES_MAX);
    this.#machines.splice(this.#wanted);
    while (this.#machines.length < this.#wanted)
      this.#machines.push({ readyAtS: this.#atS + this.#startS, backlogMs: 0, load: 0 });
  }

  replicate(key: string, replicas: number): void {
    this.#replicas.set(key, replicas);
  }

  kill(share: number): void {
    this.#machines.splice(0, Math.round(this.#machines.length * share));
    this.want(this.#wanted);
  }

  step(load: Load): Measure {
    this.#atS += STEP_S;
    if (load.zipf !== this.#load?.zipf) this.#classes = keyClassesOf(load.zipf);
    if (this.#load !== undefined && load.hotSpot !== this.#load.hotSpot)
      this.#popularSinceS = this.#atS;
    this.#load = load;
    const ready = this.#machines.filter(({ readyAtS }) => readyAtS <= this.#atS);
    const calls = load.callsPerS * (0.96 + 0.08 * chanceOf(`calls ${this.#atS}`));
    const { popularKeys, accesses } = this.#spreadStorageWork(ready, calls, load.hotSpot);
    const storageDemand = sumOf(ready, (machine) => machine.load);
    const storage = ready.map((machine): SharedQueue => {
      machine.backlogMs = nextBacklogMs(machine.backlogMs, machine.load);
      const share = machine.load / storageDemand;
      return { ...machine, threads: 1, serviceMs: STORAGE_REQUEST_MS, share };
    });
    const workersDemand = (calls * CALL_MS) / 1_000;
    const workersLoad = workersDemand / (ready.length * WORKERS_PER_MACHINE);
    this.#callBacklogMs = nextBacklogMs(this.#callBacklogMs, workersLoad);
    const workers = {
      threads: WORKERS_PER_MACHINE,
      serviceMs: CALL_MS,
      load: workersLoad,
      backlogMs: this.#callBacklogMs,
    };
    return {
      atS: this.#atS,
      machines: ready.length,
      starting: this.#machines.length - ready.length,
      p99Ms: CALL_FLOOR_MS + p99WaitMsOf(workers, storage),
      workersDemand,
      storageDemand,
      storageWaitMs: sumOf(storage, (queue) => queue.share * meanWaitMsOf(queue)),
      popularKeys,
      accesses,
    };
  }

  /** Sets each machine's `load`. Fetches and pushes stay with a key's owner; replicas share its writes. */
  #spreadStorageWork(ready: readonly Machine[], calls: number, hotSpot: number) {
    const traffic = trafficOf(this.#classes, {
      reads: calls * READS_PER_CALL,
      writes: calls * WRITES_PER_CALL,
      caches: ready.length * WORKERS_PER_MACHINE,
      popularS: this.#atS - this.#popularSinceS,
    });
    const restMs = sumOf(
      traffic.slice(SINGLE_KEYS),
      ({ count, fetches, pushes, writes }) =>
        count * (fetches * FETCH_MS + pushes * PUSH_MS + writes * WRITE_COST_MS),
    );
    for (const machine of ready) machine.load = restMs / 1_000 / ready.length;
    const popular = traffic.slice(0, SINGLE_KEYS).map(({ fetches, pushes, writes }, rank) => {
      const key = `${hotSpot}:${rank}`;
      const replicas = Math.min(this.#replicas.get(key) ?? 1, ready.length);
      const owner = ready[Math.floor(chanceOf(key) * ready.length)];
      const gossips = (replicas - 1) * Math.min(GOSSIPS_PER_S, writes / replicas);
      const eachLoad = ((writes / replicas + gossips) * WRITE_COST_MS) / 1_000;
      // A fetch collects from every replica.
      const ownLoad = (fetches * replicas * FETCH_MS + pushes * PUSH_MS) / 1_000;
      if (owner !== undefined) owner.load += eachLoad + ownLoad;
      return { key, writes, accesses: fetches + writes, replicas, owner, eachLoad };
    });
    for (const { replicas, owner, eachLoad } of popular.filter((key) => key.replicas > 1)) {
      const idlest = ready.filter((one) => one !== owner).toSorted((a, b) => a.load - b.load);
      for (const machine of idlest.slice(0, replicas - 1)) machine.load += eachLoad;
    }
    const keys = sumOf(traffic, ({ count }) => count);
    const momentOf = (power: number): number =>
      sumOf(traffic, ({ count, fetches, writes }) => count * (fetches + writes) ** power) / keys;
    const mean = momentOf(1);
    return {
      popularKeys: popular,
      accesses: { mean, deviation: Math.sqrt(momentOf(2) - mean ** 2) },
    };
  }
}
