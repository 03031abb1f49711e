/**
 * The single map of accepted runs. It handles one event per run at a time, saves what `step` asks for, and
 * only then acts. So when a resume, a timeout and a cancellation race, the first to be saved wins, and no
 * client sees anything that a crash could undo. A suspended run is in the map only while one of its events is
 * being handled.
 *
 * Each run has a lock, which the code calls its turn.
 */
import { InFlightMap, type InvocationId } from '@stormglass/core';
import { type Cancel, type InvocationAnswer, StoreRefusal } from '@stormglass/runtime';
import type { Scope } from '../service/repeat.ts';
import { type Run, segmentOf } from './run.ts';
import type { RunStore } from './run-store.ts';
import { type StepContext, type Effect, type RunEvent, type Step, step } from './step.ts';

/**
 * A segment ends with its run's answer or with a checkpoint. `dropped` means that the controller's term has
 * ended.
 */
export type SegmentUpdate =
  | { readonly type: 'checkpoint' | 'end'; readonly answer: InvocationAnswer }
  | { readonly type: 'paused' | 'dropped'; readonly answer?: undefined };

/** Applies an event to the run whose lock is held. Rejects if its write is refused. */
export type Take = (event: RunEvent) => Promise<Step>;

interface Entry {
  /** `undefined` if the run is suspended, unknown, or not durable yet. */
  run: Run | undefined;
  /** The run as the write that is in progress will leave it. */
  saving: Run | undefined;
  /** The tail of the queue for the run's lock. */
  turn: Promise<unknown> | undefined;
  cancelTimer: Cancel | undefined;
  settled: Promise<InvocationAnswer | undefined> | undefined;
  watchers: Set<(update: SegmentUpdate) => void> | undefined;
}

export interface TableDependencies {
  readonly store: RunStore;
  readonly scope: Scope;
  readonly stepContext: () => StepContext;
  /** Called after a run has changed durably, to carry out the effects outside the table. */
  readonly onStep: (
    before: Run | undefined,
    after: Run | undefined,
    effects: readonly Effect[],
  ) => void;
  readonly onBug: (error: unknown) => void;
}

const LOADED_AT_ONCE_MAX = 200;

export class RunTable {
  readonly #deps: TableDependencies;
  readonly #entries = new InFlightMap<InvocationId, Entry>();
  /** The suspended runs whose change is being saved. The store may no longer list them. */
  readonly #waking = new Set<Run>();
  readonly #trackers = new Set<(run: Run) => void>();

