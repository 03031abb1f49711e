/**
 * The controller's calls to the machines about scaling.
 */
import type { ControlCluster } from '../ports/cluster.ts';
import { within } from '../ports/within.ts';
import type { MachineId } from '@stormglass/core';
import type { MachineScaling } from './machine-scaling.ts';
import {
  GET_REPORT,
  type Report,
  SCALING_TIMEOUT_MS,
  TELL_VERDICT,
  type Verdict,
} from '../protocol/scaling-topics.ts';

type Cluster = Pick<ControlCluster, 'machines' | 'ports'>;

export class ScalingPeers {
  readonly #cluster: Cluster;
  readonly #own: MachineScaling;

  constructor(cluster: Cluster, own: MachineScaling) {
    this.#cluster = cluster;
    this.#own = own;
  }

  /** The number of machines that are ready, and so neither joining nor draining. */
  get serving(): number {
    const members = this.#cluster.machines.view().machines;
    return Math.max(1, members.filter(({ state }) => state === 'ready').length);
  }

  /** This machine, and the others that may be called. */
  get ids(): readonly MachineId[] {
    return [this.#cluster.machines.self, ...this.#others()];
  }

  /**
   * Collects the machines' reports. A late report still reaches `take`, because its machine has reset its
   * counts.
   */
  async gather(take: (machine: MachineId, report: Report) => void): Promise<void> {
    const { machines, ports } = this.#cluster;
    const calls = this.#others().map(async (id) => {
      const report = await machines.calls.call(id, GET_REPORT, null, Infinity);
      // A machine that is still starting has no report.
      if (report !== undefined) take(id, report);
    });
    const others = within(ports.timers, SCALING_TIMEOUT_MS, Promise.allSettled(calls));
    take(machines.self, await this.#own.report());
    await others;
  }

  async tell(verdictFor: (machine: MachineId) => Verdict): Promise<void> {
    const { self, calls } = this.#cluster.machines;
    this.#own.follow(verdictFor(self));
    await Promise.all(this.#others().map((id) => calls.call(id, TELL_VERDICT, verdictFor(id))));
  }

  #others(): readonly MachineId[] {
    const { machines } = this.#cluster;
    const members = machines.view().machines.filter(({ state }) => state !== 'joining');
    return members.map(({ id }) => id).filter((id) => id !== machines.self);
  }
}
