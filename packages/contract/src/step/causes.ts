/**
 * The direct causes of each event: the edges of happened-before. Causality follows a call, its results and
 * messages, and the versions of a key. Running on the same machine is not a cause.
 */
import { isNestedPath, segmentIdOf } from '@stormglass/core';
import { droppedWritesOf } from '../events/dropped-writes.ts';
import type { EventRecord } from '../events/runtime-event.ts';
import type { RecordOf } from '../views/run-view.ts';
import { Multimap } from './multimap.ts';
import { NestedFlow } from './nested-flow.ts';
import { VersionFlow } from './version-flow.ts';

type OfAttempt = Pick<RecordOf<'log'>, 'invocation' | 'segment' | 'attempt'>;

const callId = (
  { invocation, segment = 1, attempt }: OfAttempt,
  node: string | undefined,
): string => `${segmentIdOf(invocation, segment)} ${attempt} ${node}`;

/** Names the call in which an event happened: one node in one attempt of one run. */
export function callOf(record: EventRecord): string | undefined {
  if (record.kind === 'function.triggered') return callId(record, record.from);
  return 'node' in record && 'attempt' in record ? callId(record, record.node) : undefined;
}

interface Attempt {
  readonly start: number;
  readonly record: RecordOf<'invocation.started'>;
  /** Nodes that have not returned yet. */
  readonly open: Set<string | undefined>;
  /** By node, the index of each end that triggered no other node and so went to the scheduler. */
  readonly ends: Map<string | undefined, number>;
  /** Crashes of its workers, and the refusal of its commit. */
  readonly setbacks: number[];
}

type Found = readonly (number | undefined)[];

class ControlFlow {
  /** The newest attempt of each run that has not ended. */
  readonly #attempts = new Map<string | undefined, Attempt>();
  readonly #starts = new Map<string, number>();
  readonly #lastOfCall = new Map<string, number>();
  readonly #nested = new Map<string, NestedFlow>();
  /** The indexes of the ends of nested calls. */
  readonly #ended = new Set<number>();
  readonly #triggers = new Multimap<number>();
  readonly #mail = new Multimap<number>();
  readonly #merges = new Multimap<number>();
  /** The checkpoint and the resumes of each run that is between two segments. */
  readonly #between = new Multimap<number>();

  causesOf(record: EventRecord, index: number): Found {
    switch (record.kind) {
      case 'invocation.started':
        return this.#start(record, index);
      case 'invocation.finished':
        return this.#finish(record);
      case 'invocation.suspended':
        return this.#suspend(record, index);
      case 'invocation.resumed':
        this.#between.add(record.invocation, index);
        return this.#between
          .get(record.invocation)
          .slice(0, 1)
          .filter((one) => one !== index);
      case 'function.triggered':
        this.#attemptOf(record)?.ends.delete(record.from);
        this.#attemptOf(record)?.open.delete(record.from);
        this.#triggers.add(callId(record, record.to), index);
        return [this.#lastOfCall.get(callId(record, record.from))];
      case 'function.finished':
      case 'function.skipped':
        return this.#endCall(record, index);
      case 'function.retried':
        this.#attemptOf(record)?.ends.delete(record.node);
        this.#nestedOf(record).resume(
          record.node ?? '',
          this.#lastOfCall.get(callOf(record) ?? ''),
        );
        return this.#continueCall(record, index);
      case 'commit.refused':
        this.#attemptOf(record)?.setbacks.push(index);
        return [...(this.#attemptOf(record)?.ends.values() ?? [])];
      case 'message.sent':
        this.#mail.add(`${record.from} ${record.to}`, index);
        return this.#continueCall(record, index);
      case 'message.received':
        return [
          ...this.#continueCall(record, index),
          this.#mail.get(`${record.from} ${record.to}`).shift(),
        ];
      case 'storage.merged': {
        const attempt = this.#attempts.get(record.invocation);
        // A repeated request changes nothing, and the answer does not wait for it.
        if (attempt === undefined || record.relation === 'equal') return [];
        this.#merges.add(attempt.record.invocation, index);
        // While a node is open this is a flush, which waits for no other node.
        return attempt.open.size === 0 ? [...attempt.ends.values()] : [];
      }
      case 'cluster.changed':
        return record.change === 'worker-crashed' ? this.#crash(record.id, index) : [];
      default:
        return this.#continueCall(record, index);
    }
  }

  #attemptOf(record: { invocation: string; attempt: number }): Attempt | undefined {
    const attempt = this.#attempts.get(record.invocation);
    return attempt?.record.attempt === record.attempt ? attempt : undefined;
  }

  #continueCall(record: EventRecord, index: number): Found {
    const call = callOf(record);
    if (call === undefined || !('node' in record && 'attempt' in record)) return [];
    const { node = '' } = record;
    const triggers = this.#triggers.get(call).splice(0);
    const last = this.#lastOfCall.get(call);
    this.#lastOfCall.set(call, index);
    if (triggers.length > 0) return [last, ...triggers];
    const nested = this.#nestedOf(record);
    // The path of a nested call comes again when a call above it is retried.
    const isNew =
      last === undefined || (record.kind === 'function.started' && this.#ended.delete(last));
    if (isNew && isNestedPath(node)) return nested.begin(node, record.executor);
    return [last ?? this.#starts.get(call), ...nested.takeReturned(node)];
  }

  #endCall(record: RecordOf<'function.finished' | 'function.skipped'>, index: number): Found {
    const { node = '', executor } = record;
    const causes = this.#continueCall(record, index);
    if (isNestedPath(node)) {
      this.#nestedOf(record).end(node, { index, executor });
      this.#ended.add(index);
      return causes;
    }
    this.#attemptOf(record)?.ends.set(node, index);
    if (record.kind === 'function.skipped' || record.status === 'succeeded')
      this.#attemptOf(record)?.open.delete(node);
    return causes;
  }

  #nestedOf(of: OfAttempt): NestedFlow {
    const attempt = callId(of, '');
    const nested =
      this.#nested.get(attempt) ?? new NestedFlow((path) => this.#lastOfCall.get(callId(of, path)));
    this.#nested.set(attempt, nested);
    return nested;
  }

