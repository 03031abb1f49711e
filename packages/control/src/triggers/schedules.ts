/**
 * Starts the runs of a space's schedules. Runs only on the controller.
 *
 * The mark for a due time and the queue's record of its run are saved in one write. So a crash leaves both or
 * neither, and no due time runs twice, even after its idempotency record has expired.
 */
import type { ScheduleTrigger } from '@stormglass/contract';
import type { ControlCluster } from '../ports/cluster.ts';
import type { ControlPorts } from '../ports/ports.ts';
import { makeProgram } from '../protocol/program.ts';
import type { Holds } from '../runs/holds.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import { isoTimeOf } from '../service/calendar.ts';
import type { Scope } from '../service/repeat.ts';
import { boundsOf } from '../service/space-bounds.ts';
import { TABLES } from '../tables/all-tables.ts';
import type { Mark } from '../tables/records.ts';
import { Table } from '../tables/table.ts';
import type { Trigger } from '../tables/trigger-record.ts';
import { type Failure, type InvocationId, must, succeed } from '@stormglass/core';
import { CLOCK_JUMP_WAIT_MS, CLOCK_OFF_MS_MIN, ignoreRefusal } from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import { ambiguousZoneOf, type DueTimes, dueTimesOf, prepareDueTimes } from './due-times.ts';
import {
  hasGoneThrough,
  movedTo,
  nextDueOf,
  type Progress,
  SET_BACK_MS_MAX,
} from './schedule-progress.ts';
import { scheduledEventOf } from './scheduled-event.ts';
import type { Endpoints } from '../ports/endpoints.ts';
import { probeCluster, StallMeter } from './stall-meter.ts';
import type { ScheduleHooks, Triggers } from './triggers.ts';
import { invalidField } from './invalid-field.ts';

/**
 * The clock is read at least this often, because timers do not notice a clock change or a computer's sleep.
 */
const LOOK_MS_MAX = 1_000;
/** All missed times run in order if the oldest is at most this late. Otherwise only the newest runs. */
const CATCH_UP_MS_MAX = 5 * 60_000;

interface Plan {
  readonly trigger: Trigger;
  readonly times: DueTimes;
  /** The first due time that has neither run nor been skipped; `Infinity` if there is none. */
  nextMs: number;
  /** When the clock was first seen to be behind the schedule's mark. */
  setBackSinceUs?: number | undefined;
}

/** A schedule has skipped ahead, as it does when the clock jumps. */
interface Leap {
  /** The schedule's last handled time before the jump. */
  readonly fromMs: number;
  readonly atUs: number;
}

const intervalAt = ({ after }: DueTimes, dueMs: number): number =>
  (after(dueMs) ?? Infinity) - dueMs;

interface SchedulesDependencies {
  readonly cluster: ControlCluster;
  readonly catalog: Catalog;
  readonly triggers: Triggers;
  readonly holds: Holds;
  readonly endpoints?: Pick<Endpoints, 'urlOf'>;
  readonly invocations: InvocationService;
  /** The timers that wake the schedules; by default the timers in the ports. */
  readonly timers?: Scope['timers'] | undefined;
}

const dueAfterOf = ({ dueAfterMs, savedAtMs }: Trigger): number => dueAfterMs ?? savedAtMs;

function dueOf({ trigger: { schedule }, times }: Plan, dueMs: number) {
  const nextMs = times.after(dueMs);
  return {
    time: isoTimeOf(dueMs),
    nextTime: nextMs === undefined ? undefined : isoTimeOf(nextMs),
    cron: schedule !== undefined && 'cron' in schedule ? schedule.cron : undefined,
  };
}

export class Schedules implements ScheduleHooks {
  readonly #deps: SchedulesDependencies;
  /** By the trigger's id. A mark is here once it is durable. */
  readonly #marks: Table<Mark>;
  readonly #plans = new WeakMap<Trigger, Plan | undefined>();
  /** By the trigger's id, if its last run was longer than its interval. */
  readonly #slowRuns = new Map<string, { readonly skipsUntilMs: number }>();
  /** By the trigger's id. */
  readonly #leaps = new Map<string, Leap>();
  /** The ends of runs that a due time waits for. */
  readonly #awaited = new WeakSet<Promise<unknown>>();
  /** The runs that were seen to wait in the queue, or for another try. */
  readonly #heldUp = new WeakSet<Promise<unknown>>();
  readonly #ports: ControlPorts;
  /** Set by `start`. */
  #started: (Scope & { readonly stalls: StallMeter }) | undefined;
  #cancelTimer: (() => void) | undefined;
  #looking: Promise<void> | undefined;
  #hasChanged = false;
  #isLookWanted = false;

