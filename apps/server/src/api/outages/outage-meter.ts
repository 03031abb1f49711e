/**
 * Measures on one machine since when another is silent, and what that costs the callers of this one.
 */
import type { OutageReport, TimedCall } from '@stormglass/control';
import type { MachineId } from '@stormglass/core';
import { type ClusterView, CONTROLLER, type MachineView } from '@stormglass/runtime';
import { lostBetween } from '../../adapters/cluster/machine-events.ts';
import { longestOf, memberOf } from './outage-report.ts';

/** A call that takes less has not waited. */
const WAIT_MS_MIN = 1_000;
/** Storage nodes and a controller serve a moment after they have a holder. */
const SETTLE_MS = 2_000;
/** A call that dies with a machine may end just before that machine's link does. */
const EARLY_MS = 250;
const OUTAGES_MAX = 32;
const UNCLAIMED_MAX = 1_000;

type EndedCall = TimedCall & { readonly toMs: number };

interface Measured {
  readonly leaseMs: number;
  readonly stores: readonly string[];
  readonly report: OutageReport;
  /** The last report that was published, as JSON. */
  published?: string;
}

interface Dependencies {
  readonly self: { readonly id: MachineId; readonly incarnation: number };
  readonly view: () => ClusterView;
  /** Whether nothing has come from the machine for half of a lease. */
  readonly isQuiet: (machine: MachineId) => boolean;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  readonly publish: (report: OutageReport) => void;
}

export class OutageMeter {
  readonly #deps: Dependencies;
  readonly #unlinked = new Set<string>();
  readonly #inProgress = new Set<{ readonly fromMs: number }>();
  /** Oldest first. */
  #outages: Measured[] = [];
  /** Slow and failed calls outside any known outage. A machine that hangs is noticed only later. */
  #unclaimed: EndedCall[] = [];

  constructor(deps: Dependencies) {
    this.#deps = deps;
  }

  /** Returns the function that ends the call. */
  beginCall(): (outcome: 'answered' | 'failed' | 'abandoned') => void {
    const call = { fromMs: this.#deps.nowMs() };
    this.#inProgress.add(call);
    return (outcome) => {
      this.#inProgress.delete(call);
      const toMs = this.#deps.nowMs();
      if (outcome === 'failed' || toMs - call.fromMs >= WAIT_MS_MIN)
        this.#count({ fromMs: call.fromMs, toMs, isFailed: outcome !== 'answered' });
    };
  }

  /** Counts a call that has died with another machine just now, as the load balancer reports it. */
  countCutOff(tookMs: number): void {
    const toMs = this.#deps.nowMs();
    this.#count({ fromMs: toMs - tookMs, toMs, isFailed: true });
  }

  onLink(machine: MachineId, isUp: boolean): void {
    const member = this.#deps.view().machines.find(({ id }) => id === machine);
    if (member === undefined) return;
    if (isUp) this.#unlinked.delete(memberOf(member));
    else this.#unlinked.add(memberOf(member));
    this.look();
  }

  onChange(view: ClusterView, before: ClusterView): void {
    const nowMs = this.#deps.nowMs();
    for (const member of lostBetween(before, view)) {
      const leaseBeganMs = nowMs - member.leaseMs;
      const { report } = this.#openOf(member) ?? this.#open(member, before, leaseBeganMs);
      report.lostAtMs = nowMs;
      // A link that outlasted half of the lease says nothing of when the machine stopped to report.
      if (report.silentAtMs > leaseBeganMs + member.leaseMs / 2) report.silentAtMs = leaseBeganMs;
    }
    for (const { report, stores } of this.#outages)
      if (report.lostAtMs !== undefined && stores.every((store) => view.holders.has(store)))
        report.movedAtMs ??= nowMs;
    this.look();
  }

  /** Call this a few times a second. It publishes the reports that have changed. */
  look(): void {
    const { view, nowMs, isQuiet, self } = this.#deps;
    const others = view().machines.filter(({ id, state }) => id !== self.id && state === 'ready');
    const silent = new Set<string>();
    for (const member of others) {
      const isUnlinked = this.#unlinked.has(memberOf(member));
      if (!isUnlinked && !isQuiet(member.id)) continue;
      silent.add(memberOf(member));
      if (this.#openOf(member) === undefined)
        this.#open(member, view(), nowMs() - (isUnlinked ? 0 : member.leaseMs / 2));
    }
    for (const { report } of this.#outages)
      if (report.lostAtMs === undefined && !silent.has(report.member)) report.isWithdrawn = true;
    for (const outage of this.#outages) this.#publish(outage);
    this.#outages = this.#outages.filter(({ report }) => !report.isWithdrawn).slice(-OUTAGES_MAX);
  }

  #openOf(member: MachineView): Measured | undefined {
    return this.#outages.find(({ report }) => report.member === memberOf(member));
  }

  #open(member: MachineView, { holders }: ClusterView, silentAtMs: number): Measured {
    const stores = [...holders].flatMap(([store, { machine }]) =>
      machine === member.id ? store : [],
    );
    const report = {
      machine: member.id,
      member: memberOf(member),
      reporter: memberOf(this.#deps.self),
      isWithdrawn: false,
      silentAtMs,
      wasController: stores.includes(CONTROLLER),
      ...{ waiting: 0, waited: 0, failed: 0, longestMs: 0, calls: [] },
    };
    const outage = { leaseMs: member.leaseMs, stores, report };
    this.#outages.push(outage);
    for (const call of this.#unclaimed.splice(0)) this.#count(call);
    return outage;
  }

  /** The newest outage that the call has met, so that no call counts twice. */
  #outageOf({ fromMs, toMs, isFailed }: EndedCall, isOver = true): Measured | undefined {
    return this.#outages.findLast(({ leaseMs, report: { silentAtMs, movedAtMs } }) => {
      // Nothing moves before the lease has run out, so an earlier answer has not waited for that.
      const earliestEndMs = isOver && !isFailed ? silentAtMs + leaseMs / 2 : silentAtMs - EARLY_MS;
      return toMs >= earliestEndMs && fromMs <= (movedAtMs ?? Infinity) + SETTLE_MS;
    });
  }

  #count(call: EndedCall): void {
    const report = this.#outageOf(call)?.report;
    if (report === undefined) {
      if (this.#unclaimed.push(call) > UNCLAIMED_MAX) this.#unclaimed.shift();
      return;
    }
    report[call.isFailed ? 'failed' : 'waited'] += 1;
    if (!call.isFailed) report.longestMs = Math.max(report.longestMs, call.toMs - call.fromMs);
    report.calls = longestOf([...report.calls, call]);
  }

  #publish(outage: Measured): void {
    const toMs = this.#deps.nowMs();
    const waiting: TimedCall[] = [];
    // The set has the oldest first.
    for (const { fromMs } of this.#inProgress) {
      if (toMs - fromMs < WAIT_MS_MIN) break;
      const call = { fromMs, isFailed: false };
      if (this.#outageOf({ ...call, toMs }, false) === outage) waiting.push(call);
    }
    const calls = longestOf([...outage.report.calls, ...waiting]);
    const report = { ...outage.report, waiting: waiting.length, calls };
    const text = JSON.stringify(report);
    if (text !== outage.published) this.#deps.publish(report);
    outage.published = text;
  }
}
