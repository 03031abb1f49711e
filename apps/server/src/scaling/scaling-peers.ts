/**
 * The controller's calls to the machines about scaling. During an upgrade it calls only its own.
 */
import { refusalDuringUpgrade } from '@stormglass/control';
import type { MachineId } from '@stormglass/core';
import { nodeTimers } from '@stormglass/node';
import type { Cluster } from '../cluster/cluster.ts';
import { selfOf } from '../cluster/machine-calls.ts';
import type { MachineScaling } from './machine-scaling.ts';
import { type Report, report, TOPICS, type Verdict } from './reports.ts';

/** A machine that hangs must not hold up the others' figures. */
const ANSWER_MS = 750;

/** Resolves when the calls have ended, or the time for them is over. */
async function inTime(calls: readonly Promise<unknown>[]): Promise<void> {
  if (calls.length === 0) return;
  const late = Promise.withResolvers<void>();
  const cancel = nodeTimers.after(ANSWER_MS, late.resolve);
  // A machine that is still starting refuses the topic, and has nothing to tell.
  await Promise.race([Promise.allSettled(calls), late.promise]);
  cancel();
}

export class ScalingPeers {
  readonly #cluster: Cluster;
  readonly #own: MachineScaling;

  constructor(cluster: Cluster, own: MachineScaling) {
    this.#cluster = cluster;
    this.#own = own;
  }

  /** The number of machines that serve and stay. */
  get serving(): number {
    const members = this.#cluster.machines?.view().machines ?? [];
    return Math.max(1, members.filter(({ state }) => state === 'ready').length);
  }

  /** This machine, and the others that may be called. */
  get ids(): readonly MachineId[] {
    return [selfOf(this.#cluster), ...this.#others()];
  }

  /** A late report still reaches `take`, because its machine has begun to count anew. */
  async gather(take: (machine: MachineId, report: Report, weight: number) => void): Promise<void> {
    const calls = this.#others().map(async (id) => {
      const answer = await this.#cluster.machines?.peers.call(id, TOPICS.report, null);
      take(id, report.parse(answer), 1);
    });
    const others = inTime(calls);
    take(selfOf(this.#cluster), await this.#own.report(), this.#isUpgrading() ? this.serving : 1);
    await others;
  }

  tell(verdictFor: (machine: MachineId) => Verdict): Promise<void> {
    this.#own.follow(verdictFor(selfOf(this.#cluster)));
    const peers = this.#cluster.machines?.peers;
    return inTime(
      this.#others().map(async (id) => peers?.call(id, TOPICS.verdict, verdictFor(id))),
    );
  }

  #isUpgrading(): boolean {
    return refusalDuringUpgrade(this.#cluster, 'Scaling', 19) !== undefined;
  }

  #others(): readonly MachineId[] {
    const { machines } = this.#cluster;
    if (machines === undefined || this.#isUpgrading()) return [];
    const members = machines.view().machines.filter(({ state }) => state !== 'joining');
    return members.map(({ id }) => id).filter((id) => id !== machines.self);
  }
}