  constructor(deps: SchedulesDependencies) {
    this.#deps = deps;
    this.#marks = new Table(deps.cluster, TABLES.scheduleMarks);
    this.#ports = deps.cluster.ports;
    deps.triggers.useSchedules(this);
  }

  /**
   * Call this when the triggers are loaded and the accepted invocations resumed. No check for due schedules
   * starts after `signal` has aborted.
   */
  async start(signal: AbortSignal): Promise<void> {
    const { cluster, triggers, timers = this.#ports.timers } = this.#deps;
    const { nowMs } = this.#ports;
    const stalls = new StallMeter({ timers, signal, nowMs, probe: () => probeCluster(cluster) });
    this.#started = { timers, signal, stalls };
    signal.addEventListener('abort', () => this.#cancelTimer?.());
    await this.#marks.lead(signal);
    for (const { schedule } of triggers.all()) if (schedule) await prepareDueTimes(schedule);
    triggers.onChange(() => this.#onChange());
    this.#deps.holds.onChange(() => this.#lookSoon());
    this.#onChange();
  }

  /** Once the signal has aborted, resolves when no further run can start. */
  async whenStopped(): Promise<void> {
    await this.#looking;
  }

  async check(schedule: ScheduleTrigger): Promise<Failure | undefined> {
    await prepareDueTimes(schedule);
    const times = dueTimesOf(schedule);
    const failure = times.ok ? ambiguousZoneOf(schedule) : times.failure;
    if (failure !== undefined) return failure;
    const everyMsMin = boundsOf(this.#deps.cluster)?.everyMsMin ?? 0;
    if (!('everyMs' in schedule) || schedule.everyMs >= everyMsMin) return undefined;
    const detail = `schedule/everyMs has to be at least ${everyMsMin} in a space; got ${schedule.everyMs}.`;
    return invalidField('schedule/everyMs', detail);
  }

  nextRunAt(trigger: Trigger): string | undefined {
    const plan = this.#planOf(trigger);
    if (plan === undefined || plan.nextMs === Infinity) return undefined;
    const nowMs = Math.floor(this.#ports.nowMs());
    const nextMs = plan.nextMs > nowMs ? plan.nextMs : (plan.times.after(nowMs) ?? nowMs);
    return isoTimeOf(nextMs);
  }

  /** The first due time of each schedule that was due by `byMs`, unless its last run is still executing. */
  overdueSince(byMs: number): readonly number[] {
    const { triggers, invocations } = this.#deps;
    return triggers.all().flatMap((trigger) => {
      const { nextMs = Infinity } = this.#plans.get(trigger) ?? {};
      if (nextMs > byMs || this.#deps.holds.isOn(trigger.target)) return [];
      const last = this.#marks.get(trigger.id)?.invocation;
      const isAtWork = last !== undefined && invocations.whenSettled(last) !== undefined;
      return isAtWork && !invocations.isHeldUp(last) ? [] : nextMs;
    });
  }

  /** The schedules that have missed a due time because of a hold. */
  missedOnHold(): readonly Trigger[] {
    const { triggers, holds } = this.#deps;
    const isDue = (trigger: Trigger): boolean =>
      (this.#planOf(trigger)?.nextMs ?? Infinity) <= this.#ports.nowMs();
    return triggers.all().filter((one) => one.schedule && holds.isOn(one.target) && isDue(one));
  }

  /** `undefined` unless the trigger is an enabled schedule. */
  #planOf(trigger: Trigger): Plan | undefined {
    const { schedule, enabled } = trigger;
    if (schedule === undefined || !enabled) return undefined;
    if (this.#plans.has(trigger)) return this.#plans.get(trigger);
    const times = dueTimesOf(schedule);
    // The schedule was valid when it was saved, but this machine may know different time zones.
    if (!times.ok) this.#ports.onBug(new Error(`${trigger.name}: ${times.failure.detail}`));
    const plan = times.ok
      ? { trigger, times: times.value, nextMs: this.#nextOf(trigger, times.value) }
      : undefined;
    this.#plans.set(trigger, plan);
    return plan;
  }

  #nextOf(trigger: Trigger, times: DueTimes): number {
    const { onlyMs } = times;
    if (onlyMs === undefined) return nextDueOf(this.#progressOf(trigger), times);
    return this.#marks.get(trigger.id)?.dueMs === onlyMs ? Infinity : onlyMs;
  }

  #progressOf(trigger: Trigger): Progress {
    const [mark, dueAfterMs] = [this.#marks.get(trigger.id), dueAfterOf(trigger)];
    return mark?.dueAfterMs === dueAfterMs ? mark : { dueAfterMs, dueMs: dueAfterMs };
  }

  #onChange(): void {
    this.#hasChanged = true;
    this.#lookSoon();
  }

  #lookSoon(): void {
    this.#isLookWanted = true;
    if (this.#looking === undefined) this.#lookIn(0);
  }

  #lookIn(delayMs: number): void {
    this.#cancelTimer?.();
    if (this.#started?.signal.aborted !== false) return;
    this.#cancelTimer = this.#started.timers.after(delayMs, () => {
      this.#looking = this.#lookAndWait();
    });
  }

  async #lookAndWait(): Promise<void> {
    this.#isLookWanted = false;
    const wakeMs = await this.#look().catch((error: unknown) => {
      this.#ports.onBug(error);
      return Number.MAX_SAFE_INTEGER;
    });
    this.#looking = undefined;
    if (this.#isLookWanted) this.#lookIn(0);
    else if (wakeMs !== undefined)
      this.#lookIn(Math.max(0, Math.min(LOOK_MS_MAX, Math.ceil(wakeMs - this.#ports.nowMs()))));
  }

  /** Serves the schedules that are due. Resolves with the next due time, or `undefined` if none is left. */
  async #look(): Promise<number | undefined> {
    const { triggers } = this.#deps;
    const { nowMs, onBug, turns } = this.#ports;
    if (this.#hasChanged) {
      this.#hasChanged = false;
      await this.#removeMarksOfDeleted().catch(ignoreRefusal);
    }
    const lookedMs = nowMs();
    const plans: Plan[] = [];
    const served: Promise<void>[] = [];
    for (const trigger of triggers.all()) {
      if (turns.isSliceOver()) await turns.nextTurn();
      const isCurrent =
        this.#started?.signal.aborted === false && triggers.get(trigger.name) === trigger;
      const plan = isCurrent ? this.#planOf(trigger) : undefined;
      if (plan === undefined || plan.nextMs === Infinity) continue;
      plans.push(plan);
      const serving = this.#serve(plan, lookedMs);
      if (serving !== undefined) served.push(serving.catch(ignoreRefusal).catch(onBug));
    }
    await Promise.all(served);
    if (plans.length === 0) return undefined;
    // Ignore schedules that are still due. They are blocked, and are retried at the next check.
    return plans.reduce(
      (ms, { nextMs }) => (nextMs > lookedMs ? Math.min(ms, nextMs) : ms),
      Infinity,
    );
  }

  #serve(plan: Plan, nowMs: number): Promise<void> | undefined {
    const { trigger, times } = plan;
    const isRepeating = times.onlyMs === undefined;
    if (isRepeating && this.#isSetBack(plan, nowMs)) return this.#setBack(plan, nowMs);
    plan.setBackSinceUs = undefined;
    if (plan.nextMs > nowMs) return undefined;
    const { invocations } = this.#deps;
    const last = this.#marks.get(trigger.id)?.invocation;
    const settled = last === undefined ? undefined : invocations.whenSettled(last);
    if (last !== undefined && settled !== undefined) {
      // Check again as soon as the run ends. Waiting for the next periodic check could keep a schedule from
      // ever catching up.
      if (!this.#awaited.has(settled)) void settled.then(() => this.#lookSoon());
      this.#awaited.add(settled);
      if (invocations.isHeldUp(last)) this.#heldUp.add(settled);
      return undefined;
    }
    if (this.#deps.holds.isOn(trigger.target)) return undefined;
    const skipsUntilMs = this.#slowRuns.get(trigger.id)?.skipsUntilMs ?? -Infinity;
    if (isRepeating && skipsUntilMs >= plan.nextMs)
      return this.#pass(plan, times.upTo(Math.min(skipsUntilMs, nowMs)) ?? plan.nextMs);
    if (nowMs - plan.nextMs <= CATCH_UP_MS_MAX) return this.#run(plan, plan.nextMs);
    const progress = this.#progressOf(trigger);
    const leap = { fromMs: progress.dueMs, atUs: this.#ports.clock.nowUs() };
    this.#leaps.set(trigger.id, this.#recentLeapOf(trigger.id) ?? leap);
    const newestMs = Math.max(plan.nextMs, times.upTo(nowMs) ?? -Infinity);
    const leapt = movedTo(progress, newestMs - 1);
    return isRepeating && hasGoneThrough(leapt, newestMs)
      ? this.#pass(plan, newestMs, { progress: leapt })
      : this.#run(plan, newestMs, leapt);
  }

  /**
   * Whether the clock was set back. A set-back of less than the schedule's interval only delays its next run.
   */
  #isSetBack({ trigger, times, nextMs }: Plan, nowMs: number): boolean {
    const byMs = this.#progressOf(trigger).dueMs - nowMs;
    if (byMs > SET_BACK_MS_MAX) return true;
    if (byMs <= CLOCK_OFF_MS_MIN || times.isInterval !== true) return false;
    return byMs > intervalAt(times, nextMs);
  }

  /**
   * Handles a clock that was set back. An infrequent schedule waits until the change has persisted, because
   * it would otherwise repeat its last due time if the clock were corrected.
   */
  #setBack(plan: Plan, nowMs: number): Promise<void> | undefined {
    const { id } = plan.trigger;
    const nowUs = this.#ports.clock.nowUs();
    const leaptFromMs = this.#recentLeapOf(id)?.fromMs ?? Infinity;
    const isReverted = leaptFromMs - nowMs <= CLOCK_JUMP_WAIT_MS;
    const isRare = intervalAt(plan.times, plan.nextMs) > CLOCK_JUMP_WAIT_MS;
    plan.setBackSinceUs ??= nowUs;
    if (isRare && !isReverted && nowUs - plan.setBackSinceUs < CLOCK_JUMP_WAIT_MS * 1_000)
      return undefined;
    this.#slowRuns.delete(id);
    this.#leaps.delete(id);
    // If a forward jump was reverted, return to where it began, to catch up on a time that came due
    // meanwhile.
    const toMs = isRare && isReverted ? leaptFromMs : nowMs;
    return this.#pass(plan, toMs, { progress: movedTo(this.#progressOf(plan.trigger), toMs) });
  }

  #recentLeapOf(id: string): Leap | undefined {
    const leap = this.#leaps.get(id);
    const ageUs = this.#ports.clock.nowUs() - (leap?.atUs ?? -Infinity);
    return ageUs <= CLOCK_JUMP_WAIT_MS * 1_000 ? leap : undefined;
  }

  /** Records whether the run takes longer than its schedule's interval, not counting platform faults. */
  async #time({ trigger, times }: Plan, dueMs: number, id: InvocationId): Promise<void> {
    const { invocations } = this.#deps;
    const { nowMs } = this.#ports;
    const [startedMs, followingMs] = [nowMs(), times.after(dueMs)];
    const settled = invocations.whenSettled(id);
    const followsSlowRun = this.#slowRuns.delete(trigger.id);
    if (settled === undefined || followingMs === undefined) return;
    const endMeasurement = must(this.#started, 'a run has started').stalls.measure();
    const { attempts = Infinity } = (await settled) ?? {};
    // Subtract a stall twice, to allow for the takeover or the reconnections that follow it.
    const ownMs = nowMs() - startedMs - 2 * endMeasurement();
    if (attempts > 1 || this.#heldUp.has(settled) || ownMs < followingMs - dueMs) return;
    // While catching up, one slow run may be a cold start. Two in a row show that catching up is impossible.
    const skips = followingMs > startedMs || followsSlowRun;
    this.#slowRuns.set(trigger.id, { skipsUntilMs: skips ? nowMs() : -Infinity });
  }

  async #run(plan: Plan, dueMs: number, progress = this.#progressOf(plan.trigger)): Promise<void> {
    const { triggers, invocations } = this.#deps;
    const { trigger } = plan;
    const time = isoTimeOf(dueMs);
    const siteUrl = trigger.publicAddress === true ? this.#deps.endpoints?.urlOf?.({}) : undefined;
    const bound = triggers.bind(trigger, ({ name, eventOf }) => {
      if (eventOf !== undefined)
        return JSON.stringify(
          scheduledEventOf(eventOf, trigger.name, { ...dueOf(plan, dueMs), siteUrl }),
        );
      return name === 'scheduledAt' ? JSON.stringify(time) : undefined;
    });
    if (!bound.ok) {
      await this.#pass(plan, dueMs, { progress });
      const { type, detail } = bound.failure;
      const advice = type === 'missing-argument' ? ` Add it to the trigger's "arguments".` : '';
      this.#recordFailure(trigger, { ...bound.failure, detail: detail + advice });
      return;
    }
    const id = invocations.newId();
    const mark = { ...progress, dueMs, invocation: id };
    // A header cannot contain a newline, so this key cannot collide with one from the API.
    const identity = {
      key: `schedule\n${trigger.name}\n${time}`,
      digests: new Map(),
    };
    const staged = this.#marks.stage(trigger.id, mark);
    const options = { id, savedWith: [staged.entry] };
    const submitted = await invocations.submit(
      succeed({ ...bound.value, nominalStartMs: dueMs }),
      identity,
      true,
      options,
    );
    if (!submitted.ok) {
      // Retry if the queue is full, because it soon has room. Fail if suspended runs fill the space, which
      // can last a year.
      if (submitted.failure.limit !== 'suspended') return;
      await this.#pass(plan, dueMs, { progress });
      this.#recordFailure(trigger, submitted.failure);
      return;
    }
    const { value } = submitted;
    const invocation = value.status === 'accepted' ? value.invocation : value.answer.invocation;
    if (invocation !== id) return this.#pass(plan, dueMs, { progress, last: invocation });
    staged.apply();
    this.#advance(plan);
    this.#time(plan, dueMs, id).catch(this.#ports.onBug);
  }

  /** Marks the times up to `dueMs` as done, without starting a run. */
  async #pass(
    plan: Plan,
    dueMs: number,
    {
      progress = this.#progressOf(plan.trigger),
      last,
    }: { readonly progress?: Progress; readonly last?: InvocationId } = {},
  ): Promise<void> {
    const { trigger } = plan;
    const invocation = last ?? this.#marks.get(trigger.id)?.invocation;
    await this.#marks.set(trigger.id, { ...progress, dueMs, invocation });
    this.#advance(plan);
  }

  #advance(plan: Plan): void {
    const { trigger, times } = plan;
    plan.nextMs = this.#nextOf(trigger, times);
    if (plan.nextMs <= this.#ports.nowMs()) this.#lookSoon();
    // A PUT may have replaced the trigger while the mark was saved.
    const current = this.#deps.triggers.get(trigger.name);
    if (current !== undefined && current !== trigger) this.#plans.delete(current);
  }

  /** There is no caller to return the error to, so records it as a failed run. */
  #recordFailure({ name, target: reference, consistency }: Trigger, failure: Failure): void {
    const { catalog, invocations } = this.#deps;
    const { kind, ...named } = reference;
    const target = catalog.targetOf(makeProgram(kind, { ...named, version: 0 }, []));
    if (target !== undefined)
      invocations.recordRefused(target, { trigger: name, consistency }, failure);
  }

  async #removeMarksOfDeleted(): Promise<void> {
    const ids = new Set(this.#deps.triggers.all().map(({ id }) => id));
    const deleted = this.#marks.entries().flatMap(([id]) => (ids.has(id) ? [] : id));
    await this.#marks.delete(deleted);
    for (const id of deleted) for (const byId of [this.#slowRuns, this.#leaps]) byId.delete(id);
  }
}
