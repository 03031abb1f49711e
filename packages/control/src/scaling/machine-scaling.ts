/**
 * One machine's part in scaling. It measures its calls for the controller. It refuses calls that exceed its
 * share of a missed SLA's rate, that the server's thread cannot handle, or whose scheduler queue is full.
 */
import type { Objective, ScalingDecision, ScalingSample, WorkerStatus } from '@stormglass/contract';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Failure } from '@stormglass/core';
import {
  type InvocationRequest,
  pathOfTarget,
  PLAN_PERIOD_MS,
  QUEUE_MS_DEFAULT,
} from '@stormglass/runtime';
import { DECISION_TOPICS, SAMPLE_TOPICS } from '../protocol/shared-log-topics.ts';
import { SharedLog } from '../log/shared-log.ts';
import { FullLines } from './full-lines.ts';
import { LoadMeter } from './load-meter.ts';
import { LoopGuard } from './loop-guard.ts';
import { areEqualObjectives } from './objectives.ts';
import {
  CLUSTER,
  GET_REPORT,
  type Report,
  TELL_VERDICT,
  type Verdict,
} from '../protocol/scaling-topics.ts';
import type { ScalingClock } from '../ports/scaling-clock.ts';

/** A verdict expires after this long. The machine then enforces no SLA limit and reports no verdict. */
const VERDICT_MS = 4 * PLAN_PERIOD_MS;

const SAMPLES_MAX = (6 * 3_600_000) / PLAN_PERIOD_MS;
const DECISIONS_MAX = 500;

type Target = InvocationRequest['target'];

/** A token bucket that holds the calls of one second. */
interface Limit {
  readonly objective: Objective;
  readonly perSecond: number;
  tokens: number;
  atMs: number;
}

interface Dependencies {
  readonly cluster: Pick<ControlCluster, 'client' | 'machines'> & {
    readonly supervisor: { readonly workers: () => readonly Pick<WorkerStatus, 'thread'>[] };
  };
  readonly workers?: number | undefined;
  readonly queueMs?: number | undefined;
  readonly clock: ScalingClock;
}

const LAGGING = 'These calls arrive faster than the server can take them. Try again in a moment.';

const refusalOf = (target: Target, of: string, { rate }: Objective): Failure => ({
  ...target,
  type: 'overloaded',
  detail:
    `The objective of ${of === CLUSTER ? 'the cluster' : of} is not being met, so calls ` +
    `above its rate of ${rate} a second are refused. Try again in a moment.`,
});

export class MachineScaling {
  readonly clock: ScalingClock;
  /** The number of calls in all spaces that were refused with `overloaded`, by cause. */
  readonly refused = { queue: 0, limit: 0, sla: 0, instances: 0 };
  /** The controller's samples and decisions. Every machine keeps them, for the next controller. */
  readonly samples: SharedLog<ScalingSample>;
  readonly decisions: SharedLog<ScalingDecision>;
  readonly #deps: Dependencies;
  readonly #loop: LoopGuard;
  readonly #full = new FullLines();
  readonly #meter = new LoadMeter();
  #limits = new Map<string, Limit>();
  #last: { readonly verdict: Verdict; readonly atMs: number } | undefined;
  #reported: { readonly atMs: number; readonly cpuMs: number };

  /** Starts measuring calls and answering the controller. */
  constructor(deps: Dependencies) {
    const { client, machines } = deps.cluster;
    this.#deps = deps;
    this.samples = new SharedLog(machines, SAMPLE_TOPICS, SAMPLES_MAX);
    this.decisions = new SharedLog(machines, DECISION_TOPICS, DECISIONS_MAX);
    this.clock = deps.clock;
    this.#reported = { atMs: this.clock.nowMs(), cpuMs: this.clock.cpuMs() };
    this.#loop = new LoopGuard(this.clock, deps.queueMs ?? QUEUE_MS_DEFAULT);
    client.observeCalls(({ space, target, isAccepted, definitions }, answered) => {
      // A draft's times say nothing about the published code.
      if (definitions !== undefined) return;
      const name = pathOfTarget(target);
      const inSpace = space === undefined ? name : `${space}/${name}`;
      const cost = this.#meter.arrive(inSpace);
      void answered.then(
        (answer) => {
          this.#meter.price(cost, answer);
          // An accepted invocation is retried, so it does not count as refused.
          if (answer.refusal !== undefined && isAccepted !== true)
            this.refused[answer.refusal] += 1;
          if (answer.fullForMs !== undefined && answer.failure !== undefined)
            this.#full.add(inSpace, answer.failure, this.clock.nowMs(), answer.fullForMs);
          // Runs in other spaces queue by design, so their latency is not measured.
          if (space === undefined) this.#meter.end(this.#objectiveOf(target) && name, answer);
        },
        () => undefined,
      );
    });
    machines.calls.serve(GET_REPORT, () => this.report());
    machines.calls.serve(TELL_VERDICT, (verdict) => {
      this.follow(verdict);
      return null;
    });
  }

