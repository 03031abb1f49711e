/**
 * The instances of all functions of one worker, bounded by their measured memory. Idle ones are disposed of
 * when their version is replaced, when the pool needs their memory, or after a burst of concurrent calls.
 */
import { type FunctionDefinition, functionVersionId } from '@stormglass/core';
import { runLimitsOf } from '@stormglass/runtime';
import { FunctionInstances } from './function-instances.ts';
import type { MemoryBudget } from './sandbox.ts';

/** The sandboxes' memory is measured at most this often. */
const MEASURE_INTERVAL_MS = 20;
/**
 * A function's further instances leave this much for the first of others, so that no burst locks those out.
 */
const BURST_MARGIN_MB = 128;

const labelOf = (definition: FunctionDefinition, dryRun: string | undefined): string =>
  dryRun === undefined
    ? functionVersionId(definition)
    : `${functionVersionId(definition)} ${dryRun}`;

export class InstancePool<Call> {
  /** As in `FunctionHost`. */
  onWarmth: ((versionId: string, isWarm: boolean) => void) | undefined;
  readonly #functions = new Map<string, FunctionInstances<Call>>();
  /** The functions whose memory may have changed since it was measured. */
  readonly #changed = new Set<FunctionInstances<Call>>();
  #uses = 0;
  /** The largest `memoryMb` for which room was made since the last measurement. */
  readonly #roomMb = new Map<MemoryBudget, number>();
  readonly #sweeps = new Map<MemoryBudget, NodeJS.Timeout>();
  #measuredMs = Number.NEGATIVE_INFINITY;

  /** @param dryRun as in `FunctionCall` */
  of(
    definition: FunctionDefinition,
    budget: MemoryBudget,
    dryRun?: string,
  ): FunctionInstances<Call> {
    const label = labelOf(definition, dryRun);
    let instances = this.#functions.get(label);
    if (instances === undefined) {
      this.#disposeReplaced(definition, dryRun);
      const onWarmth = (isWarm: boolean): void => {
        if (dryRun === undefined) this.onWarmth?.(label, isWarm);
      };
      instances = new FunctionInstances<Call>(definition, budget, onWarmth, dryRun);
      this.#functions.set(label, instances);
    }
    this.#uses += 1;
    instances.lastUse = this.#uses;
    return instances;
  }

  /** Evicts idle sandboxes to fit one more instance. Returns false if busy ones fill the pool. */
  makeRoom(instances: FunctionInstances<Call>): boolean {
    this.#measureIfDue();
    if (instances.isEmpty) return this.evictFor(instances.budget, instances, 0);
    this.#sweepLater(instances.budget);
    return this.evictFor(instances.budget, instances, BURST_MARGIN_MB);
  }

  /**
   * Call this before and after each call, outside any entry. Idle sandboxes would otherwise fill the worker,
   * and the watchdog would blame a running call.
   */
  trim(instances: FunctionInstances<Call>): void {
    this.#changed.add(instances);
    this.#measureIfDue();
    const { memoryMb } = instances.definition;
    if (memoryMb <= (this.#roomMb.get(instances.budget) ?? 0)) return;
    this.#roomMb.set(instances.budget, memoryMb);
    this.evictFor(instances.budget, instances, memoryMb);
  }

  evict(versionId: string): void {
    const instances = this.#functions.get(versionId);
    if (instances !== undefined) this.#disposeIdle(instances);
  }

  forgetEmpty(instances: FunctionInstances<Call>): void {
    if (!instances.isEmpty || instances.calls > 0) return;
    this.#functions.delete(labelOf(instances.definition, instances.dryRun));
  }

  functionNames(): readonly string[] {
    const warm = [...this.#functions.values()].filter(
      ({ isEmpty, definition }) => !isEmpty && runLimitsOf(definition.space).mayBeNamed,
    );
    return [...new Set(warm.map(({ definition }) => definition.name))];
  }

  close(): void {
    this.onWarmth = undefined;
    for (const sweep of this.#sweeps.values()) clearTimeout(sweep);
    for (const instances of this.#functions.values()) instances.disposeAll();
    this.#functions.clear();
  }

  #measureIfDue(): void {
    const nowMs = performance.now();
    if (nowMs - this.#measuredMs < MEASURE_INTERVAL_MS) return;
    this.#measuredMs = nowMs;
    this.#roomMb.clear();
    for (const instances of this.#changed) {
      instances.measure();
      if (instances.calls === 0) this.#changed.delete(instances);
    }
  }

  /**
   * Disposes of the budget's idle sandboxes, least recently used first. Returns whether there is then room
   * for `roomMb`.
   */
  evictFor(
    budget: MemoryBudget,
    spared: FunctionInstances<Call> | undefined,
    roomMb: number,
  ): boolean {
    let heldBytes = 0;
    for (const fn of this.#functions.values()) if (fn.budget === budget) heldBytes += fn.bytes;
    let excess = budget.excessBytes(heldBytes, roomMb);
    if (excess <= 0) return true;
    const inOrder = [...this.#functions.values()].toSorted(
      (a, b) => Math.sign(a.kept) - Math.sign(b.kept) || a.lastUse - b.lastUse,
    );
    for (const other of inOrder) {
      if (other === spared || other.budget !== budget) continue;
      // A function that is kept warm gives way to memory that is in use, and not to a reserve.
      if (other.kept > 0 && budget.excessBytes(heldBytes, 0) <= 0) break;
      heldBytes -= other.bytes;
      excess -= other.bytes;
      this.#disposeIdle(other);
      heldBytes += other.bytes;
      excess += other.bytes;
      if (excess <= 0) return true;
    }
    return false;
  }

  /**
   * A draft, or a waiting run's copy, replaces no version that is kept warm. A dry run replaces only other
   * dry runs.
   */
  #disposeReplaced({ space, name, version }: FunctionDefinition, dryRun: string | undefined): void {
    for (const other of this.#functions.values()) {
      const { definition } = other;
      if (dryRun !== undefined && other.dryRun === undefined) continue;
      if (other.kept > 0 && version < definition.version) continue;
      if (definition.name === name && definition.space === space) this.#disposeIdle(other);
    }
  }

  #disposeIdle(instances: FunctionInstances<Call>): void {
    instances.disposeIdle();
    instances.measure();
    this.forgetEmpty(instances);
  }

  #sweepLater(budget: MemoryBudget): void {
    if (!this.#sweeps.has(budget))
      this.#sweeps.set(budget, setTimeout(() => this.#sweep(budget), budget.idleMs).unref());
  }

  #sweep(budget: MemoryBudget): void {
    this.#sweeps.delete(budget);
    for (const instances of this.#functions.values()) {
      if (instances.budget !== budget || instances.size < 2) continue;
      instances.discardUnused();
      instances.measure();
      this.#sweepLater(budget);
    }
  }
}
