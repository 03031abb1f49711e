/**
 * The controller's part in scaling. It gathers the machines' measurements, evaluates the objectives, and asks
 * the policy once per period how many machines are wanted (docs/operating/scaling.md).
 */
import {
  logEntry,
  type LogEntry,
  type ScalingDecision,
  type ScalingHistory,
  type ScalingSettingsBody,
  type ScalingStatus,
} from '@stormglass/contract';
import type { EventRouter } from '../log/event-router.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import { type MachineId, oneAtATime, type Result, succeed } from '@stormglass/core';
import { type ClusterPlan, PEAK_WINDOW_MS, PLAN_PERIOD_MS, planCluster } from '@stormglass/runtime';
import { isoTimeOf, parseTime } from '../service/calendar.ts';
import type { MachineScaling } from './machine-scaling.ts';
import {
  judge,
  type Judgement,
  msOf,
  percentileOf,
  type Subject,
  subjectsOf,
} from './objectives.ts';
import { callAt, Period, shareOf } from './period.ts';
import { CLUSTER, type Report } from '../protocol/scaling-topics.ts';
import { ScalingPeers } from './scaling-peers.ts';
import { ScalingRecords } from './scaling-records.ts';
import { SlaGuard } from './sla-guard.ts';

/**
 * A report that spans more than this began before an upgrade or an outage, so it does not reflect the current
 * load.
 */
const SPAN_MS_MAX = 4 * PLAN_PERIOD_MS;
/** A shorter span gives no meaningful rate. */
const SPAN_MS_MIN = 1_000;
/** Above this load, work queues up on the threads. */
const CROWDED = 0.7;
/** Caps the storage time per call, because the storage thread also does work that is unrelated to calls. */
const STORAGE_SERVICE_MS_MAX = 1;

/** Seconds of work per second, and the mean work per call. */
interface Load {
  readonly workers: number;
  readonly storage: number;
  readonly workMs: number;
  readonly storageMs: number;
}

const IDLE: Load = { workers: 0, storage: 0, workMs: 0, storageMs: 0 };

const loadOf = ({ calls, workMs, storageMs }: Period, spanMs: number): Load => ({
  workers: workMs / spanMs,
  storage: storageMs / spanMs,
  workMs: workMs / Math.max(1, calls),
  storageMs: Math.min(STORAGE_SERVICE_MS_MAX, storageMs / Math.max(1, calls)),
});

const rounded = (value: number): number => Math.round(value * 1_000) / 1_000;

const byTime = (a: { at: string }, b: { at: string }): number => parseTime(a.at) - parseTime(b.at);

type Judged = Judgement & { readonly subject: Subject };

interface Dependencies {
  readonly cluster: ControlCluster & {
    readonly router: Pick<EventRouter, 'append' | 'onAppend'>;
    /** The origin of the events' `at`, in milliseconds since 1970. */
    readonly startedAtMs: number;
  };
  readonly own: MachineScaling;
}

export class Autoscaler {
  readonly #deps: Dependencies;
  readonly #peers: ScalingPeers;
  readonly #records: ScalingRecords;
  readonly #guard = new SlaGuard();
  readonly #inTurn = oneAtATime();
  readonly #machines = new Map<MachineId, Pick<Report, 'threads' | 'pool'>>();
  /** The loads of the periods within the window of the peak, oldest first. */
  #loads: (Load & { readonly atMs: number })[] = [];
  #startedAtMs = 0;
  #epoch: number | undefined;
  #last = new Period(0);
  #open = new Period(0);
  #decided: number | undefined;
  #machinesMost = 1;
  #why = '';
  #asked: Promise<ScalingStatus> | undefined;
  #term: AbortSignal | undefined;
  #cancelTimer: (() => void) | undefined;

  constructor(deps: Dependencies) {
    this.#deps = deps;
    this.#peers = new ScalingPeers(deps.cluster, deps.own);
    this.#records = new ScalingRecords(deps.cluster);
  }

  async start(term: AbortSignal): Promise<void> {
    const { cluster, own } = this.#deps;
    this.#term = term;
    await this.#records.load(term);
    this.#decided = this.#records.wanted;
    // Gather once and discard, because what the machines have counted so far belongs to no period.
    await this.#gather();
    this.#startedAtMs = own.clock.nowMs();
    this.#open = new Period(this.#startedAtMs);
    if (term.aborted) return;
    term.addEventListener('abort', cluster.router.onAppend(this.#onEvent));
    term.addEventListener('abort', () => this.#cancelTimer?.());
    this.#decide();
    void this.#publish();
    this.#wakeLater();
  }

  /** The status, including the calls up to now. Concurrent callers share one poll of the machines. */
  status(): Promise<ScalingStatus> {
    this.#asked ??= this.#inTurn(async () => {
      this.#asked = undefined;
      await this.#gather();
      return this.#publish();
    });
    return this.#asked;
  }

  async configure(body: ScalingSettingsBody): Promise<Result<ScalingStatus>> {
    const saved = await this.#records.configure(body);
    if (!saved.ok) return saved;
    return this.#inTurn(async () => {
      await this.#gather();
      this.#decided = this.#wanted();
      this.#decide();
      return succeed(await this.#publish());
    });
  }