  /**
   * Admits a call to `main` before its body is read. Returns a refusal if the event loop lags or the target's
   * queue is full.
   * @param joinsLine false if the call may become an accepted run, or may be a duplicate of an earlier
   * request
   */
  admitUnread(target: Target, joinsLine: boolean): Failure | undefined {
    const name = pathOfTarget(target);
    const ofLine = joinsLine ? this.#full.refusalOf(name, this.clock.nowMs()) : undefined;
    if (ofLine === undefined && this.#loop.admit(name)) return undefined;
    if (ofLine !== undefined) this.#deps.cluster.client.countRefused(target);
    this.#offer(target);
    this.#meter.arrive(name);
    this.refused.queue += 1;
    return ofLine ?? { type: 'overloaded', detail: LAGGING, ...target };
  }

  /** Counts a call to `main` that is about to start. Returns a refusal if it exceeds an SLA's rate limit. */
  admit(target: Target): Failure | undefined {
    const objective = this.#offer(target);
    if (this.#limits.size === 0 || this.verdict() === undefined) return undefined;
    const name = pathOfTarget(target);
    const nowMs = this.clock.nowMs();
    // Ignore a limit whose objective has changed since the verdict, because the new objective has not been
    // missed.
    const limits = [name, CLUSTER].flatMap((of) => {
      const limit = this.#limits.get(of);
      const holds = limit && (of === CLUSTER || areEqualObjectives(limit.objective, objective));
      return holds ? [{ of, limit }] : [];
    });
    for (const { of, limit } of limits) {
      const earned = ((nowMs - limit.atMs) * limit.perSecond) / 1_000;
      limit.tokens = Math.min(Math.max(1, limit.perSecond), limit.tokens + earned);
      limit.atMs = nowMs;
      if (limit.tokens >= 1) continue;
      this.#meter.arrive(name);
      this.#meter.subject(of).refused += 1;
      this.refused.sla += 1;
      return refusalOf(target, of, limit.objective);
    }
    for (const { limit } of limits) limit.tokens -= 1;
    return undefined;
  }

  async report(): Promise<Report> {
    const { client, supervisor } = this.#deps.cluster;
    const { waiting } = await client.schedulerStatus();
    const workers = supervisor.workers();
    const before = this.#reported;
    this.#reported = { atMs: this.clock.nowMs(), cpuMs: this.clock.cpuMs() };
    return {
      ...this.#meter.take(),
      spanMs: this.#reported.atMs - before.atMs,
      storageMs: this.#reported.cpuMs - before.cpuMs,
      // The workers that the pool adds are for long calls, and share the same cores.
      threads: Math.max(1, Math.min(this.#deps.workers ?? workers.length, this.clock.cores())),
      pool: {
        workers: workers.length,
        computing: workers.filter(({ thread }) => thread !== 'free').length,
        waiting,
      },
    };
  }

  follow(next: Verdict): void {
    const atMs = this.clock.nowMs();
    this.#last = { verdict: next, atMs };
    this.#limits = new Map(
      next.limits.map(({ of, objective, share }) => {
        const perSecond = (objective.rate ?? 0) * share;
        const full = { tokens: Math.max(1, perSecond), atMs };
        return [of, { ...(this.#limits.get(of) ?? full), objective, perSecond }];
      }),
    );
  }

  verdict(): Verdict | undefined {
    const last = this.#last;
    return last && this.clock.nowMs() - last.atMs <= VERDICT_MS ? last.verdict : undefined;
  }

  /** Counts the call towards the rates of its objectives. Returns the target's own objective. */
  #offer(target: Target): Objective | undefined {
    const objective = this.#objectiveOf(target);
    this.#meter.subject(CLUSTER).offered += 1;
    if (objective !== undefined) this.#meter.subject(pathOfTarget(target)).offered += 1;
    return objective;
  }

  #objectiveOf(target: Target): Objective | undefined {
    const { registry } = this.#deps.cluster.client;
    return ('dag' in target ? registry.dag(target.dag) : registry.function(target.function))
      ?.objective;
  }
}