  #start(record: RecordOf<'invocation.started'>, start: number): Found {
    const before = this.#attempts.get(record.invocation);
    const nodes = Object.keys(record.schedule);
    for (const node of nodes) this.#starts.set(callId(record, node), start);
    this.#attempts.set(record.invocation, {
      start,
      record,
      open: new Set(nodes),
      ends: new Map(),
      setbacks: [],
    });
    return before === undefined
      ? this.#between.get(record.invocation).splice(0)
      : this.#giveUp(before, record.heardFrom);
  }

  #giveUp({ record, start, setbacks }: Attempt, heardFrom: readonly string[] = []): Found {
    const calls = heardFrom.map((node) => callId(record, node));
    // A node whose inputs conflict requests a restart before it has any event of its own.
    const reports = calls.flatMap((call) => this.#lastOfCall.get(call) ?? this.#triggers.get(call));
    return [start, ...setbacks, ...reports];
  }

  #finish({ invocation, status, heardFrom }: RecordOf<'invocation.finished'>): Found {
    const attempt = this.#attempts.get(invocation);
    this.#attempts.delete(invocation);
    if (attempt === undefined) return this.#between.get(invocation).splice(0);
    const { start, ends } = attempt;
    if (status !== 'succeeded') return this.#giveUp(attempt, heardFrom);
    return ends.size === 0 ? [start] : [...ends.values(), ...this.#merges.get(invocation)];
  }

  #suspend({ invocation }: RecordOf<'invocation.suspended'>, index: number): Found {
    const attempt = this.#attempts.get(invocation);
    this.#attempts.delete(invocation);
    this.#between.add(invocation, index);
    if (attempt === undefined) return [];
    const { start, record } = attempt;
    // The checkpoint comes when no node can continue, so it follows them all.
    const calls = Object.keys(record.schedule).map((node) =>
      this.#lastOfCall.get(callId(record, node)),
    );
    return [start, ...calls, ...this.#merges.get(invocation).splice(0)];
  }

  #crash(worker: string, index: number): Found {
    return [...this.#attempts.values()].flatMap(({ record, setbacks }) => {
      const hit = Object.entries(record.schedule).filter(([, place]) => place.worker === worker);
      if (hit.length > 0) setbacks.push(index);
      return hit.map(([node]) => this.#lastOfCall.get(callId(record, node)));
    });
  }
}

/**
 * For each record the indexes of its direct causes.
 *
 * @param records of any number of runs, in the order of the log, where no effect precedes its cause
 */
export function causesOf(records: readonly EventRecord[]): readonly (readonly number[])[] {
  const control = new ControlFlow();
  const versions = new VersionFlow(droppedWritesOf(records));
  return records.map((record, index) =>
    [...control.causesOf(record, index), ...versions.causesOf(record, index)].filter(
      (cause) => cause !== undefined,
    ),
  );
}
