/**
 * Enforces the `limits` of a space's functions and DAGs, in the controller's memory
 * (docs/internals/runs.md#run-limits). Like the queue, the counts are derived from the table of runs, so they
 * can be rebuilt from it at any time.
 */
import type { HeldBy } from '@stormglass/contract';
import { canonicalJson, describeLimit, type Failure, type InvocationId } from '@stormglass/core';
import { type ArgumentMap, ignoreRefusal } from '@stormglass/runtime';
import type { KeptSlot } from '../protocol/accepted-records.ts';
import type { DefinitionKind, Limited } from '../protocol/program.ts';
import type { PlacedCall } from '../protocol/run-topics.ts';
import { repeat } from '../service/repeat.ts';
import { type Claim, type CountsDependencies, LimitCounts } from './limit-counts.ts';
import { type LimitKey, limitKeysOf, missingKeyText } from './limit-keys.ts';
import { type Run, segmentOf } from './run.ts';
import type { RunTable } from './run-table.ts';

interface LimitsDependencies extends CountsDependencies {
  readonly table: Pick<RunTable, 'all' | 'send' | 'withRun'>;
  readonly allLimited: () => readonly Limited[];
  /** The suspended runs of the DAG with this id, in pages. */
  readonly suspendedOf: (dag: string) => AsyncIterable<readonly InvocationId[]>;
  readonly heldMax: number;
  readonly onBug: (error: unknown) => void;
}

/** A synchronous call. Its arguments are sealed, like those of an accepted run. */
export interface OwnCall {
  readonly id: InvocationId;
  readonly arguments: ArgumentMap;
}

type Call = OwnCall | PlacedCall;

interface Target {
  readonly kind: DefinitionKind;
  readonly counts: LimitCounts;
  readonly keys: WeakMap<ArgumentMap, readonly LimitKey[]>;
  readonly calls: Set<Call>;
  /** Set until the target's suspended runs have been counted. */
  counting?: Promise<void> | undefined;
}

interface TooManyRuns extends Failure {
  readonly retryAfterSeconds: number;
}

const isResumed = ({ saved }: Run): boolean => (saved.waiting?.segment ?? 1) > 1;

/**
 * Whether the segment has been sent to a scheduler. It then keeps its place, even if the limits have changed.
 */
function hasBegun(run: Run): boolean {
  const { machine, retry } = segmentOf(run) ?? {};
  return run.state.status === 'saving' || (machine ?? retry) !== undefined;
}

const keepsSlots = ({ counts }: Target): boolean =>
  counts.limits.some(({ whileSuspended }) => whileSuspended);

/** A handler keeps the slot of its failed run until it has ended or is suspended. */
const slotKeptBy = (run: Run | undefined): KeptSlot | undefined =>
  run !== undefined && segmentOf(run) !== undefined && !isResumed(run) ? run.saved.slot : undefined;

function keysOf({ kind, counts, keys }: Target, args: ArgumentMap): readonly LimitKey[] {
  const found = keys.get(args) ?? limitKeysOf(counts.limits, kind, args);
  keys.set(args, found);
  return found;
}

/** A run's keys by path, a form that stays valid when the limits change. */
function keysByPath(target: Target, args: ArgumentMap): KeptSlot['keys'] {
  const values = keysOf(target, args);
  return target.counts.limits.flatMap(({ key }, at): KeptSlot['keys'] => {
    const value = values[at];
    return key === undefined || value === undefined ? [] : [[key, value]];
  });
}

function keysFromPaths({ limits }: LimitCounts, keys: KeptSlot['keys']): readonly LimitKey[] {
  const values = new Map(keys);
  return limits.map(({ key }) => key && values.get(key));
}

/** A synchronous call is ordered after all waiting runs. */
const claimOfCall = (target: Target, call: Call): Claim => ({
  ...{ id: call.id, ordinal: Infinity, isResumed: false },
  keys: 'keys' in call ? keysFromPaths(target.counts, call.keys) : keysOf(target, call.arguments),
});

export class RunLimits {
  readonly #deps: LimitsDependencies;
  /** By the id of the function or DAG. */
  readonly #targets = new Map<string, Target>();
  readonly #turns: LimitCounts;
  #lastTurn = 0;
  #isOpen = false;
  #refused = 0;

