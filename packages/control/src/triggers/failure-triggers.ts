/**
 * Starts the runs of a space's failure triggers (docs/internals/runs.md#failure-triggers). Every machine
 * reports failures, and the controller counts them by trigger and group.
 *
 * One atomic write turns saved notices into counts, and another turns a count into a run. So a crash neither
 * loses a failure of an accepted run nor counts it twice.
 */
import { errorOfFailure, type InvocationId, MAIN_SPACE } from '@stormglass/core';
import { ignoreRefusal } from '@stormglass/runtime';
import { LRUCache } from 'lru-cache';
import type { Catalog } from '../catalog/catalog.ts';
import type { RunDirectory } from '../directory/run-directory.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import { concernType, type FailureNotice } from '../protocol/accepted-records.ts';
import { makeProgram } from '../protocol/program.ts';
import { REPORT_FAILURES } from '../protocol/run-topics.ts';
import { withFreshSession } from '../runs/bound-request.ts';
import type { Holds } from '../runs/holds.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import { randomHex } from '../service/random-ids.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { TABLES } from '../tables/all-tables.ts';
import type { NotifiedGroup } from '../tables/records.ts';
import { Table } from '../tables/table.ts';
import type { Trigger } from '../tables/trigger-record.ts';
import type { Triggers } from './triggers.ts';

const MINUTE_MS = 60_000;
const RUNS_PER_MINUTE_MAX = 10;
/** Further groups of a trigger are merged into one, because each group keeps an error in memory. */
const GROUPS_MAX = 1_000;
const OTHER_GROUPS = 'other';
const REFUSED_MS = 1_000;

interface FailureTriggersDependencies {
  readonly cluster: ControlCluster;
  readonly catalog: Catalog;
  readonly triggers: Triggers;
  readonly holds: Holds;
  readonly invocations: InvocationService;
  readonly runs: Pick<RunDirectory, 'find'>;
  /** The address of the space's studio. */
  readonly studioUrl?: (() => string) | undefined;
}

interface Taken {
  readonly notice: FailureNotice;
  /** The store keys of the saved notices that were merged into this notice. */
  readonly keys: string[];
}

const triggerIn = (key: string): string => key.slice(0, key.lastIndexOf('/'));

export class FailureTriggers {
  readonly #deps: FailureTriggersDependencies;
  readonly #groups: Table<NotifiedGroup>;
  /** The notices that are not counted yet, by their triggers and group. */
  readonly #taken = new Map<string, Taken>();
  /**
   * The keys of the notices that were loaded at startup or arrived before it, so that none is counted twice.
   */
  #loaded: Set<string> = new Set();
  readonly #batches = new LRUCache<string, true>({ max: 1_000 });
  /** The runs whose end a group waits for. */
  readonly #awaited = new Set<InvocationId>();
  /** Set on the controller. It stays set after the term has ended. */
  #scope: Scope | undefined;
  #working: Promise<void> | undefined;
  /** The controller's most recent `#look`. */
  #looked: Promise<unknown> | undefined;
  #isWanted = false;
  #dueMs = Infinity;
  #cancelTimer: (() => void) | undefined;

