/**
 * The last attempts of a run's trace, arranged for a replay to look things up by call.
 */
import {
  type EventRecord,
  lastAttemptsIn,
  PREVIEW_LENGTH_MAX,
  valueOfPreview,
} from '@stormglass/contract';
import { hasMask, type Key, msOfIsoTime } from '@stormglass/core';
import { type Given, replayedSettings, type ReplayedSettings } from '@stormglass/runtime';
import { jsonOrNothing, type TracedRun } from '../effects/traced-run.ts';
import { hasRunEnded, lacksShownArguments, type RunRecord } from '../protocol/run-record.ts';
import { CannotReplay } from './past.ts';

export type Of<Kind extends EventRecord['kind']> = Extract<EventRecord, { kind: Kind }>;
export type Scan = Of<'keys.listed' | 'keys.queried'>;

/** One execution of a function. A path has several if it was retried. */
export interface RecordedTry {
  readonly started: Of<'function.started'>;
  /** Absent if the call was stopped. */
  finished?: Of<'function.finished'>;
}

/** These failures say something about the platform or the load, and nothing about the code. */
export const FAULTS: ReadonlySet<string> = new Set([
  'timeout',
  'unavailable',
  'overloaded',
  'cancelled',
  'internal',
  'storage-full',
  'space-full',
  'serialization-failure',
  'retry-does-not-fit',
  'key-deleted',
  'no-placement',
]);

/** Throws if the record alone shows that the run cannot be replayed. */
export function checkRecord(run: RunRecord): void {
  if (!hasRunEnded(run)) throw new CannotReplay('unfinished', 'The run is still in progress.');
  if (run.status === 'cancelled') throw new CannotReplay('unfinished', 'The run was cancelled.');
  if (!run.isTraced) throw new CannotReplay('no-trace', 'The run has "trace": "off".');
  if (run.draft !== undefined || run.isDryRun === true)
    throw new CannotReplay(
      'not-kept',
      'The run was a draft or a dry run, whose code and mocks are not archived.',
    );
  if (run.moves !== undefined)
    throw new CannotReplay(
      'not-kept',
      'The run was moved to newer code while it waited, so no one version is its own.',
    );
  if (run.arguments === '' || lacksShownArguments(run) === true)
    throw new CannotReplay('not-kept', "The history has not kept the run's arguments.");
}

function checkEvents(events: readonly EventRecord[], missing: string | undefined): void {
  for (const event of events) {
    const type =
      event.kind === 'invocation.finished' || event.kind === 'function.finished'
        ? event.error?.type
        : undefined;
    if (type !== undefined && FAULTS.has(type))
      throw new CannotReplay(
        'unfinished',
        `The run met ${type === 'timeout' ? 'a timeout' : `the fault ${type}`}.`,
      );
    if (event.kind === 'fetch.finished' && event.error === 'interrupted')
      throw new CannotReplay('unfinished', `A fault interrupted ${event.method} ${event.url}.`);
  }
  if (missing !== undefined) throw new CannotReplay('no-trace', missing);
  for (const event of events) {
    if (event.kind === 'events.omitted')
      throw new CannotReplay('no-trace', `The trace is truncated at ${event.node}.`);
    const hasValue =
      event.kind === 'cache.read'
        ? event.siblings > 0
        : event.kind === 'cache.write' && event.operation === 'put';
    if (hasValue && 'key' in event && !('preview' in event))
      throw new CannotReplay('no-trace', 'The run was recorded with PREVIEWS=off.');
    if (event.kind === 'message.received' && !event.from.includes(`#${event.invocation}`))
      throw new CannotReplay(
        'not-kept',
        `${event.node} got a message from another run, and a trace has no messages.`,
      );
  }
}

/** The answer to a wait, or an outcome that was given to the run. Throws unless the trace has all of it. */
export function wholeResultOf({ node, result }: Of<'function.finished'>): string | undefined {
  if (result === undefined || (valueOfPreview(result).cut === undefined && !hasMask(result)))
    return result;
  throw new CannotReplay(
    'not-kept',
    `The value of ${node} is masked, or longer than the ${PREVIEW_LENGTH_MAX} characters that a trace keeps.`,
  );
}

const placeOf = (path: string | undefined, key: Key): string => `${path} ${key}`;

export class Recording {
  readonly run: RunRecord;
  readonly settings: ReplayedSettings;
  readonly events: readonly EventRecord[];
  readonly end: Of<'invocation.finished'> | undefined;
  readonly tries = new Map<string, RecordedTry[]>();
  /** The outcomes that were given to the run in place of calls. Those of its waits are not among them. */
  readonly given = new Map<string, Given>();
  /** By path, in their order. */
  readonly waits = new Map<
    string,
    { readonly finished: Of<'function.finished'>; readonly isTimedOut: boolean }[]
  >();
  readonly #timeOf: TracedRun['timeOf'];
  readonly #byKind: ReadonlyMap<string, readonly EventRecord[]>;
  readonly #reads: ReadonlyMap<string, readonly Of<'cache.read'>[]>;
  readonly #readsByKey: ReadonlyMap<Key, readonly Of<'cache.read'>[]>;
  readonly #writes: ReadonlyMap<string, readonly Of<'cache.write'>[]>;

