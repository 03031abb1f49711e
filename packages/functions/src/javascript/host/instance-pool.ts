/**
 * The instances of all functions of one executor. Idle isolates are disposed of when their version is
 * replaced, when the pool is full by number or by memory, or after a burst of concurrent calls.
 */
import { type FunctionDefinition, functionVersionId } from '@stormglass/core';
import { runLimitsOf } from '@stormglass/runtime';
import type { Instance, Sandbox } from './sandbox.ts';

const SHARED_BY_MAX = 16;
const SANDBOXES_MAX = 8;
/** Limit on the sum of the heap limits of one function's isolates. */
const HEAPS_MB_MAX = 768;
/** Retired isolates that hold little memory may exceed that limit by this factor until their calls end. */
const RETIRED_FACTOR_MAX = 2;
/** How long new instances get their own isolates after a shared one broke. */
const SEPARATE_MS = 10_000;

/**
 * The instances of one function version on one executor, and the calls that wait for an instance.
 *
 * Instances share isolates, which makes an additional one six times cheaper. If a call breaks a shared
 * isolate (endless loop, out of memory), the other calls in it are retried, and for a while each new
 * instance of the function gets its own isolate.
 */
export class FunctionInstances<Call> {
  readonly definition: FunctionDefinition;
  /** In arrival order. */
  readonly waiting = new Set<Call>();
  /** The pool's use counter at this function's last use, for LRU eviction. */
  lastUse = 0;
  /** The memory of its idle, heavy isolates when last measured; `undefined` if a call has ended since. */
  heavyBytes: number | undefined;
  /** An attempt to open another instance is scheduled for the next turn. */
  isGrowing = false;
  readonly #sandboxes = new Set<Sandbox>();
  /** Oldest first. Calls take the first idle instance, so the newest isolates fall out of use. */
  readonly #instances: Instance[] = [];
  #separateUntilMs = Number.NEGATIVE_INFINITY;
  #cutOffMs = Number.NEGATIVE_INFINITY;

  constructor(definition: FunctionDefinition) {
    this.definition = definition;
  }

  get sandboxes(): ReadonlySet<Sandbox> {
    return this.#sandboxes;
  }

  get isEmpty(): boolean {
    return this.#instances.length === 0;
  }

  get size(): number {
    return this.#instances.length;
  }

  takeIdle(): Instance | undefined {
    for (const instance of this.#instances) {
      if (instance.isBusy) continue;
      instance.isBusy = true;
      instance.sandbox.isUsed = true;
      return instance;
    }
    return undefined;
  }

