/**
 * The instances of one function version on one worker, and the calls that wait for an instance.
 *
 * Instances share sandboxes, which makes an additional one several times cheaper. If a call breaks a shared
 * sandbox (endless loop, out of memory), the other calls in it are retried, and for a while each new
 * instance of the function gets its own sandbox.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type { Instance, MemoryBudget, Sandbox } from './sandbox.ts';

/**
 * Retired sandboxes that hold little memory may exceed the sum of memory limits by this factor until their
 * calls end.
 */
const RETIRED_FACTOR_MAX = 2;
/** How long new instances get their own sandboxes after a shared one broke. */
const SEPARATE_MS = 10_000;

export class FunctionInstances<Call> {
  readonly definition: FunctionDefinition;
  readonly budget: MemoryBudget;
  /** The dry run that has these instances to itself. */
  readonly dryRun: string | undefined;
  /** Calls between their start and their end, with or without an instance. */
  calls = 0;
  /** Instances that have a call, but whose process is not ready for it yet. */
  starting = 0;
  /** In arrival order. */
  readonly waiting = new Set<Call>();
  /** The pool's use counter at this function's last use, for LRU eviction. */
  lastUse = 0;
  /** The memory of its sandboxes at the last {@link measure}. */
  bytes = 0;
  /** An attempt to open another instance is scheduled for the next turn. */
  isGrowing = false;
  /** So many instances stay although they are unused, and go last when memory is short. */
  kept = 0;
  /** The instances that are known to have loaded. Only a runner that loads slowly has any. */
  readonly #loaded = new Set<Instance>();
  readonly #onWarmth: (isWarm: boolean) => void;
  /**
   * The instances of each sandbox, oldest first. Calls take the first idle one, so the newest fall out of
   * use.
   */
  readonly #sandboxes = new Map<Sandbox, Set<Instance>>();
  readonly #sandboxesMbMax: number;
  #separateUntilMs = Number.NEGATIVE_INFINITY;
  #cutOffMs = Number.NEGATIVE_INFINITY;

  constructor(
    definition: FunctionDefinition,
    budget: MemoryBudget,
    onWarmth: (isWarm: boolean) => void,
    dryRun?: string,
  ) {
    this.dryRun = dryRun;
    this.#onWarmth = onWarmth;
    this.budget = budget;
    this.#sandboxesMbMax = budget.sandboxesMbMax(definition);
    this.definition = definition;
  }

  get isEmpty(): boolean {
    return this.#sandboxes.size === 0;
  }

  get isWarm(): boolean {
    return this.#loaded.size > 0;
  }