  constructor(deps: TableDependencies) {
    this.#deps = deps;
    // The next controller finds the runs in the store, so nothing here has to wait for them.
    deps.scope.signal.addEventListener('abort', () => {
      for (const entry of [...this.#entries.values()]) {
        entry.cancelTimer?.();
        tell(entry, { type: 'dropped' });
      }
    });
  }

  /** The run, unless it is suspended. */
  get(id: InvocationId): Run | undefined {
    return this.#entries.get(id)?.run;
  }

  /** Whether the run is in the table, or its lock is held. */
  isBusy(id: InvocationId): boolean {
    const entry = this.#entries.get(id);
    return (entry?.run ?? entry?.turn) !== undefined;
  }

  /**
   * The runs that are not suspended.
   * @param withUnsaved also yields each run as it will be after its write in progress
   */
  *all(withUnsaved = false): Generator<Run, undefined> {
    for (const { run, saving } of this.#entries.values()) {
      if (run !== undefined) yield run;
      if (withUnsaved && saving !== undefined) yield saving;
    }
  }

  /**
   * Calls `read`, and also returns the ids of the wanted runs that were in transit meanwhile: those that were
   * suspended, resumed or changed while suspended, and those whose resume is still being saved. A read of
   * both the table and the stored suspended runs, in either order, finds every other unfinished run.
   */
  async trackTransits<T>(
    isWanted: (run: Run) => boolean,
    read: () => Promise<T>,
  ): Promise<readonly [T, ReadonlySet<InvocationId>]> {
    const ids = new Set<InvocationId>();
    const track = (run: Run): void => {
      if (isWanted(run)) ids.add(run.saved.id);
    };
    this.#trackers.add(track);
    const result = await read().finally(() => this.#trackers.delete(track));
    for (const run of this.#waking) track(run);
    return [result, ids];
  }

  /** Adds a run that an earlier controller left in the store. */
  restore(run: Run): void {
    this.#entryOf(run.saved.id).run = run;
    this.#deps.onStep(undefined, run, []);
  }

  /** Resolves when the run is durable. A run that is here already stays as it is. */
  accept(run: Run, eventOf: () => Extract<RunEvent, { type: 'accepted' }>): Promise<unknown> {
    return this.#inTurn(run.saved.id, async (entry) =>
      entry.run === undefined ? this.#apply(entry, run, eventOf()) : undefined,
    );
  }

  /** Applies an event, unless the run is suspended or unknown. For events that nobody waits for. */
  send(id: InvocationId, event: RunEvent): Promise<unknown> {
    return this.#inTurn(
      id,
      async (entry) => entry.run && this.#apply(entry, entry.run, event),
    ).catch(this.#deps.onBug);
  }

  /** Calls `work` with the run, even a suspended one, while holding the run's lock. */
  withRun<T>(id: InvocationId, work: (run: Run | undefined, take: Take) => Promise<T>): Promise<T> {
    return this.#inTurn(id, async (entry) => {
      const run = entry.run ?? (await this.#deps.store.loadSuspended(id));
      return work(run, async (event) => (run ? this.#apply(entry, run, event) : { run }));
    });
  }

  /**
   * Applies an event to all these runs, including suspended ones, before any later event reaches any of them.
   * Resolves with the ids that do not belong to accepted runs.
   */
  async sendToAll(ids: readonly InvocationId[], event: RunEvent): Promise<readonly InvocationId[]> {
    const loads: Promise<unknown>[] = [];
    const turns = ids.map((id) => {
      const isHere = this.get(id) !== undefined;
      const before = isHere ? undefined : loads.at(-LOADED_AT_ONCE_MAX);
      const turn = this.#inTurn(id, async (entry) => {
        if (before !== undefined) await before;
        const run = entry.run ?? (await this.#deps.store.loadSuspended(id));
        if (run === undefined) return [id];
        await this.#apply(entry, run, event);
        return [];
      });
      if (!isHere) loads.push(turn.catch(() => undefined));
      return turn;
    });
    await Promise.allSettled(turns);
    return (await Promise.all(turns)).flat();
  }

  /**
   * Notifies the listener of the run's updates, even across suspensions, until the returned function is
   * called.
   */
  watch(id: InvocationId, listener: (update: SegmentUpdate) => void): () => void {
    const entry = this.#entryOf(id);
    (entry.watchers ??= new Set()).add(listener);
    return () => {
      if (entry.watchers?.delete(listener) === true) this.#dropIfIdle(id, entry);
    };
  }

  /** Resolves when the segment in progress has ended, or without an answer when the term ends. */
  whenSettled(id: InvocationId): Promise<InvocationAnswer | undefined> | undefined {
    const entry = this.#entries.get(id);
    if (entry === undefined || segmentOf(entry.run) === undefined) return undefined;
    if (this.#deps.scope.signal.aborted) return Promise.resolve(undefined);
    entry.settled ??= new Promise((resolve) => {
      const stop = this.watch(id, ({ type, answer }) => {
        if (type === 'paused') return;
        entry.settled = undefined;
        stop();
        resolve(answer);
      });
    });
    return entry.settled;
  }

  #entryOf(id: InvocationId): Entry {
    let entry = this.#entries.get(id);
    if (entry === undefined) {
      entry = {
        run: undefined,
        saving: undefined,
        turn: undefined,
        cancelTimer: undefined,
        settled: undefined,
        watchers: undefined,
      };
      this.#entries.set(id, entry);
    }
    return entry;
  }

  #dropIfIdle(id: InvocationId, { run, turn, watchers }: Entry): void {
    if (run === undefined && turn === undefined && (watchers?.size ?? 0) === 0)
      this.#entries.delete(id);
  }

  #inTurn<T>(id: InvocationId, work: (entry: Entry) => Promise<T>): Promise<T> {
    const entry = this.#entryOf(id);
    const previous = entry.turn;
    const { promise: turn, resolve } = Promise.withResolvers<void>();
    // Set before the work starts, because the work may request the lock again immediately.
    entry.turn = turn;
    const done = previous === undefined ? work(entry) : previous.then(() => work(entry));
    const release = (): void => {
      if (entry.turn === turn) entry.turn = undefined;
      this.#dropIfIdle(id, entry);
      resolve();
    };
    done.then(release, release);
    return done;
  }

  async #apply(entry: Entry, before: Run, event: RunEvent): Promise<Step> {
    const { store, stepContext, onBug } = this.#deps;
    const isNew = event.type === 'accepted';
    let next = step(before, event, stepContext());
    while (next.write !== undefined) {
      entry.saving = next.run;
      if (!isNew && before.state.status === 'suspended') this.#waking.add(before);
      try {
        await store.write(before, next.run, next.write, isNew);
        break;
      } catch (error) {
        if (next.ifRefused === undefined) throw error;
        if (!(error instanceof StoreRefusal)) onBug(error);
        next = next.ifRefused;
      } finally {
        entry.saving = undefined;
        this.#waking.delete(before);
      }
    }
    if (isNew || next.run !== before) this.#enter(entry, isNew ? undefined : before, next);
    return next;
  }

  #enter(entry: Entry, before: Run | undefined, { run, effects = [] }: Step): void {
    const { scope, onStep, onBug } = this.#deps;
    entry.run = run?.state.status === 'suspended' ? undefined : run;
    for (const one of [before, run])
      if (one?.state.status === 'suspended') for (const track of this.#trackers) track(one);
    if (run?.state.status !== before?.state.status) entry.cancelTimer?.();
    try {
      onStep(before, run, effects);
    } catch (error) {
      // The step is already durable, so report the bug without failing the event's sender.
      onBug(error);
    }
    for (const effect of effects) {
      if (effect.type === 'checkpoint') tell(entry, effect);
      else if (effect.type === 'end')
        tell(entry, { ...effect, answer: effect.first ?? effect.answer });
      else if (effect.type === 'wake' && run !== undefined && !scope.signal.aborted) {
        const wake = () => void this.send(run.saved.id, { type: 'due' });
        entry.cancelTimer = scope.timers.after(effect.inMs, wake);
        tell(entry, { type: 'paused' });
      }
    }
  }
}

function tell({ watchers }: Entry, update: SegmentUpdate): void {
  for (const listener of [...(watchers ?? [])]) listener(update);
}
