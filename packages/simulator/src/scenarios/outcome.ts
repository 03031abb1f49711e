/**
 * The result of a scripted schedule: each run's reads and answer, and the messages sent.
 */
import type { RunName } from '@stormglass/contract/notation';
import { type Capsule, dependenciesOf, type Key, must, type WorkerId } from '@stormglass/core';
import { type CacheStatistics, type InvocationAnswer, keysOfGet } from '@stormglass/runtime';
import { checkHistory } from '../checks/check-history.ts';
import type { ReadEntry, WriteEntry } from '../history/history.ts';
import type { Simulation } from '../run/run-simulation.ts';
import type { Scenario } from '../schedule/scenario.ts';
import type { Envelope } from '../world/sim-network.ts';
import { seenIn } from '../scripted/scripted-scenario.ts';
import type { ScriptedRun } from '../scripted/scripted-schedule.ts';

export interface OutcomeParts {
  readonly simulation: Simulation;
  readonly scenario: Scenario;
  readonly runs: ReadonlyMap<RunName, ScriptedRun>;
  readonly answers: ReadonlyMap<RunName, InvocationAnswer>;
  readonly envelopes: readonly Envelope[];
  readonly marks: ReadonlyMap<string, Mark>;
}

/** The state recorded by a `mark` step. */
export interface Mark {
  readonly statistics: ReadonlyMap<WorkerId, CacheStatistics>;
  readonly answered: ReadonlySet<RunName>;
  /** The stored value of every key in the schedule. Empty for the end mark. */
  readonly stored: ReadonlyMap<Key, Capsule | undefined>;
}

/** The implicit mark after the last step, before links heal. */
export const END_MARK = 'end';

export class Outcome {
  readonly #parts: OutcomeParts;

  constructor(parts: OutcomeParts) {
    this.#parts = parts;
  }

  get simulation(): Simulation {
    return this.#parts.simulation;
  }

  answer(run: RunName): InvocationAnswer {
    return must(this.#parts.answers.get(run), `${run} was not answered`);
  }

  attempts(run: RunName): number {
    return this.answer(run).attempts;
  }

  /** The slug of the problem that a run was answered with. */
  failure(run: RunName): string | undefined {
    return this.answer(run).failure?.type;
  }

  /** The values of a key that the run's answered attempt read, in step order; `null` for absent. */
  saw(run: RunName, key: Key): readonly unknown[] {
    const seen = seenIn(this.answer(run));
    return must(this.#parts.runs.get(run), `There is no run ${run}`)
      .steps.filter(({ operation }) => 'key' in operation && operation.key === key)
      .flatMap(({ lineIndex }) => (lineIndex in seen ? [seen[lineIndex]] : []));
  }

  /** The reads of a key by all attempts of a run, as they happened. */
  reads(run: RunName, key: Key): readonly ReadEntry[] {
    return this.simulation.history.filter(
      (entry): entry is ReadEntry =>
        entry.kind === 'read' && entry.invocation === run && entry.key === key,
    );
  }

  writes(run: RunName, key: Key): readonly WriteEntry[] {
    return this.simulation.history.filter(
      (entry): entry is WriteEntry =>
        entry.kind === 'write' && entry.invocation === run && entry.key === key,
    );
  }

  /** How often one cache asked another for its version of the key. */
  fetches(key: Key): number {
    return this.#count(({ message }) => message.type === 'cache.fetch' && message.key === key);
  }

  /** How often the cache asked storage for the key. */
  storageGets(cache: WorkerId, key: Key): number {
    return this.#count(
      ({ message, fromMachine }) =>
        message.type === 'storage.get' && keysOfGet(message).includes(key) && fromMachine === cache,
    );
  }

  messages(matches: (envelope: Envelope) => boolean): readonly Envelope[] {
    return this.#parts.envelopes.filter(matches);
  }

  statistics(cache: WorkerId, mark: string = END_MARK): CacheStatistics {
    return must(this.#markOf(mark).statistics.get(cache), `There is no cache ${cache}`);
  }

  /** Whether the run had been answered when the schedule came to this mark. */
  wasAnsweredAt(mark: string, run: RunName): boolean {
    return this.#markOf(mark).answered.has(run);
  }

  /** The keys that the value in storage depended on at this mark. */
  dependencies(key: Key, mark: string): readonly Key[] {
    const stored = this.#markOf(mark).stored.get(key);
    return stored === undefined ? [] : [...dependenciesOf(stored).keys()].toSorted();
  }

  /** Keys that the cache dropped, in order. */
  evicted(cache: WorkerId): readonly Key[] {
    return this.simulation.events.flatMap(({ event }) =>
      event.kind === 'cache.evicted' && event.worker === cache ? [event.key] : [],
    );
  }

  /** The key's value in storage at rest. */
  final(key: Key): unknown {
    const entry = this.simulation.history.findLast(
      (candidate) => candidate.kind === 'final' && candidate.key === key,
    );
    return entry?.kind === 'final' && entry.value !== undefined
      ? JSON.parse(entry.value)
      : undefined;
  }

  /** Rules that the history breaks. */
  violations(): readonly string[] {
    return checkHistory(this.simulation.history, this.#parts.scenario);
  }

  /** Answers that went out for a run. */
  answersSent(run: RunName): number {
    return this.simulation.history.filter(
      (entry) => entry.kind === 'answer' && entry.invocation === run,
    ).length;
  }

  #count(matches: (envelope: Envelope) => boolean): number {
    return this.messages(matches).length;
  }

  #markOf(mark: string): Mark {
    return must(this.#parts.marks.get(mark), `There is no mark ${mark}`);
  }
}