  get #isSeparate(): boolean {
    return performance.now() < this.#separateUntilMs;
  }

  /**
   * The sandbox for another instance: an existing one, `new`, or `undefined` at the limit. All instances
   * must be busy.
   */
  roomFor(): Sandbox | 'new' | undefined {
    const { size } = this.#sandboxes;
    const heapsMax = Math.max(1, Math.floor(HEAPS_MB_MAX / this.definition.memoryMb));
    if (this.#isSeparate) return size < heapsMax ? 'new' : undefined;
    for (const sandbox of this.#sandboxes) {
      if (sandbox.isSeparate || sandbox.isRetired) continue;
      if (sandbox.instances < SHARED_BY_MAX && sandbox.hasHeapLeft) return sandbox;
    }
    const sandboxesMax = Math.min(SANDBOXES_MAX, heapsMax);
    if (size < sandboxesMax) return 'new';
    const serving = size - this.#retireUnderused();
    if (serving >= sandboxesMax || size >= heapsMax * RETIRED_FACTOR_MAX) return undefined;
    return this.#claimedMb() + this.definition.memoryMb <= HEAPS_MB_MAX ? 'new' : undefined;
  }

  /** The heap limits of the serving sandboxes plus the measured memory of the retired ones. */
  #claimedMb(): number {
    const { memoryMb } = this.definition;
    let claimedMb = 0;
    for (const sandbox of this.#sandboxes) {
      claimedMb += sandbox.isRetired ? Math.min(memoryMb, sandbox.memoryBytes / 2 ** 20) : memoryMb;
    }
    return claimedMb;
  }

  /**
   * Retires the sandboxes that would hold more instances if they were opened anew.
   *
   * @returns how many sandboxes are retired
   */
  #retireUnderused(): number {
    let retired = 0;
    for (const sandbox of this.#sandboxes) {
      const kept = this.#instances.filter((instance) => instance.sandbox === sandbox).length;
      sandbox.isRetired ||= sandbox.isSeparate || kept < sandbox.instances;
      if (sandbox.isRetired) retired += 1;
    }
    return retired;
  }

  keep(instance: Instance): void {
    const { sandbox } = instance;
    if (!this.#sandboxes.has(sandbox)) sandbox.isSeparate = this.#isSeparate;
    this.#sandboxes.add(sandbox);
    this.#instances.push(instance);
  }

  /** Drops an instance that must not be used again, and with the last one its sandbox. */
  discard(instance: Instance): void {
    const index = this.#instances.indexOf(instance);
    if (index !== -1) this.#instances.splice(index, 1);
    instance.release();
    if (!this.#instances.some(({ sandbox }) => sandbox === instance.sandbox)) {
      this.dispose(instance.sandbox);
    }
  }

  /** Discards the idle instances in which an earlier call left requests unanswered. */
  discardIdleWithDropped(): void {
    const unfit = this.#instances.filter(({ isBusy, hasDropped }) => !isBusy && hasDropped);
    for (const instance of unfit) this.discard(instance);
  }

  isBusy(sandbox: Sandbox): boolean {
    return this.#instances.some((instance) => instance.isBusy && instance.sandbox === sandbox);
  }

  dispose(sandbox: Sandbox): void {
    this.#sandboxes.delete(sandbox);
    this.heavyBytes = undefined;
    const left = this.#instances.filter((instance) => instance.sandbox !== sandbox);
    this.#instances.splice(0, this.#instances.length, ...left);
    sandbox.dispose();
  }

  separate(): void {
    this.#separateUntilMs = performance.now() + SEPARATE_MS;
  }

  /**
   * Notes that a cut-off broke a shared isolate. The call that was cut off moves to another worker, so one
   * is no reason to separate. A series would use up the attempts of the other calls.
   */
  noteCutOff(): void {
    const nowMs = performance.now();
    if (nowMs - this.#cutOffMs < SEPARATE_MS) this.separate();
    this.#cutOffMs = nowMs;
  }
}

/** A function's additional isolates are disposed of after one to two such periods without use. */
const IDLE_MS = 10_000;
/** Busy isolates may exceed the pool's size by this factor; beyond that, calls wait. */
const BUSY_FACTOR_MAX = 4;

/** Smaller isolates are limited only by their number. */
const HEAVY_BYTES_MIN = 4 * 1024 * 1024;
/** The isolates' memory is measured at most this often. */
const MEASURE_INTERVAL_MS = 20;

function heavyBytesOf<Call>(instances: FunctionInstances<Call>): number {
  let bytes = 0;
  for (const sandbox of instances.sandboxes) {
    const idleBytes = instances.isBusy(sandbox) ? 0 : sandbox.memoryBytes;
    if (idleBytes >= HEAVY_BYTES_MIN) bytes += idleBytes;
  }
  return bytes;
}

/** The limit on the memory of idle functions, other than the one called last. */
export interface WarmLimit {
  readonly bytesMax: number;
  /** The limit applies only while the process has at least this much resident memory. */
  readonly fromRssBytes: number;
}

export class InstancePool<Call> {
  readonly #sandboxesMax: number;
  readonly #warmLimit: WarmLimit | undefined;
  readonly #functions = new Map<string, FunctionInstances<Call>>();
  #uses = 0;
  #sweep: NodeJS.Timeout | undefined;
  #measuredMs = Number.NEGATIVE_INFINITY;

  constructor(sandboxesMax: number, warmLimit: WarmLimit | undefined) {
    this.#sandboxesMax = sandboxesMax;
    this.#warmLimit = warmLimit;
  }

  of(definition: FunctionDefinition): FunctionInstances<Call> {
    const label = functionVersionId(definition);
    let instances = this.#functions.get(label);
    if (instances === undefined) {
      instances = new FunctionInstances<Call>(definition);
      this.#functions.set(label, instances);
    }
    this.#uses += 1;
    instances.lastUse = this.#uses;
    return instances;
  }

  /** Evicts idle isolates to fit one more. Returns false if too many are busy. */
  makeRoom(instances: FunctionInstances<Call>): boolean {
    const { definition } = instances;
    let size = 0;
    for (const other of this.#functions.values()) {
      const { space, name } = other.definition;
      const isReplaced =
        other !== instances && name === definition.name && space === definition.space;
      if (isReplaced) this.#disposeIdle(other);
      size += other.sandboxes.size;
    }
    if (size < this.#sandboxesMax) return true;
    const byUse = [...this.#functions.values()].toSorted((a, b) => a.lastUse - b.lastUse);
    for (const other of byUse) {
      if (size < this.#sandboxesMax) return true;
      if (other !== instances) size -= this.#disposeIdle(other);
    }
    return size < this.#sandboxesMax * BUSY_FACTOR_MAX;
  }

  /** Call this whenever a call has ended, and outside any entry. */
  onCallEnded(instances: FunctionInstances<Call>): void {
    instances.heavyBytes = undefined;
    this.#sweepLater(instances);
    const nowMs = performance.now();
    if (nowMs - this.#measuredMs < MEASURE_INTERVAL_MS) return;
    this.#measuredMs = nowMs;
    if (this.#warmLimit !== undefined) this.#trimMemory(instances, this.#warmLimit);
  }

  evict(versionId: string): void {
    const instances = this.#functions.get(versionId);
    if (instances !== undefined) this.#disposeIdle(instances);
  }

  forgetEmpty(instances: FunctionInstances<Call>): void {
    if (instances.sandboxes.size > 0 || instances.waiting.size > 0) return;
    this.#functions.delete(functionVersionId(instances.definition));
  }

  functionNames(): readonly string[] {
    const warm = [...this.#functions.values()].filter(
      ({ isEmpty, definition }) => !isEmpty && runLimitsOf(definition.space).mayBeNamed,
    );
    return [...new Set(warm.map(({ definition }) => definition.name))];
  }

  close(): void {
    clearTimeout(this.#sweep);
    for (const { sandboxes } of this.#functions.values()) {
      for (const sandbox of sandboxes) sandbox.dispose();
    }
    this.#functions.clear();
  }

  #sweepLater(instances: FunctionInstances<Call>): void {
    if (this.#sweep !== undefined || instances.sandboxes.size < 2) return;
    this.#sweep = setTimeout(() => {
      this.#sweep = undefined;
      for (const each of this.#functions.values()) this.#disposeUnused(each);
    }, IDLE_MS).unref();
  }

  /** Without this, idle isolates would fill the worker, and the watchdog would blame a running call. */
  #trimMemory(spared: FunctionInstances<Call>, { bytesMax, fromRssBytes }: WarmLimit): void {
    const heavy = [...this.#functions.values()].filter(
      (other) => other !== spared && (other.heavyBytes ??= heavyBytesOf(other)) > 0,
    );
    let bytes = 0;
    for (const other of heavy.toSorted((a, b) => b.lastUse - a.lastUse)) {
      bytes += other.heavyBytes ?? 0;
      if (bytes > bytesMax && process.memoryUsage.rss() >= fromRssBytes) this.#disposeIdle(other);
    }
  }

  /** @returns how many isolates were disposed of */
  #disposeIdle(instances: FunctionInstances<Call>): number {
    let disposed = 0;
    for (const sandbox of instances.sandboxes) {
      if (instances.isBusy(sandbox)) continue;
      instances.dispose(sandbox);
      disposed += 1;
    }
    this.forgetEmpty(instances);
    return disposed;
  }

  /** Keeps the first isolate, which is used most. */
  #disposeUnused(instances: FunctionInstances<Call>): void {
    for (const sandbox of [...instances.sandboxes].slice(1)) {
      if (!sandbox.isUsed && !instances.isBusy(sandbox)) instances.dispose(sandbox);
      sandbox.isUsed = false;
    }
    this.#sweepLater(instances);
  }
}