  /** Throws if the trace shows that the run cannot be replayed. */
  constructor(
    run: RunRecord,
    { events: all, missing, timeOf }: Pick<TracedRun, 'events' | 'missing' | 'timeOf'>,
  ) {
    const events = lastAttemptsIn(all);
    checkEvents(events, missing);
    this.run = run;
    this.events = events;
    this.#timeOf = timeOf;
    this.end = events.findLast((event) => event.kind === 'invocation.finished');
    const starts = events.filter((event) => event.kind === 'invocation.started');
    const [first, ...later] = starts.map(({ settings = '{}' }) =>
      replayedSettings.parse(jsonOrNothing(settings)),
    );
    // The rules for a response apply only until the first wait.
    this.settings = {
      ...(later.at(-1) ?? first),
      ...(first?.isSequential && { isSequential: true }),
    };
    this.#byKind = Map.groupBy(
      events,
      (event) => `${event.kind} ${'node' in event ? event.node : ''}`,
    );
    const reads = events.filter((event) => event.kind === 'cache.read');
    const ofRows = new Set(this.scans().flatMap((scan) => this.rowsOf(scan)));
    this.#reads = Map.groupBy(
      reads.filter((read) => !ofRows.has(read)),
      ({ node, key }) => placeOf(node, key),
    );
    this.#readsByKey = Map.groupBy(reads, ({ key }) => key);
    this.#writes = Map.groupBy(
      events.filter((event) => event.kind === 'cache.write'),
      ({ node, key }) => placeOf(node, key),
    );
    this.#addCalls();
  }

  #addCalls(): void {
    const open = new Map<string, RecordedTry>();
    const resumed = new Map<string, Of<'invocation.resumed'>>();
    for (const event of this.events) {
      const path = ('node' in event ? event.node : undefined) ?? '';
      if (event.kind === 'invocation.resumed') resumed.set(path, event);
      else if (event.kind === 'function.started') open.set(path, { started: event });
      else if (event.kind === 'function.finished' && event.status !== 'cancelled') {
        const call = open.get(path);
        if (call === undefined) continue;
        call.finished = event;
        const by = resumed.get(path)?.by;
        if (by !== undefined)
          this.waits.set(path, [
            ...(this.waits.get(path) ?? []),
            { finished: event, isTimedOut: by === 'timeout' },
          ]);
        else if (call.started.given && event.status === 'succeeded')
          this.given.set(path, {
            status: 'returned',
            value: wholeResultOf(event),
            isTimedOut: event.timedOut,
          });
      }
      const call = event.kind === 'function.started' ? open.get(path) : undefined;
      if (call && (call.started.given ?? call.started.dag ?? call.started.items) === undefined)
        this.tries.set(path, [...(this.tries.get(path) ?? []), call]);
    }
    // The node of a loop starts like a function, but only its rounds run one.
    for (const path of this.tries.keys())
      if (open.has(`${path}[0]`) || open.has(`${path}[1]`)) this.tries.delete(path);
  }

  /** The events of this kind at one call, in their order. */
  at<Kind extends EventRecord['kind']>(kind: Kind, path: string): readonly Of<Kind>[] {
    return (this.#byKind.get(`${kind} ${path}`) ?? []).filter(
      (event): event is Of<Kind> => event.kind === kind,
    );
  }

  scans(): readonly Scan[] {
    return this.events.filter(
      (event) => event.kind === 'keys.listed' || event.kind === 'keys.queried',
    );
  }

  /** The reads that were made to answer a query. */
  rowsOf({ node = '', rowReads, seq }: Scan): readonly Of<'cache.read'>[] {
    if (rowReads === undefined) return [];
    // Each try of a call counts its groups of reads from the start.
    const began =
      this.at('function.started', node).findLast((started) => started.seq < seq)?.seq ?? 0;
    return this.at('cache.read', node).filter(
      (read) => read.seq > began && read.seq < seq && rowReads.includes(read.together ?? -1),
    );
  }

  /** The reads that the call asked for itself. */
  readsAt(path: string, key: Key): readonly Of<'cache.read'>[] {
    return this.#reads.get(placeOf(path, key)) ?? [];
  }

  readsOf(key: Key): readonly Of<'cache.read'>[] {
    return this.#readsByKey.get(key) ?? [];
  }

  writesOf(key: Key): readonly Of<'cache.write'>[] {
    return [...this.#writes.values()].flat().filter((write) => write.key === key);
  }

  writesAt(path: string, key: Key): readonly Of<'cache.write'>[] {
    return this.#writes.get(placeOf(path, key)) ?? [];
  }

  /** In milliseconds since 1970. */
  msOf(event: EventRecord): number {
    return msOfIsoTime(this.#timeOf(event) ?? '') ?? this.run.startedAtMs;
  }

  /** When a segment's last attempt began and ended, in milliseconds since 1970. */
  periodOf(segment: number): readonly [fromMs: number, toMs: number] {
    const own = this.events.filter(
      (event) => 'attempt' in event && (event.segment ?? 1) === segment,
    );
    const [first, last] = [
      own[0],
      own.findLast(({ kind }) => kind === 'function.finished') ?? own.at(-1),
    ];
    return first && last
      ? [this.msOf(first), this.msOf(last) + 1]
      : [this.run.startedAtMs, Infinity];
  }
}
