/**
 * The instances of all functions of one worker, bounded by their measured memory. Idle ones are disposed of
 * when their version is replaced, when the pool needs their memory, or after a burst of concurrent calls.
 */
import { type FunctionDefinition, functionVersionId } from '@stormglass/core';
import { runLimitsOf } from '@stormglass/runtime';
import { FunctionInstances } from './function-instances.ts';

const MB = 2 ** 20;
/** A function's additional instances are discarded after one to two such periods without use. */
const IDLE_MS = 10_000;
/** The isolates' memory is measured at most this often. */
const MEASURE_INTERVAL_MS = 20;
/**
 * A function's further instances leave this much for the first of others, so that no burst locks those out.
 */
const BURST_MARGIN_MB = 128;

export interface MemoryLimit {
  /** The resident memory of the process, with room for the heap of each function that is called. */
  readonly rssMbMax: number;
  /**
   * The isolates may always keep this much: the process may be large for other reasons, or slow to shrink.
   */
  readonly keptMb: number;
  /**
   * The sum of the heap limits of one function's isolates, since its calls may all grow after they have
   * begun.
   */
  readonly heapsMbMax: number;
}

export class InstancePool<Call> {
  readonly #limit: MemoryLimit;
  readonly #functions = new Map<string, FunctionInstances<Call>>();
  /** The functions whose memory may have changed since it was measured. */
  readonly #changed = new Set<FunctionInstances<Call>>();
  #uses = 0;
  /** The largest heap for which room was made since the last measurement. */
  #roomMb = 0;
  #sweep: NodeJS.Timeout | undefined;
  #measuredMs = Number.NEGATIVE_INFINITY;

  constructor(limit: MemoryLimit) {
    this.#limit = limit;
  }

  of(definition: FunctionDefinition): FunctionInstances<Call> {
    const label = functionVersionId(definition);
    let instances = this.#functions.get(label);
    if (instances === undefined) {
      this.#disposeReplaced(definition);
      instances = new FunctionInstances<Call>(definition, this.#limit.heapsMbMax);
      this.#functions.set(label, instances);
    }
    this.#uses += 1;
    instances.lastUse = this.#uses;
    return instances;
  }

  /** Evicts idle isolates to fit one more instance. Returns false if busy ones fill the pool. */
  makeRoom(instances: FunctionInstances<Call>): boolean {
    this.#measureIfDue();
    if (instances.isEmpty) return this.#evictFor(instances, 0);
    this.#sweepLater();
    return this.#evictFor(instances, BURST_MARGIN_MB);
  }

  /**
   * Call this before and after each call, outside any entry. Idle isolates would otherwise fill the worker,
   * and the watchdog would blame a running call.
   */
  trim(instances: FunctionInstances<Call>): void {
    this.#changed.add(instances);
    this.#measureIfDue();
    const { memoryMb } = instances.definition;
    if (memoryMb <= this.#roomMb) return;
    this.#roomMb = memoryMb;
    this.#evictFor(instances, memoryMb);
  }

  evict(versionId: string): void {
    const instances = this.#functions.get(versionId);
    if (instances !== undefined) this.#disposeIdle(instances);
  }

  forgetEmpty(instances: FunctionInstances<Call>): void {
    if (!instances.isEmpty || instances.calls > 0) return;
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
    for (const instances of this.#functions.values()) instances.disposeAll();
    this.#functions.clear();
  }

  #measureIfDue(): void {
    const nowMs = performance.now();
    if (nowMs - this.#measuredMs < MEASURE_INTERVAL_MS) return;
    this.#measuredMs = nowMs;
    this.#roomMb = 0;
    for (const instances of this.#changed) {
      instances.measure();
      if (instances.calls === 0) this.#changed.delete(instances);
    }
  }

  /**
   * Disposes of others' idle isolates, least recently used first. Returns whether there is then room for
   * `roomMb`.
   */
  #evictFor(spared: FunctionInstances<Call>, roomMb: number): boolean {
    let excess = -this.#limit.keptMb * MB;
    for (const { bytes } of this.#functions.values()) excess += bytes;
    if (excess > 0)
      excess = Math.min(excess, process.memoryUsage.rss() + (roomMb - this.#limit.rssMbMax) * MB);
    if (excess <= 0) return true;
    for (const other of [...this.#functions.values()].toSorted((a, b) => a.lastUse - b.lastUse)) {
      if (other === spared) continue;
      excess -= other.bytes;
      this.#disposeIdle(other);
      excess += other.bytes;
      if (excess <= 0) return true;
    }
    return false;
  }

  #disposeReplaced({ space, name }: FunctionDefinition): void {
    for (const other of this.#functions.values()) {
      const { definition } = other;
      if (definition.name === name && definition.space === space) this.#disposeIdle(other);
    }
  }

  #disposeIdle(instances: FunctionInstances<Call>): void {
    instances.disposeIdle();
    instances.measure();
    this.forgetEmpty(instances);
  }

  #sweepLater(): void {
    this.#sweep ??= setTimeout(() => {
      this.#sweep = undefined;
      for (const instances of this.#functions.values()) {
        if (instances.size < 2) continue;
        instances.discardUnused();
        instances.measure();
        this.#sweepLater();
      }
    }, IDLE_MS).unref();
  }
}