  constructor(deps: FailureTriggersDependencies) {
    this.#deps = deps;
    this.#groups = new Table(deps.cluster, TABLES.toldGroups);
    deps.invocations.accepted.notices.watch({
      of: (ids, hasSucceeded = false) =>
        this.#enabled()
          .filter(({ failure }) => !hasSucceeded || failure?.status === 'any')
          .flatMap(({ id, failure }) =>
            failure?.of === undefined || ids.includes(failure.of.id) ? id : [],
          ),
      take: (notice, key) => {
        if (key !== undefined && this.#loaded.has(key)) return;
        if (key !== undefined && this.#scope === undefined) this.#loaded.add(key);
        this.#take(notice, key === undefined ? [] : [key]);
        this.#workSoon();
      },
    });
  }

  /** Call on the controller, when the triggers are loaded and the accepted invocations resumed. */
  async start(signal: AbortSignal): Promise<void> {
    const { cluster, triggers, holds, invocations } = this.#deps;
    const [saved] = await Promise.all([
      invocations.accepted.notices.load(),
      this.#groups.lead(signal),
    ]);
    for (const [key, notice] of saved) if (!this.#loaded.has(key)) this.#take(notice, [key]);
    this.#loaded = new Set(saved.map(([key]) => key));
    this.#scope = { timers: invocations.scope.timers, signal };
    signal.addEventListener('abort', () => {
      this.#cancelTimer?.();
      this.#workSoon();
    });
    for (const table of [triggers, holds]) table.onChange(() => this.#workSoon());
    const takeBatch = ({
      batch,
      notices,
    }: {
      batch: string;
      notices: readonly FailureNotice[];
    }) => {
      if (!this.#batches.has(batch)) for (const notice of notices) this.#take(notice, []);
      this.#batches.set(batch, true);
      this.#workSoon();
      return true as const;
    };
    if (!cluster.machines.isAlone && cluster.space === MAIN_SPACE)
      cluster.machines.calls.serve(REPORT_FAILURES, takeBatch, signal);
    this.#workSoon();
  }

  /** Once the signal has aborted, resolves when no further run can start. */
  async whenStopped(): Promise<void> {
    await this.#looked;
  }

  /** Whether failures of this machine's calls are on their way to the controller. */
  get isReporting(): boolean {
    return this.#working !== undefined && this.#scope?.signal.aborted !== false;
  }

  /** Removes the errors of these runs from the pending reports. Their failures are still counted. */
  async forgetErrors(runs: ReadonlySet<InvocationId>): Promise<void> {
    while (this.#working !== undefined) await this.#working;
    const error = JSON.stringify(
      errorOfFailure({ type: 'forgotten', detail: 'The run was forgotten.' }),
    );
    const saved = this.#groups.entries().map(async ([key, { untold, ...group }]) => {
      if (untold !== undefined && runs.has(untold.invocation))
        await this.#groups.set(key, { ...group, untold: { ...untold, error } });
    });
    // Block other work, so that no count changes during the save.
    const saving = Promise.all(saved);
    this.#working = Promise.allSettled([saving]).then(() => {
      this.#working = undefined;
      if (this.#isWanted) this.#workSoon();
    });
    await saving;
  }

  /** When a group may next get its run; `Infinity` if none waits for a time. */
  nextDueMs(): number {
    return this.#dueMs;
  }

  #enabled(): readonly Trigger[] {
    return this.#deps.triggers
      .all()
      .filter(({ failure, enabled }) => failure !== undefined && enabled);
  }

  #take(notice: FailureNotice, keys: readonly string[]): void {
    const nameOf = (group: string): string => `${notice.triggers.join()} ${group}`;
    const hasRoom = this.#taken.size < GROUPS_MAX || this.#taken.has(nameOf(notice.group));
    const name = nameOf(hasRoom ? notice.group : OTHER_GROUPS);
    const before = this.#taken.get(name);
    const count = notice.count + (before?.notice.count ?? 0);
    const all = before?.keys ?? [];
    for (const key of keys) all.push(key);
    this.#taken.set(name, { notice: { ...notice, count }, keys: all });
  }

  /**
   * Schedules work. Only one pass runs at a time, so a count does not change while its run is being accepted.
   */
  #workSoon(): void {
    this.#isWanted = true;
    if (this.#working !== undefined || this.#taken.size + this.#groups.size === 0) return;
    const work = async (): Promise<void> => {
      const scope = this.#scope;
      this.#isWanted = false;
      const { onBug } = this.#deps.cluster.ports;
      if (scope === undefined || scope.signal.aborted) await this.#report().catch(onBug);
      else await (this.#looked = this.#look(scope).catch(onBug));
    };
    // Defer the work, so that it never starts inside a step of the run that failed.
    this.#working = Promise.resolve()
      .then(work)
      .then(() => {
        this.#working = undefined;
        if (this.#isWanted) this.#workSoon();
      });
  }

  /**
   * Sends the failures of this machine's calls to the controller, or keeps them if this machine becomes the
   * controller.
   */
  async #report(): Promise<void> {
    const { cluster, invocations } = this.#deps;
    const { machines } = cluster;
    const isOver = this.#scope !== undefined && !machines.isAlone && cluster.space === MAIN_SPACE;
    const isOwn = (): boolean => machines.controller() === machines.self && !isOver;
    if (isOwn() || this.#taken.size === 0) return;
    const taken = [...this.#taken.values()];
    this.#taken.clear();
    // Skip notices with a key, because the next controller finds them in the store.
    const notices = taken
      .map(({ notice, keys }) => ({ ...notice, count: notice.count - keys.length }))
      .filter(({ count }) => count > 0);
    if (notices.length === 0) return;
    const request = { batch: randomHex(cluster.ports.random, 8), notices };
    await repeat(invocations.scopeOfCalls, async () => {
      const controller = machines.controller();
      if (!isOwn())
        return controller === undefined
          ? undefined
          : machines.calls.call(controller, REPORT_FAILURES, request);
      for (const { notice, keys } of taken) this.#take(notice, keys);
      return true;
    });
  }

  async #look(scope: Scope): Promise<void> {
    const { nowMs } = this.#deps.cluster.ports;
    this.#cancelTimer?.();
    if (scope.signal.aborted) return;
    const serve = async (): Promise<number> => {
      await this.#count();
      await this.#forget();
      const dues = await Promise.all(this.#enabled().map((trigger) => this.#serve(trigger, scope)));
      return Math.min(...dues);
    };
    this.#dueMs = (await serve().catch(ignoreRefusal)) ?? nowMs() + REFUSED_MS;
    if (this.#dueMs === Infinity || scope.signal.aborted) return;
    const leftMs = Math.min(MINUTE_MS, Math.max(1, Math.ceil(this.#dueMs - nowMs())));
    this.#cancelTimer = scope.timers.after(leftMs, () => this.#workSoon());
  }

  /** Adds the notices to their groups, and removes their records in the same write. */
  async #count(): Promise<void> {
    const { ownStore: store, ports } = this.#deps.cluster;
    const taken = [...this.#taken.values()];
    if (taken.length === 0) return;
    this.#taken.clear();
    const changed = new Map<string, NotifiedGroup>();
    const sizes = Map.groupBy(this.#groups.entries(), ([key]) => triggerIn(key));
    for (const { triggers, ...notice } of taken.map((one) => one.notice))
      for (const trigger of triggers) {
        const own = `${trigger}/${notice.group}`;
        const hasRoom =
          this.#groups.get(own) !== undefined || (sizes.get(trigger)?.length ?? 0) < GROUPS_MAX;
        const key = hasRoom ? own : `${trigger}/${OTHER_GROUPS}`;
        const { untold, sinceMs = 0, last } = changed.get(key) ?? this.#groups.get(key) ?? {};
        changed.set(key, {
          untold: { ...notice, count: notice.count + (untold?.count ?? 0) },
          sinceMs: untold === undefined ? ports.nowMs() : sinceMs,
          last,
        });
      }
    const staged = Array.from(changed, ([key, group]) => this.#groups.stage(key, group));
    try {
      await store.save(
        staged.map(({ entry }) => entry),
        taken.flatMap(({ keys }) => keys),
      );
    } catch (error) {
      const newer = [...this.#taken.values()];
      this.#taken.clear();
      for (const { notice, keys } of [...taken, ...newer]) this.#take(notice, keys);
      throw error;
    }
    for (const { apply } of staged) apply();
  }

  /**
   * Removes the groups of deleted or disabled triggers, and groups that have nothing to report and no recent
   * run.
   */
  async #forget(): Promise<void> {
    const enabled = new Set(this.#enabled().map(({ id }) => id));
    const unused: string[] = [];
    for (const [key, { untold, last }] of this.#groups.entries()) {
      const isOver =
        untold === undefined && !this.#isRecent(last) && !(await this.#isInProgress(last));
      if (isOver || !enabled.has(triggerIn(key))) unused.push(key);
    }
    await this.#groups.delete(unused);
  }

  /** Whether the last run was within a minute. A time in the future means that the clock was set back. */
  #isRecent(last: NotifiedGroup['last']): boolean {
    return last !== undefined && Math.abs(this.#deps.cluster.ports.nowMs() - last.atMs) < MINUTE_MS;
  }

  /** Whether the last run is still in progress. If so, schedules another pass for when it ends. */
  async #isInProgress(last: NotifiedGroup['last']): Promise<boolean> {
    const { invocations } = this.#deps;
    if (last === undefined) return false;
    const { invocation: id } = last;
    if (this.#awaited.has(id)) return true;
    return invocations.accepted.table.withRun(id, async (run) => {
      if (run === undefined || run.state.status === 'ended') return false;
      this.#awaited.add(id);
      const stop = invocations.accepted.table.watch(id, ({ type }) => {
        if (type !== 'end') return;
        stop();
        this.#awaited.delete(id);
        this.#workSoon();
      });
      return true;
    });
  }

  /**
   * Starts the runs that the trigger's rate limit allows, oldest failure first. Resolves with the next due
   * time.
   */
  async #serve(trigger: Trigger, { signal }: Scope): Promise<number> {
    const { holds, cluster } = this.#deps;
    const own = () => this.#groups.entries().filter(([key]) => triggerIn(key) === trigger.id);
    const recent = () =>
      own().flatMap(([, { last }]) => (last && this.#isRecent(last) ? last.atMs : []));
    if (holds.isOn(trigger.target)) return Infinity;
    let room = RUNS_PER_MINUTE_MAX - recent().length;
    for (const [key, group] of own().toSorted(([, a], [, b]) => a.sinceMs - b.sinceMs)) {
      if (room <= 0 || signal.aborted) break;
      const { untold, last } = group;
      if (untold === undefined || this.#isRecent(last) || (await this.#isInProgress(last)))
        continue;
      if (!(await this.#run(trigger, key, untold))) return cluster.ports.nowMs() + REFUSED_MS;
      room -= 1;
    }
    return Math.min(...recent()) + MINUTE_MS;
  }

  /** Resolves with false if the queue has no room. */
  async #run(
    trigger: Trigger,
    key: string,
    untold: NonNullable<NotifiedGroup['untold']>,
  ): Promise<boolean> {
    const { cluster, catalog, triggers, invocations, runs, studioUrl } = this.#deps;
    const { invocation, group, count, target: failed } = untold;
    const url = `${studioUrl?.() ?? ''}/${failed.kind === 'dag' ? 'd' : 'f'}/${failed.name}/r/${invocation}`;
    const error: { readonly type?: string } = JSON.parse(untold.error);
    const isConcern = concernType.safeParse(error.type).success;
    // The record of a synchronous run can be lost with its machine, and any run can be forgotten.
    const { status = isConcern ? 'unknown' : 'failed' } =
      (await runs.find(invocation).catch(ignoreRefusal)) ?? {};
    const value = JSON.stringify({
      invocation,
      status,
      error,
      group,
      count,
      url,
    });
    const bound = triggers.bind(trigger, ({ name, eventOf }) =>
      name === 'failure' || eventOf !== undefined ? value : undefined,
    );
    const [id, atMs] = [invocations.newId(), cluster.ports.nowMs()];
    const notified = { sinceMs: atMs, last: { invocation: id, atMs } };
    const note = { isOfAlert: true };
    if (!bound.ok) {
      // There is no caller to return the error to, so record it as a failed run.
      const { kind, ...named } = trigger.target;
      const found = catalog.targetOf(makeProgram(kind, { ...named, version: 0 }, []));
      const target = found ?? { kind: 'function', name: named.name };
      const consistency = catalog.levelOf(target, trigger.consistency);
      await invocations.recordFailed(
        id,
        { target, consistency, trigger: trigger.name, note },
        bound.failure,
      );
      await this.#groups.set(key, notified);
      return true;
    }
    const staged = this.#groups.stage(key, notified);
    const request = { ...bound, value: withFreshSession({ ...bound.value, note }) };
    const submitted = await invocations.submit(request, undefined, true, {
      id,
      savedWith: [staged.entry],
    });
    if (submitted.ok) staged.apply();
    return submitted.ok;
  }
}
