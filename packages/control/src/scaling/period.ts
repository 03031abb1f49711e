/**
 * The reports of all machines over one period.
 */
import type { MachineId } from '@stormglass/core';
import { Latencies } from './latencies.ts';
import type { CallTimes, Report } from '../protocol/scaling-topics.ts';

interface Subject {
  readonly latencies: Latencies;
  readonly offered: Map<MachineId, number>;
  refused: number;
}

export class Period {
  readonly fromMs: number;
  /** The membership has changed in this period, so calls may have waited for storage nodes that moved. */
  hasMoves = false;
  calls = 0;
  workMs = 0;
  storageMs = 0;
  readonly subjects = new Map<string, Subject>();

  constructor(fromMs: number) {
    this.fromMs = fromMs;
  }

  add(machine: MachineId, report: Report): void {
    this.calls += report.calls;
    this.workMs += report.workMs;
    this.storageMs += report.storageMs;
    for (const { of, offered, refused, buckets } of report.subjects) {
      const subject: Subject = this.subjects.get(of) ?? {
        latencies: new Latencies(),
        offered: new Map(),
        refused: 0,
      };
      this.subjects.set(of, subject);
      subject.offered.set(machine, (subject.offered.get(machine) ?? 0) + offered);
      subject.refused += refused;
      for (const bucket of buckets) subject.latencies.add(bucket);
    }
  }
}

/** The call at a percentile of these periods. */
export function callAt(
  periods: readonly Period[],
  of: string,
  percentile: number,
): CallTimes | undefined {
  const all = new Latencies();
  for (const { subjects } of periods)
    for (const bucket of subjects.get(of)?.latencies.buckets() ?? []) all.add(bucket);
  return all.at(percentile);
}

/** A machine's share of the offered calls. A machine that has had no calls still gets a small share. */
export function shareOf(
  periods: readonly Period[],
  of: string,
  machine: MachineId,
  machines: readonly MachineId[],
): number {
  const offeredAt = (id: MachineId): number =>
    periods.reduce((sum, { subjects }) => sum + (subjects.get(of)?.offered.get(id) ?? 0), 1);
  return offeredAt(machine) / machines.reduce((sum, id) => sum + offeredAt(id), 0);
}