  constructor(deps: LimitsDependencies) {
    this.#deps = deps;
    this.#turns = new LimitCounts(deps, [{ key: 'name', concurrent: 1 }]);
    this.#turns.open();
    deps.scope.signal.addEventListener('abort', () => {
      for (const { counts } of this.#targets.values()) counts.close();
    });
  }

  /** How many requests a limit has refused. */
  get refused(): number {
    return this.#refused;
  }

  /** By the id of each function or DAG with limits, the most runs that wait in one of its lines. */
  longestLines(): readonly (readonly [id: string, runs: number])[] {
    return Array.from(this.#targets, ([id, { counts }]) => [id, counts.longestLine()]);
  }

  /** When a rate next lets a held run begin; `Infinity` if none waits for one. */
  nextDueMs(): number {
    return Math.min(...this.#targets.values().map(({ counts }) => counts.nextDueMs()));
  }

  /** Call when the table has the runs of earlier controllers. No run is given a place before this. */
  open(): void {
    this.#isOpen = true;
    for (const [id, target] of this.#targets) this.#open(id, target);
  }

  /**
   * Applies the limits of the newest versions. Call before any run is restored, and after each catalog
   * change.
   */
  review(): void {
    const all = new Map(this.#deps.allLimited().map((one) => [one.id, one]));
    for (const id of new Set([...this.#targets.keys(), ...all.keys()])) {
      const [before, now] = [this.#targets.get(id), all.get(id)];
      if (canonicalJson(before?.counts.limits ?? []) !== canonicalJson(now?.limits ?? []))
        this.#replace(id, before, now);
    }
  }

  /** Resolves when {@link refusalOf} has the counts that it needs; `undefined` if it has them now. */
  whenCounted({ id, limits }: Limited): Promise<void> | undefined {
    // A request may see a new version before its save has ended.
    if (canonicalJson(this.#targets.get(id)?.counts.limits ?? []) !== canonicalJson(limits))
      this.review();
    return this.#targets.get(id)?.counting;
  }

  /** @param mayBeHeld the request is answered with 202, so its run can wait */
  refusalOf(id: string, args: ArgumentMap, mayBeHeld: boolean): TooManyRuns | undefined {
    const target = this.#targets.get(id);
    const all =
      target?.counts.blockingLimitsOf(claimOfCall(target, { id: '', arguments: args })) ?? [];
    const { heldMax } = this.#deps;
    const blocking = all.find(({ waiting }) => !mayBeHeld || waiting >= heldMax);
    if (blocking === undefined) return undefined;
    this.#refused += 1;
    const waitMs = mayBeHeld ? 0 : Math.max(...all.map((one) => one.waitMs));
    const retryAfterSeconds = Math.max(1, Math.ceil(waitMs / 1_000));
    const reason = mayBeHeld
      ? `, and ${heldMax.toLocaleString('en')} runs are already waiting for it`
      : '';
    const limit = describeLimit(blocking.limit);
    const { key: path } = blocking.limit;
    const missing =
      path !== undefined && blocking.key === undefined ? ` ${missingKeyText(path)}` : '';
    const detail = `The limit of ${limit} is reached${reason}.${missing} Try again in ${retryAfterSeconds} s.`;
    return { type: 'too-many-runs', detail, retryAfterSeconds };
  }

  /** The paths of the limits' keys at which these sealed arguments have no value. */
  missingKeysOf(id: string, args: ArgumentMap): readonly string[] {
    const target = this.#targets.get(id);
    const values = target && keysOf(target, args);
    const paths = target?.counts.limits.flatMap(({ key = [] }, at) =>
      values?.[at] === undefined ? key : [],
    );
    return [...new Set(paths)];
  }

  /**
   * Gives a place to a call that {@link refusalOf} has just admitted, until the returned function is called.
   */
  takePlace(id: string, call: Call): (hasRun: boolean) => void {
    const first = this.#targets.get(id);
    first?.calls.add(call);
    // A call from the previous controller has already started, so it does not count towards a rate again.
    first?.counts['keys' in call ? 'occupy' : 'start'](claimOfCall(first, call));
    first?.counts.settle();
    return (hasRun) => {
      const target = this.#targets.get(id);
      if (target?.calls.delete(call) !== true) return;
      target.counts.leave(claimOfCall(target, call), hasRun ? 'ended' : 'refused');
      target.counts.settle();
    };
  }

  /**
   * The calls on this machine that have a place, in the form that the next controller needs to count them.
   */
  placedCalls(): PlacedCall[] {
    return [...this.#targets].flatMap(([of, target]) =>
      [...target.calls].flatMap((call) =>
        'keys' in call ? [] : { id: call.id, of, keys: keysByPath(target, call.arguments) },
      ),
    );
  }

  /** The calls here that may leave their slot to a handler, which only this controller can save. */
  callsWithKeptSlots(): readonly InvocationId[] {
    return this.placedCalls().flatMap(({ id, of }) => {
      const target = this.#targets.get(of);
      return target && keepsSlots(target) ? id : [];
    });
  }

  /**
   * Runs `work` one at a time for each name, for work that is not a run yet. It starts immediately if the
   * name is free. Otherwise it waits, and is called with `hasWaited`.
   */
  async inTurn(name: string, work: (hasWaited: boolean) => Promise<unknown>): Promise<void> {
    this.#lastTurn += 1;
    const { promise: placed, resolve: onPlaced } = Promise.withResolvers<void>();
    const ordinal = this.#lastTurn;
    const claim = { id: String(ordinal), ordinal, isResumed: false, keys: [name], onPlaced };
    this.#turns.wait(claim);
    this.#turns.settle();
    const hasWaited = !this.#turns.isRunning(claim.id);
    if (hasWaited) await placed;
    try {
      await work(hasWaited);
    } finally {
      this.#turns.leave(claim, 'ended');
      this.#turns.settle();
    }
  }

  /** Whether the run needs a place that it does not have. */
  readonly isHeld = (run: Run): boolean =>
    this.#targetOf(run)?.counts.isRunning(run.saved.id) === false;

  /** Whether the run may have had to wait for the end of another. */
  takesTurns(run: Run): boolean {
    return this.#targetOf(run)?.counts.limits.some(({ concurrent }) => concurrent) === true;
  }

  heldBy(run: Run): HeldBy | undefined {
    const target = run.state.status === 'held' ? this.#targetOf(run) : undefined;
    if (target === undefined || !this.isHeld(run)) return undefined;
    const claim = this.#claimOf(target, run);
    // If no limit blocks the run, it is held because the suspended runs are still being counted.
    const kept = target.counts.limits.findIndex(({ whileSuspended }) => whileSuspended);
    const limit = target.counts.blockingLimitsOf(claim)[0]?.index ?? Math.max(0, kept);
    return { limit, key: claim.keys[limit] };
  }

  /** Puts a run in line while it is being saved, so that requests arriving meanwhile queue behind it. */
  expect(run: Run): void {
    const target = run.state.status === 'queued' ? this.#targetOf(run) : undefined;
    target?.counts.wait(this.#claimOf(target, run));
    target?.counts.settle();
  }

  /** Undoes {@link expect} for a run that could not be saved. */
  withdraw(run: Run): void {
    const target = run.state.status === 'queued' ? this.#targetOf(run) : undefined;
    target?.counts.leave(this.#claimOf(target, run), 'refused');
    target?.counts.settle();
  }

  /** The slot that a run of this target with these sealed arguments leaves to its handler, if any. */
  slotOf(id: string, args: ArgumentMap): Omit<KeptSlot, 'goesFirst'> | undefined {
    const target = this.#targets.get(id);
    return target && keepsSlots(target) ? { of: id, keys: keysByPath(target, args) } : undefined;
  }

  /**
   * Counts or frees the slot that this run holds as a handler. Call it before the failed run releases its
   * own.
   */
  followSlot(run: Run): void {
    const { id, ordinal, slot } = run.saved;
    const counts = slot && this.#targets.get(slot.of)?.counts;
    if (slot === undefined || counts === undefined) return;
    const keys = keysFromPaths(counts, slot.keys);
    const claim = { id: `slot of ${id}`, ordinal, isResumed: true, keys };
    if (slotKeptBy(run) === undefined) counts.leave(claim, 'ended');
    else counts.keep(claim);
    counts.settle();
  }

  /** Call with each change of a run. */
  follow(before: Run | undefined, after: Run | undefined): void {
    const [from, to] = [before && this.#targetOf(before), after && this.#targetOf(after)];
    if (before !== undefined && from !== undefined) {
      const claim = this.#claimOf(from, before);
      const isSame =
        to === from && after?.saved.request?.arguments === before.saved.request?.arguments;
      const hasPaused =
        after?.state.status === 'suspended' ||
        (after?.saved.waiting?.segment !== before.saved.waiting?.segment && this.isHeld(before));
      if (after === undefined || !isSame) from.counts.leave(claim, 'ended');
      else if (hasPaused) from.counts.leave(claim, isResumed(after) ? 'suspended' : 'ended');
    }
    if (after !== undefined && to !== undefined) this.#enter(to, after);
    from?.counts.settle();
    if (to !== from) to?.counts.settle();
    if (after === undefined) return;
    this.followSlot(after);
    this.#tell(after);
  }

  #targetOf({ program, saved }: Run): Target | undefined {
    const counts = saved.request !== undefined && saved.isDryRun !== true;
    return counts ? this.#targets.get(program.id) : undefined;
  }

  #claimOf(target: Target, run: Run): Claim {
    const { id, ordinal, request, slot } = run.saved;
    const keys = keysOf(target, request?.arguments ?? new Map());
    const onPlaced = (): void => void this.#deps.table.send(id, { type: 'limited' });
    const goesFirst = slot?.goesFirst === true && keepsSlots(target);
    return { id, ordinal, isResumed: isResumed(run) || goesFirst, keys, onPlaced };
  }

  #enter(target: Target, run: Run): void {
    const claim = this.#claimOf(target, run);
    if (run.state.status === 'suspended') {
      if (claim.isResumed) target.counts.leave(claim, 'suspended');
    } else if (hasBegun(run)) target.counts.occupy(claim);
    else if (run.state.status !== 'on-hold') target.counts.wait(claim);
    else target.counts.leave(claim, isResumed(run) ? 'suspended' : 'refused');
  }

  /** Notifies the run if its place or its limits changed while its last step was being saved. */
  #tell(run: Run): void {
    const { status } = run.state;
    if ((status === 'held' || status === 'queued') && this.isHeld(run) !== (status === 'held'))
      void this.#deps.table.send(run.saved.id, { type: 'limited' });
  }

  #replace(id: string, before: Target | undefined, now: Limited | undefined): void {
    before?.counts.close();
    this.#targets.delete(id);
    const runs = [...this.#deps.table.all()].filter(({ program }) => program.id === id);
    if (now !== undefined) {
      const counts = new LimitCounts(this.#deps, now.limits, before?.counts);
      const calls = before?.calls ?? new Set();
      const target: Target = { kind: now.kind, counts, calls, keys: new WeakMap() };
      this.#targets.set(id, target);
      for (const call of calls) counts.occupy(claimOfCall(target, call));
      for (const run of runs) if (this.#targetOf(run) !== undefined) this.#enter(target, run);
      for (const run of this.#deps.table.all()) if (run.saved.slot?.of === id) this.followSlot(run);
      if (this.#isOpen) this.#open(id, target);
    }
    for (const run of runs) this.#tell(run);
  }

  #open(id: string, target: Target): void {
    const { scope, onBug } = this.#deps;
    const open = (): void => {
      target.counting = undefined;
      if (this.#targets.get(id) === target && !scope.signal.aborted) target.counts.open();
    };
    if (!keepsSlots(target)) return open();
    const count = () => this.#countSuspended(id, target).catch(ignoreRefusal);
    target.counting = repeat(scope, count).catch(onBug).then(open);
    return undefined;
  }

  /** Reads each run under its lock, so that no run is counted after it has ended. */
  async #countSuspended(id: string, target: Target): Promise<true> {
    const { table, suspendedOf, scope } = this.#deps;
    const count = (run: InvocationId) =>
      table.withRun(run, async (found) => {
        if (found !== undefined && this.#targetOf(found) === target) this.#enter(target, found);
      });
    for await (const page of suspendedOf(id)) {
      if (this.#targets.get(id) !== target || scope.signal.aborted) return true;
      await Promise.all(page.map(count));
    }
    // A run whose resume is being saved may have left the index, and is not yet in the table.
    const resumed = [...table.all(true)].filter((run) => run.program.id === id && isResumed(run));
    await Promise.all(resumed.map(({ saved }) => count(saved.id)));
    return true;
  }
}
