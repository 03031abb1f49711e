/**
 * Counts the writes to an owner's keys each second, and asks the policy how many replicas each key should
 * have.
 */
import type { Key } from '@stormglass/core';
import { CALM_MS, planReplicas } from '../../policy/plan-replicas.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Wanted } from './replicated-key.ts';

const ROUND_MS = 1_000;

export interface HotKeysOptions {
  readonly ports: Pick<Ports, 'clock' | 'timers'>;
  /** With 0 no key is hot. */
  readonly hotKeyWrites: number;
  readonly replicasMax: () => number;
  readonly wantedOf: (key: Key) => Wanted;
  readonly onPlan: (key: Key, wanted: NonNullable<Wanted>) => void;
}

interface Rate {
  readonly atMs: number;
  readonly writes: number;
}

export class HotKeys {
  readonly #options: HotKeysOptions;
  /** The writes of this round. */
  #counts = new Map<Key, number>();
  /** The write rates during the last minute, for the keys to which the policy has given replicas. */
  readonly #rates = new Map<Key, readonly Rate[]>();
  /** `undefined` while no round is in progress. */
  #roundFromMs: number | undefined;

  constructor(options: HotKeysOptions) {
    this.#options = options;
  }

  get isOn(): boolean {
    return this.#options.hotKeyWrites > 0;
  }

  count(key: Key, writes: number): void {
    if (!this.isOn) return;
    this.#counts.set(key, (this.#counts.get(key) ?? 0) + writes);
    this.#beginRound();
  }

  /** Continues tracking a key that an earlier term found to be hot. */
  watch(key: Key, writes: number): void {
    this.#rates.set(key, [{ atMs: this.#nowMs(), writes }]);
    this.#beginRound();
  }

  #nowMs(): number {
    return this.#options.ports.clock.nowUs() / 1_000;
  }

  #beginRound(): void {
    if (this.#roundFromMs !== undefined) return;
    const fromMs = this.#nowMs();
    this.#roundFromMs = fromMs;
    this.#options.ports.timers.after(ROUND_MS, () => {
      const counts = this.#counts;
      this.#counts = new Map();
      this.#roundFromMs = undefined;
      const seconds = Math.max(this.#nowMs() - fromMs, ROUND_MS) / 1_000;
      for (const key of this.#rates.keys()) if (!counts.has(key)) counts.set(key, 0);
      for (const [key, count] of counts) {
        if (count > this.#options.hotKeyWrites || this.#rates.has(key))
          this.#plan(key, count / seconds);
      }
      if (this.#rates.size > 0) this.#beginRound();
    });
  }

  #plan(key: Key, writes: number): void {
    const { hotKeyWrites, replicasMax, wantedOf, onPlan } = this.#options;
    const wanted = wantedOf(key);
    const atMs = this.#nowMs();
    const earlier = this.#rates.get(key)?.filter((rate) => rate.atMs > atMs - CALM_MS) ?? [];
    this.#rates.delete(key);
    const isFixed = wanted !== undefined && wanted.writes === undefined;
    if (isFixed) return;
    const peakWrites = Math.max(writes, ...earlier.map((rate) => rate.writes));
    const replicas = wanted?.count ?? 1;
    const limits = { hotKeyWrites, replicasMax: replicasMax() };
    const plan = planReplicas({ writes, peakWrites, replicas }, limits);
    if ((plan?.replicas ?? replicas) > 1) this.#rates.set(key, [...earlier, { atMs, writes }]);
    if (plan !== undefined)
      onPlan(key, { count: plan.replicas, why: plan.why, writes: peakWrites });
  }
}
