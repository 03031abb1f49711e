/**
 * Turns the notes of one space into accepted invocations (docs/internals/commits.md#notes). The run's id and
 * its idempotency key both come from the note's id, so a note that is delivered twice runs once.
 */
import {
  backOffMs,
  canonicalJson,
  fail,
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

/** The default for tests, whose clock does not advance, so that a slowed run would never start. */
const WITHOUT_PAUSES: LoopSettings = {
  repeatsMax: START_LIMITS.repeatsMax,
  repeatPauseMs: 0,
  onLoop: () => undefined,
};

/** Called with a note once it has been handled. */
type OnDone = (note: Note) => void;

interface Change {
  readonly note: ChangeNote;
  /** Whether the note's run was already accepted. */
  readonly isKnown: boolean;
  readonly onDone: OnDone;
  /** When this change was received, or the first change that it replaced. */
  readonly sinceMs: number;
}

/** The run that a note requests, or the reason why it must fail. */
interface Plan {
  readonly origin: Pick<BoundRequest, 'target' | 'consistency' | 'trigger' | 'note'>;
  readonly bound: Result<BoundRequest>;
}

const pauseMsAfter = (failures: number): number => backOffMs(failures, 10, 1_000);

const turnNameOf = ({ trigger, key }: ChangeNote): string => `${trigger} ${key}`;

/** Whether the note is serialized by key. A change with a cause is not: like a start, it gets its own run. */
const takesTurns = (note: StartNote | ChangeNote): boolean =>
  note.kind === 'change' && note.cause === undefined;

/** The memory limit for changes with a cause that wait for room, in a space other than `main`. */
const HELD_BYTES_MAX = 16 * 1024 * 1024;

/** Up to this many notes in delivery, a change that waits for room lets the notes behind it pass. */
const PASSED_NOTES_MAX = 10_000;

const heldBytesOf = ({ key, before = '', value = '' }: ChangeNote): number =>
  1_024 + key.length + before.length + value.length;

/** Builds the argument for a trigger with `on`. The values are inserted as the stored JSON text. */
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
  /** By trigger and key: the id of the note being processed. Its run may not be accepted yet. */
  readonly #current = new Map<string, string>();
  /**
   * Queues of notes that wait for room: one per trigger, and one for starts. Only the head of a queue
   * retries.
   */
  readonly #lines = new Limiter(1);
  /**
   * Serializes submissions outside `main`, because a request counts against the space's limit while it is
   * being saved, even if it is then suspended.
   */
  readonly #admitted: <T>(work: () => Promise<T>) => Promise<T>;
  readonly #submitting = new Set<Promise<unknown>>();
  /** For each note being delivered, by id: when it was received. */
  readonly #delivering = new Map<string, number>();
  /** The ids of the changes with a cause that wait for room in this space, and their bytes. */
  readonly #held = new Set<string>();
  /** The starts that have been received but have no run yet, each with the name of its target. */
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
    // Set the watches again, in case a storage node has lost its record of them.
    if (this.#byId.size > 0) triggers.watches.trim(signal);
    // Rebuild the state from the runs that outlived the last controller, because their notes may already have
    // been replaced.
    for (const { id, note, answer } of invocations.all()) {
      if (note?.lineage !== undefined) this.#lineages.restore(id, note.lineage);
      if (note?.change === undefined || answer !== undefined) continue;
      invocations.accepted.limits
        .inTurn(note.change, async () => invocations.whenSettled(id))
        .catch(cluster.ports.onBug);
    }
    this.#started.resolve(scope);
  }

  /** The time at which each unfinished note was received. */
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
   * Resolves when each note has its run, is slowed, or waits for an earlier run of its key. In `main`, this
   * blocks while the queue is full and too many changes wait for room.
   * @param remove calls `onRemoved` when the note has been removed permanently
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
        // Wait only in `main`. Another space that is full must not block the other spaces, and it has only a
        // few keys.
        if (cluster.space === MAIN_SPACE) await submitted;
      }),
    );
  }

  /**
   * Lets a change wait for room in a limited space, without blocking the other spaces' notes. Returns false
   * in `main`, or if too much is waiting. The change is then handled like a start, which fails if the space
   * is full.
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

  /** Whether the note is retried while there is no room for its run. */
  #waitsForRoom(note: StartNote | ChangeNote): boolean {
    return takesTurns(note) || this.#held.has(note.id);
  }

  /** Resolves when the start has its run or is slowed, so that a slowed start does not block later notes. */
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

  /** Resolves when every committed note has been received, and each start of this DAG has its run. */
  async #whenTaken(dag: string | undefined): Promise<void> {
    const { cluster, catalog } = this.#deps;
    await cluster.client.notes.whenTaken();
    const wanted = dag === undefined ? undefined : catalog.dags.find(dag);
    const slowed = [...this.#starting].filter(
      ([, name]) => wanted && this.#startedBy(name) === wanted,
    );
    await Promise.all(slowed.map(([started]) => started));
  }

  /** Runs a key's changes one at a time. Resolves when this change has its run or is queued. */
  #takeChange(scope: Scope, change: Change): Promise<unknown> | undefined {
    const { cluster, invocations } = this.#deps;
    const { note } = change;
    const name = turnNameOf(note);
    const next = this.#next.get(name);
    // One run handles both changes. Use the lower depth, so that stopping a loop does not drop a change from
    // outside. Ignore a duplicate note, which has its own run and whose depth would lengthen the chain.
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

  /** Runs a change. Its note is removed only after its run has ended or reached a checkpoint. */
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
    // The end of the term also settles unfinished runs. The next controller takes over the run and the
    // waiting note.
    if (invocations.scope.signal.aborted) return;
    // A duplicate note may have been waiting for its own run.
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
    // A signal behind this change may be what frees the queue.
    if (takesTurns(note) && this.#delivering.size <= PASSED_NOTES_MAX) onSlowed();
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
    // If its queue is full, a start waits among the suspended runs, so that it does not block other notes.
    if (!this.#waitsForRoom(note) && !submitted.ok && submitted.failure.type === 'overloaded')
      submitted = await submit({ startAtMs: Math.floor(this.#deps.cluster.ports.nowMs()) });
    if (submitted.ok) return true;
    const { type, limit } = submitted.failure;
    const isForGood = type === 'space-full' && (!this.#waitsForRoom(note) || limit !== 'runs');
    if (bound.ok && !isForGood) return undefined;
    // Without a history, an earlier delivery may have started a run that only storage still knows about.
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

  #planOfStart({ name, values, by, order, sentAtMs, atMs, lacksValues }: StartNote): Plan {
    const { catalog, cluster } = this.#deps;
    const found = this.#startedBy(name);
    const dag = found !== undefined && 'nodes' in found ? found : undefined;
    const target: InvocationTarget = dag
      ? { kind: 'dag', dag }
      : { kind: 'function', name: found?.name ?? name };
    const origin = {
      target,
      consistency: catalog.levelOf(target),
      note: { by, order, sentAtMs },
    };
    if (lacksValues === true) {
      const detail = 'Its arguments were encrypted with another SECRETS_KEY. Start it again.';
      return { origin, bound: fail({ type: 'secret-not-found', detail }) };
    }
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
    const consistency = catalog.levelOf(target, trigger.consistency);
    const origin = {
      target,
      consistency,
      trigger: trigger.name,
      note: { by, ...(takesTurns(note) && { change: turnNameOf(note) }) },
    };
    if (note.isTooLarge === true) {
      const detail =
        `The values of ${key} before and after its change are larger than 16 MB in total. ` +
        'Split the value, or use a trigger without "on".';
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