  history(): ScalingHistory {
    const { samples, decisions } = this.#deps.own;
    return {
      samples: samples.values().toSorted(byTime),
      decisions: decisions.values().toSorted(byTime),
    };
  }

  #wakeLater(): void {
    this.#cancelTimer = this.#deps.own.clock.after(PLAN_PERIOD_MS, async () => {
      this.#wakeLater();
      await this.#inTurn(() => this.#endPeriod())
        .then((charge) => charge())
        .catch(this.#warn);
    });
  }

  readonly #warn = (error: unknown): void => {
    if (this.#term?.aborted !== true)
      this.#deps.cluster.ports.warn(error, 'a round of scaling has failed');
  };

  async #gather(): Promise<void> {
    await this.#peers.gather((machine, report) => {
      this.#machines.set(machine, { threads: report.threads, pool: report.pool });
      if (report.spanMs <= SPAN_MS_MAX) this.#open.add(machine, report);
    });
    const epoch = this.#deps.cluster.machines.view().epoch;
    this.#open.hasMoves ||= epoch !== this.#epoch;
    this.#epoch = epoch;
    const { ids } = this.#peers;
    for (const id of this.#machines.keys()) if (!ids.includes(id)) this.#machines.delete(id);
  }

  /**
   * Returns a function that saves the error budgets. It may wait for the database, so it must run outside the
   * lock.
   */
  async #endPeriod(): Promise<() => Promise<void>> {
    await this.#gather();
    const atMs = this.#deps.own.clock.nowMs();
    const period = this.#open;
    const spanMs = Math.max(SPAN_MS_MIN, atMs - period.fromMs);
    const load = { ...loadOf(period, spanMs), atMs };
    this.#last = period;
    this.#open = new Period(atMs);
    this.#loads = [...this.#loads.filter((sample) => atMs - sample.atMs < PEAK_WINDOW_MS), load];
    this.#decide();
    const judged = this.#judge(load).filter(({ state }) => state !== undefined);
    const { serving: machines } = this.#peers;
    const slow = callAt([period], CLUSTER, 99);
    this.#deps.own.samples.put(this.#newKey(), {
      at: this.#now(),
      callsPerSecond: rounded((period.calls * 1_000) / spanMs),
      ...(slow && { p99Ms: msOf(slow.elapsedUs) }),
      workersLoad: rounded(load.workers / this.#threads() / machines),
      storageLoad: rounded(load.storage / machines),
      machines,
      wanted: this.#wanted(),
      objectives: judged.map(({ status: { of, limitMs, nowMs, isMet } }) => ({
        of,
        limitMs,
        nowMs,
        isMet,
      })),
    });
    await this.#publish();
    const missed = judged.filter(({ status }) => !status.isMet).map(({ subject }) => subject.id);
    return () =>
      this.#records.charge(missed, Math.min(spanMs, SPAN_MS_MAX), this.#deps.cluster.ports.nowMs());
  }

  /** Until the first decision or setting, the machines that were started count as wanted. */
  #wanted(): number {
    this.#machinesMost = Math.max(this.#machinesMost, this.#peers.serving);
    return this.#decided ?? this.#machinesMost;
  }

  /** The mean number of threads per machine. */
  #threads(): number {
    const sum = this.#machines.values().reduce((all, { threads }) => all + threads, 0);
    return sum / this.#machines.size || 1;
  }

  #judge(load: Load): readonly Judged[] {
    const { client, machines } = this.#deps.cluster;
    const context = {
      isCrowded:
        this.#last.hasMoves ||
        this.#open.hasMoves ||
        Math.max(load.workers / this.#threads(), load.storage) > CROWDED * this.#peers.serving,
      saveMs: machines.engine()?.saveMs,
    };
    return subjectsOf(client.registry, this.#records.settings.objective).map((subject) => {
      const call = callAt([this.#last, this.#open], subject.of, percentileOf(subject.objective));
      return { subject, ...judge(subject, call, context) };
    });
  }

  #plan(load: Load, judged: readonly Judged[]): ClusterPlan {
    const { serving: machines } = this.#peers;
    const poolOf = (kind: 'workers' | 'storage', threadsPerMachine: number, serviceMs: number) => ({
      demand: load[kind],
      peakDemand: Math.max(0, ...this.#loads.map((sample) => sample[kind])),
      threadsPerMachine,
      serviceMs,
    });
    const snapshot = {
      machines,
      wanted: this.#wanted(),
      measuredMs: this.#deps.own.clock.nowMs() - this.#startedAtMs,
      workers: poolOf('workers', this.#threads(), load.workMs),
      storage: poolOf('storage', 1, load.storageMs),
      objectives: judged.flatMap(({ state }) => state ?? []),
    };
    const plan = planCluster(snapshot, this.#records.settings);
    if (!this.#deps.cluster.machines.isAlone || plan.wanted === 1) return plan;
    const alone = `${plan.wanted} machines are wanted, but this server runs without \`ENGINE\`, so none can join it.`;
    return { ...plan, unmet: [alone, ...plan.unmet] };
  }

  /** Decides from complete periods only, so that a one-second burst does not add a machine. */
  #decide(): void {
    const load = this.#loads.at(-1) ?? IDLE;
    const { wanted, why, actions, unmet } = this.#plan(load, this.#judge(load));
    this.#why = why;
    if (actions.length > 0) this.#decided = wanted;
    for (const action of actions) this.#note({ ...action, at: this.#now(), wanted });
    const { cluster } = this.#deps;
    // Nothing acts on a single server's plan, so it is not logged.
    if (cluster.machines.isAlone) return;
    if (this.#decided !== undefined) this.#records.saveWanted(this.#decided).catch(this.#warn);
    if (actions.length === 0) return;
    const total = (part: keyof Report['pool']): number =>
      this.#machines.values().reduce((sum, { pool }) => sum + pool[part], 0);
    const snapshot = {
      workers: total('workers'),
      computing: total('computing'),
      waiting: total('waiting'),
      needed: Math.round(wanted * this.#threads()),
    };
    const event = {
      kind: 'plan.made' as const,
      actions: [...actions],
      unmet: [...unmet],
      snapshot,
    };
    const elapsedMs = cluster.ports.nowMs() - cluster.startedAtMs - (cluster.driftMs?.() ?? 0);
    cluster.router.append(logEntry(Math.max(0, Math.round(elapsedMs * 1_000)), event));
  }

  /** Evaluates the objectives for the calls up to now, and sends the verdict to the machines. */
  async #publish(): Promise<ScalingStatus> {
    const nowMs = this.#deps.own.clock.nowMs();
    const spanMs = nowMs - this.#open.fromMs;
    const closed = this.#loads.at(-1) ?? IDLE;
    const rising = spanMs < SPAN_MS_MIN ? IDLE : loadOf(this.#open, spanMs);
    const load = rising.workers > closed.workers ? rising : closed;
    const judged = this.#judge(load);
    const { serving: machines, ids } = this.#peers;
    const wanted = this.#wanted();
    const periods = [this.#last, this.#open];
    const slas = judged.map(({ subject: { of, objective }, status: { isMet } }) => {
      const hasRefused = periods.some(({ subjects }) => (subjects.get(of)?.refused ?? 0) > 0);
      return { of, objective, isMet, hasRefused };
    });
    const limited = this.#guard.limited(slas, machines, nowMs);
    await this.#peers.tell((machine) => ({
      wanted,
      objectives: slas.map(({ of, isMet }) => ({ of, isMet })),
      limits: limited.map(({ of, objective }) => ({
        of,
        objective,
        share: shareOf(periods, of, machine, ids),
      })),
    }));
    const refusing = judged
      .filter(({ subject }) =>
        limited.some(({ of, hasRefused }) => of === subject.of && hasRefused),
      )
      .map(
        ({ subject }) =>
          `Calls of ${subject.title} above ${subject.objective.rate} a second are refused.`,
      );
    return {
      machines,
      wanted,
      why: this.#why,
      unmet: [...this.#plan(load, judged).unmet, ...refusing],
      objectives: judged.map(({ subject, status }) => ({
        ...status,
        budgetLeft: this.#records.budgetLeft(subject.id, this.#deps.cluster.ports.nowMs()),
      })),
      settings: this.#records.settings,
    };
  }

  readonly #onEvent = (entry: LogEntry): void => {
    if (entry.kind !== 'storage.replicated') return;
    const event = entry.event();
    if (event.kind !== 'storage.replicated') return;
    const { key, replicas, why } = event;
    this.#note({ type: 'replicas', at: this.#now(), key, replicas: replicas.length, why });
  };

  #note(decision: ScalingDecision): void {
    this.#deps.own.decisions.put(this.#newKey(), decision);
  }

  #newKey(): string {
    return this.#deps.cluster.ports.random.next().toString(36).slice(2);
  }

  #now(): string {
    return isoTimeOf(this.#deps.cluster.ports.nowMs());
  }
}
