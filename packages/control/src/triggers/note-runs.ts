/**
 * Turns the notes of one space into accepted invocations (docs/internals/commits.md#notes). A run has its
 * note's id, and so does its idempotency key, so a note that comes twice runs once.
 */
import {
  backOffMs,
  canonicalJson,
  fail,
  invocationLevel,
  Limiter,
  localName,
  MAIN_SPACE,
  must,
  oneAtATime,
  type Result,
  segmentOfId,
  START_LIMITS,
} from '@stormglass/core';
import {
  acceptedIdentity,
  type ChangeNote,
  failureOfRefusal,
  type Note,
  type StartNote,
} from '@stormglass/runtime';
import { type InvocationTarget, makeProgram } from '../protocol/program.ts';
import type { BoundRequest } from '../runs/bound-request.ts';
import type { Holds } from '../runs/holds.ts';
import { repeat, type Scope, sleep } from '../service/repeat.ts';
import type { Trigger } from '../tables/trigger-record.ts';
import { bindValues } from './open-ports.ts';
import { Lineages, type Link, type LoopSettings } from './lineages.ts';
import { Signals, type SignalsDependencies } from './signals.ts';
import type { Triggers } from './triggers.ts';

interface NoteRunsDependencies extends Omit<SignalsDependencies, 'whenTaken'> {
  readonly triggers: Triggers;
  readonly holds: Holds;
  readonly loops?: LoopSettings | undefined;
}

/** A test's clock stands still, so a run that was slowed would never begin. */
const WITHOUT_PAUSES: LoopSettings = {
  repeatsMax: START_LIMITS.repeatsMax,
  repeatPauseMs: 0,
  onLoop: () => undefined,
};

/** Takes a note that has done its work. */
type OnDone = (note: Note) => void;

interface Change {
  readonly note: ChangeNote;
  /** Its run was accepted before. */
  readonly isKnown: boolean;
  readonly onDone: OnDone;
  /** When it was taken, or the first change that it has replaced. */
  readonly sinceMs: number;
}

/** The run that a note asks for, or why it can only fail. */
interface Plan {
  readonly origin: Pick<BoundRequest, 'target' | 'consistency' | 'trigger' | 'note'>;
  readonly bound: Result<BoundRequest>;
}

const pauseMsAfter = (failures: number): number => backOffMs(failures, 10, 1_000);

const turnNameOf = ({ trigger, key }: ChangeNote): string => `${trigger} ${key}`;

/** A change with a cause is a run of its own, like a start. The others take turns by key. */
const takesTurns = (note: StartNote | ChangeNote): boolean =>
  note.kind === 'change' && note.cause === undefined;

/** The bytes of memory for changes with a cause that wait for room in a space other than `main`. */
const HELD_BYTES_MAX = 16 * 1024 * 1024;

const heldBytesOf = ({ key, before = '', value = '' }: ChangeNote): number =>
  1_024 + key.length + before.length + value.length;

/** The argument of a trigger with `on`. The values go in as the text that was stored. */
function changeText(key: string, { cause, before, value, by }: ChangeNote): string {
  const members = Object.entries({ before, value, by: by && JSON.stringify(by) })
    .filter(([, text]) => text !== undefined)
    .map(([name, text]) => `,"${name}":${text}`);
  return `${JSON.stringify({ key, cause }).slice(0, -1)}${members.join('')}}`;
}

