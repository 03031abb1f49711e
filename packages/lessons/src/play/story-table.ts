/**
 * Builds the rows of a story's table, and its versions, from the recorded turns.
 */
import { explainRead, toVersionVector, type VersionVector } from '@stormglass/contract';
import { assert, must, versionOf } from '@stormglass/core';
import {
  type Access,
  keysOf,
  type Line,
  replicaOfWorker,
  type ScriptedSchedule,
  type StageLine,
  type Turn,
} from '@stormglass/simulator/scripted';
import type { StoryCopy, StoryEvent } from '../story/played-story.ts';
import { accessText, stageText } from './event-text.ts';
import { contentOf, formatCopy, formatSiblings, formatValue } from './story-facts.ts';
import { VersionGraph } from './version-graph.ts';

const PINNED_REASON =
  'Versions that fit together were set aside for this attempt, and this is one of them.';

interface Attempt {
  readonly number: number;
  /** The versions that its session has read or written. */
  readonly seen: number[];
  unflushed: number[];
}

export class StoryTable {
  readonly events: StoryEvent[] = [];
  readonly graph = new VersionGraph();
  readonly #lines: readonly string[];
  readonly #schedule: ScriptedSchedule;
  /** The latest attempt of each run. */
  readonly #attempts = new Map<string, Attempt>();

  constructor(lines: readonly string[], schedule: ScriptedSchedule) {
    this.#lines = lines;
    this.#schedule = schedule;
    for (const key of schedule.keys) {
      const first = schedule.steps.find((step) => keysOf(step).includes(key));
      if (first?.kind !== 'init') this.graph.addAbsence(key);
    }
  }