  /** Does nothing for an instance that has been discarded. */
  noteLoaded(instance: Instance): void {
    if (this.#loaded.has(instance) || this.#sandboxes.get(instance.sandbox)?.has(instance) !== true)
      return;
    this.#loaded.add(instance);
    if (this.#loaded.size === 1) this.#onWarmth(true);
  }

  #forgetLoaded(instance: Instance): void {
    if (this.#loaded.delete(instance) && this.#loaded.size === 0) this.#onWarmth(false);
  }

  get size(): number {
    let size = 0;
    for (const instances of this.#sandboxes.values()) size += instances.size;
    return size;
  }

  takeIdle(): Instance | undefined {
    for (const instances of this.#sandboxes.values()) {
      for (const instance of instances) {
        if (instance.isBusy) continue;
        instance.isBusy = true;
        instance.isUsed = true;
        return instance;
      }
    }
    return undefined;
  }

  get #isSeparate(): boolean {
    return performance.now() < this.#separateUntilMs;
  }

  /**
   * The sandbox for another instance: an existing one, `new`, or `undefined` at the limit. All instances
   * must be busy. Sandboxes fill beyond their reserve only when no other may be opened, and then evenly,
   * because a call that breaks one takes all its calls down.
   */
  roomFor(): Sandbox | 'new' | undefined {
    if (this.size >= this.budget.instancesMax) return undefined;
    const { size } = this.#sandboxes;
    const sandboxesMax = Math.max(1, Math.floor(this.#sandboxesMbMax / this.definition.memoryMb));
    if (this.#isSeparate) return size < sandboxesMax ? 'new' : undefined;
    const emptiest = [...this.#sandboxes.keys()]
      .filter(({ isSeparate, isRetired }) => !isSeparate && !isRetired)
      .toSorted((a, b) => a.instances - b.instances)
      .find(({ hasRoom }) => hasRoom);
    if (emptiest?.hasReserveLeft === true) return emptiest;
    if (size < sandboxesMax) return 'new';
    if (emptiest !== undefined) return emptiest;
    const serving = size - this.#retireUnderused();
    if (serving >= sandboxesMax || size >= sandboxesMax * RETIRED_FACTOR_MAX) return undefined;
    return this.#claimedMb() + this.definition.memoryMb <= this.#sandboxesMbMax ? 'new' : undefined;
  }

  /** The sandbox for an instance beyond the limit. */
  extraRoom(): Sandbox | 'new' {
    const isOpen = ({ isSeparate, isRetired, hasRoom }: Sandbox): boolean =>
      !isSeparate && !isRetired && hasRoom;
    return this.#sandboxes.keys().find(isOpen) ?? 'new';
  }

  /** The memory limits of the serving sandboxes plus the measured memory of the retired ones. */
  #claimedMb(): number {
    const { memoryMb } = this.definition;
    let claimedMb = 0;
    for (const sandbox of this.#sandboxes.keys()) {
      claimedMb += sandbox.isRetired ? Math.min(memoryMb, sandbox.memoryBytes / 2 ** 20) : memoryMb;
    }
    return claimedMb;
  }

  /**
   * Retires the sandboxes that would hold more instances if they were opened again.
   *
   * @returns how many sandboxes are retired
   */
  #retireUnderused(): number {
    let retired = 0;
    for (const [sandbox, kept] of this.#sandboxes) {
      sandbox.isRetired ||= sandbox.isSeparate || kept.size < sandbox.instances;
      if (sandbox.isRetired) retired += 1;
    }
    return retired;
  }

  keep(instance: Instance): void {
    const { sandbox } = instance;
    const known = this.#sandboxes.get(sandbox);
    if (known === undefined) sandbox.isSeparate = this.#isSeparate;
    this.#sandboxes.set(sandbox, (known ?? new Set<Instance>()).add(instance));
  }

  /** Drops an instance that must not be used again, and with the last one its sandbox. */
  discard(instance: Instance): void {
    const kept = this.#sandboxes.get(instance.sandbox);
    kept?.delete(instance);
    this.#forgetLoaded(instance);
    instance.release();
    if (kept === undefined || kept.size === 0) this.dispose(instance.sandbox);
  }

  /** Retires the sandboxes whose code may hold another state of a secret than this one. */
  retireOutdated(readable: ReadonlyMap<string, string> | undefined): void {
    for (const sandbox of this.#sandboxes.keys()) {
      for (const [name, value] of sandbox.secrets) {
        if (readable?.get(name) !== value) this.retire(sandbox);
      }
    }
  }

  retire(sandbox: Sandbox): void {
    sandbox.isRetired = true;
    this.discardIdle((instance) => instance.sandbox === sandbox);
  }

  /** Discards the idle instances that `isUnfit` names. */
  discardIdle(isUnfit: (instance: Instance) => boolean): void {
    for (const instances of this.#sandboxes.values()) {
      for (const instance of instances)
        if (!instance.isBusy && isUnfit(instance)) this.discard(instance);
    }
  }

  /**
   * Discards the instances that no call has taken since the last time, but not the first ones.
   */
  discardUnused(): void {
    const all = [...this.#sandboxes.values()].flatMap((kept) => [...kept]);
    const others = new Set(all.slice(Math.max(1, this.kept)));
    this.discardIdle((instance) => others.has(instance) && !instance.isUsed);
    for (const instance of others) instance.isUsed = false;
  }

  #isBusy(sandbox: Sandbox): boolean {
    for (const { isBusy } of this.#sandboxes.get(sandbox) ?? []) if (isBusy) return true;
    return false;
  }

  measure(): void {
    this.bytes = 0;
    for (const { memoryBytes } of this.#sandboxes.keys()) this.bytes += memoryBytes;
  }

  dispose(sandbox: Sandbox): void {
    for (const instance of this.#loaded)
      if (instance.sandbox === sandbox) this.#forgetLoaded(instance);
    this.#sandboxes.delete(sandbox);
    sandbox.dispose();
  }

  disposeIdle(): void {
    for (const sandbox of this.#sandboxes.keys()) if (!this.#isBusy(sandbox)) this.dispose(sandbox);
  }

  disposeAll(): void {
    for (const sandbox of this.#sandboxes.keys()) this.dispose(sandbox);
  }

  /** Gives each further call a sandbox of its own, so that the call that broke one cannot break the next. */
  separate(): void {
    this.#separateUntilMs = performance.now() + SEPARATE_MS;
    for (const sandbox of this.#sandboxes.keys()) sandbox.isRetired ||= sandbox.instances > 1;
    this.discardIdle(({ sandbox }) => sandbox.isRetired);
  }

  /**
   * Notes that a cut-off broke a shared sandbox. The call that was cut off moves to another worker, so one
   * is no reason to separate. A series would use up the attempts of the other calls.
   */
  noteCutOff(): void {
    const nowMs = performance.now();
    if (nowMs - this.#cutOffMs < SEPARATE_MS) this.separate();
    this.#cutOffMs = nowMs;
  }
}