export class NoteRuns {
  readonly signals: Signals;
  readonly #deps: NoteRunsDependencies;
  readonly #lineages: Lineages;
  /** By trigger and key: the newest change that waits for its turn. */
  readonly #next = new Map<string, Change & { readonly isCopy: boolean }>();
  /** By trigger and key: the id of the note that has the turn. Its run may not be accepted yet. */
  readonly #current = new Map<string, string>();
  /** The notes that wait for room, by trigger, and the starts. Only the first of a line asks again. */
  readonly #lines = new Limiter(1);
  /** A request counts against a space's room while it is saved, also one that is then suspended. */
  readonly #admitted: <T>(work: () => Promise<T>) => Promise<T>;
  readonly #submitting = new Set<Promise<unknown>>();
  /** By id, when each note was taken that is being delivered. */
  readonly #delivering = new Map<string, number>();
  /** The ids of the changes with a cause that wait for room in this space, and their bytes. */
  readonly #held = new Set<string>();
  /** The starts that have been taken and have no run yet, each with the name that it starts. */
  readonly #starting = new Map<Promise<unknown>, string>();
  #heldBytes = 0;
  readonly #started = Promise.withResolvers<Scope>();
  #byId: ReadonlyMap<string, Trigger> = new Map();

  constructor(deps: NoteRunsDependencies) {
    this.#deps = deps;
    this.#lineages = new Lineages(deps.loops ?? WITHOUT_PAUSES, () => deps.cluster.ports.nowMs());
    this.signals = new Signals({ ...deps, whenTaken: (dag) => this.#whenTaken(dag) });
    this.#admitted = deps.cluster.space === MAIN_SPACE ? (work) => work() : oneAtATime();
  }

  /** Call when the triggers are loaded, and the accepted invocations resumed. */
  start(signal: AbortSignal): void {
    const { cluster, triggers, invocations } = this.#deps;
    const scope = { timers: cluster.ports.timers, signal };
    const index = (): void => {
      const before = this.#byId;
      this.#byId = new Map(
        triggers.all().flatMap((one) => (one.key && one.enabled ? [[one.id, one]] : [])),
      );
      const hasEnded = ({ id, key }: Trigger): boolean =>
        canonicalJson(this.#byId.get(id)?.key ?? null) !== canonicalJson(key ?? null);
      if (before.values().some(hasEnded)) triggers.watches.trim(signal);
    };
    signal.addEventListener('abort', triggers.onChange(index));
    index();
    // A node may have lost its record of them.
    if (this.#byId.size > 0) triggers.watches.trim(signal);
    // The note of a run that has outlived the last controller may be replaced already.
    for (const { id, note, answer } of invocations.all()) {
      if (note?.lineage !== undefined) this.#lineages.restore(id, note.lineage);
      if (note?.change === undefined || answer !== undefined) continue;
      invocations.accepted.limits
        .inTurn(note.change, async () => invocations.whenSettled(id))
        .catch(cluster.ports.onBug);
    }
    this.#started.resolve(scope);
  }

  /** For each note that has been taken and has not done its work yet, when that was. */
  undeliveredSince(): readonly number[] {
    const isLate = ({ note }: Change): boolean => {
      const trigger = this.#byId.get(note.trigger);
      return trigger === undefined || !this.#deps.holds.isOn(trigger.target);
    };
    const changes = this.#next.values().filter(isLate);
    return [...this.#delivering.values(), ...changes.map(({ sinceMs }) => sinceMs)];
  }

  /** Resolves when no further run can start. Call after the signal has ended. */
  async whenStopped(): Promise<void> {
    await Promise.allSettled([...this.#submitting, this.signals.whenStopped()]);
  }

  /**
   * Resolves when each note has its run, is slowed, or waits for an earlier run of its key. In `main` that
   * may take as long as the queue is full.
   * @param remove calls `onRemoved` when the note is gone for good
   */
  async take(
    notes: readonly Note[],
    remove: (note: Note, onRemoved: () => void) => void,
  ): Promise<void> {
    const { cluster, invocations } = this.#deps;
    const onDone: OnDone = (note) =>
      remove(note, () => {
        const starter = note.kind === 'start' && invocations.whenSettled(segmentOfId(note.by).run);
        invocations.accepted.answers.onNoteRemoved(note.id, starter instanceof Promise);
      });
    const scope = await this.#started.promise;
    const known = await invocations.known(
      notes.flatMap(({ kind, id }) => (kind === 'signal' ? [] : id)),
    );
    const sinceMs = cluster.ports.nowMs();
    await Promise.all(
      notes.map(async (note) => {
        if (note.kind === 'signal') {
          this.#delivering.set(note.id, this.#delivering.get(note.id) ?? sinceMs);
          await this.signals.take(scope, note, () => {
            this.#delivering.delete(note.id);
            onDone(note);
          });
          return;
        }
        const isKnown = known.has(note.id);
        if (note.kind === 'start' || note.cause !== undefined) {
          if (isKnown) onDone(note);
          else if (note.kind === 'start' || !this.#hold(scope, note, onDone))
            await this.#takeStart(scope, note, onDone);
          return;
        }
        const submitted = this.#takeChange(scope, { note, isKnown, onDone, sinceMs });
        // The changes of a full space must not hold back the other spaces, and it has few keys.
        if (cluster.space === MAIN_SPACE) await submitted;
      }),
    );
  }

  /**
   * Lets a change wait for room in a small space, without holding back the other spaces' notes. Returns false
   * in `main`, and if too much waits: the change is then taken like a start, which a full space fails.
   */
  #hold(scope: Scope, note: ChangeNote, onDone: OnDone): boolean {
    const { cluster } = this.#deps;
    if (this.#held.has(note.id)) return true;
    const bytes = heldBytesOf(note);
    if (cluster.space === MAIN_SPACE || this.#heldBytes + bytes > HELD_BYTES_MAX) return false;
    this.#held.add(note.id);
    this.#heldBytes += bytes;
    this.#submit(scope, note, () => undefined)
      .then((isDone) => isDone && onDone(note))
      .catch(cluster.ports.onBug)
      .finally(() => {
        this.#held.delete(note.id);
        this.#heldBytes -= bytes;
      });
    return true;
  }

  /** Whether the note asks again while there is no room for its run. */
  #waitsForRoom(note: StartNote | ChangeNote): boolean {
    return takesTurns(note) || this.#held.has(note.id);
  }

  /** Resolves when the start has its run, or is slowed: it must not hold back the notes behind it. */
  #takeStart(scope: Scope, note: StartNote | ChangeNote, onDone: OnDone): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const started: Promise<unknown> = this.#submit(scope, note, resolve)
      .then((isDone) => isDone && onDone(note))
      .catch(this.#deps.cluster.ports.onBug)
      .finally(() => {
        this.#starting.delete(started);
        resolve();
      });
    if (note.kind === 'start') this.#starting.set(started, note.name);
    return promise;
  }

  /** Resolves when every note that has committed has been taken, and each start of this DAG has its run. */
  async #whenTaken(dag: string | undefined): Promise<void> {
    const { cluster, catalog } = this.#deps;
    await cluster.client.notes.whenTaken();
    const wanted = dag === undefined ? undefined : catalog.dags.find(dag);
    const slowed = [...this.#starting].filter(
      ([, name]) => wanted && this.#startedBy(name) === wanted,
    );
    await Promise.all(slowed.map(([started]) => started));
  }

  /** A key's changes run one after another. Resolves when this one has its run, or waits for its turn. */
  #takeChange(scope: Scope, change: Change): Promise<unknown> | undefined {
    const { cluster, invocations } = this.#deps;
    const { note } = change;
    const name = turnNameOf(note);
    const next = this.#next.get(name);
    // One run stands for both changes, so the end of a loop must not swallow a change from outside.
    // A note that has come twice has a run of its own, and its depth would make the chain longer.
    const depth = Math.min(note.depth, next?.isCopy === false ? next.note.depth : Infinity);
    this.#next.set(name, {
      ...change,
      isCopy: change.isKnown || this.#current.get(name) === note.id,
      note: { ...note, depth },
      sinceMs: (next ?? change).sinceMs,
    });
    if (next !== undefined) return undefined;
    const { promise, resolve } = Promise.withResolvers<void>();
    invocations.accepted.limits
      .inTurn(name, async (hasWaited) => {
        try {
          await this.#runChange(scope, name, hasWaited, resolve);
        } finally {
          this.#current.delete(name);
        }
      })
      .catch(cluster.ports.onBug)
      .finally(resolve);
    return this.#next.has(name) ? undefined : promise;
  }

  /** A note goes only after its run, or the checkpoint of it. */
  async #runChange(
    scope: Scope,
    name: string,
    hasWaited: boolean,
    onSubmitted: () => void,
  ): Promise<void> {
    const { invocations } = this.#deps;
    const { note, isKnown, onDone } = must(this.#next.get(name), 'a turn has its change');
    this.#next.delete(name);
    this.#current.set(name, note.id);
    // The term's end settles a run that has not ended. The next controller has it, and the waiting note.
    if (invocations.scope.signal.aborted) return;
    // A note that has come twice has waited for its own run.
    const hasRun = isKnown || (hasWaited && (await invocations.known([note.id])).has(note.id));
    if (!hasRun && !(await this.#submit(scope, note, onSubmitted))) return;
    onSubmitted();
    await invocations.whenSettled(note.id);
    if (!invocations.scope.signal.aborted) onDone(note);
  }

  /** Resolves with true once the note needs no further try, and with false if the scope ends first. */
  async #submit(
    scope: Scope,
    note: StartNote | ChangeNote,
    onSlowed: () => void,
  ): Promise<boolean> {
    const { id } = note;
    this.#delivering.set(id, this.#delivering.get(id) ?? this.#deps.cluster.ports.nowMs());
    try {
      return await this.#deliver(scope, note, onSlowed);
    } finally {
      this.#delivering.delete(id);
    }
  }

  async #deliver(
    scope: Scope,
    note: StartNote | ChangeNote,
    onSlowed: () => void,
  ): Promise<boolean> {
    const link = this.#lineages.linkOf(scope, note, this.#nameOf(note));
    const pauseMs = (link.notBeforeMs ?? 0) - this.#deps.cluster.ports.nowMs();
    if (pauseMs > 0) {
      onSlowed();
      await sleep(scope, pauseMs);
      this.#lineages.restore(note.id, link.lineage);
    }
    const attempt = async (): Promise<true | undefined> => {
      const tried = this.#admitted(() => this.#try(scope, note, link)).catch(
        (error: unknown) => void failureOfRefusal(error),
      );
      this.#submitting.add(tried);
      try {
        return await tried;
      } finally {
        this.#submitting.delete(tried);
      }
    };
    const line = note.kind === 'change' && this.#waitsForRoom(note) ? note.trigger : '';
    if (!this.#lines.isBusy(line) && (await attempt()) === true) return true;
    return (await this.#lines.run(() => repeat(scope, attempt, pauseMsAfter), line)) === true;
  }

  async #try(scope: Scope, note: StartNote | ChangeNote, link: Link): Promise<true | undefined> {
    const { triggers, invocations } = this.#deps;
    if (scope.signal.aborted) return undefined;
    const { id, depth } = note;
    const ofNote = { depth, ...(note.kind === 'change' && { watch: note.trigger }) };
    const plan = note.kind === 'start' ? this.#planOfStart(note) : this.#planOfChange(note);
    if (plan === undefined) {
      triggers.watches.trim(scope.signal);
      return true;
    }
    const isOfAlert = invocations.accepted.notices.isOfAlert(note.by) || undefined;
    const origin = {
      ...plan.origin,
      note: { ...plan.origin.note, lineage: link.lineage, isOfAlert },
    };
    const bound = link.failure === undefined ? plan.bound : fail(link.failure);
    // A request with `savedWith` has no caller, so no SLA refuses it.
    const submit = async (more?: Pick<BoundRequest, 'startAtMs'>) =>
      bound.ok
        ? invocations.submit(
            { ...bound, value: { ...bound.value, ...origin, ...ofNote, ...more } },
            acceptedIdentity(id),
            true,
            { id, savedWith: [] },
          )
        : bound;
    let submitted = await submit();
    // A start that finds its line full waits among the suspended runs, and not before the others' notes.
    if (!this.#waitsForRoom(note) && !submitted.ok && submitted.failure.type === 'overloaded')
      submitted = await submit({ startAtMs: Math.floor(this.#deps.cluster.ports.nowMs()) });
    if (submitted.ok) return true;
    const { type, limit } = submitted.failure;
    const isForGood = type === 'space-full' && (!this.#waitsForRoom(note) || limit !== 'runs');
    if (bound.ok && !isForGood) return undefined;
    // Without a history, an earlier delivery may have left a run that only storage still knows.
    const earlier = await this.#deps.cluster.gateway.recall(acceptedIdentity(id).key, id);
    if (earlier === undefined && !(await invocations.isUnfinished(id)))
      await invocations.recordFailed(id, origin, submitted.failure, {
        depth,
        ...(plan.bound.ok && { arguments: plan.bound.value.arguments }),
      });
    return true;
  }

  #startedBy(name: string) {
    const { functions, dags } = this.#deps.catalog;
    return functions.named(name) ?? dags.named(name) ?? functions.find(name) ?? dags.find(name);
  }

  /** The note's trigger or target, as a lineage names it. */
  #nameOf(note: StartNote | ChangeNote): string {
    return note.kind === 'start'
      ? (this.#startedBy(note.name)?.name ?? note.name)
      : `the trigger ${this.#byId.get(note.trigger)?.name ?? note.trigger}`;
  }

  #planOfStart({
    name,
    values,
    by,
    order,
    sentAtMs,
    consistency: starters,
    atMs,
  }: StartNote): Plan {
    const { catalog, cluster } = this.#deps;
    const found = this.#startedBy(name);
    const dag = found !== undefined && 'nodes' in found ? found : undefined;
    const target: InvocationTarget = dag
      ? { kind: 'dag', dag }
      : { kind: 'function', name: found?.name ?? name };
    const origin = {
      target,
      consistency: dag?.consistency ?? starters,
      note: { by, order, sentAtMs },
    };
    const bound = bindValues(catalog, target, values);
    if (!bound.ok || atMs === undefined || atMs <= cluster.ports.nowMs()) return { origin, bound };
    return { origin, bound: { ...bound, value: { ...bound.value, startAtMs: atMs } } };
  }

  /** `undefined` if no trigger watches the key for this change any more. */
  #planOfChange(note: ChangeNote): Plan | undefined {
    const { catalog, triggers } = this.#deps;
    const { by, cause } = note;
    const key = localName(note.key);
    const trigger = this.#byId.get(note.trigger);
    if (trigger?.key === undefined || !key.startsWith(trigger.key.prefix)) return undefined;
    const { on } = trigger.key;
    if (cause === undefined ? on !== undefined : on?.includes(cause) !== true) return undefined;
    const { kind, ...named } = trigger.target;
    const found = catalog.targetOf(makeProgram(kind, { ...named, version: 0 }, []));
    const target = found ?? { kind: 'function', name: named.name };
    const consistency = invocationLevel(
      trigger.consistency,
      target.kind === 'dag' ? target.dag : undefined,
    );
    const origin = {
      target,
      consistency,
      trigger: trigger.name,
      note: { by, ...(takesTurns(note) && { change: turnNameOf(note) }) },
    };
    if (note.isTooLarge === true) {
      const detail = `The values of ${key} before and after its change have more than 16 MB together. Split the value, or use a trigger without "on".`;
      return { origin, bound: fail({ type: 'value-too-large', detail }) };
    }
    const change = takesTurns(note)
      ? { ref: key, change: JSON.stringify({ key, by }) }
      : changeText(key, note);
    const bound = triggers.bind(trigger, ({ name, eventOf }) =>
      name === 'change' || eventOf !== undefined ? change : undefined,
    );
    return { origin, bound };
  }
}