  add(turn: Turn): void {
    if (turn.step.kind !== 'run') this.events.push(this.#stageEvent(turn.step, turn));
    for (const access of turn.accesses) this.events.push(this.#runEvent(access, turn));
  }

  #rowOf(step: Line, attempt: number, turn: Turn) {
    const { lineIndex } = step;
    const [key, ...others] = keysOf(step);
    const copies: StoryCopy[] = [
      ...this.#schedule.keys.map((storedKey) => ({
        machine: undefined,
        key: storedKey,
        ...contentOf(turn.stored.get(storedKey)),
      })),
      ...turn.cached.map((cached) => ({
        machine: cached.worker,
        key: cached.key,
        ...contentOf(cached.copy),
      })),
    ];
    return {
      id: `${lineIndex}.${attempt}`,
      lineIndex,
      turnIndex: turn.step.lineIndex,
      caption: /^\s*#\s*(.+)/u.exec(this.#lines[lineIndex - 1] ?? '')?.[1],
      key: others.length === 0 ? key : undefined,
      value: undefined,
      versions: [],
      copies,
      replicas: turn.replicas.map((replica) => ({
        machine: replica.storage,
        key: replica.key,
        ...contentOf(replica.copy),
      })),
      waiting: turn.waiting.map(({ from, to, key: sentKey, copy }) => ({
        from,
        to,
        copy: { machine: from, key: sentKey, ...contentOf(copy) },
      })),
    };
  }

  #stageEvent(step: StageLine, turn: Turn): StoryEvent {
    const machine = 'worker' in step ? step.worker : undefined;
    const row = {
      ...this.#rowOf(step, 1, turn),
      kind: 'stage',
      verb: step.kind,
      text: stageText(step),
      machine,
    } as const;
    if (step.kind === 'replicate') return row;
    if (step.kind === 'gossip') {
      const reached = row.replicas.find(
        (copy) => copy.machine === step.to && copy.key === step.key,
      );
      return { ...row, value: reached?.value, sender: step.from, replica: step.to };
    }
    if ('key' in step) {
      const value = formatValue('value' in step ? step.value : null);
      const vector = toVersionVector(versionOf(turn.stored.get(step.key)));
      const id = this.graph.add({
        key: step.key,
        value,
        vector,
        eventIndex: this.events.length,
        dependsOn: [],
        isIncrement: false,
      });
      return { ...row, value, versions: [id] };
    }
    const held = turn.cached.find(({ worker, key }) => worker === machine && key === row.key);
    if (held === undefined) return row;
    return {
      ...row,
      value: formatCopy(held.copy),
      versions: this.graph.at(held.key, toVersionVector(versionOf(held.copy))),
    };
  }

  #runEvent(access: Access, turn: Turn): StoryEvent {
    const { step, attempt, result } = access;
    const { run, node } = step;
    const isRestart = attempt > (this.#attempts.get(run)?.number ?? 1);
    const state = this.#attemptOf(run, attempt);
    const row = {
      ...this.#rowOf(step, attempt, turn),
      run,
      node,
      attempt,
      machine: access.worker,
      text: accessText(access, isRestart),
      triggers: access.triggers.map(({ from, worker, readSet, dependencies, writes }) => ({
        from,
        worker,
        readSet,
        dependencies,
        writes,
      })),
    };
    switch (result.kind) {
      case 'read':
        return {
          ...row,
          kind: 'read',
          operation: step.operation.kind === 'all' ? 'all' : 'get',
          siblings: formatSiblings(result.value),
          ...this.#read(access, formatValue(result.value), state),
        };
      case 'write':
        return {
          ...row,
          kind: 'write',
          operation: access.event?.kind === 'cache.write' ? access.event.operation : 'put',
          replica: this.#replicaOf(access),
          ...this.#write(access, formatValue(result.value), state),
        };
      case 'conflict':
        return { ...row, kind: 'conflict', ...this.#conflict(access, result.keys) };
      case 'refused':
        return { ...row, kind: 'refused', value: formatValue(result.value) };
      case 'flush':
        state.unflushed = [];
        return { ...row, kind: 'flush' };
      case 'skipped':
        return { ...row, kind: 'skipped' };
    }
  }

  #replicaOf({ step, worker }: Access): string | undefined {
    const { workers, storages } = this.#schedule;
    const hasReplicas = this.events.at(-1)?.replicas.some(({ key }) => keysOf(step).includes(key));
    return hasReplicas === true && step.operation.kind !== 'delete'
      ? replicaOfWorker(worker, workers, storages)
      : undefined;
  }

  #attemptOf(run: string, number: number): Attempt {
    const latest = this.#attempts.get(run);
    if (latest !== undefined && latest.number >= number) return latest;
    this.graph.abandon(latest?.unflushed ?? []);
    const continued = this.#attempts.get(this.#schedule.runs.get(run)?.continues ?? '');
    const attempt = { number, seen: [...(continued?.seen ?? [])], unflushed: [] };
    this.#attempts.set(run, attempt);
    return attempt;
  }

  #read(access: Access, value: string, attempt: Attempt) {
    const { event } = access;
    assert(event?.kind === 'cache.read', 'A traced read has an event');
    const { key, outcome, rule, version, required, held, raised } = event;
    const facts = { rule, version, required, held, raised };
    const versions = this.graph.at(key, event.version);
    attempt.seen.push(...versions);
    const isFirst = !this.#readsOf(access).some((read) => read.key === key);
    // Pins from before a restart count as earlier reads for the cache, but the table shows none.
    if (isFirst && attempt.number > 1 && rule === 'causal-cut/same')
      return { value, versions, outcome, rule, facts, reason: PINNED_REASON };
    const show = (vector: VersionVector): string =>
      `the version “${formatValue(this.graph.at(key, vector).map((id) => this.graph.versions[id]?.value))}”`;
    // Lessons speak of one store, not of its nodes.
    const reason = explainRead(outcome === 'miss' ? { ...event, from: undefined } : event, show);
    return { value, versions, outcome, rule, facts, reason };
  }

  #write({ step, event }: Access, written: string, attempt: Attempt) {
    const { key, version: vector } = must(event, 'the event of a traced write');
    const isIncrement = step.operation.kind === 'count';
    const value = isIncrement && !written.startsWith('-') ? `+${written}` : written;
    const id = this.graph.add({
      key,
      value,
      vector,
      isIncrement,
      eventIndex: this.events.length,
      dependsOn: attempt.seen,
    });
    attempt.seen.push(id);
    attempt.unflushed.push(id);
    return { value, versions: [id] };
  }

  #readsOf({ step, attempt }: Access): StoryEvent[] {
    return this.events.filter(
      (event) => event.kind === 'read' && event.run === step.run && event.attempt === attempt,
    );
  }

  #conflict(access: Access, keys: readonly string[]) {
    const [key] = keysOf(access.step);
    const reads = this.#readsOf(access);
    const earlier =
      reads.find((read) => read.key === key) ?? reads.find((read) => keys.includes(read.key ?? ''));
    const cause =
      earlier === undefined || earlier.key === key
        ? `Nobody has the version of ${key} that this run needs`
        : `This ${key} depends on a newer ${earlier.key} than this run has read`;
    const { refusal } = access;
    return {
      facts: refusal && { rule: refusal.rule, required: refusal.required, held: refusal.held },
      conflictIndex: earlier && this.events.indexOf(earlier),
      reason: `${cause}, so the run restarts.`,
    };
  }
}
